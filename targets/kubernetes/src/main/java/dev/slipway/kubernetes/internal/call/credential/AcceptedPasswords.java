package dev.slipway.kubernetes.internal.call.credential;

import dev.slipway.core.internal.admin.UserUpdate;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.probe.SecuredAccess;
import dev.slipway.core.internal.security.StoredUsers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The users of a cluster, with the record of the passwords that Kafka has accepted. The record has
 * a digest for each user. Its key is that of the CAs, so a reader of the record can't guess
 * passwords.
 */
public final class AcceptedPasswords implements UserUpdate {
  private static final String ALGORITHM = "HmacSHA256";
  private static final int BYTES = 8;

  private final StoredUsers users;
  private final Set<String> recorded;
  private final Map<String, String> digests = new HashMap<>();

  /**
   * Computes the digests of the present passwords.
   *
   * @param recorded the digests in the state of the cluster
   */
  public AcceptedPasswords(StoredUsers users, Set<String> recorded) {
    this.users = users;
    this.recorded = recorded;
    Optional<String> key = users.credentials().find(CredentialStore.issuingCa(users.plan()));
    if (key.isPresent()) {
      Mac mac = mac(key.get());
      for (UserPlan user : users.plan().allUsers()) {
        users
            .password(user.name())
            .map(password ->
                mac.doFinal((user.name() + "\n" + password).getBytes(StandardCharsets.UTF_8)))
            .ifPresent(
                digest -> digests.put(user.name(), HexFormat.of().formatHex(digest, 0, BYTES)));
      }
    }
  }

  private static Mac mac(String key) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), ALGORITHM));
      return mac;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK lacks " + ALGORITHM, e);
    }
  }

  public Set<String> recorded() {
    return recorded;
  }

  /** Returns the record after Kafka has accepted the present passwords of some users. */
  public Set<String> recordedWith(Predicate<String> isAccepted) {
    return digests.keySet().stream()
        .filter(user -> wasAccepted(user) || isAccepted.test(user))
        .map(digests::get)
        .collect(Collectors.toSet());
  }

  @Override
  public boolean wasAccepted(String user) {
    return Optional.ofNullable(digests.get(user)).filter(recorded::contains).isPresent();
  }

  @Override
  public SecurityPlan plan() {
    return users.plan();
  }

  @Override
  public Optional<String> password(String user) {
    return users.password(user);
  }

  @Override
  public Set<String> formerPrincipals() {
    return users.formerPrincipals();
  }

  @Override
  public SecuredAccess access() {
    return users.access();
  }
}

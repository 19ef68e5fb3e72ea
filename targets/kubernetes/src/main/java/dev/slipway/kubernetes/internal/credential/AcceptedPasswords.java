package dev.slipway.kubernetes.internal.credential;

import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.core.probe.SecuredAccess;
import dev.slipway.core.probe.UserUpdate;
import dev.slipway.core.security.Credentials;
import dev.slipway.core.security.StoredUsers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The users of a cluster, with the record of the passwords that Kafka has accepted. The record has
 * a digest for each user. Its key is that of the CAs, so a reader of the record can't guess
 * passwords.
 *
 * @param recorded the digests in the state of the cluster
 */
public record AcceptedPasswords(StoredUsers users, Set<String> recorded) implements UserUpdate {
  private static final String ALGORITHM = "HmacSHA256";
  private static final int BYTES = 8;

  /** Returns the digests of the present passwords. */
  public Set<String> digests() {
    return plan().allUsers().stream()
        .flatMap(user -> digest(user.name()).stream())
        .collect(Collectors.toSet());
  }

  private Optional<String> digest(String user) {
    Optional<String> key =
        users
            .credentials()
            .find(
                Credentials.CA_PREFIX
                    + "clients_"
                    + plan().spec().caGeneration()
                    + Credentials.CERTIFICATE);
    Optional<String> password = password(user);
    if (key.isEmpty() || password.isEmpty()) {
      return Optional.empty();
    }
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key.get().getBytes(StandardCharsets.UTF_8), ALGORITHM));
      byte[] digest = mac.doFinal((user + "\n" + password.get()).getBytes(StandardCharsets.UTF_8));
      return Optional.of(HexFormat.of().formatHex(digest, 0, BYTES));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this JDK lacks " + ALGORITHM, e);
    }
  }

  @Override
  public boolean wasAccepted(String user) {
    return digest(user).filter(recorded::contains).isPresent();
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

package dev.slipway.core.internal.user;

import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.model.QuotaSpec;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The clients to which quotas apply.
 *
 * @param names the names by Kafka's types of entities; {@link QuotaSpec#DEFAULT} for the default
 */
public record QuotaEntity(Map<String, String> names) {
  public static final String USER = "user";
  public static final String CLIENT_ID = "client-id";
  public static final String IP = "ip";
  private static final String WORD = "quota=";

  /** Copies the map. */
  public QuotaEntity {
    names = Collections.unmodifiableMap(new TreeMap<>(names));
  }

  /** Returns the entity of a specification, in which users have their principals as names. */
  public static QuotaEntity of(QuotaSpec quota, List<UserPlan> users) {
    Map<String, String> names = new TreeMap<>();
    quota
        .user()
        .ifPresent(name ->
            names.put(
                USER,
                users.stream()
                    .filter(user -> user.name().equals(name))
                    .map(UserPlan::principal)
                    .findFirst()
                    .orElse(name)));
    quota.clientId().ifPresent(id -> names.put(CLIENT_ID, id));
    quota.ip().ifPresent(address -> names.put(IP, address));
    return new QuotaEntity(names);
  }

  /** Returns the name of the user if this entity is one particular user. */
  public Optional<String> onlyUser() {
    return Optional.ofNullable(names.get(USER))
        .filter(user -> names.size() == 1 && !user.equals(QuotaSpec.DEFAULT));
  }

  /**
   * Returns a word that stands for this entity among the stored principals. No user has such a
   * name.
   */
  public String word() {
    return WORD + UUID.nameUUIDFromBytes(toString().getBytes(StandardCharsets.UTF_8));
  }

  /** Checks whether a stored principal is the {@link #word()} of an entity. */
  public static boolean isWord(String principal) {
    return principal.startsWith(WORD);
  }

  @Override
  public String toString() {
    return names.entrySet().stream()
        .map(name -> name.getKey() + " " + name.getValue())
        .collect(Collectors.joining(", "));
  }
}

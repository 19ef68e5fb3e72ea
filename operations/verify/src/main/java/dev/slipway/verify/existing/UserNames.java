package dev.slipway.verify.existing;

import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.OriginSpec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Gives each principal of a running cluster a name that a specification may have. */
final class UserNames {
  private static final int MAX_NAME_LENGTH = 48;
  private static final int SUFFIX = 6;
  private static final Pattern COMMON_NAME = Pattern.compile("(?:^|,)\\s*CN=([^,]+)");
  private static final Pattern RESERVED =
      Pattern.compile(
          "(?i)(slipway|" + MutualTls.NODES + ")|(slipway|ca|metrics|listener)_.*|(?-i:ANONYMOUS)");

  private UserNames() {}

  /**
   * Returns the names by principal. If several principals would get the same name, each gets a
   * suffix that follows from it alone, unless the name is its own. So no name passes to another
   * principal.
   *
   * @param stored the names that principals keep, and that no other one gets
   */
  static Map<String, String> of(Set<String> principals, Map<String, String> stored) {
    Set<String> taken =
        stored.values().stream().map(UserNames::lowerCase).collect(Collectors.toSet());
    Map<String, String> names = new TreeMap<>(stored);
    names.keySet().retainAll(principals);
    principals.stream()
        .filter(principal -> !stored.containsKey(principal))
        .collect(Collectors.groupingBy(principal -> lowerCase(validName(principal))))
        .forEach((name, rivals) -> {
          List<String> valid =
              rivals.stream().filter(principal -> principal.equals(validName(principal))).toList();
          String owner =
              rivals.size() == 1 ? rivals.get(0) : valid.size() == 1 ? valid.get(0) : name;
          for (String principal : rivals) {
            names.put(
                principal,
                validName(principal)
                    + (principal.equals(owner) && !taken.contains(name) ? "" : suffix(principal)));
          }
        });
    return names;
  }

  /** Returns the names of the users of a specification that was read, by their principals. */
  static Map<String, String> in(ClusterSpec spec) {
    Map<String, String> principals = spec.origin().map(OriginSpec::principals).orElse(Map.of());
    Map<String, String> names = new TreeMap<>();
    spec.security()
        .ifPresent(security ->
            security
                .users()
                .forEach(user ->
                    names.put(principals.getOrDefault(user.name(), user.name()), user.name())));
    return names;
  }

  private static String lowerCase(String name) {
    return name.toLowerCase(Locale.ROOT);
  }

  private static String suffix(String principal) {
    return "-"
        + UUID.nameUUIDFromBytes(principal.getBytes(StandardCharsets.UTF_8))
            .toString()
            .substring(0, SUFFIX);
  }

  private static String validName(String principal) {
    if (principal.equals(UserPlan.ANONYMOUS)) {
      return "anonymous";
    }
    Matcher subject = COMMON_NAME.matcher(principal);
    String name =
        (subject.find()
                ? subject.group(1)
                : principal.replaceFirst("^system:serviceaccount:([^:]+):(.+)", "$2.$1"))
            .replaceAll("[^A-Za-z0-9._@-]", "-");
    String valid =
        name.matches("[A-Za-z0-9].*") && !RESERVED.matcher(name).matches() ? name : "user-" + name;
    return valid.substring(0, Math.min(valid.length(), MAX_NAME_LENGTH));
  }
}

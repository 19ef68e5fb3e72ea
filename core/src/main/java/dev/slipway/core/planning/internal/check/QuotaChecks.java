package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.user.QuotaEntity;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.input.TextSyntax;
import dev.slipway.core.problem.ProblemCode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the names and values of quotas, and that each is specified once. */
final class QuotaChecks {
  private static final String CONNECTIONS = "connection_creation_rate";
  private static final List<String> OF_CLIENTS =
      List.of(
          "producer_byte_rate",
          "consumer_byte_rate",
          "request_percentage",
          "controller_mutation_rate");

  private QuotaChecks() {}

  static void run(SecuritySpec security, List<UserPlan> users, ProblemList problems) {
    Set<List<Object>> seen = new HashSet<>();
    users.forEach(user ->
        user.quotas()
            .keySet()
            .forEach(name ->
                seen.add(
                    List.of(new QuotaEntity(Map.of(QuotaEntity.USER, user.principal())), name))));
    for (QuotaSpec quota : security.quotas()) {
      QuotaEntity entity = QuotaEntity.of(quota, users);
      String place = "security.quotas[" + entity + "]";
      if (quota.ip().isPresent() == (quota.user().isPresent() || quota.clientId().isPresent())) {
        problems.error(
            ProblemCode.USER_INVALID,
            place,
            entity,
            "A quota must apply either to an IP address, or to a user, a client id or both.",
            "set either the IP address, or the user and client id; use two quotas to"
                + " limit both");
      } else if (entity.names().containsValue("")
          || quota
              .ip()
              .filter(ip -> !ip.equals(QuotaSpec.DEFAULT) && !TextSyntax.isAddress(ip))
              .isPresent()) {
        problems.error(
            ProblemCode.USER_INVALID,
            place,
            entity,
            quota.ip().isPresent() ? "an IP address" : "names that aren't empty",
            "correct the name or address, or use QuotaSpec.DEFAULT");
      }
      List<String> known = quota.ip().isPresent() ? List.of(CONNECTIONS) : OF_CLIENTS;
      quota
          .limits()
          .forEach((name, value) -> {
            boolean isWhole = name.endsWith("_byte_rate") || name.equals(CONNECTIONS);
            if (!known.contains(name)) {
              problems.error(
                  ProblemCode.USER_INVALID,
                  place + ".limits",
                  name,
                  "one of " + known,
                  "correct the name");
            } else if (!value.matches(isWhole ? "\\d{1,19}" : "\\d{1,19}(\\.\\d{1,20})?")
                || Double.parseDouble(value) == 0) {
              problems.error(
                  ProblemCode.USER_INVALID,
                  place + ".limits[" + name + "]",
                  value,
                  isWhole ? "a positive whole number without a unit" : "a positive number",
                  "correct the value");
            } else if (!seen.add(List.of(entity, name))) {
              problems.error(
                  ProblemCode.USER_INVALID,
                  place + ".limits",
                  name,
                  "The quota " + name + " is set twice for the same clients.",
                  "remove the duplicate");
            }
          });
    }
  }
}

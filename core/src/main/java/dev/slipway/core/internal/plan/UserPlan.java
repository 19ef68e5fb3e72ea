package dev.slipway.core.internal.plan;

import dev.slipway.core.internal.identity.Issuer;
import dev.slipway.core.internal.text.Principals;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerPlan.Audience;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A user of a secured cluster.
 *
 * @param name the name in the specification
 * @param principal the name of the user in Kafka, without {@code User:}
 * @param authentications the ways in which the user can authenticate
 * @param serviceAccount the ServiceAccount whose tokens identify the user
 * @param acls the permissions
 * @param quotas the quotas, by their names in Kafka
 */
public record UserPlan(
    String name,
    String principal,
    Set<Authentication> authentications,
    Optional<ServiceAccount> serviceAccount,
    List<AclPlan> acls,
    Map<String, Double> quotas) {
  /** The principal of clients that don't authenticate. */
  public static final String ANONYMOUS = "ANONYMOUS";

  /** Copies the collections. */
  public UserPlan {
    authentications = Set.copyOf(authentications);
    acls = List.copyOf(acls);
    quotas = Map.copyOf(quotas);
  }

  /**
   * Returns the users of a specification, one for anonymous clients if they are allowed, and one
   * for each other allowed ServiceAccount if a listener accepts tokens.
   */
  public static List<UserPlan> of(ClusterSpec spec, List<ListenerPlan> listeners) {
    List<UserSpec> users =
        new ArrayList<>(spec.security().map(SecuritySpec::users).orElse(List.of()));
    if (spec.security().filter(SecuritySpec::allowAnonymous).isPresent()) {
      users.add(
          UserSpec.builder()
              .name("anonymous")
              .authentication(Authentication.NONE)
              .admin(true)
              .build());
    }
    if (isAccepted(Authentication.SERVICE_ACCOUNT_TOKEN, listeners)) {
      for (ServiceAccount account : spec.clients()) {
        if (users.stream().noneMatch(user -> user.serviceAccount().equals(Optional.of(account)))) {
          users.add(
              UserSpec.builder()
                  .name(account.name() + "." + account.namespace())
                  .serviceAccount(account)
                  .produce("*")
                  .consume("*")
                  .group("*")
                  .transactionalId("*")
                  .build());
        }
      }
    }
    return users.stream()
        .map(user ->
            of(user, spec.security().flatMap(security -> qualifier(user, security)), listeners))
        .toList();
  }

  private static Optional<String> qualifier(UserSpec user, SecuritySpec security) {
    return Issuer.namedBy(user).filter(issuer -> !issuer.isFirst(security)).map(Issuer::qualifier);
  }

  private static UserPlan of(
      UserSpec user, Optional<String> qualifier, List<ListenerPlan> listeners) {
    Set<Authentication> authentications =
        user.authentication()
            .or(() -> user.serviceAccount().map(account -> Authentication.SERVICE_ACCOUNT_TOKEN))
            .or(() -> user.subject().map(subject -> Authentication.EXTERNAL_TLS))
            .map(Set::of)
            .orElseGet(() ->
                Stream.of(Authentication.MUTUAL_TLS, Authentication.SCRAM_SHA_512)
                    .filter(way -> isAccepted(way, listeners))
                    .collect(Collectors.toSet()));
    String principal =
        user.serviceAccount()
            .map(account -> "system:serviceaccount:" + account.namespace() + ":" + account.name())
            .orElseGet(() -> principal(user, qualifier, authentications));
    Map<String, Double> quotas = new TreeMap<>();
    user.producerByteRate()
        .ifPresent(rate -> quotas.put("producer_byte_rate", (double) rate.bytes()));
    user.consumerByteRate()
        .ifPresent(rate -> quotas.put("consumer_byte_rate", (double) rate.bytes()));
    user.requestPercentage()
        .ifPresent(percent -> quotas.put("request_percentage", (double) percent));
    return new UserPlan(
        user.name(), principal, authentications, user.serviceAccount(), AclPlan.of(user), quotas);
  }

  private static String principal(
      UserSpec user, Optional<String> qualifier, Set<Authentication> authentications) {
    String subject = user.subject().orElse(user.name());
    if (authentications.contains(Authentication.OAUTH)) {
      return qualifier.orElse(Principals.OIDC_PREFIX) + subject;
    }
    if (authentications.contains(Authentication.EXTERNAL_TLS)) {
      return qualifier.orElse("") + Principals.distinguishedName(subject).orElse(subject);
    }
    return authentications.contains(Authentication.NONE) ? ANONYMOUS : user.name();
  }

  /**
   * Returns the part that stands for a user in names of Kubernetes objects: its name, or if that is
   * no DNS subdomain, a similar one with a hash.
   */
  public static String objectName(String user) {
    if (user.matches("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*")) {
      return user;
    }
    return user.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "-")
        + "-"
        + UUID.nameUUIDFromBytes(user.getBytes(StandardCharsets.UTF_8)).toString().substring(0, 8);
  }

  static boolean isAccepted(Authentication authentication, List<ListenerPlan> listeners) {
    return listeners.stream()
        .filter(listener -> listener.audience() != Audience.BROKERS)
        .anyMatch(listener -> listener.security().accepts(authentication));
  }

  /** Checks whether a listener is for clients and accepts the credentials of this user. */
  public boolean canUse(ListenerPlan listener) {
    return authentications.stream().anyMatch(way -> isAccepted(way, List.of(listener)));
  }
}

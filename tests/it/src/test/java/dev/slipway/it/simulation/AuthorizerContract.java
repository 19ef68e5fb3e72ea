package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.testing.Until;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Compares what a real broker allows with what the model allows, for seeded sets of ACLs. */
final class AuthorizerContract {

  private static final String TOPIC = "orders";
  private static final String USER = "billing";
  private static final int ROUNDS = 80;

  static final ClusterSpec SPEC =
      cluster("contract")
          .kraft()
          .kafka(1)
          .secured(security -> security.user(USER, user -> user.produce(TOPIC)))
          .build()
          .editTopic(TOPIC, topic -> {});

  private static final List<AclOperation> OPERATIONS =
      List.of(
          AclOperation.READ,
          AclOperation.WRITE,
          AclOperation.CREATE,
          AclOperation.DELETE,
          AclOperation.ALTER,
          AclOperation.DESCRIBE,
          AclOperation.DESCRIBE_CONFIGS,
          AclOperation.ALTER_CONFIGS);

  private AuthorizerContract() {}

  static void check(Deployment real) throws Exception {
    Map<String, String> settings =
        real.plan().broker(0).config().whenKnown().orElseThrow().values();
    Dice dice = new Dice(1, 1);
    Set<Set<AclOperation>> outcomes = new HashSet<>();
    try (Admin admin = Admin.create(real.clientSettings());
        Admin user = Admin.create(real.clientSettingsAs(USER))) {
      for (int round = 0; round < ROUNDS; round++) {
        Set<AclBinding> acls =
            Stream.generate(() -> acl(dice)).limit(dice.below(9)).collect(Collectors.toSet());
        admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
        admin.createAcls(acls).all().get();
        Until.met(
            () -> acls.equals(Set.copyOf(admin.describeAcls(AclBindingFilter.ANY).values().get())));

        Set<AclOperation> expected = allowed(new ModelAuthorizer(acls, settings));
        assertThat(allowed(user)).as("with %s", acls).isEqualTo(expected);
        outcomes.add(expected);
      }
    }
    assertThat(outcomes).hasSizeGreaterThan(10);
  }

  private static AclBinding acl(Dice dice) {
    return new AclBinding(
        new ResourcePattern(
            ResourceType.TOPIC,
            dice.of(TOPIC, TOPIC, "*", "ord"),
            dice.of(PatternType.LITERAL, PatternType.PREFIXED)),
        new AccessControlEntry(
            dice.of("User:" + USER, "User:" + USER, "User:*", "User:other"),
            dice.of("*", "*", ModelAuthorizer.HOST, "192.0.2.1"),
            dice.chance(25) ? AclOperation.ALL : OPERATIONS.get(dice.below(OPERATIONS.size())),
            dice.chance(30) ? AclPermissionType.DENY : AclPermissionType.ALLOW));
  }

  /** Returns what the user may do. A user that may not describe the topic doesn't find it. */
  private static Set<AclOperation> allowed(ModelAuthorizer model) {
    Set<AclOperation> allowed =
        OPERATIONS.stream()
            .filter(operation -> model.allows("User:" + USER, operation, TOPIC))
            .collect(Collectors.toSet());
    return allowed.contains(AclOperation.DESCRIBE) ? allowed : Set.of();
  }

  private static Set<AclOperation> allowed(Admin user) throws InterruptedException {
    try {
      DescribeTopicsOptions options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
      return Objects.requireNonNull(
              user.describeTopics(List.of(TOPIC), options).allTopicNames().get().get(TOPIC))
          .authorizedOperations();
    } catch (ExecutionException e) {
      assertThat(e).hasCauseInstanceOf(TopicAuthorizationException.class);
      return Set.of();
    }
  }
}

package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.QuotaSpec;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * Generates the topics, users, ACLs and quotas of clusters, in the form in which the reader returns
 * them.
 */
final class GeneratedSpecs {
  private static final List<String> TEXTS =
      List.of(
          "plain",
          "with space",
          "quote\"d",
          "back\\u000aslash",
          "größer",
          "line\nbreak",
          "star*",
          "*/",
          "日本",
          "$(x)",
          "\uD83D\uDE00");
  private static final List<Map<String, String>> SETTINGS =
      List.of(
          Map.of(),
          Map.of("cleanup.policy", "compact"),
          Map.of("retention.ms", "-1", "max.message.bytes", "2048"),
          Map.of("compression.type", "zstd"));

  private final Random random;

  GeneratedSpecs(long seed) {
    this.random = new Random(seed);
  }

  private <T> T any(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  /**
   * Returns a secured cluster with one broker.
   *
   * @param acls the largest number of ACLs of a user
   */
  ClusterSpec next(int acls) {
    return cluster("generated")
        .kraft()
        .kafka(kafka -> {
          kafka
              .brokers(1)
              .firstId(random.nextInt(1_000))
              .setting("num.partitions", Integer.toString(2 + random.nextInt(5)));
          for (int number = random.nextInt(8); number > 0; number--) {
            kafka.topic(
                any(List.of("orders.", "pay-", "_", "A")) + number,
                topic ->
                    topic.partitions(1 + random.nextInt(3)).replicas(1).settings(any(SETTINGS)));
          }
        })
        .secured(security -> {
          security.listener("client", Authentication.SCRAM_SHA_512);
          for (String name : List.of("billing", "Jane_Doe@example.com", "7")) {
            security.user(
                name,
                user ->
                    IntStream.rangeClosed(acls / 2, acls).forEach(number -> user.acl(acl(number))));
          }
          security.acl(acl(0));
          security.quota(quota ->
              quota
                  .user(any(List.of("billing", QuotaSpec.DEFAULT)))
                  .limit(
                      "producer_byte_rate", Integer.toString(1_000_000 + random.nextInt(1 << 30))));
          security.quota(quota ->
              quota.clientId(any(TEXTS)).limit("request_percentage", random.nextInt(100) + ".5"));
          security.quota(quota ->
              quota
                  .ip(any(List.of("192.0.2.1", QuotaSpec.DEFAULT)))
                  .limit("connection_creation_rate", "1000"));
        })
        .build();
  }

  private AclSpec acl(int number) {
    AclSpec.Resource resource = any(List.of(AclSpec.Resource.values()));
    String name =
        switch (resource) {
          case CLUSTER -> "kafka-cluster";
          case TOPIC -> "topic-" + number;
          default -> any(TEXTS) + number;
        };
    List<AclSpec.Operation> operations = List.of(AclSpec.Operation.values());
    AclSpec.Builder acl =
        AclSpec.builder()
            .resource(resource)
            .name(name)
            .prefixed(random.nextBoolean())
            .allow(any(operations));
    if (random.nextBoolean()) {
      acl.deny(any(operations)).host(any(List.of("192.0.2.7", "fd00:0:0:0:0:0:0:1")));
    }
    return acl.build();
  }
}

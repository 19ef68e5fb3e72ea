package dev.slipway.kubernetes.internal.forward;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ForwardedApiVersionsTest {
  private static final Pattern ADDRESS = Pattern.compile("host|port(?!ed)|endpoint|addr|url");

  /** The requests that aren't offered in their newest version, with the reason. */
  private static final Map<ApiKeys, String> LIMITED =
      Map.of(
          ApiKeys.FETCH, "addresses behind the records",
          ApiKeys.SHARE_FETCH, "addresses behind the records",
          ApiKeys.SHARE_ACKNOWLEDGE, "goes with ShareFetch",
          ApiKeys.VOTE, "between controllers",
          ApiKeys.BEGIN_QUORUM_EPOCH, "between controllers",
          ApiKeys.END_QUORUM_EPOCH, "between controllers",
          ApiKeys.FETCH_SNAPSHOT, "between controllers",
          ApiKeys.UPDATE_RAFT_VOTER, "between controllers");

  /** The fields for hosts and ports in responses that no client uses to connect to brokers. */
  private static final Set<String> NOT_FOR_CONNECTIONS =
      Set.of(
          "DESCRIBE_GROUPS.groups.members.client_host",
          "CONSUMER_GROUP_DESCRIBE.groups.members.client_host",
          "SHARE_GROUP_DESCRIBE.groups.members.client_host",
          "STREAMS_GROUP_DESCRIBE.groups.members.client_host",
          "STREAMS_GROUP_DESCRIBE.groups.members.user_endpoint.host",
          "STREAMS_GROUP_DESCRIBE.groups.members.user_endpoint.port",
          "STREAMS_GROUP_HEARTBEAT.endpoint_information_epoch",
          "STREAMS_GROUP_HEARTBEAT.partitions_by_user_endpoint.user_endpoint.host",
          "STREAMS_GROUP_HEARTBEAT.partitions_by_user_endpoint.user_endpoint.port",
          "DESCRIBE_ACLS.resources.acls.host",
          "DELETE_ACLS.filter_results.matching_acls.host",
          // The admin client only displays them, and doesn't connect to these controllers.
          "DESCRIBE_QUORUM.nodes.listeners.host",
          "DESCRIBE_QUORUM.nodes.listeners.port");

  /** The fields that the forwarder rewrites. */
  private static final Set<String> REWRITTEN =
      Set.of(
          "METADATA.brokers.host",
          "METADATA.brokers.port",
          "FIND_COORDINATOR.host",
          "FIND_COORDINATOR.port",
          "FIND_COORDINATOR.coordinators.host",
          "FIND_COORDINATOR.coordinators.port",
          "DESCRIBE_CLUSTER.endpoint_type",
          "DESCRIBE_CLUSTER.brokers.host",
          "DESCRIBE_CLUSTER.brokers.port",
          "PRODUCE.node_endpoints.host",
          "PRODUCE.node_endpoints.port");

  @ParameterizedTest
  @EnumSource
  void forwardsNoResponseWithBrokerAddress(ApiKeys api) {
    for (short version = api.messageType.lowestSupportedVersion();
        version <= api.messageType.highestSupportedVersion(true);
        version++) {
      if (!ForwardedApiVersions.forwards(api.id, version)) {
        continue;
      }
      boolean rewritten = ResponseRewriter.rewrites(api.id, version);
      assertThat(addresses(api.name(), api.messageType.responseSchemas()[version]))
          .as("%s version %d", api, version)
          .allMatch(path ->
              NOT_FOR_CONNECTIONS.contains(path) || (rewritten && REWRITTEN.contains(path)));
    }
  }

  @Test
  void findsTheAddressesThatAreRewritten() {
    assertThat(
            Arrays.stream(ApiKeys.values())
                .flatMap(api ->
                    Arrays.stream(api.messageType.responseSchemas())
                        .filter(Objects::nonNull)
                        .flatMap(schema -> addresses(api.name(), schema).stream())))
        .containsAll(REWRITTEN);
  }

  @ParameterizedTest
  @EnumSource
  void coversEveryApiVersion(ApiKeys api) {
    short highest = api.messageType.highestSupportedVersion(true);

    assertThat(highest <= ForwardedApiVersions.highest(api.id) || LIMITED.containsKey(api))
        .as(
            "%s has a version %d: does its response contain addresses of brokers? (table: %d)",
            api, highest, ForwardedApiVersions.highest(api.id))
        .isTrue();
  }

  @Test
  void hidesUnknownApis() {
    assertThat(Stream.of(-1, 95, 1_000, 32_767))
        .allMatch(
            key -> ForwardedApiVersions.highest(key.shortValue()) == ForwardedApiVersions.HIDDEN)
        .noneMatch(key -> ForwardedApiVersions.forwards(key.shortValue(), (short) 0));
    assertThat(ForwardedApiVersions.forwards(ForwardedApiVersions.METADATA, (short) -1)).isFalse();
  }

  @Test
  void offersMinimumVersionsForClients() {
    // The newest clients refuse a broker that doesn't support the lowest version they need.
    for (ApiKeys api : ApiKeys.values()) {
      if (ForwardedApiVersions.highest(api.id) != ForwardedApiVersions.HIDDEN
          && !api.messageType.listeners().isEmpty()) {
        assertThat(ForwardedApiVersions.forwards(api.id, api.messageType.lowestSupportedVersion()))
            .as(api.name())
            .isEqualTo(api != ApiKeys.SASL_HANDSHAKE);
      }
    }
  }

  private static List<String> addresses(String path, Schema schema) {
    List<String> found = new ArrayList<>();
    for (BoundField field : schema.fields()) {
      collect(path, field.def.name, field.def.type, found);
    }
    return found;
  }

  private static void collect(String path, String name, Type type, List<String> found) {
    String here = path + "." + name;
    if (type.isArray()) {
      collect(path, name, type.arrayElementType().orElseThrow(), found);
    } else if (type instanceof Schema schema) {
      found.addAll(addresses(here, schema));
    } else if (type instanceof TaggedFields tags) {
      RandomMessages.fields(tags)
          .values()
          .forEach(field -> collect(path, field.name, field.type, found));
    } else if (ADDRESS.matcher(name.toLowerCase(Locale.ROOT)).find()) {
      found.add(here);
    }
  }
}

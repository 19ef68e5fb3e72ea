package dev.slipway.core.json;

import dev.slipway.core.internal.text.DocumentPlaces;
import dev.slipway.core.problem.Problem;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The places of a document whose values are unknown because of its mistakes. It decides which
 * problems of the plan may be gone once the mistakes are corrected.
 */
final class UnknownValues {
  /** The values on which no name, address or permission depends. */
  private static final Pattern SELF_CONTAINED =
      Pattern.compile(
          "(labels|annotations|kafka\\.topics|(kafka|quorum|monitoring\\.prometheus)"
              + "\\.(resources|storage|retention|pod\\.gracePeriod|placement\\.tolerations))\\..*");

  private static final Pattern LAST_STEP = Pattern.compile("(\\.\\w++|\\[[^]]*+])$");
  private static final Pattern TOPIC = Pattern.compile("^(kafka\\.topics\\[[^]]*+]).*");
  private static final Pattern NAME_OF_USER =
      Pattern.compile("security\\.users\\[.*]\\.(name|consumes|produces|groups)");

  private final List<String> places;

  /**
   * Creates an instance.
   *
   * @param places places as problems have them, such as {@code kafka.topics[orders].replicas}
   */
  UnknownValues(Collection<String> places) {
    // Problems have the same place for the controllers of a migration as for a quorum.
    this.places =
        places.stream()
            .flatMap(one -> one.startsWith("migration") ? Stream.of(one, "quorum") : Stream.of(one))
            .map(UnknownValues::prefix)
            .toList();
  }

  /** Checks whether a problem depends on an unknown value. One without a rule depends on all. */
  boolean affect(Problem problem) {
    String place = DocumentPlaces.of(problem.place());
    if (places.stream().anyMatch(prefix(place)::startsWith)) {
      return true;
    }
    String parent = LAST_STEP.matcher(place).replaceFirst("");
    return switch (problem.code()) {
      case BROKERS_TOO_MANY,
          CHROOT_INVALID,
          CONNECT_STRING_INVALID,
          ENVIRONMENT_INVALID,
          IMAGE_UNTAGGED,
          LABEL_INVALID,
          LABEL_OWNED,
          LISTENER_DUPLICATE,
          NAME_NOT_DNS,
          ORIGIN_DIFFERS,
          TEXT_INVALID,
          TOPIC_DUPLICATE,
          TOPIC_NAME_INVALID,
          TOPIC_RESERVED,
          VALUE_MASKED,
          VERSION_UNREADABLE ->
          false;
      case AMOUNT_TOO_LARGE, AMOUNT_TOO_SMALL, HEAP_ABOVE_MEMORY -> isAnyAt(parent);
      case SERVERS_EVEN, SERVERS_MANY, SERVERS_TOO_MANY -> isAnyAt("quorum.kind");
      case QUORUM_SHARES_NODE, SPREAD_ABOVE_NODES ->
          isAnyAt(parent, "quorum.kind", "quorum.controllers", "quorum.servers", "kafka.brokers");
      case METADATA_WITHOUT_VOLUME, REQUESTS_MISSING ->
          isAnyAt(place, "quorum.kind", "quorum.storage", "kafka.storage");
      case IMAGE_INVALID,
          IMAGE_OF_OTHER_VERSION,
          VERSION_UNPROVEN,
          VERSION_WITHOUT_KRAFT,
          VERSION_WITHOUT_ZOOKEEPER ->
          isAnyAt("quorum.kind", "kafka.version");
      case REPLICATION_ABOVE_BROKERS -> isAnyAt("kafka.brokers");
      case MIN_ISR_BLOCKS_RESTART -> {
        String topic = TOPIC.matcher(place).replaceFirst("$1");
        yield isAnyAt("kafka.brokers", "kafka.settings", topic + ".replicas", topic + ".settings");
      }
      case SETTING_READ_ONLY, SETTING_UNKNOWN, SETTING_VALUE ->
          TOPIC.matcher(place).matches()
              ? isAnyAt(parent, "kafka.version")
              : isAnyAt(parent, "kafka.settings", "kafka.version", "quorum.kind", "quorum.version");
      case USER_INVALID ->
          !NAME_OF_USER.matcher(place).matches()
              && isAnyAt("security", "listeners", "clients", "mesh", "origin", "quorum.kind");
      case MONITORING_VALUE -> isAnyAt("monitoring", "mesh");
      case ADVERTISED_DUPLICATE,
          ADVERTISED_HOST_INVALID,
          ADVERTISED_UNCOVERED,
          ALIAS_PORT,
          PORT_COLLISION,
          PORT_OUT_OF_RANGE ->
          isAnyOutside(place, "security.users.");
      case CLIENTS_UNENFORCED,
          EXPOSURE_BYPASSES_MESH,
          EXPOSURE_OF_BROKERS,
          IMPLICIT_PERMISSIONS,
          ISSUERS_SHARE_USERS,
          LAYOUT_INVALID,
          LISTENER_NAME,
          LISTENER_SECURITY,
          MESH_PORT_RESERVED,
          NAME_TOO_LONG,
          NETWORK_PEER_INVALID,
          NETWORK_PEER_MISSING,
          OPEN_EXPOSURE,
          OPEN_LOAD_BALANCER,
          POD_OPTION,
          SASL_INVALID,
          SECRET_NAME_TAKEN,
          SECURITY_WITHOUT_KRAFT,
          SETTING_LOCKS_OUT,
          SETTING_OWNED,
          SETTING_WITHOUT_EFFECT,
          VALUE_MISREAD ->
          isAnyOutside(place);
      default -> !places.isEmpty();
    };
  }

  /** Checks whether an unknown value is at, above or below one of some places. */
  private boolean isAnyAt(String... others) {
    return Stream.of(others)
        .map(UnknownValues::prefix)
        .anyMatch(other ->
            places.stream().anyMatch(one -> one.startsWith(other) || other.startsWith(one)));
  }

  /** Checks whether an unknown value is at a place, or neither self-contained nor exempt. */
  private boolean isAnyOutside(String place, String... exempt) {
    return isAnyAt(place)
        || places.stream()
            .filter(one -> Stream.of(exempt).noneMatch(one::startsWith))
            .anyMatch(one -> !SELF_CONTAINED.matcher(one).matches());
  }

  /** Returns the text with which a place and all places below it begin. */
  private static String prefix(String place) {
    return place.isEmpty() ? "" : place.replace('[', '.').replace("]", "") + ".";
  }
}

package dev.slipway.core.internal.layout;

import dev.slipway.core.internal.text.ClassNames;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.SpreadSpec;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The names that belong to the racks of brokers. */
public final class Racks {
  /** The setting with the rack of a broker. */
  public static final String SETTING = "broker.rack";

  /** The standard label for the zone of a Kubernetes node. */
  public static final String ZONE = SpreadSpec.overZones(1).topologyKey();

  /** The setting that lets consumers fetch from the replica in their rack. */
  public static final String SELECTOR = "replica.selector.class";

  /** The value of {@link #SELECTOR}. */
  public static final String NEAREST = ClassNames.kafka("common.replica.RackAwareReplicaSelector");

  private static final int EMBEDDED_ZONES = 3;

  private Racks() {}

  /**
   * Returns the rack of an embedded broker. There are as many as the brokers are spread over, or
   * three.
   */
  public static String ofEmbedded(KafkaSpec kafka, int ordinal) {
    int zones =
        kafka
            .placement()
            .spread()
            .map(SpreadSpec::minDomains)
            .filter(domains -> domains > 1)
            .orElse(EMBEDDED_ZONES);
    return "zone-" + (ordinal % zones + 1);
  }

  /**
   * Returns the ids of the brokers of a rack.
   *
   * @throws IllegalArgumentException if there are none
   */
  public static List<Integer> brokers(Map<Integer, String> racks, String rack) {
    if (!racks.containsValue(rack)) {
      throw new IllegalArgumentException(
          "rack: "
              + PrintableText.of(rack)
              + " (expected: "
              + (racks.isEmpty()
                  ? "a cluster whose brokers have racks; use zonesAsRacks()"
                  : "one of " + new TreeSet<>(racks.values()))
              + ")");
    }
    return racks.keySet().stream()
        .filter(broker -> rack.equals(racks.get(broker)))
        .sorted()
        .toList();
  }
}

package dev.slipway.core.internal.topic;

import dev.slipway.core.internal.probe.SecurityAccess;
import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.internal.protocol.ControllerLook;
import dev.slipway.core.internal.protocol.FlexibleInput;
import dev.slipway.core.internal.protocol.MetadataLogClient;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.probe.Access;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/**
 * The names of the settings that topics have, and of those that deleted topics of the same names
 * had. A node that replays both the settings and the deletion at its start keeps the settings,
 * which is a fault of Kafka 3.9 and 4.
 */
public final class TopicSettingsLog {
  private static final Duration RESPONSE = Duration.ofSeconds(2);
  private static final int TOPIC = 2;
  private static final int CONFIG = 4;
  private static final int REMOVE_TOPIC = 9;
  private static final int TOPIC_RESOURCE = 2;

  private final Map<UUID, String> topics = new HashMap<>();
  private final Map<String, Set<String>> own = new HashMap<>();
  private final Map<String, Set<String>> former = new TreeMap<>();

  private TopicSettingsLog() {}

  /**
   * Reads the last snapshot and the log of the leading controller.
   *
   * @throws IOException if there is no leader, or it doesn't respond
   */
  public static TopicSettingsLog read(ClusterPlan plan, Access access) throws IOException {
    ListenerSecurity security = SecurityAccess.of(access).controllerSecurity(plan);
    OptionalInt leader =
        ControllerLook.at(plan.voters(), access::controller, security, RESPONSE).leader();
    Endpoint address =
        plan.voters().stream()
            .filter(voter -> leader.equals(OptionalInt.of(voter.id())))
            .findFirst()
            .flatMap(access::controller)
            .orElseThrow(() -> new IOException("the active controller does not respond"));
    TopicSettingsLog log = new TopicSettingsLog();
    MetadataLogClient.read(address, security, log::read);
    return log;
  }

  private void read(int type, FlexibleInput fields) throws IOException {
    if (type == TOPIC) {
      String name = fields.readText();
      topics.put(fields.readUuid(), name);
    } else if (type == REMOVE_TOPIC) {
      String name = String.valueOf(topics.remove(fields.readUuid()));
      of(former, name).addAll(of(own, name));
      own.remove(name);
    } else if (type == CONFIG && fields.readByte() == TOPIC_RESOURCE) {
      String topic = fields.readText();
      String key = fields.readText();
      of(former, topic).remove(key);
      if (fields.readNullableText().isPresent()) {
        of(own, topic).add(key);
      } else {
        of(own, topic).remove(key);
      }
    }
  }

  private static Set<String> of(Map<String, Set<String>> settings, String topic) {
    return settings.computeIfAbsent(topic, none -> new TreeSet<>());
  }

  /** Returns the settings that existing topics may get from deleted ones at the start of a node. */
  public Map<String, Set<String>> atRisk() {
    Map<String, Set<String>> settings = new TreeMap<>(former);
    settings.keySet().retainAll(Set.copyOf(topics.values()));
    settings.values().removeIf(Set::isEmpty);
    return settings;
  }

  /**
   * Returns the settings that a broker applies to topics although they don't have them.
   *
   * @throws IOException if it doesn't respond in time
   */
  public Map<String, Set<String>> onlyOn(
      Endpoint broker, ListenerSecurity security, Duration timeout) throws IOException {
    Map<String, Set<String>> settings =
        BrokerQuestion.ownSettings(broker, security, List.copyOf(topics.values()), timeout);
    settings.forEach((topic, keys) -> keys.removeAll(own.getOrDefault(topic, Set.of())));
    settings.values().removeIf(Set::isEmpty);
    return settings;
  }
}

package dev.slipway.admin.internal.request;

import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Reason;
import dev.slipway.core.internal.change.Subject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a request does to the effective retentions and cleanup policies. It reads the present
 * values, since they may have changed by hand since the comparison.
 */
final class RetentionEffects {

  private final KafkaRequests kafka;
  private @Nullable Retentions running;

  /** Creates the reader for one request. */
  RetentionEffects(KafkaRequests kafka) {
    this.kafka = kafka;
  }

  /**
   * Returns the effective change for each such setting of topics, or of all brokers, in a request.
   */
  List<Delta> of(Map<ConfigResource, Collection<AlterConfigOp>> request) {
    List<Delta> effects = new ArrayList<>();
    Map<String, List<AlterConfigOp>> ofTopics = new HashMap<>();
    request.forEach((resource, changes) -> {
      for (AlterConfigOp change : changes) {
        String name = change.configEntry().name();
        if (resource.equals(TopicReader.resource(resource.name()))
            && Retentions.OF_TOPICS.contains(name)) {
          ofTopics.computeIfAbsent(resource.name(), first -> new ArrayList<>()).add(change);
        } else if (resource.type() == ConfigResource.Type.BROKER && resource.isDefault()) {
          Retentions.settingOf(new Subject.Settings(), name)
              .ifPresent(setting -> effects.add(running().ofDefault(setting, value(change))));
        }
      }
    });
    if (!ofTopics.isEmpty()) {
      new TopicReader(kafka)
          .settings(
              List.copyOf(ofTopics.keySet()),
              (topic, response) ->
                  response
                      .unless(UnknownTopicOrPartitionException.class)
                      .ifPresent(config ->
                          ofTopics
                              .getOrDefault(topic, List.of())
                              .forEach(change -> effects.add(of(topic, config, change)))));
    }
    return effects;
  }

  private Delta of(String topic, Config config, AlterConfigOp change) {
    String name = change.configEntry().name();
    Optional<String> own =
        Optional.ofNullable(config.get(name)).filter(TopicReader::isOwn).map(ConfigEntry::value);
    return Retentions.ofTopic(
        new Delta(new Subject.Topic(topic), name, own, value(change), Reason.DIFFERS),
        this::running);
  }

  private static Optional<String> value(AlterConfigOp change) {
    return Optional.ofNullable(change.configEntry().value())
        .filter(any -> change.opType() != AlterConfigOp.OpType.DELETE);
  }

  private Retentions running() {
    if (running == null) {
      List<Integer> brokers = kafka.brokers().stream().map(Node::id).toList();
      if (brokers.isEmpty()) {
        throw KafkaErrors.timeout("no broker is registered");
      }
      running =
          new Retentions(new BrokerReader(kafka).settings(Retentions.OF_BROKERS, brokers).values());
    }
    return running;
  }
}

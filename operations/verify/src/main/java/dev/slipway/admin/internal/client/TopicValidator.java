package dev.slipway.admin.internal.client;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.internal.admin.ClusterAdmin.TopicRefusal;
import dev.slipway.core.plan.TopicPlan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.ReassignmentInProgressException;
import org.apache.kafka.common.errors.TopicExistsException;

/** Sends changes of topics to Kafka with {@code validateOnly}, and collects the refusals. */
final class TopicValidator {
  private final TopicWriter writer;
  private final List<TopicRefusal> refusals = new ArrayList<>();

  TopicValidator(TopicWriter writer) {
    this.writer = writer;
  }

  List<TopicRefusal> validate(
      List<TopicPlan> created,
      Map<String, Integer> partitions,
      Map<String, Map<String, Optional<String>>> settings) {
    writer.validate(
        created.stream().map(TopicSynchronizer::newTopic).toList(),
        partitions,
        settings,
        this::add);
    refusals.sort(Comparator.comparing(TopicRefusal::topic));
    return refusals;
  }

  private void add(String topic, Response<Void> response) {
    Throwable error = response.error().orElse(null);
    if (error instanceof TopicExistsException
        && String.valueOf(error.getMessage()).contains("marked for deletion")) {
      refusals.add(new TopicRefusal(topic, KafkaErrors.seen(error), true));
    }
    // The controller may be ahead of the broker from which the topics were read.
    if (error == null
        || error instanceof TopicExistsException
        || String.valueOf(error.getMessage()).startsWith("Topic already has")) {
      return;
    }
    if (!KafkaErrors.isRefusal(error)) {
      throw KafkaErrors.failure("topic " + topic + " can't be validated", error);
    }
    refusals.add(
        new TopicRefusal(
            topic,
            KafkaErrors.seen(error),
            error instanceof InvalidReplicationFactorException
                || error instanceof ReassignmentInProgressException));
  }
}

package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.Map;
import java.util.OptionalInt;
import org.immutables.value.Value;

/** The specification of a topic that is created before the cluster is reported as ready. */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableTopicSpec.class)
@JsonPropertyOrder("name")
public abstract class TopicSpec {
  TopicSpec() {}

  /** The name of the topic. */
  @Format(TextFormat.TOPIC_NAME) public abstract String name();

  /** The number of partitions. If unspecified, 1. */
  @Value.Default
  public int partitions() {
    return 1;
  }

  /**
   * The number of replicas of each partition. If unspecified, the cluster's {@code
   * default.replication.factor}.
   */
  public abstract OptionalInt replicas();

  /**
   * The configuration of the topic. If unspecified, the brokers' defaults apply.
   *
   * @see <a href="https://kafka.apache.org/39/documentation.html#topicconfigs">Kafka: topic
   *     configs</a>
   */
  @Format(keys = TextFormat.SETTING_NAME, value = TextFormat.SETTING_VALUE) public abstract Map<String, String> settings();

  @Value.Check
  TopicSpec check() {
    Require.text("topic name", name());
    Require.atLeast(1, "partitions of topic " + name(), partitions());
    replicas().ifPresent(count -> Require.atLeast(1, "replicas of topic " + name(), count));
    return Normalizer.normalize(this, ImmutableTopicSpec.builder());
  }

  /** Returns a topic with one partition. */
  public static TopicSpec of(String name) {
    return builder().name(name).build();
  }

  /** Returns a new builder of a topic. */
  public static Builder builder() {
    return ImmutableTopicSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Elements of lists and entries of maps are added.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    SpecPrinter text =
        SpecPrinter.of("TopicSpec").value("name", name()).value("partitions", partitions());
    replicas().ifPresent(count -> text.value("replicas", count));
    return text.settings("settings", settings()).toString();
  }

  /** Builds {@link TopicSpec}. */
  public interface Builder {
    /** Sets {@link TopicSpec#name()}. */
    Builder name(String name);

    /** Sets {@link TopicSpec#partitions()}. */
    Builder partitions(int partitions);

    /** Sets {@link TopicSpec#replicas()}. */
    Builder replicas(int replicas);

    /** Adds an entry to {@link TopicSpec#settings()}. */
    Builder setting(String key, String value);

    /** Adds entries to {@link TopicSpec#settings()}. */
    Builder settings(Map<String, ? extends String> settings);

    /** Builds the value. */
    @CheckReturnValue
    TopicSpec build();
  }
}

package dev.slipway.core.model;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * The specification of {@code kafka_exporter}, which measures the lag of consumer groups.
 *
 * @see <a href="https://github.com/danielqsj/kafka_exporter">kafka_exporter</a>
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableConsumerLagSpec.class)
public abstract class ConsumerLagSpec {
  /** The default version. */
  public static final String DEFAULT_VERSION = "1.9.0";

  ConsumerLagSpec() {}

  /** The version of the exporter. If unspecified, {@value #DEFAULT_VERSION}. */
  @Value.Default
  @Format(TextFormat.RELEASE) public String version() {
    return DEFAULT_VERSION;
  }

  /** The container image. If unspecified, {@code danielqsj/kafka-exporter:v<version>}. */
  @Format(TextFormat.IMAGE) public abstract Optional<String> image();

  /**
   * A regular expression that selects the consumer groups to measure. If unspecified, all groups
   * are measured.
   */
  @Format(TextFormat.REGULAR_EXPRESSION) public abstract Optional<String> groups();

  /**
   * A regular expression that selects the topics to measure. If unspecified, all topics are
   * measured.
   */
  @Format(TextFormat.REGULAR_EXPRESSION) public abstract Optional<String> topics();

  @Value.Check
  ConsumerLagSpec check() {
    Require.text("version of the lag exporter", version());
    return Normalizer.normalize(this, ImmutableConsumerLagSpec.builder());
  }

  /** Returns a new builder of an exporter for consumer lag. */
  public static Builder builder() {
    return ImmutableConsumerLagSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("ConsumerLagSpec")
        .value("version", version())
        .optional("image", image())
        .optional("groups", groups())
        .optional("topics", topics())
        .toString();
  }

  /** Builds {@link ConsumerLagSpec}. */
  public interface Builder {
    /** Sets {@link ConsumerLagSpec#version()}. */
    Builder version(String version);

    /** Sets {@link ConsumerLagSpec#image()}. */
    Builder image(String image);

    /** Sets {@link ConsumerLagSpec#groups()}. */
    Builder groups(String expression);

    /** Sets {@link ConsumerLagSpec#topics()}. */
    Builder topics(String expression);

    /** Builds the value. */
    @CheckReturnValue
    ConsumerLagSpec build();
  }
}

package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.Map;
import org.immutables.value.Value;

/**
 * The specification of dedicated KRaft controllers, which store the metadata and aren't brokers.
 * They run the version and the image of the brokers.
 *
 * @see <a href="https://kafka.apache.org/39/documentation.html#kraft">Kafka: KRaft</a>
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableKraftSpec.class)
@JsonTypeName("kraft")
@JsonPropertyOrder({"controllers"})
public abstract non-sealed class KraftSpec extends NodeSpec implements MetadataQuorum {
  /**
   * The largest number of controllers that a plan accepts, also where brokers are controllers too.
   * Every write waits for more than half of them.
   */
  public static final int MOST_CONTROLLERS = 255;

  KraftSpec() {}

  /** The number of controllers. It should be odd, since a quorum is more than half of them. */
  public abstract int controllers();

  /** {@inheritDoc} See {@link #controllers()}. */
  @Override
  public int count() {
    return controllers();
  }

  /**
   * The settings in the configuration file of each controller. They override Slipway's defaults.
   *
   * @see <a href="https://kafka.apache.org/39/documentation.html#brokerconfigs">Kafka: broker
   *     configs, which are the controllers' too</a>
   */
  @Override
  @Format(keys = TextFormat.SETTING_NAME, value = TextFormat.SETTING_VALUE) public abstract Map<String, String> settings();

  @Value.Check
  KraftSpec check() {
    Require.atLeast(1, "kraft.controllers", controllers());
    return Normalizer.normalize(this, ImmutableKraftSpec.builder());
  }

  /** Returns a new builder of controllers. */
  public static Builder builder() {
    return ImmutableKraftSpec.builder();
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
    return describe(SpecPrinter.of("KraftSpec").value("controllers", controllers())).toString();
  }

  /** Builds {@link KraftSpec}. */
  public interface Builder extends NodeSpec.Builder<KraftSpec.Builder> {
    /** Sets {@link KraftSpec#controllers()}. */
    Builder controllers(int controllers);

    /** Builds the value. */
    @CheckReturnValue
    KraftSpec build();
  }
}

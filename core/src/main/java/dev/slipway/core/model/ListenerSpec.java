package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.OptionalInt;
import org.immutables.value.Value;

/**
 * An additional listener of every broker. With an exposure, it is for clients outside the
 * Kubernetes cluster. Without one, it is for pods, like the listener {@code client}.
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableListenerSpec.class)
@JsonPropertyOrder("name")
public abstract class ListenerSpec {
  /** The default name. */
  public static final String DEFAULT_NAME = "external";

  ListenerSpec() {}

  /** The name of the listener, in lower case. If unspecified, {@value #DEFAULT_NAME}. */
  @Value.Default
  @Format(TextFormat.LISTENER_NAME) public String name() {
    return DEFAULT_NAME;
  }

  /**
   * The port on which each broker listens. Clients outside the cluster may have to connect to
   * another one, depending on the exposure. If unspecified, the first free port from 9094 on.
   */
  public abstract OptionalInt port();

  /**
   * The exposure by which external clients reach the listener. If unspecified, one of the kind
   * {@code none}: pods connect to the bootstrap Service, and the listener needs a {@link #name()}.
   */
  @Value.Default
  public ExposureSpec exposure() {
    return NoExposure.INSTANCE;
  }

  /** Checks whether the listener has an exposure. */
  public boolean hasExposure() {
    return exposure() != NoExposure.INSTANCE;
  }

  @Value.Check
  ListenerSpec check() {
    Require.text("listener name", name());
    port().ifPresent(port -> Require.port("port of listener " + name(), port));
    if (!hasExposure() && name().equals(DEFAULT_NAME)) {
      throw new IllegalStateException(
          "listener.exposure: missing (expected: how clients reach the brokers)\n  fix: for pods, give the listener another name than external; for external clients, add "
              + Option.EXPOSURE
              + ", as in "
              + Option.EXPOSURE.with(Option.NODE_PORT_PER_BROKER));
    }
    return Normalizer.normalize(this, ImmutableListenerSpec.builder());
  }

  /** Returns a listener named {@value #DEFAULT_NAME} with the given exposure. */
  public static ListenerSpec of(ExposureSpec exposure) {
    return builder().exposure(exposure).build();
  }

  /** Returns a new builder of a listener. */
  public static Builder builder() {
    return ImmutableListenerSpec.builder();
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
    SpecPrinter text = SpecPrinter.of("ListenerSpec").value("name", name());
    port().ifPresent(port -> text.value("port", port));
    return text.unless(NoExposure.INSTANCE, "exposure", exposure()).toString();
  }

  /** Builds {@link ListenerSpec}. */
  public interface Builder {
    /** Sets {@link ListenerSpec#name()}. */
    Builder name(String name);

    /** Sets {@link ListenerSpec#port()}. */
    Builder port(int port);

    /** Sets {@link ListenerSpec#exposure()}. */
    Builder exposure(ExposureSpec exposure);

    /** Builds the value. */
    @CheckReturnValue
    ListenerSpec build();
  }
}

package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import dev.slipway.core.internal.text.PrintableText;
import java.util.Map;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * Quotas of clients, as {@code kafka-configs.sh} sets them: for a user, a client id, both, or an IP
 * address.
 *
 * @see <a href="https://kafka.apache.org/39/documentation.html#design_quotas">Kafka: quotas</a>
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableQuotaSpec.class)
@JsonPropertyOrder({"user", "clientId", "ip"})
public abstract class QuotaSpec {
  /** The name that stands for each user, client id or address without quotas of its own. */
  public static final String DEFAULT = "<default>";

  QuotaSpec() {}

  /** The name of the user, or {@link #DEFAULT}. If unspecified, the user doesn't matter. */
  @Format(TextFormat.FREE_TEXT) public abstract Optional<String> user();

  /** The {@code client.id}, or {@link #DEFAULT}. If unspecified, the id doesn't matter. */
  @Format(TextFormat.FREE_TEXT) public abstract Optional<String> clientId();

  /** The IP address of clients, or {@link #DEFAULT}. If unspecified, the address doesn't matter. */
  @Format(TextFormat.RESOURCE_NAME) public abstract Optional<String> ip();

  /**
   * The limits by their names in Kafka: {@code producer_byte_rate}, {@code consumer_byte_rate},
   * {@code request_percentage} and {@code controller_mutation_rate}, or {@code
   * connection_creation_rate} for an address. Each value is a positive number.
   */
  @Format(keys = TextFormat.SETTING_NAME, value = TextFormat.QUANTITY) public abstract Map<String, String> limits();

  @Value.Check
  QuotaSpec check() {
    return Normalizer.normalize(this, ImmutableQuotaSpec.builder());
  }

  /** Returns a new builder of quotas. */
  public static Builder builder() {
    return ImmutableQuotaSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Limits are added.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("QuotaSpec")
        .optional("user", user().map(PrintableText::of))
        .optional("clientId", clientId().map(PrintableText::of))
        .optional("ip", ip().map(PrintableText::of))
        .map("limits", limits())
        .toString();
  }

  /** Builds {@link QuotaSpec}. */
  public interface Builder {
    /** Sets {@link QuotaSpec#user()}. */
    Builder user(String name);

    /** Sets {@link QuotaSpec#clientId()}. */
    Builder clientId(String id);

    /** Sets {@link QuotaSpec#ip()}. */
    Builder ip(String address);

    /** Adds an entry to {@link QuotaSpec#limits()}. */
    Builder limit(String name, String value);

    /** Builds the value. */
    @CheckReturnValue
    QuotaSpec build();
  }
}

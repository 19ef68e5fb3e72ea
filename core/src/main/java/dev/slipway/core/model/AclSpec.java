package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.internal.text.NamePattern;
import dev.slipway.core.internal.text.PrintableText;
import java.util.List;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * Access control list entries (ACLs) of a user for one resource, as {@code kafka-acls.sh} creates
 * them.
 *
 * @see <a href="https://kafka.apache.org/39/documentation.html#operations_in_kafka">Kafka:
 *     operations</a>
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableAclSpec.class)
@JsonPropertyOrder({"resource", "name"})
public abstract class AclSpec {
  private static final String CLUSTER = "kafka-cluster";

  /** Set by the default of {@link #prefixed()}, since no check can tell a default from a choice. */
  @SuppressWarnings("immutables:incompat")
  private boolean hasPatternAsName;

  AclSpec() {}

  /** A type of resource. */
  public enum Resource {
    /** A topic. */
    TOPIC,
    /** A group of consumers. */
    GROUP,
    /** A transactional id. */
    TRANSACTIONAL_ID,
    /** The cluster, whose name is {@code kafka-cluster}. */
    CLUSTER,
    /** A delegation token. */
    DELEGATION_TOKEN,
    /** A user for whom delegation tokens are created. */
    USER
  }

  /** An operation on a resource. */
  public enum Operation {
    /** Every operation. */
    ALL,
    /** Reading records, or joining a group. */
    READ,
    /** Writing records, or using a transactional id. */
    WRITE,
    /** Creating topics. */
    CREATE,
    /** Deleting topics, records or groups. */
    DELETE,
    /** Adding partitions, or changing the cluster. */
    ALTER,
    /** Reading metadata and offsets. */
    DESCRIBE,
    /** Sending the requests of brokers. */
    CLUSTER_ACTION,
    /** Reading settings. */
    DESCRIBE_CONFIGS,
    /** Changing settings. */
    ALTER_CONFIGS,
    /** Getting an id for an idempotent producer. */
    IDEMPOTENT_WRITE,
    /** Creating delegation tokens. */
    CREATE_TOKENS,
    /** Reading delegation tokens. */
    DESCRIBE_TOKENS
  }

  /** The type of the resource. */
  public abstract Resource resource();

  /**
   * The name of the resource, or {@code *} for all. A name that ends with {@code *} is a prefix,
   * unless {@link #prefixed()} is specified.
   */
  @Format(TextFormat.RESOURCE_NAME) public abstract String name();

  /**
   * The choice to cover all resources whose names begin with {@link #name()}. If unspecified, true
   * for a name that ends with {@code *}, which then loses that character.
   */
  @Value.Default
  public boolean prefixed() {
    hasPatternAsName = pattern(name()).isPrefix();
    return hasPatternAsName;
  }

  /** The operations that the user is allowed. If unspecified, none. */
  public abstract List<Operation> allows();

  /** The operations that the user is denied, whatever else allows them. If unspecified, none. */
  public abstract List<Operation> denies();

  /** The IP address that brokers see for the client. If unspecified, every address. */
  @Format(TextFormat.IP_ADDRESS) public abstract Optional<String> host();

  @Value.Check
  AclSpec check() {
    Require.text("name of the resource", name());
    if (allows().isEmpty() && denies().isEmpty()) {
      throw new InvalidValueException(
          "ACL for " + PrintableText.of(name()),
          "no operation",
          Option.ALLOW + " or " + Option.DENY);
    }
    if (resource() == Resource.CLUSTER && !name().equals(CLUSTER)) {
      throw new InvalidValueException(
          "ACL for the cluster", PrintableText.of(name()), "the name " + CLUSTER);
    }
    // Stored specifications and twins always specify prefixed, so their names stay as they are.
    return hasPatternAsName
        ? toBuilder().name(pattern(name()).name()).build()
        : Normalizer.normalize(this, ImmutableAclSpec.builder());
  }

  private static NamePattern pattern(String name) {
    return NamePattern.parse(TextFormat.RESOURCE_NAME.normalize(name));
  }

  /** Returns a new builder of ACLs. */
  public static Builder builder() {
    return ImmutableAclSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Operations are added.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("AclSpec")
        .value("resource", resource())
        .value("name", PrintableText.of(name()))
        .unless(false, "prefixed", prefixed())
        .list("allows", allows())
        .list("denies", denies())
        .optional("host", host())
        .toString();
  }

  /** Builds {@link AclSpec}. */
  public interface Builder {
    /** Sets {@link AclSpec#resource()}. */
    Builder resource(Resource resource);

    /** Sets {@link AclSpec#name()}. */
    Builder name(String name);

    /** Sets {@link AclSpec#prefixed()}. */
    Builder prefixed(boolean prefixed);

    /** Selects a topic, or with a final {@code *} all topics that begin in the same way. */
    default Builder topic(String pattern) {
      return matching(Resource.TOPIC, pattern);
    }

    /** Selects a group, or with a final {@code *} all groups that begin in the same way. */
    default Builder group(String pattern) {
      return matching(Resource.GROUP, pattern);
    }

    /** Selects a transactional id, or with a final {@code *} all that begin in the same way. */
    default Builder transactionalId(String pattern) {
      return matching(Resource.TRANSACTIONAL_ID, pattern);
    }

    /** Selects the cluster. */
    default Builder cluster() {
      return matching(Resource.CLUSTER, CLUSTER);
    }

    /** Sets all three attributes, since a copy has those of its original. */
    private Builder matching(Resource resource, String text) {
      NamePattern pattern = pattern(text);
      return resource(resource).name(pattern.name()).prefixed(pattern.isPrefix());
    }

    /** Adds elements to {@link AclSpec#allows()}. */
    default Builder allow(Operation... operations) {
      return allows(List.of(operations));
    }

    /** Adds elements to {@link AclSpec#allows()}. */
    Builder allows(Iterable<? extends Operation> operations);

    /** Adds elements to {@link AclSpec#denies()}. */
    default Builder deny(Operation... operations) {
      return denies(List.of(operations));
    }

    /** Adds elements to {@link AclSpec#denies()}. */
    Builder denies(Iterable<? extends Operation> operations);

    /** Sets {@link AclSpec#host()}. */
    Builder host(String address);

    /** Builds the value. */
    @CheckReturnValue
    AclSpec build();
  }
}

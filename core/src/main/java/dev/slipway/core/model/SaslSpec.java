package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import dev.slipway.core.internal.text.InvalidValueException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * Listeners with the protocol SASL_PLAINTEXT and with given passwords.
 *
 * <p>An embedded cluster has the {@link #passwords()} of a test, as in {@code
 * sasl.mechanism(PLAIN).password("alice", "alice-secret")}.
 *
 * <p>On Kubernetes, passwords are in an existing Secret, as clusters of other tools have them.
 * There, Slipway neither creates nor changes passwords or SCRAM credentials. Nodes read the Secret
 * when they start.
 *
 * <p>A {@link SecuritySpec} replaces these on all listeners. They then only apply between the nodes
 * while a running cluster is secured, and again if its security is removed.
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableSaslSpec.class)
public abstract class SaslSpec {
  SaslSpec() {}

  /**
   * The name of the Secret with the passwords, in the namespace of the brokers. If unspecified, it
   * is empty, and {@link #passwords()} are required.
   */
  @Value.Default
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @Format(TextFormat.OBJECT_NAME) public String source() {
    return "";
  }

  /**
   * The passwords of the clients of an embedded cluster, by user. They are valid with all {@link
   * #mechanisms()}, and exclude a Secret and its users. If unspecified, none.
   *
   * <p>The passwords are in plain text in the cluster's folder and in the JSON of the
   * specification. Other targets refuse them.
   */
  @JsonInclude(JsonInclude.Include.NON_EMPTY)
  @Format(keys = TextFormat.USER_NAME, value = TextFormat.SECRET) public abstract Map<String, String> passwords();

  /** The mechanisms that brokers accept. */
  public abstract List<SaslMechanism> mechanisms();

  /**
   * The names of the listeners at which clients authenticate: {@code client}, and those for
   * external clients. If unspecified, {@code client} with {@link #passwords()}, and otherwise none.
   */
  @Format(TextFormat.LISTENER_NAME) public abstract List<String> listeners();

  /**
   * The users that authenticate with PLAIN. Slipway verifies the listeners for clients as the first
   * one. If unspecified, none.
   */
  public abstract List<SaslUser> users();

  /**
   * The user as which brokers and Slipway connect to the listener INTERNAL. If unspecified, that
   * listener uses PLAINTEXT.
   */
  public abstract Optional<SaslUser> interBrokerUser();

  /** The mechanism of {@link #interBrokerUser()}. If unspecified, PLAIN. */
  @Value.Default
  public SaslMechanism interBrokerMechanism() {
    return SaslMechanism.PLAIN;
  }

  /**
   * The user as which nodes and Slipway connect to KRaft controllers, with PLAIN. If unspecified,
   * their listener uses PLAINTEXT.
   */
  public abstract Optional<SaslUser> controllerUser();

  @Value.Check
  SaslSpec check() {
    if (source().isBlank() && passwords().isEmpty()) {
      throw new InvalidValueException(
          "sasl.source",
          "not set",
          "the name of the Secret with the passwords, or "
              + Option.PASSWORD
              + " for an embedded cluster");
    }
    return Normalizer.normalize(this, ImmutableSaslSpec.builder());
  }

  /** Returns a new builder. */
  public static Builder builder() {
    return ImmutableSaslSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Elements of lists are added.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("SaslSpec")
        .unless("", "source", source())
        .hidden("passwords", passwords())
        .list("mechanisms", mechanisms())
        .list("listeners", listeners())
        .list("users", users().stream().map(SaslUser::name).toList())
        .optional("interBrokerUser", interBrokerUser().map(SaslUser::name))
        .unless(SaslMechanism.PLAIN, "interBrokerMechanism", interBrokerMechanism())
        .optional("controllerUser", controllerUser().map(SaslUser::name))
        .toString();
  }

  /** Builds {@link SaslSpec}. */
  public interface Builder {
    /** Sets {@link SaslSpec#source()}. */
    Builder source(String secretName);

    /** Adds an entry to {@link SaslSpec#passwords()}. */
    Builder password(String user, String password);

    /** Adds an element to {@link SaslSpec#mechanisms()}. */
    Builder mechanism(SaslMechanism mechanism);

    /** Adds an element to {@link SaslSpec#listeners()}. */
    Builder listener(String name);

    /** Adds an element to {@link SaslSpec#users()}. */
    Builder user(SaslUser user);

    /** Sets {@link SaslSpec#interBrokerUser()}. */
    Builder interBrokerUser(SaslUser user);

    /** Sets {@link SaslSpec#interBrokerMechanism()}. */
    Builder interBrokerMechanism(SaslMechanism mechanism);

    /** Sets {@link SaslSpec#controllerUser()}. */
    Builder controllerUser(SaslUser user);

    /** Builds the value. */
    @CheckReturnValue
    SaslSpec build();
  }
}

package dev.slipway.core.internal.sasl;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.SaslUser;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The users of a {@link SaslSpec}, and the settings with which they authenticate. */
public record SaslUsers(SaslSpec spec) {
  /** The beginning of the names of the variables in which nodes have the passwords. */
  public static final String VARIABLE = "SLIPWAY_PASSWORD_";

  /** The broker setting with the protocol of each listener. */
  public static final String PROTOCOLS = "listener.security.protocol.map";

  /** Checks whether only broker settings ask for SASL at the listener for clients. */
  public static boolean isInSettings(ClusterSpec spec) {
    return "CLIENT:SASL_PLAINTEXT".equals(spec.kafka().settings().get(PROTOCOLS))
        && spec.security().isEmpty()
        && spec.kafka().sasl().isEmpty();
  }

  /** Returns each user once, those of the nodes first. */
  public List<SaslUser> all() {
    return Stream.of(
            spec.interBrokerUser().stream(), spec.controllerUser().stream(), spec.users().stream())
        .flatMap(users -> users)
        .distinct()
        .toList();
  }

  /** Returns the name of the variable in which nodes have the password of a user. */
  public String variable(SaslUser user) {
    return VARIABLE + all().indexOf(user);
  }

  /** Returns the mechanism with which Slipway authenticates as a client. */
  public SaslMechanism clientMechanism() {
    return spec.mechanisms().contains(SaslMechanism.PLAIN)
        ? SaslMechanism.PLAIN
        : spec.mechanisms().get(0);
  }

  /** Returns the mechanisms whose credentials are in the metadata. */
  public List<SaslMechanism> scramMechanisms() {
    return spec.mechanisms().stream()
        .filter(mechanism -> mechanism != SaslMechanism.PLAIN)
        .toList();
  }

  /** Returns the names of the listeners at which clients authenticate. */
  public List<String> listeners() {
    return spec.listeners().isEmpty() && !spec.passwords().isEmpty()
        ? List.of("client")
        : spec.listeners();
  }

  /**
   * Returns the user as which Slipway authenticates at listeners for clients of brokers with these
   * settings.
   */
  public String clientUser(Map<String, String> settings) {
    // Equal specifications can have their passwords in different orders.
    return spec.passwords().keySet().stream()
        .min(
            Comparator.comparing((String user) -> !isUnlimited(user, settings))
                .thenComparing(Comparator.naturalOrder()))
        .orElseGet(() -> spec.users().get(0).name());
  }

  /** Returns a password as the value of an option in a JAAS configuration. */
  public static String quoted(String password) {
    return '"' + password.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Returns the password of a user among the texts of the Secret; empty if it is missing. */
  public static Optional<String> password(SaslUser user, Map<String, String> secret) {
    // A shell drops the line breaks at the end of a file.
    String text = secret.getOrDefault(user.key(), "").replaceFirst("\\n+\\z", "");
    return (user.index().isEmpty()
            ? Optional.of(text)
            : Stream.of(text.split(",", -1)).skip(user.index().getAsInt()).findFirst())
        .filter(password -> !password.isEmpty());
  }

  /** Checks whether a password stays the same between the quotes of a JAAS configuration. */
  public static boolean fitsJaas(String password) {
    return password
        .chars()
        .noneMatch(character -> character == '"' || character == '\\' || character < ' ');
  }

  /** Returns the class name of the login module of a mechanism. */
  public static String loginModule(SaslMechanism mechanism) {
    return "org.apache.kafka.common.security."
        + (mechanism == SaslMechanism.PLAIN ? "plain.PlainLoginModule" : "scram.ScramLoginModule");
  }

  /** Returns the protocol with the credentials of a client. */
  public static ListenerSecurity login(SaslMechanism mechanism, String user, String password) {
    String protocol = new ListenerProtocol.GivenSasl().protocol();
    return new ListenerProtocol.WithCredentials(
        protocol,
        Map.of(
            "security.protocol",
            protocol,
            "sasl.mechanism",
            mechanism.kafkaName(),
            "sasl.jaas.config",
            "%s required username=\"%s\" password=%s;"
                .formatted(loginModule(mechanism), user, quoted(password))));
  }

  /** Checks whether brokers with these settings let a user do everything. */
  public static boolean isUnlimited(String user, Map<String, String> settings) {
    return settings.getOrDefault("authorizer.class.name", "").isBlank()
        || Stream.of(settings.getOrDefault("super.users", "").split(";", -1))
            .map(String::strip)
            .anyMatch(("User:" + user)::equals);
  }

  /** Checks whether Slipway may do everything at a listener, as far as given SASL decides it. */
  public static boolean admitsAdmin(ClusterPlan plan, ListenerPlan listener) {
    KafkaSpec kafka = plan.spec().kafka();
    if (listener.audience() == ListenerPlan.Audience.BROKERS) {
      return true;
    }
    if (kafka.sasl().isEmpty()) {
      return !(listener.security() instanceof ListenerProtocol.GivenSasl);
    }
    return isUnlimited(
        listener.security() instanceof ListenerProtocol.GivenSasl
            ? new SaslUsers(kafka.sasl().get()).clientUser(kafka.settings())
            : UserPlan.ANONYMOUS,
        kafka.settings());
  }
}

package dev.slipway.core.planning.internal.setting;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.internal.text.ClassNames;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.SaslUser;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.SecurityStage;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds the settings of listeners with given SASL. They refer to variables for the passwords of a
 * Secret.
 */
public final class SaslSettings {
  static final String REASON = "listeners have SASL with existing passwords";

  private static final String PROVIDER = "slipwaysasl";
  private static final Pattern MANAGED =
      Pattern.compile(
          "(listener\\.name\\.[^.]+\\.([^.]+\\.)?)?sasl\\.(jaas\\.config|enabled\\.mechanisms|mechanism\\..*)");

  private final ConfigBuilder node;
  private final SaslSpec sasl;

  private SaslSettings(ConfigBuilder node, SaslSpec sasl) {
    this.node = node;
    this.sasl = sasl;
  }

  /**
   * Adds the settings of a node, unless all its listeners are secured.
   *
   * @param listeners the listeners of a broker; none for a controller
   */
  public static void add(ConfigBuilder node, PlanningContext inputs, List<ListenerPlan> listeners) {
    if (inputs.sasl().isEmpty() || SecurityStage.of(inputs).requiresTls()) {
      return;
    }
    Map<String, String> userSettings = new HashMap<>(inputs.spec().kafka().settings());
    inputs
        .kraft()
        .filter(kraft -> listeners.isEmpty())
        .ifPresent(kraft -> userSettings.putAll(kraft.settings()));
    if (inputs.sasl().get().passwords().isEmpty()) {
      node.variables(PROVIDER, SaslUsers.VARIABLE + ".*", userSettings, REASON);
    }
    new SaslSettings(node, inputs.sasl().get())
        .add(listeners, inputs.names().layout(NodeRole.BROKER).internalListener());
  }

  private void add(List<ListenerPlan> listeners, String internalListener) {
    node.topology(
        "sasl.enabled.mechanisms",
        sasl.mechanisms().stream().map(SaslMechanism::kafkaName).collect(Collectors.joining(",")),
        REASON);
    for (ListenerPlan listener : listeners) {
      if (listener.audience() != ListenerPlan.Audience.BROKERS
          && listener.security() instanceof ListenerProtocol.GivenSasl) {
        sasl.mechanisms()
            .forEach(mechanism ->
                addLogin(SecurityPlan.prefix(listener), mechanism, Optional.empty(), sasl.users()));
      }
    }
    // Controllers connect to brokers during a migration to KRaft.
    sasl.interBrokerUser()
        .ifPresent(user -> {
          node.topology(
              "sasl.mechanism.inter.broker.protocol",
              sasl.interBrokerMechanism().kafkaName(),
              REASON);
          sasl.mechanisms()
              .forEach(mechanism ->
                  addLogin(
                      "listener.name." + internalListener.toLowerCase(Locale.ROOT) + ".",
                      mechanism,
                      Optional.of(user),
                      sasl.users()));
        });
    sasl.controllerUser()
        .ifPresent(user -> {
          String prefix = "listener.name.controller.";
          node.topology("sasl.mechanism.controller.protocol", SaslMechanism.PLAIN, REASON)
              .topology(prefix + "sasl.enabled.mechanisms", SaslMechanism.PLAIN, REASON);
          addLogin(prefix, SaslMechanism.PLAIN, Optional.of(user), List.of());
        });
  }

  private void addLogin(
      String prefix, SaslMechanism mechanism, Optional<SaslUser> own, List<SaslUser> others) {
    StringBuilder jaas =
        new StringBuilder(ClassNames.originalJaas(SaslUsers.loginModule(mechanism) + " required"));
    own.ifPresent(user ->
        jaas.append(" username=\"")
            .append(user.name())
            .append("\" password=")
            .append(password(user)));
    if (mechanism == SaslMechanism.PLAIN) {
      // Only a name in quotes can have an at sign.
      Stream.concat(own.stream(), others.stream())
          .distinct()
          .forEach(user ->
              jaas.append(" \"user_").append(user.name()).append("\"=").append(password(user)));
      new TreeMap<>(sasl.passwords())
          .forEach((user, password) ->
              jaas.append(" \"user_")
                  .append(user)
                  .append("\"=")
                  .append(SaslUsers.quoted(password)));
    }
    node.topology(
        prefix + mechanism.kafkaName().toLowerCase(Locale.ROOT) + ".sasl.jaas.config",
        jaas + ";",
        REASON);
  }

  private String password(SaslUser user) {
    return "\"${" + PROVIDER + ":" + new SaslUsers(sasl).variable(user) + "}\"";
  }

  /** Returns what to use in place of a setting that follows from the specified SASL. */
  public static Optional<String> instead(String key) {
    return MANAGED.matcher(key).matches() ? Optional.of("use " + Option.SASL) : Optional.empty();
  }
}

package dev.slipway.core.planning;

import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.internal.change.RetentionUnits;
import dev.slipway.core.internal.layout.Racks;
import dev.slipway.core.internal.machine.NodeAddressVariable;
import dev.slipway.core.internal.version.KafkaDefect;
import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.Advertised;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ConfigFile;
import dev.slipway.core.plan.ListenerEndpoints;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeConfig;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.core.planning.internal.address.AddressScheme;
import dev.slipway.core.planning.internal.address.ListenerPlanner;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.quorum.Quorum;
import dev.slipway.core.planning.internal.setting.AdjustedDefaults;
import dev.slipway.core.planning.internal.setting.ConfigBuilder;
import dev.slipway.core.planning.internal.setting.ConfigDraft;
import dev.slipway.core.planning.internal.setting.SaslSettings;
import dev.slipway.core.planning.internal.setting.SecuritySettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Plans every broker and its {@code server.properties}. */
final class BrokerPlanner {
  private static final String FILE = "server.properties";
  private static final String ADVERTISED = "advertised.listeners";

  private final PlanningContext inputs;
  private final AddressScheme addresses;
  private final ListenerPlanner listenerPlanner;
  private final List<ListenerPlan> listeners;
  private final Quorum quorum;
  private final String protocols;

  BrokerPlanner(
      PlanningContext inputs,
      AddressScheme addresses,
      ListenerPlanner listenerPlanner,
      List<ListenerPlan> listeners,
      Quorum quorum) {
    this.inputs = inputs;
    this.addresses = addresses;
    this.listenerPlanner = listenerPlanner;
    this.listeners = listeners;
    this.quorum = quorum;
    this.protocols =
        listeners.stream()
            .map(listener -> listener.kafkaName() + ":" + listener.security().protocol())
            .collect(Collectors.joining(","));
  }

  List<BrokerPlan> brokers() {
    Map<String, String> userSettings = inputs.spec().kafka().settings();
    List<PlannedSetting> defaults =
        quorum.supportedSettings(
            AdjustedDefaults.ofBroker(inputs.brokers(), settingsForDefaults(), inputs.ofBrokers()));
    Map<String, String> ofTarget =
        quorum.supportedSettings(
            AdjustedDefaults.ofTarget(
                inputs.facts().kafkaDefaults(), userSettings, inputs.ofBrokers()));
    List<BrokerPlan> brokers = new ArrayList<>(inputs.brokers());
    for (int ordinal = 0; ordinal < inputs.brokers(); ordinal++) {
      List<ListenerEndpoints> endpoints = listenerPlanner.endpoints(ordinal, listeners);
      brokers.add(
          new BrokerPlan(
              id(ordinal),
              inputs.names().node(NodeRole.BROKER, ordinal),
              endpoints,
              addresses.dataFolder(NodeRole.BROKER, ordinal),
              config(ordinal, endpoints, defaults, ofTarget)));
    }
    return brokers;
  }

  private int id(int ordinal) {
    return inputs.names().layout(NodeRole.BROKER).id(ordinal);
  }

  private NodeConfig config(
      int ordinal,
      List<ListenerEndpoints> endpoints,
      List<PlannedSetting> defaults,
      Map<String, String> ofTarget) {
    Optional<Quorum.Listening> ofQuorum = quorum.listening(ordinal);
    ConfigBuilder config = new ConfigBuilder();
    quorum.identify(config, id(ordinal));
    config
        .topology(
            "listeners",
            and(
                joined(endpoints, ListenerEndpoints::bind),
                ofQuorum.flatMap(Quorum.Listening::listener)),
            "listen addresses of the broker")
        .topology(
            ADVERTISED,
            joined(withoutLater(endpoints), BrokerPlanner::advertised),
            "addresses for clients")
        .topology(
            "listener.security.protocol.map",
            and(protocols, ofQuorum.map(Quorum.Listening::protocol)),
            SecuritySettings.reason(inputs))
        .topology(
            "inter.broker.listener.name",
            ListenerPlanner.interBroker(inputs, listeners).kafkaName(),
            "listener for traffic between brokers");
    SecuritySettings.add(config, inputs, listeners);
    SaslSettings.add(config, inputs, listeners);
    quorum.configure(config);
    config.topology(
        "log.dirs", addresses.dataFolder(NodeRole.BROKER, ordinal), "in the node's storage");
    Map<String, String> userSettings = inputs.spec().kafka().settings();
    if (endpoints.stream()
        .anyMatch(any -> any.advertised().source() == AddressSource.OWN_MACHINE)) {
      config.variables(
          NodeAddressVariable.PROVIDER,
          NodeAddressVariable.NAME,
          userSettings,
          "the address of its Kubernetes node");
    }
    if (inputs.spec().kafka().rackLabel().isPresent()) {
      addRacks(config, ordinal);
    }
    config.defaults(defaults).target(ofTarget, inputs.facts().target()).user(userSettings);
    RetentionUnits.protection(inputs.spec().kafka())
        .ifPresent(millis ->
            config.defaults(
                List.of(
                    new PlannedSetting(
                        RetentionUnits.MILLIS,
                        millis,
                        PlannedSetting.Origin.DEFAULT,
                        "this version can forget a retention in other units ("
                            + KafkaDefect.RETENTION_RESET.id()
                            + ")"))));
    return file(config.settings(), endpoints);
  }

  /**
   * Returns the settings that affect the defaults of brokers: their own, and the session timeout of
   * the controllers, after which these consider a broker dead.
   */
  private Map<String, String> settingsForDefaults() {
    Map<String, String> settingsForDefaults = new HashMap<>(inputs.spec().kafka().settings());
    inputs
        .kraft()
        .flatMap(kraft -> Optional.ofNullable(kraft.settings().get(AdjustedDefaults.SESSION)))
        .ifPresent(session -> settingsForDefaults.put(AdjustedDefaults.SESSION, session));
    return settingsForDefaults;
  }

  private static String and(String first, Optional<String> more) {
    return more.map(last -> first + "," + last).orElse(first);
  }

  /**
   * Returns the advertised address of one listener. For an address that isn't known yet, it returns
   * a description for people, which becomes part of a draft only.
   */
  private static String advertised(ListenerEndpoints endpoints) {
    Advertised advertised = endpoints.advertised();
    return advertised.setting().orElseGet(advertised::toString);
  }

  /**
   * Returns the configuration file, or a draft as long as an advertised address is unknown. So no
   * file with incomplete addresses can be written.
   */
  private static NodeConfig file(List<PlannedSetting> settings, List<ListenerEndpoints> endpoints) {
    List<ListenerEndpoints> first = withoutLater(endpoints);
    if (first.stream().allMatch(known -> known.advertised().setting().isPresent())) {
      return new ConfigFile(FILE, settings);
    }
    List<String> services =
        first.stream()
            .flatMap(awaiting -> awaiting.advertised().awaitedService().stream())
            .toList();
    List<PlannedSetting> known = new ArrayList<>(settings);
    int line = known.stream().map(PlannedSetting::key).toList().indexOf(ADVERTISED);
    String described = known.remove(line).value();
    return new ConfigDraft(
        FILE, known, List.of(new ConfigDraft.Awaited(ADVERTISED, described, services, line)));
  }

  private static List<ListenerEndpoints> withoutLater(List<ListenerEndpoints> endpoints) {
    List<ListenerEndpoints> known = new ArrayList<>(endpoints);
    known.removeIf(any -> any.advertised().comesLater());
    return known;
  }

  private static String joined(
      List<ListenerEndpoints> endpoints, Function<ListenerEndpoints, Object> address) {
    StringJoiner joined = new StringJoiner(",");
    for (ListenerEndpoints listener : endpoints) {
      joined.add(listener.listener() + "://" + address.apply(listener));
    }
    return joined.toString();
  }

  /** Adds the settings for racks. On Kubernetes, a broker gets its rack when it starts. */
  private void addRacks(ConfigBuilder config, int ordinal) {
    if (inputs.facts() instanceof LoopbackFacts) {
      config.topology(
          Racks.SETTING, Racks.ofEmbedded(inputs.spec().kafka(), ordinal), "in place of a zone");
    }
    config.defaults(
        List.of(
            new PlannedSetting(
                Racks.SELECTOR,
                Racks.NEAREST,
                PlannedSetting.Origin.DEFAULT,
                "consumers can fetch from their own rack")));
  }
}

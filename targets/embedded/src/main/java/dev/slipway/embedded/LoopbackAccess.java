package dev.slipway.embedded;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.probe.SecuredAccess;
import dev.slipway.core.internal.probe.SecurityAccess;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.internal.security.ClientLogin;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerEndpoints;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.probe.Access;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The addresses and client settings of a cluster whose listeners are all on this machine. */
record LoopbackAccess(ClusterPlan plan) implements Access, SecurityAccess {
  static final String BOOTSTRAP = "bootstrap.servers";

  /** Returns the settings of a client of the first listener. */
  Map<String, String> client() {
    ListenerPlan first = ClientLogin.ofAdmin(plan, plan.listeners()).listener();
    Map<String, String> settings = new TreeMap<>(first.security().clientSettings());
    settings.put(BOOTSTRAP, bootstrap(first));
    return settings;
  }

  /** Returns the settings of a client, with its credentials. */
  Map<String, Object> settings(ClientLogin login) {
    Map<String, Object> settings =
        new TreeMap<>(
            EmbeddedSecurity.of(plan)
                .map(security -> security.clientSettings(login))
                .orElseGet(() -> withPassword(login.user(), login.listener()).clientSettings()));
    settings.put(BOOTSTRAP, bootstrap(login.listener()));
    return settings;
  }

  /** Returns the protocol of a listener, with the specified password of a user if it has SASL. */
  private ListenerSecurity withPassword(String user, ListenerPlan listener) {
    if (!(listener.security() instanceof ListenerProtocol.GivenSasl) || lacksLogin(listener)) {
      return listener.security();
    }
    KafkaSpec kafka = plan.spec().kafka();
    SaslUsers users = new SaslUsers(kafka.sasl().orElseThrow());
    String name = user.equals(MutualTls.ADMIN) ? users.clientUser(kafka.settings()) : user;
    return SaslUsers.login(
        users.clientMechanism(),
        name,
        Objects.requireNonNull(users.spec().passwords().get(name), name));
  }

  /**
   * Returns the addresses for the requests of child JVMs. These have no password, but a certificate
   * if the cluster is secured.
   */
  String adminBootstrap() {
    ListenerPlan first = plan.listeners().get(0);
    return bootstrap(
        SecurityPlan.of(plan).isPresent() || first.security() instanceof ListenerProtocol.GivenSasl
            ? plan.interBrokerListener()
            : first);
  }

  String bootstrap(ListenerPlan listener) {
    return plan.brokers().stream()
        .map(broker -> advertised(broker, listener).toString())
        .collect(Collectors.joining(","));
  }

  private static Endpoint advertised(BrokerPlan broker, ListenerPlan listener) {
    ListenerEndpoints endpoints = broker.listener(listener.kafkaName());
    // All addresses on this machine are known before a broker starts.
    return endpoints.advertised().whenKnown().orElse(endpoints.bind());
  }

  @Override
  public Optional<Endpoint> server(int id) {
    return plan.servers().stream()
        .filter(server -> server.id() == id)
        .map(ServerPlan::client)
        .findFirst();
  }

  @Override
  public Optional<SecuredAccess> secured() {
    return EmbeddedSecurity.of(plan).map(SecuredAccess.class::cast);
  }

  @Override
  public List<Door> doors() {
    return plan.listeners().stream()
        .filter(listener -> !lacksLogin(listener))
        .map(this::door)
        .toList();
  }

  /** Checks whether only the user knows how to authenticate at a listener. */
  private boolean lacksLogin(ListenerPlan listener) {
    return listener.security() instanceof ListenerProtocol.GivenSasl
        && SaslUsers.isInSettings(plan.spec());
  }

  /** Returns a listener with the credentials of Slipway. */
  Door door(ListenerPlan listener) {
    return new Door(
        listener.kafkaName(),
        secured()
            .map(secured -> secured.as(MutualTls.ADMIN, listener))
            .orElseGet(() -> withPassword(MutualTls.ADMIN, listener)),
        plan.brokers().stream().map(broker -> advertised(broker, listener)).toList());
  }
}

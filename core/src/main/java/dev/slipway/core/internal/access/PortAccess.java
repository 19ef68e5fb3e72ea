package dev.slipway.core.internal.access;

import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.PrometheusSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The clients that a listener or an exposed port admits, and their permissions.
 *
 * @param place the path of the listener, or of the port's exposure, in the specification
 * @param server the program behind the port
 * @param name the name of the listener or of the program
 * @param exposure the exposure; empty for a listener that is only for pods
 * @param reach the places from which clients can connect
 * @param encrypts whether connections use TLS
 * @param anonymous the permissions of clients without credentials; empty if they are refused
 * @param authenticated the permissions of a client with valid credentials that is no user of the
 *     specification
 * @param unlisted the clients that are admitted although the specification doesn't list them
 */
public record PortAccess(
    String place,
    Server server,
    String name,
    Optional<ExposureSpec> exposure,
    Reach reach,
    boolean encrypts,
    Optional<ClientPermissions> anonymous,
    ClientPermissions authenticated,
    Set<Unlisted> unlisted) {
  private static final String CLIENT = "client";

  /** The programs that have a port for clients. */
  public enum Server {
    KAFKA,
    ZOOKEEPER,
    JMX,
    PROMETHEUS
  }

  /** The kinds of clients that Kafka admits without a user in the specification. */
  public enum Unlisted {
    ANONYMOUS,
    /** The accounts of an identity provider. */
    ACCOUNTS,
    /** The holders of a certificate of a CA that isn't the cluster's. */
    CERTIFICATES,
    /** The ServiceAccounts of the Kubernetes cluster, which all can request a token. */
    SERVICE_ACCOUNTS
  }

  /** Returns the access through the listeners for clients and the exposed ports of a plan. */
  public static List<PortAccess> of(ClusterPlan plan) {
    Map<String, ListenerSecurity> protocols = new HashMap<>();
    plan.listeners().stream()
        .filter(listener -> listener.audience() != ListenerPlan.Audience.BROKERS)
        .forEach(listener -> protocols.putIfAbsent(listener.name(), listener.security()));
    return of(plan.spec(), security(plan), ListenerNeeds.of(plan.spec()), protocols::get);
  }

  /** Returns the access through a listener of a plan, also through one between the brokers. */
  public static PortAccess of(ClusterPlan plan, ListenerPlan listener) {
    return new Listeners(plan.spec(), security(plan))
        .of(
            listener.name(),
            listener.security(),
            listener.exposure(),
            listener.allotment().map(Allotment::needs));
  }

  /**
   * Returns the access through the listeners for clients and the exposed ports of a specification.
   * A pure function.
   *
   * @param security the security, unless the target ignores it
   * @param protocols the protocol of each listener, by its name
   */
  public static List<PortAccess> of(
      ClusterSpec spec,
      Optional<SecuritySpec> security,
      ListenerNeeds requirements,
      Function<String, ListenerSecurity> protocols) {
    Listeners listeners = new Listeners(spec, security);
    List<PortAccess> all = new ArrayList<>();
    all.add(listeners.of(CLIENT, protocols.apply(CLIENT), Optional.empty(), Optional.empty()));
    for (ListenerSpec listener : spec.listeners()) {
      all.add(
          listeners.of(
              listener.name(),
              protocols.apply(listener.name()),
              Optional.of(listener.exposure()).filter(any -> listener.hasExposure()),
              requirements.of(listener.name())));
    }
    if (spec.quorum() instanceof ZooKeeperSpec servers) {
      servers.exposure().ifPresent(by -> all.add(ofPort(Server.ZOOKEEPER, by, requirements)));
    }
    spec.kafka().jmx().ifPresent(jmx -> all.add(ofPort(Server.JMX, jmx.exposure(), requirements)));
    spec.monitoring()
        .flatMap(MonitoringSpec::prometheus)
        .flatMap(PrometheusSpec::exposure)
        .ifPresent(by -> all.add(ofPort(Server.PROMETHEUS, by, requirements)));
    return all;
  }

  /** Returns the {@link #place()} of a listener. */
  public static String placeOfListener(String name) {
    return "listeners[" + name + "]";
  }

  /** Checks whether Slipway can authenticate at a listener, and may do everything there. */
  public static boolean admitsAdmin(ClusterPlan plan, ListenerPlan listener) {
    return SaslUsers.admitsAdmin(plan, listener)
        && SecurityPlan.of(plan).stream().allMatch(security -> security.admitsAdmin(listener));
  }

  /** Checks whether a client without credentials may do anything. */
  public boolean isOpen() {
    return anonymous.filter(ClientPermissions::any).isPresent();
  }

  /** Checks whether a client without credentials may do everything. */
  public boolean isUnlimited() {
    return anonymous.equals(Optional.of(ClientPermissions.ALL));
  }

  /** Checks whether every address may use the port through a load balancer, without credentials. */
  public boolean isOpenLoadBalancer() {
    return isOpen() && reach == Reach.LOAD_BALANCER;
  }

  private static Optional<SecuritySpec> security(ClusterPlan plan) {
    return SecurityPlan.of(plan).map(SecurityPlan::spec);
  }

  private static PortAccess ofPort(Server server, ExposureSpec exposure, ListenerNeeds all) {
    String place =
        server == Server.ZOOKEEPER
            ? ListenerNeeds.ZOOKEEPER
            : server == Server.JMX ? ListenerNeeds.JMX : ListenerNeeds.PROMETHEUS;
    return new PortAccess(
        place,
        server,
        server == Server.ZOOKEEPER ? "ZooKeeper" : server == Server.JMX ? "JMX" : "Prometheus",
        Optional.of(exposure),
        Reach.of(exposure, Objects.requireNonNull(all.entrances().get(place), place)),
        false,
        // JMX always requires its login.
        server == Server.JMX ? Optional.empty() : Optional.of(ClientPermissions.ALL),
        ClientPermissions.ALL,
        Set.of());
  }

  /** The rules for the listeners of one specification. */
  private record Listeners(ClusterSpec spec, Optional<SecuritySpec> security) {
    PortAccess of(
        String name,
        ListenerSecurity protocol,
        Optional<ExposureSpec> exposure,
        Optional<ExposureNeeds> requirements) {
      return new PortAccess(
          placeOfListener(name),
          Server.KAFKA,
          name,
          exposure,
          exposure.map(by -> Reach.of(by, requirements.orElseThrow())).orElse(Reach.PODS),
          protocol.encrypts(),
          protocol.accepts(Authentication.NONE) ? Optional.of(anonymous()) : Optional.empty(),
          security
              .map(all -> withSharedAcls(all, Stream.empty()))
              .orElse(ClientPermissions.UNKNOWN),
          unlisted(protocol));
    }

    private ClientPermissions anonymous() {
      if (security.isEmpty()) {
        return SaslUsers.isUnlimited(UserPlan.ANONYMOUS, spec.kafka().settings())
            ? ClientPermissions.ALL
            : ClientPermissions.UNKNOWN;
      }
      List<UserSpec> users = anonymousUsers();
      if (security.get().allowAnonymous() || users.stream().anyMatch(UserSpec::admin)) {
        return ClientPermissions.ALL;
      }
      SecuritySpec.Builder own = SecuritySpec.builder();
      users.forEach(own::user);
      return withSharedAcls(security.get(), AclPlan.of(own.build()).stream());
    }

    private List<UserSpec> anonymousUsers() {
      return security.stream()
          .flatMap(all -> all.users().stream())
          .filter(user -> user.authentication().equals(Optional.of(Authentication.NONE)))
          .toList();
    }

    private ClientPermissions withSharedAcls(SecuritySpec all, Stream<AclPlan> own) {
      return SharedPermissions.isOpen(spec)
          ? ClientPermissions.UNKNOWN
          : ClientPermissions.of(Stream.concat(own, SharedPermissions.acls(all).stream()));
    }

    private Set<Unlisted> unlisted(ListenerSecurity protocol) {
      Set<Unlisted> kinds = EnumSet.noneOf(Unlisted.class);
      if (protocol.accepts(Authentication.NONE)
          && security.filter(SecuritySpec::allowAnonymous).isEmpty()
          && anonymousUsers().isEmpty()) {
        kinds.add(Unlisted.ANONYMOUS);
      }
      if (protocol.accepts(Authentication.OAUTH)) {
        kinds.add(Unlisted.ACCOUNTS);
      }
      if (protocol.accepts(Authentication.EXTERNAL_TLS)) {
        kinds.add(Unlisted.CERTIFICATES);
      }
      if (protocol.accepts(Authentication.SERVICE_ACCOUNT_TOKEN)) {
        kinds.add(Unlisted.SERVICE_ACCOUNTS);
      }
      return kinds;
    }
  }
}

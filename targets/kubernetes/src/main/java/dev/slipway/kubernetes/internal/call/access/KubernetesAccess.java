package dev.slipway.kubernetes.internal.call.access;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.probe.BrokerSecurity;
import dev.slipway.core.internal.probe.Plaintext;
import dev.slipway.core.internal.probe.SecuredAccess;
import dev.slipway.core.internal.probe.SecurityAccess;
import dev.slipway.core.internal.protocol.ControllerLook;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.write.KafkaAdmission;
import dev.slipway.core.plan.Advertised;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.MetricsTarget;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.internal.call.credential.CredentialStore;
import dev.slipway.kubernetes.internal.call.credential.SaslPasswords;
import dev.slipway.kubernetes.internal.call.observe.ServiceAccountTokens;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.NodeRequests;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import dev.slipway.kubernetes.internal.forward.PlainForwarder;
import dev.slipway.kubernetes.internal.forward.PodPort;
import dev.slipway.kubernetes.internal.forward.PortsInUseException;
import dev.slipway.kubernetes.internal.forward.stream.Dialer;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Connects this JVM to the nodes of a cluster. Listeners for external clients are reached at their
 * advertised addresses, and everything else through ports that the API server forwards. Forwarded
 * ports are opened when they are first needed, or by {@link #openNamedPorts}.
 */
public final class KubernetesAccess
    implements Access,
        SecurityAccess,
        SecuredAccess,
        BrokerSecurity.Source,
        KafkaAdmission.Source,
        AutoCloseable {

  private final TargetContext target;
  private volatile ClusterPlan plan;

  private final Map<Integer, PlainForwarder> servers = new HashMap<>();

  private final Map<Endpoint, PlainForwarder> existing = new HashMap<>();
  private final ForwardedPorts forwarded;
  private volatile Optional<SharedAdmin> shared = Optional.empty();
  private boolean closed;

  public KubernetesAccess(TargetContext target, ClusterPlan plan) {
    this.target = target;
    this.plan = plan;
    this.forwarded = new ForwardedPorts(target.client(), plan.name());
  }

  /** Returns the plan of the cluster that this object connects to. */
  public ClusterPlan plan() {
    return plan;
  }

  /** Replaces the plan by a later one of the same cluster. Forwarded ports stay open. */
  public void updatePlan(ClusterPlan known) {
    plan = known;
  }

  /** Returns the requests to the nodes. */
  public NodeRequests nodes() {
    return target
        .options()
        .nodes()
        .map(model -> model.apply(admission()))
        .orElseGet(() -> new NetworkRequests(target, this));
  }

  @Override
  public BrokerSecurity security(int broker, ListenerPlan listener, ListenerSecurity client) {
    return nodes().security(broker, listener, client);
  }

  /** Opens an admin client through the inter-broker listener. */
  public ClusterAdmin admin() {
    return shared.map(SharedAdmin::get).orElseGet(this::openAdmin);
  }

  private ClusterAdmin openAdmin() {
    return target.admitted(nodes().admin(plan.interBrokerListener()));
  }

  @Override
  public WriteAdmission admission() {
    return target.admission();
  }

  /**
   * Makes {@link #admin()} use one client, while the listener and its credentials stay the same.
   */
  public void shareAdmin() {
    shared = Optional.of(new SharedAdmin(this::openAdmin));
  }

  public void closeSharedAdmin() {
    shared.ifPresent(SharedAdmin::close);
    shared = Optional.empty();
  }

  /** Requests the status of the KRaft quorum from these controllers. */
  public ControllerLook quorum(List<VoterPlan> voters, Duration limit) {
    return nodes().quorum(voters, limit);
  }

  @Override
  public ListenerSecurity controllerSecurity(ClusterPlan of) {
    return SaslPasswords.of(target.client(), of)
        .filter(passwords -> !of.interBrokerListener().security().encrypts())
        .map(SaslPasswords::atControllers)
        .orElseGet(() -> as(MutualTls.ADMIN, of.interBrokerListener()));
  }

  @Override
  public Optional<SecuredAccess> secured() {
    return SecurityPlan.of(plan).map(security -> this);
  }

  @Override
  public Endpoint broker(int id, ListenerPlan listener) {
    return forwarded.open(
        new PodPort(plan.broker(id).name(), listener.port()),
        PodNames.namespace(plan, NodeRole.BROKER));
  }

  @Override
  public ListenerSecurity as(String user, ListenerPlan listener) {
    if (listener.security() instanceof ListenerProtocol.GivenSasl) {
      return SaslPasswords.of(target.client(), plan).orElseThrow().at(listener);
    }
    return listener.security() instanceof ListenerProtocol.Plaintext
        ? listener.security()
        : credentials(user).as(user, listener);
  }

  /** Reads the credentials of a user each time, since other deployments may renew them. */
  private Credentials credentials(String user) {
    Optional<SecurityPlan> security = SecurityPlan.of(plan);
    if (security.isEmpty()) {
      return Credentials.NONE;
    }
    Credentials stored = new CredentialStore(target.writer(), security.get()).read(user);
    return security.get().users().stream()
        .filter(planned -> planned.name().equals(user))
        .findFirst()
        .flatMap(UserPlan::serviceAccount)
        .map(account ->
            new ServiceAccountTokens(target.client())
                .request(account, SecurityPlan.audience(plan.spec())))
        .map(token -> stored.with(Map.of(user + Credentials.TOKEN, token)))
        .orElse(stored);
  }

  Optional<ListenerPlan> listenerAt(int port) {
    return plan.listeners().stream().filter(listener -> listener.port() == port).findFirst();
  }

  @Override
  public synchronized Optional<Endpoint> server(int id) {
    return plan.servers().stream()
        .filter(server -> server.id() == id)
        .findFirst()
        .map(server -> servers.computeIfAbsent(id, unopened -> open(server)).endpoint());
  }

  private PlainForwarder open(ServerPlan server) {
    requireOpen();
    return PlainForwarder.open(
        new PodPort(server.name(), server.client().port()), dialer(NodeRole.ZOOKEEPER));
  }

  @Override
  public synchronized Optional<Endpoint> controller(VoterPlan voter) {
    return plan.nodes().stream()
        .filter(node -> !(node instanceof ServerPlan) && node.id() == voter.id())
        .findFirst()
        .map(node ->
            forwarded.open(
                new PodPort(node.name(), voter.door().port()),
                PodNames.namespace(plan, NodeRole.BROKER)));
  }

  /**
   * {@inheritDoc} The name of a Service is reached through a port forwarded to one of its pods, and
   * any other host directly.
   */
  @Override
  public synchronized Endpoint existing(Endpoint server) throws IOException {
    PlainForwarder open = existing.get(server);
    if (open != null) {
      return open.endpoint();
    }
    Optional<InClusterAddress> found = find(server);
    if (found.isEmpty()) {
      return direct(server);
    }
    requireOpen();
    PlainForwarder opened =
        PlainForwarder.open(found.get().target(), forwarded.dialer(found.get().namespace()));
    existing.put(server, opened);
    return opened.endpoint();
  }

  private Optional<InClusterAddress> find(Endpoint server) throws IOException {
    try {
      return InClusterAddress.find(
          target.client(), server, PodNames.namespace(plan, NodeRole.BROKER));
    } catch (KubernetesClientException e) {
      throw new IOException(
          "the pod behind "
              + server
              + " can't be looked up."
              + " The account needs the permissions to get services and list pods in that namespace."
              + " Cause: "
              + ApiServerError.message(e),
          e);
    }
  }

  /**
   * Returns the address itself, but refuses short names and loopback addresses: they mean another
   * host here than in a pod.
   */
  private static Endpoint direct(Endpoint server) throws IOException {
    boolean local = server.host().indexOf('.') < 0 && server.host().indexOf(':') < 0;
    if (local || InetAddress.getByName(server.host()).isLoopbackAddress()) {
      throw new IOException(
          server.host()
              + " can't be reached from this computer."
              + " The name is not a Service, and is only valid inside Kubernetes");
    }
    return server;
  }

  @Override
  public Optional<Endpoint> metrics(MetricsTarget metrics) throws IOException {
    int port = metrics.endpoint().port();
    if (PodNames.nodes(plan).contains(metrics.name())) {
      return Optional.of(
          forwarded.open(
              new PodPort(metrics.name(), port),
              plan.workloadOf(metrics.name()).identity().namespace()));
    }
    Optional<CompanionPlan> workload =
        plan.companions().stream().filter(one -> one.name().equals(metrics.name())).findFirst();
    return workload.isPresent() ? companion(workload.get()) : Optional.empty();
  }

  /**
   * {@inheritDoc} The name of its pod isn't known in advance, so the pod is found by its labels.
   */
  @Override
  public Optional<Endpoint> companion(CompanionPlan workload) throws IOException {
    String namespace = workload.identity().namespace();
    try {
      return target
          .client()
          .pods()
          .inNamespace(namespace)
          .withLabels(new RenderContext(plan, target.version()).selector(workload.party()))
          .list()
          .getItems()
          .stream()
          .filter(PodHealth::isReady)
          .findFirst()
          .map(pod ->
              forwarded.open(
                  new PodPort(pod.getMetadata().getName(), workload.port().number()), namespace));
    } catch (KubernetesClientException e) {
      throw new IOException(
          "the pod of " + workload.name() + " can't be looked up: " + ApiServerError.message(e), e);
    }
  }

  @Override
  public List<Endpoint> exposedPortAddresses(EntrancePlan exposedPort) throws IOException {
    if (!exposedPort.needs().forwarded()) {
      return new ExposedPortAddresses(
              target.client(),
              exposedPort,
              domain(),
              exposedPort.name().equals(EntrancePlan.JMX) ? plan.brokers().get(0).id() : 0)
          .read();
    }
    return forwarded.open(exposedPort);
  }

  /** Returns the part that follows the namespace and {@code svc} in the host names of all nodes. */
  private String domain() {
    return plan.nodes().get(0).host().replaceFirst("^[^.]+\\.[^.]+\\.[^.]+\\.svc\\.", "");
  }

  @Override
  public List<Door> doors() {
    List<Door> doors = new ArrayList<>();
    plan.listeners().forEach(listener -> doors.add(endpoint(listener)));
    return doors;
  }

  /**
   * {@inheritDoc} A pod outside the mesh connects to the ports. It is created for this check and
   * deleted afterwards.
   */
  @Override
  public List<Plaintext> plaintext(Duration limit) {
    return plan.mesh().isEmpty() ? List.of() : new PlaintextProber(target, plan).probe(limit);
  }

  @Override
  public List<Plaintext> forbiddenPorts(Duration limit) {
    return new PlaintextProber(target, plan).probeForbiddenPorts(limit);
  }

  /**
   * Returns the addresses that one broker returns to clients of a listener, by broker id. The
   * listener has the same port on every broker. These are the addresses that the broker itself
   * advertises, without the changes that forwarding makes for clients of this JVM.
   *
   * @return an empty map if the broker does not respond
   */
  public Map<Integer, String> advertised(int port, int broker) {
    Map<Integer, String> addresses = new HashMap<>();
    try {
      nodes()
          .advertised(broker, port)
          .forEach((id, address) -> addresses.put(id, address.toString()));
    } catch (IOException silent) {
      addresses.clear();
    }
    return addresses;
  }

  /**
   * Returns the addresses that brokers should advertise at a listener, by broker id. Brokers whose
   * addresses aren't known yet are left out.
   */
  public Map<Integer, String> planned(ListenerPlan listener) {
    AdvertisedAddresses addresses = AdvertisedAddresses.of(target.client(), plan, listener);
    Map<Integer, String> planned = new HashMap<>();
    for (BrokerPlan broker : plan.brokers()) {
      Advertised advertised = broker.listener(listener.kafkaName()).advertised();
      if (!advertised.comesLater()) {
        planned.put(
            broker.id(), advertised.whenKnown().orElseGet(() -> addresses.of(broker)).toString());
      }
    }
    return planned;
  }

  /**
   * Returns the addresses at which this JVM reaches a listener, with the credentials of Slipway.
   */
  public Door endpoint(ListenerPlan listener) {
    return new Door(listener.kafkaName(), as(MutualTls.ADMIN, listener), addresses(listener));
  }

  /** Returns the addresses at which this JVM reaches a listener. */
  public synchronized List<Endpoint> addresses(ListenerPlan listener) {
    if (listener.opensOutside()) {
      return plan.brokers().stream()
          .map(AdvertisedAddresses.of(target.client(), plan, listener)::of)
          .toList();
    }
    return open(listener, Map.of());
  }

  /**
   * Opens the forwarded ports for which the user chose local port numbers, because other programs
   * connect to them without using this library. Until the brokers serve, connections to these ports
   * are closed.
   *
   * @throws InvalidPlanException if some of these ports are in use; it lists all of them. Such a
   *     listener gets other ports when this JVM needs it
   */
  public synchronized void openNamedPorts() {
    List<Problem> taken = new ArrayList<>();
    for (ListenerPlan listener : plan.listeners()) {
      Map<Integer, Integer> ports = ForwardedPorts.namedPorts(plan, listener);
      if (!ports.isEmpty()) {
        try {
          open(listener, ports);
        } catch (PortsInUseException e) {
          e.ports()
              .forEach(port ->
                  taken.add(
                      ForwardedPorts.taken(
                          "listeners[" + listener.name() + "].exposure.from", port)));
        }
      }
    }
    for (EntrancePlan exposedPort : plan.entrances()) {
      if (exposedPort.needs().forwarded()) {
        taken.addAll(forwarded.openNamed(exposedPort));
      }
    }
    if (!taken.isEmpty()) {
      throw new InvalidPlanException(plan.name(), plan.target(), taken);
    }
  }

  private List<Endpoint> open(ListenerPlan listener, Map<Integer, Integer> ports) {
    NodeLayout layout = NodeLayout.of(plan.spec(), NodeRole.BROKER);
    return forwarded.open(
        listener,
        new ForwardedPorts.Brokers(
            plan,
            id -> layout.node(layout.ordinal(id)),
            () -> listenerAt(listener.port()).orElse(listener).security().encrypts(),
            this::credentials),
        ports);
  }

  Optional<String> forwardingError() {
    return forwarded.lastError();
  }

  Dialer dialer(NodeRole role) {
    return forwarded.dialer(PodNames.namespace(plan, role));
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException(
          "the deployment of "
              + plan.name()
              + " is closed. Call attach(...) of the target to connect again.");
    }
  }

  @Override
  public synchronized void close() {
    closed = true;

    servers.values().forEach(PlainForwarder::close);

    existing.values().forEach(PlainForwarder::close);
    forwarded.close();

    servers.clear();

    existing.clear();
  }
}

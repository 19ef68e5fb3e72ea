package dev.slipway.it.simulation;

import dev.slipway.admin.internal.client.KafkaAdmin;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.migration.ZooKeeperMetadata;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.probe.BrokerSecurity;
import dev.slipway.core.internal.protocol.ControllerLook;
import dev.slipway.core.internal.protocol.LogEnd;
import dev.slipway.core.internal.protocol.SecurityRequests;
import dev.slipway.core.internal.protocol.ServerStatus;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.restore.ClientSource;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.topic.TopicSettingsLog;
import dev.slipway.core.internal.write.KafkaAdmission;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.migration.MetadataInventory;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.session.NodeRequests;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.security.Principal;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.streams.state.Stores;

/** Responds to the requests of one caller to the nodes, from the models. */
record ModelNodes(Simulation simulation, Caller caller, KafkaAdmission admission)
    implements NodeRequests {
  private KafkaModel kafka() {
    return simulation.kafka;
  }

  @Override
  public ClusterAdmin admin(ListenerPlan listener) {
    return new KafkaAdmin(KafkaRequests.of(ModelAdmin.of(kafka(), connection(listener))));
  }

  @Override
  public Optional<ClientSource> clients(ListenerPlan listener) {
    return Optional.of(new ModelClients(kafka(), connection(listener)));
  }

  private ModelAdmin.Connection connection(ListenerPlan listener) {
    return (name, writes, request) ->
        caller.toKafka(
            name,
            writes,
            outcome ->
                request.apply(
                    kafka().brokers().stream()
                            .anyMatch(broker ->
                                accepts(broker, listener.port(), listener)
                                    && kafka().hasQuorum(broker))
                        ? outcome
                        : ModelAdmin.Outcome.LOST_REQUEST));
  }

  private boolean accepts(ServerProcess broker, int port, ListenerPlan client) {
    return kafka()
        .listenerAt(broker, port)
        .filter(name -> kafka().protocol(broker, name).equals(client.security().protocol()))
        .isPresent();
  }

  @Override
  public ControllerLook quorum(List<VoterPlan> expected, Duration limit) {
    return simulation.read(() -> {
      List<Integer> ids = expected.stream().map(VoterPlan::id).toList();
      OptionalInt leader = kafka().leadingController();
      // Only the leader responds with the members, and only the expected ones get the request.
      if (leader.isEmpty() || !kafka().responds() || !ids.contains(leader.getAsInt())) {
        return new ControllerLook(OptionalInt.empty(), List.of(), List.of(), List.of(), Map.of());
      }
      Set<Integer> voters = kafka().voters;
      return new ControllerLook(
          leader,
          voters.stream()
              .filter(id ->
                  kafka()
                      .processes(
                          one -> one.isController() && one.id() == id && kafka().follows(one))
                      .isEmpty())
              .toList(),
          ids.stream().filter(id -> !voters.contains(id)).toList(),
          voters.stream().filter(id -> !ids.contains(id)).toList(),
          Map.of());
    });
  }

  @Override
  public Optional<String> controllerSetting(String pod, int id, String name) throws IOException {
    return simulation.read(() -> {
      ServerProcess controller =
          Optional.ofNullable(kafka().running.get(pod))
              .filter(process -> process.id() == id && kafka().responds())
              .orElseThrow(ConnectException::new);
      return name.equals(KafkaModel.AUTO_JOIN)
          ? Optional.of(Boolean.toString(controller.autoJoins))
          : Optional.ofNullable(controller.file.get(name));
    });
  }

  @Override
  public long usedBytes(Pod pod, String folder, Duration limit) throws IOException {
    return simulation.read(() -> {
      if (!kafka().running.containsKey(pod.getMetadata().getName()) || !kafka().responds()) {
        throw new ConnectException("no response");
      }
      return simulation.kubernetes.usedBytes;
    });
  }

  @Override
  public ServerStatus status(int server, Duration limit) throws IOException {
    return simulation.read(() -> {
      ServerProcess process =
          kafka().processes(one -> one.isZooKeeper() && one.id() == server).stream()
              .findFirst()
              .filter(running -> kafka().responds())
              .orElseThrow(ConnectException::new);
      String mode = kafka().leadingServer().equals(OptionalInt.of(server)) ? "leader" : "follower";
      return new ServerStatus(
          kafka().hasQuorum(process) && kafka().follows(process)
              ? "Mode: " + mode
              : "not currently serving");
    });
  }

  @Override
  public Map<Integer, Endpoint> advertised(int broker, int port) throws IOException {
    return simulation.read(() -> {
      String listener = kafka().listenerAt(broker(broker), port).orElseThrow(ConnectException::new);
      Map<Integer, Endpoint> addresses = new TreeMap<>();
      for (ServerProcess one : kafka().brokers()) {
        Optional.ofNullable(kafka().listeners(one, "advertised.listeners").get(listener))
            .map(address ->
                address.replace(
                    "${slipway:SLIPWAY_MACHINE}", simulation.kubernetes.nodeAddress(one.pod)))
            .ifPresent(address -> addresses.put(one.id(), Endpoint.parse(address)));
      }
      return addresses;
    });
  }

  private ServerProcess broker(int id) throws IOException {
    return kafka().broker(id).orElseThrow(ConnectException::new);
  }

  @Override
  public OptionalInt brokerAt(Endpoint address, ListenerPlan listener, int expected, Duration limit)
      throws IOException {
    return simulation.read(() -> {
      if (simulation.kubernetes.route(address).isEmpty()) {
        simulation.refusedConnections++;
      }
      KubernetesModel.PodPort end =
          simulation.kubernetes.route(address).orElseThrow(ConnectException::new);
      ServerProcess broker =
          Optional.ofNullable(kafka().running.get(end.pod())).orElseThrow(ConnectException::new);
      String name = kafka().listenerAt(broker, end.port()).orElseThrow(ConnectException::new);
      if (!accepts(broker, end.port(), listener)) {
        throw new EOFException("another protocol");
      }
      if (!kafka().isTrusted(broker, name, address.host())) {
        throw new SSLHandshakeException("no subject alternative name " + address.host());
      }
      if (listener.security().accepts(Authentication.SCRAM_SHA_512)
          && refuses(broker, MutualTls.ADMIN)) {
        throw new SaslException("invalid credentials");
      }
      return OptionalInt.of(broker.id());
    });
  }

  private static boolean refuses(ServerProcess broker, String user) {
    return broker.refusesLogins || broker.lostPasswords.contains(user);
  }

  @Override
  public BrokerSecurity security(int id, ListenerPlan listener, ListenerSecurity client) {
    return new BrokerSecurity() {
      private ServerProcess connect() throws IOException {
        if (!accepts(broker(id), listener.port(), listener)) {
          throw new ConnectException(listener.kafkaName());
        }
        return broker(id);
      }

      @Override
      public X509Certificate certificate() throws IOException {
        return simulation.read(() ->
            kafka()
                .certificate(connect(), listener.kafkaName())
                .orElseThrow(() -> new SSLException("no certificate")));
      }

      @Override
      public Set<Principal> acceptedIssuers() {
        throw new UnsupportedOperationException("The model has no listeners with clientCa(...).");
      }

      @Override
      public boolean authenticates() throws IOException {
        String login = client.clientSettings().getOrDefault("sasl.jaas.config", "");
        return simulation.read(() -> {
          ServerProcess broker = connect();
          simulation.logins++;
          return kafka().passwords.entrySet().stream()
              .filter(user -> !refuses(broker, user.getKey()))
              .anyMatch(
                  user -> login.equals(Credentials.jaasConfig(user.getKey(), user.getValue())));
        });
      }

      @Override
      public Set<String> usersWithPassword() throws IOException {
        return simulation.read(() -> {
          Set<String> users = new TreeSet<>(kafka().passwords.keySet());
          users.removeAll(connect().lostPasswords);
          return users;
        });
      }

      @Override
      public Optional<List<SecurityRequests.Acl>> acls() throws IOException {
        return simulation.read(() -> {
          connect();
          return Optional.of(kafka().acls.stream().map(ModelNodes::acl).toList());
        });
      }
    };
  }

  private static SecurityRequests.Acl acl(AclBinding acl) {
    return new SecurityRequests.Acl(
        acl.pattern().resourceType().code(),
        acl.pattern().name(),
        acl.pattern().patternType().code(),
        acl.entry().principal(),
        acl.entry().host(),
        acl.entry().operation().code(),
        acl.entry().permissionType().code());
  }

  @Override
  public void readLogEnds(
      int broker, List<PartitionReplicas> partitions, BiConsumer<PartitionReplicas, LogEnd> ends)
      throws IOException {
    simulation.read(() -> {
      int id = broker(broker).id();
      for (PartitionReplicas one : partitions) {
        ends.accept(
            one,
            new LogEnd(
                0,
                Objects.requireNonNull(kafka().topics.get(one.topic()))
                    .partitions
                    .get(one.partition())
                    .endOffset(id)));
      }
      return true;
    });
  }

  @Override
  public TopicSettingsLog topicSettings() throws IOException {
    throw new IOException("the model has no metadata log");
  }

  /** Returns stores that are always equal. Real servers show their differences in other tests. */
  @Override
  public Stores stores(ClusterPlan plan, Duration limit, boolean discardsDifferences) {
    return new Stores() {
      @Override
      public ZooKeeperMetadata zookeeper() {
        SortedMap<String, String> znodes = new TreeMap<>();
        znodes.put("/cluster/id", "{\"id\":\"MkU3OEVBNTcwNTJENDM2Qg\"}");
        znodes.put("/controller", "{\"brokerid\":0}");
        simulation
            .read(() -> kafka().brokers())
            .forEach(broker -> znodes.put("/brokers/ids/" + broker.id(), "{}"));
        return ModelAdmin.create(ZooKeeperMetadata.class, znodes);
      }

      @Override
      public MetadataInventory awaitPhase() {
        Phase phase = Migrations.phaseOf(plan.spec()).orElseThrow();
        simulation.change(
            "end of phase " + phase,
            () ->
                simulation.require(
                    kafka().isLedByKraft
                        == (phase != Phase.CONTROLLERS && phase != Phase.CONTROLLER_REMOVAL),
                    "phase " + phase + " is awaited, but can't be complete"));
        return new MetadataInventory(Map.of());
      }

      @Override
      public void awaitRollback() {
        if (simulation.read(kafka()::leadingController).isEmpty()) {
          throw new NotReadyException(
              FailureCode.MIGRATION_INCOMPLETE, "the controllers have no leader", List.of());
        }
      }

      @Override
      public Optional<String> copyToZooKeeper() {
        return Optional.empty();
      }

      @Override
      public void returnToZooKeeper() {
        admission.admit(KafkaWrite.of(KafkaWrite.Kind.ZNODES));
        caller.toKafka(
            "returnToZooKeeper",
            Write.inKafka("returnToZooKeeper", "znodes"),
            outcome -> {
              simulation.require(
                  kafka().processes(ServerProcess::usesKraft).isEmpty(),
                  "ZooKeeper is reset while KRaft nodes run");
              kafka().isLedByKraft = false;
              kafka().voters.clear();
              kafka().features.clear();
              return true;
            });
      }
    };
  }
}

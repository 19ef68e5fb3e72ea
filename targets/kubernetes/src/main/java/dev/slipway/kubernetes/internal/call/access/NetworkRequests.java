package dev.slipway.kubernetes.internal.call.access;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.migration.MetadataStores;
import dev.slipway.core.internal.migration.ZooKeeperMetadata;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.probe.BrokerSecurity;
import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.internal.protocol.ControllerLook;
import dev.slipway.core.internal.protocol.FourLetterWord;
import dev.slipway.core.internal.protocol.KafkaProtocolClient;
import dev.slipway.core.internal.protocol.LogEnd;
import dev.slipway.core.internal.protocol.NodeSetting;
import dev.slipway.core.internal.protocol.ServerStatus;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.restore.ClientSource;
import dev.slipway.core.internal.topic.TopicSettingsLog;
import dev.slipway.core.migration.MetadataInventory;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.kubernetes.internal.agent.ReplicaLogClient;
import dev.slipway.kubernetes.internal.call.session.NodeRequests;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.forward.PlainForwarder;
import dev.slipway.kubernetes.internal.forward.PodPort;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Sends the requests to nodes over the connections of an access. */
record NetworkRequests(TargetContext target, KubernetesAccess access) implements NodeRequests {
  private static final Duration RESPONSE = Duration.ofSeconds(3);

  @Override
  public ClusterAdmin admin(ListenerPlan listener) {
    return target.admins().open(access.endpoint(listener), access::forwardingError);
  }

  @Override
  public Optional<ClientSource> clients(ListenerPlan listener) {
    return Optional.empty();
  }

  @Override
  public ControllerLook quorum(List<VoterPlan> voters, Duration limit) {
    ControllerLook status =
        ControllerLook.at(
            voters, access::controller, access.controllerSecurity(access.plan()), limit);
    Map<Integer, String> silent = new HashMap<>(status.silent());
    silent.replaceAll((id, reason) -> withForwardingError(reason));
    return new ControllerLook(
        status.leader(), status.behind(), status.strangers(), status.others(), silent);
  }

  @Override
  public Optional<String> controllerSetting(String pod, int id, String name) throws IOException {
    ClusterPlan plan = access.plan();
    PodPort port = new PodPort(pod, plan.voters().get(0).door().port());
    try (PlainForwarder forwarder = PlainForwarder.open(port, access.dialer(NodeRole.BROKER));
        KafkaProtocolClient client =
            KafkaProtocolClient.open(
                forwarder.endpoint(), access.controllerSecurity(plan), RESPONSE)) {
      return NodeSetting.read(client, id, name);
    }
  }

  @Override
  public ServerStatus status(int server, Duration limit) throws IOException {
    try {
      return FourLetterWord.status(
          access
              .server(server)
              .orElseThrow(() ->
                  new IOException(
                      "ZooKeeper server " + server + " can't be reached from this computer")),
          limit);
    } catch (IOException e) {
      throw access.forwardingError().isEmpty()
          ? e
          : new IOException(withForwardingError(e.toString()), e);
    }
  }

  private String withForwardingError(String reason) {
    return access.forwardingError().map(error -> reason + "; last error: " + error).orElse(reason);
  }

  @Override
  public Map<Integer, Endpoint> advertised(int broker, int port) throws IOException {
    PodPort requested = new PodPort(access.plan().broker(broker).name(), port);
    try (PlainForwarder forwarder =
        PlainForwarder.open(requested, access.dialer(NodeRole.BROKER))) {
      return BrokerQuestion.advertised(
          forwarder.endpoint(),
          access
              .listenerAt(port)
              .map(listener -> access.as(MutualTls.ADMIN, listener))
              .orElseGet(ListenerProtocol.Plaintext::new),
          RESPONSE);
    }
  }

  @Override
  public OptionalInt brokerAt(Endpoint address, ListenerPlan listener, int expected, Duration limit)
      throws IOException {
    return BrokerQuestion.whoAnswers(
        address, access.as(MutualTls.ADMIN, listener), expected, access.plan().brokerIds(), limit);
  }

  @Override
  public BrokerSecurity security(int broker, ListenerPlan listener, ListenerSecurity client) {
    return BrokerSecurity.at(access.broker(broker, listener), client);
  }

  @Override
  public void readLogEnds(
      int broker, List<PartitionReplicas> partitions, BiConsumer<PartitionReplicas, LogEnd> ends)
      throws IOException {
    ListenerPlan listener = access.plan().interBrokerListener();
    Map<String, PartitionReplicas> named =
        partitions.stream()
            .collect(Collectors.toMap(PartitionReplicas::name, partition -> partition));
    try (KafkaProtocolClient client =
        KafkaProtocolClient.open(
            access.broker(broker, listener),
            access.as(MutualTls.ADMIN, listener),
            Duration.ofSeconds(30))) {
      new ReplicaLogClient((key, version, body) ->
          client.request(key, version, out -> out.write(body)).readAllBytes())
          .readEnds(
              named.keySet(),
              (name, end) ->
                  ends.accept(
                      Objects.requireNonNull(named.get(name)),
                      new LogEnd(end.epoch(), end.offset())));
    }
  }

  @Override
  public long usedBytes(Pod pod, String folder, Duration limit) throws IOException {
    return DiskUsage.of(target.client(), pod, folder, limit);
  }

  @Override
  public TopicSettingsLog topicSettings() throws IOException {
    return TopicSettingsLog.read(access.plan(), access);
  }

  @Override
  public Stores stores(ClusterPlan plan, Duration limit, boolean discardsDifferences) {
    MetadataStores stores =
        new MetadataStores(plan, access, TimeLimit.in(limit), discardsDifferences);
    return new Stores() {
      @Override
      public ZooKeeperMetadata zookeeper() {
        return stores.zookeeper();
      }

      @Override
      public MetadataInventory awaitPhase() {
        return stores.awaitPhase();
      }

      @Override
      public void awaitRollback() {
        stores.awaitRollback();
      }

      @Override
      public Optional<String> copyToZooKeeper() {
        return stores.copyToZooKeeper();
      }

      @Override
      public void returnToZooKeeper() {
        stores.returnToZooKeeper();
      }
    };
  }
}

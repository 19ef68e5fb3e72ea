package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static dev.slipway.exposure.Exposures.hostPort;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.portForward;
import static dev.slipway.exposure.Exposures.sharedNodePort;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.plan.LiveListeners;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestGroup;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.LoadBalancerIngressBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.dsl.ServiceResource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests the replacement of one exposure by another: once {@code deploy} has returned, every broker
 * is reachable at the addresses that it advertises, and the diff is empty. The group {@code soak}
 * covers every ordered pair.
 */
@Tag("cluster")
class ExposureTransitionsClusterTest {
  private static final List<ConfigResource> BROKER_CONFIGS =
      List.of(
          new ConfigResource(ConfigResource.Type.BROKER, "0"),
          new ConfigResource(ConfigResource.Type.BROKER, "1"));
  private static final String TOPIC = "t";

  private static final String ADVERTISED = "advertised.listeners";
  private static final String WITHOUT_ADDRESS = "while the brokers run";

  private static final String PENDING = "fixture.local/load-balancer";
  private static final String FINALIZER = "example.com/load-balancer";
  private static final int FIRST_ADDRESS = 180;
  private static final int ADDRESSES = 70;

  /** The number of assigned addresses. All tests share it, since they run at the same time. */
  private static final AtomicInteger ASSIGNED = new AtomicInteger();

  @RegisterExtension private final RealCluster real = RealCluster.connect();

  private enum Exposure {
    NODE_PORT,
    HOST_PORT,
    SHARED_NODE_PORT,
    LOAD_BALANCER,
    LATE_LOAD_BALANCER,
    CHANGED_LOAD_BALANCER,
    PORT_FORWARD,
    CLUSTER_IP;

    ExposureSpec spec() {
      return switch (this) {
        case NODE_PORT -> nodePortPerBroker();
        case HOST_PORT -> hostPort();
        case SHARED_NODE_PORT -> sharedNodePort();
        case LOAD_BALANCER, CHANGED_LOAD_BALANCER -> loadBalancerPerBroker().openToAll();
        case LATE_LOAD_BALANCER -> loadBalancerPerBroker().openToAll().annotation(PENDING, "none");
        case PORT_FORWARD -> portForward();
        case CLUSTER_IP -> clusterIpPerBroker();
      };
    }
  }

  @Test
  @Repeat
  void keepsBrokersReachableWithZooKeeper() throws Exception {
    deployInTurn(
        cluster("moving")
            .zookeeper(1)
            .kafka(kafka -> kafka.brokers(BROKER_CONFIGS.size()).topic(TOPIC))
            .build(),
        List.of(
            Exposure.SHARED_NODE_PORT,
            Exposure.LOAD_BALANCER,
            Exposure.CHANGED_LOAD_BALANCER,
            Exposure.HOST_PORT,
            Exposure.LATE_LOAD_BALANCER,
            Exposure.NODE_PORT,
            Exposure.PORT_FORWARD,
            Exposure.CLUSTER_IP));
  }

  /** Tests the transitions without ZooKeeper, where each of them restarts the brokers. */
  @Test
  @Repeat
  void keepsBrokersReachableWithKraft() throws Exception {
    deployInTurn(
        cluster("moving-kraft")
            .kraft(1)
            .kafka(kafka -> kafka.brokers(BROKER_CONFIGS.size()).topic(TOPIC))
            .build(),
        List.of(
            Exposure.SHARED_NODE_PORT,
            Exposure.LATE_LOAD_BALANCER,
            Exposure.CHANGED_LOAD_BALANCER,
            Exposure.NODE_PORT));
  }

  private void deployInTurn(ClusterSpec first, List<Exposure> few) throws Exception {
    String name = real.registerNamespace(first.name());
    List<Exposure> path = TestGroup.SOAK.isSelected() ? everyPair(0) : few;
    // An interrupted run may have left Services with finalizers.
    removeFinalizers(name);
    try {
      List<String> former = List.of();
      for (int i = 0; i < path.size(); i++) {
        // The other test needs a port of its own on the same Kubernetes nodes.
        ExposureSpec exposure =
            path.get(i) == Exposure.HOST_PORT && name.endsWith("kraft")
                ? hostPort().port(9_500)
                : path.get(i).spec();
        former = deploy(cluster(first).expose(exposure).build(), path.subList(0, i + 1), former);
      }
    } finally {
      removeFinalizers(name);
    }
  }

  /**
   * Returns a closed path that starts at one exposure and contains each ordered pair of this and
   * later exposures once.
   */
  private static List<Exposure> everyPair(int from) {
    Exposure[] all = Exposure.values();
    List<Exposure> walk = new ArrayList<>();
    for (int other = from + 2; other < all.length; other++) {
      walk.addAll(List.of(all[from], all[other]));
    }
    walk.add(all[from]);
    if (from + 1 < all.length) {
      walk.addAll(everyPair(from + 1));
      walk.add(all[from]);
    }
    return walk;
  }

  /**
   * Deploys the last exposure of a path and checks that the brokers are reachable.
   *
   * @param former the external address of each broker before
   * @return the external address of each broker
   */
  private List<String> deploy(ClusterSpec spec, List<Exposure> path, List<String> former)
      throws Exception {
    String name = spec.name();
    Exposure next = path.get(path.size() - 1);
    if (next == Exposure.LATE_LOAD_BALANCER) {
      loadBalancers(name).forEach(service -> assign(service, List.of()));
    } else if (next == Exposure.CHANGED_LOAD_BALANCER) {
      loadBalancers(name).forEach(this::assignNextAddress);
    }
    // Whether an address is assigned in time for the start of the brokers is up to the cluster.
    AtomicBoolean late = new AtomicBoolean();
    KubernetesTarget target =
        real.target()
            .progress(event -> {
              late.compareAndSet(false, event.message().endsWith(WITHOUT_ADDRESS));
              updateLoadBalancers(name, event.message());
            });
    Set<String> before = pods(name);
    List<String> addresses;
    try (KubernetesDeployment kafka = target.deploy(spec)) {
      VerificationReport report = kafka.verify(Until.LIMIT);
      assertThat(report.passed()).as("%s: %s", path, report).isTrue();
      assertThat(target.diff(spec).changes()).as("%s", path).isEmpty();
      if (Collections.disjoint(before, pods(name)) && !late.get() && next != Exposure.CLUSTER_IP) {
        assertThat(advertised(kafka))
            .as("%s: set by the files that brokers were started with", path)
            .extracting(ConfigEntry::source)
            .containsOnly(ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG);
      }
      if (Collections.disjoint(before, pods(name)) && !LiveListeners.canChange(kafka.plan())) {
        for (int id = 0; id < former.size(); id++) {
          assertThat(log(kafka.plan().brokers().get(id)))
              .as("%s: broker %s started with its former address", path, id)
              .doesNotContain("EXTERNAL://" + former.get(id));
        }
      }
      addresses = List.of(kafka.bootstrapServers("external").split(",", -1));
      if (next == Exposure.LOAD_BALANCER && LiveListeners.canChange(kafka.plan())) {
        changeByHand(kafka);
        Until.met(() ->
            target.diff(spec).steps().stream()
                .map(Step::title)
                .toList()
                .equals(
                    List.of(
                        "change settings of topics", "change advertised addresses of brokers")));
      }
    }
    // Controllers of cloud load balancers set this finalizer until the load balancer is removed.
    loadBalancers(name).forEach(service -> setFinalizers(service, List.of(FINALIZER)));
    return addresses;
  }

  private String log(BrokerPlan broker) {
    return real.client().pods().inAnyNamespace().list().getItems().stream()
        .filter(pod -> pod.getMetadata().getName().equals(broker.name()))
        .map(pod -> real.client().pods().resource(pod).getLog())
        .findFirst()
        .orElseThrow();
  }

  /** Returns the brokers' pods, each with its UID. */
  private Set<String> pods(String namespace) {
    return real.client().pods().inNamespace(namespace).list().getItems().stream()
        .filter(pod -> pod.getMetadata().getName().contains("-broker-"))
        .map(pod -> pod.getMetadata().getUid())
        .collect(Collectors.toSet());
  }

  private static List<ConfigEntry> advertised(KubernetesDeployment kafka) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
      Map<ConfigResource, Config> configs =
          admin.describeConfigs(BROKER_CONFIGS).all().get(5, TimeUnit.MINUTES);
      return BROKER_CONFIGS.stream()
          .map(broker -> Objects.requireNonNull(configs.get(broker)).get(ADVERTISED))
          .toList();
    }
  }

  /**
   * Deletes the topic and makes a broker advertise an address that isn't in its configuration file.
   */
  private static void changeByHand(KubernetesDeployment kafka) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
      admin.deleteTopics(List.of(TOPIC)).all().get(5, TimeUnit.MINUTES);
      ConfigResource broker = BROKER_CONFIGS.get(0);
      String now = advertised(kafka).get(0).value();
      admin
          .incrementalAlterConfigs(
              Map.of(
                  broker,
                  List.of(
                      new AlterConfigOp(
                          new ConfigEntry(
                              ADVERTISED,
                              now.replaceFirst("EXTERNAL://[^:]+", "EXTERNAL://10.99.0.99")),
                          AlterConfigOp.OpType.SET))))
          .all()
          .get(5, TimeUnit.MINUTES);
    }
  }

  /**
   * Acts as a slow load balancer controller: assigns and releases addresses only while the
   * deployment waits for it.
   */
  private void updateLoadBalancers(String namespace, String progress) {
    if (progress.endsWith(WITHOUT_ADDRESS)) {
      loadBalancers(namespace).stream()
          .filter(service -> service.getStatus().getLoadBalancer().getIngress().isEmpty())
          .forEach(this::assignNextAddress);
    } else if (progress.endsWith("is being deleted; waiting until it is gone")) {
      removeFinalizers(namespace);
    }
  }

  private List<Service> loadBalancers(String namespace) {
    return real.client().services().inNamespace(namespace).list().getItems().stream()
        .filter(service -> "LoadBalancer".equals(service.getSpec().getType()))
        .toList();
  }

  private void removeFinalizers(String namespace) {
    loadBalancers(namespace).forEach(service -> setFinalizers(service, List.of()));
  }

  private void setFinalizers(Service service, List<String> finalizers) {
    resource(service)
        .edit(there ->
            new ServiceBuilder(there)
                .editMetadata()
                .withFinalizers(finalizers)
                .endMetadata()
                .build());
  }

  private void assignNextAddress(Service service) {
    int last = FIRST_ADDRESS + ASSIGNED.getAndIncrement() % ADDRESSES;
    assign(service, List.of(new LoadBalancerIngressBuilder().withIp("10.99.1." + last).build()));
  }

  private void assign(Service service, List<LoadBalancerIngress> addresses) {
    resource(service)
        .edit(there ->
            new ServiceBuilder(there)
                .editMetadata()
                .addToAnnotations(PENDING, "none")
                .endMetadata()
                .build());
    resource(service)
        .editStatus(there ->
            new ServiceBuilder(there)
                .editStatus()
                .withNewLoadBalancer()
                .withIngress(addresses)
                .endLoadBalancer()
                .endStatus()
                .build());
  }

  private ServiceResource<Service> resource(Service service) {
    return real.client()
        .services()
        .inNamespace(service.getMetadata().getNamespace())
        .withName(service.getMetadata().getName());
  }
}

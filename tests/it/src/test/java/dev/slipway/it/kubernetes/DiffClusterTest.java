package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.portForward;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestGroup;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that a deployment changes the objects and restarts the pods that {@code diff} has listed,
 * and no others, for random changes of a specification.
 */
@Tag("cluster")
class DiffClusterTest {
  private static final String NAME = "listed";
  private static final String ALONE = "alone";
  private static final int ROUNDS = TestGroup.SOAK.isSelected() ? 8 : 1;
  private static final List<String> V1 =
      List.of("ConfigMap", "Secret", "Service", "ServiceAccount", "Pod");

  @RegisterExtension private final RealCluster real = RealCluster.connect();

  /** The attributes that change. A dynamic setting needs no restart; the number of threads does. */
  private static final class Attributes {
    private int brokers = 1;
    private int topics = 1;
    private int dynamicSetting = 1;
    private int staticSetting = 1;
    private int label = 1;
    private int partitions = 1;
    private int retention = 1;
    private int users = 1;
    private boolean exposed;

    void change(int attribute) {
      switch (attribute) {
        case 0 -> brokers = 3 - brokers;
        case 1 -> topics++;
        case 2 -> dynamicSetting++;
        case 3 -> staticSetting++;
        case 4 -> label++;
        case 5 -> partitions++;
        case 6 -> retention++;
        case 7 -> users++;
        default -> exposed = !exposed;
      }
    }

    ClusterSpec spec() {
      ClusterSpec.Builder spec =
          cluster(NAME)
              .zookeeper(zookeeper -> zookeeper.servers(1).storage(persistent("1Gi")))
              .kafka(kafka -> {
                kafka
                    .brokers(brokers)
                    .storage(persistent("1Gi"))
                    .setting("log.retention.hours", String.valueOf(100 + dynamicSetting))
                    .setting("queued.max.requests", String.valueOf(500 + staticSetting));
                IntStream.range(0, topics).forEach(topic -> kafka.topic("t" + topic));
                kafka.topic(
                    "orders",
                    topic ->
                        topic
                            .partitions(partitions)
                            .replicas(1)
                            .setting("retention.ms", retention + "000000"));
              })
              .expose(portForward())
              .secured(security ->
                  IntStream.range(0, users)
                      .forEach(number ->
                          security.user("user-" + number, user -> user.produce("orders"))))
              .build()
              .toBuilder()
              .label("revision", "r" + label);
      return exposed ? cluster(spec.build()).expose(nodePortPerBroker()).build() : spec.build();
    }
  }

  @Test
  @Repeat
  void listsAllChangesOfDeployment() throws Exception {
    real.registerNamespace(NAME);
    Random random = new Random(Long.getLong("walk.seed", 1));
    Attributes attributes = new Attributes();
    Set<List<String>> state;
    try (KubernetesDeployment first = real.target().deploy(attributes.spec())) {
      state = stateInKafka(first);
    }
    for (int attribute : order(random)) {
      attributes.change(attribute);
      ClusterSpec spec = attributes.spec();
      Changes listed = real.target().diff(spec);
      Map<String, Object> before = objects();
      Set<List<String>> former = state;

      try (KubernetesDeployment changed = real.target().deploy(spec)) {
        assertThat(changed.plan().spec()).isEqualTo(spec);
        state = stateInKafka(changed);
      }

      assertThat(differing(before, objects()))
          .as("%s", listed.explain())
          .isEqualTo(objectNames(listed));
      for (List<String> words : state) {
        if (!former.contains(words)) {
          assertThat(listed.explain().lines())
              .as("%s in %s", words, listed.explain())
              .anyMatch(line -> words.stream().allMatch(line::contains));
        }
      }
    }
  }

  /**
   * Returns the partitions and settings of topics, the dynamic defaults of brokers and the ACLs,
   * each as the words that describe it.
   */
  private static Set<List<String>> stateInKafka(KubernetesDeployment kafka) throws Exception {
    Set<List<String>> state = new HashSet<>();
    try (Admin admin = Admin.create(kafka.clientSettings())) {
      List<ConfigResource> resources =
          new ArrayList<>(List.of(new ConfigResource(ConfigResource.Type.BROKER, "")));
      for (TopicDescription topic :
          admin.describeTopics(admin.listTopics().names().get()).allTopicNames().get().values()) {
        state.add(
            List.of(
                "Topic " + topic.name(), "partitions", String.valueOf(topic.partitions().size())));
        resources.add(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()));
      }
      admin
          .describeConfigs(resources)
          .all()
          .get()
          .forEach((resource, config) ->
              config.entries().stream()
                  .filter(entry ->
                      entry.source()
                          == (resource.isDefault()
                              ? ConfigEntry.ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG
                              : ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG))
                  .forEach(entry ->
                      state.add(
                          List.of(
                              resource.name(),
                              entry.name(),
                              resource.isDefault() ? "" : entry.value()))));
      for (AclBinding acl : admin.describeAcls(AclBindingFilter.ANY).values().get()) {
        state.add(
            List.of(
                acl.entry().principal().replaceFirst("User:(CN=)?", ""),
                acl.entry().operation().name(),
                acl.pattern().name()));
      }
    }
    return state;
  }

  /**
   * Tests a restart of the only ZooKeeper server without a volume. Brokers can't connect to the new
   * server, so all of them restart, too.
   */
  @Test
  @Repeat
  void listsBrokerRestartsIfOnlyServerLosesData() {
    real.registerNamespace(ALONE);
    ClusterSpec before = ephemeralByDefault(cluster(ALONE).zookeeper(1).kafka(2).build());
    ClusterSpec after =
        cluster(before)
            .zookeeper(zookeeper -> zookeeper.servers(1).setting("maxClientCnxns", "100"))
            .build();
    try (KubernetesDeployment first = real.target().deploy(before)) {
      first.verify(Until.LIMIT).orThrow();
    }

    assertThat(real.target().diff(after).changes())
        .filteredOn(change -> change.action() == Action.RESTART)
        .extracting(Change::object)
        .containsExactly("Pod alone-zookeeper-0", "Pod alone-broker-0", "Pod alone-broker-1");
    try (KubernetesDeployment changed = real.target().deploy(after)) {
      changed.verify(Until.LIMIT).orThrow();
    }
  }

  @Test
  @Repeat
  void restartsBrokersIfOnlyControllerLosesData() {
    ClusterSpec before =
        ephemeralByDefault(cluster(real.registerNamespace("lone")).kraft(1).kafka(1).build());
    ClusterSpec after = withChangedController(before);
    real.target().deploy(before).close();

    assertThat(real.target().diff(after).changes())
        .filteredOn(change -> change.action() == Action.RESTART)
        .extracting(Change::object)
        .containsExactly("Pod lone-controller-0", "Pod lone-broker-0");
    try (KubernetesDeployment changed = real.target().deploy(after)) {
      changed.verify(Until.LIMIT).orThrow();
    }
  }

  private static ClusterSpec withChangedController(ClusterSpec spec) {
    return cluster(spec)
        .kraft(kraft -> kraft.controllers(1).setting("queued.max.requests", "400"))
        .build();
  }

  /** Returns every attribute once a round, in random order. */
  private static List<Integer> order(Random random) {
    List<Integer> order = new ArrayList<>();
    for (int round = 0; round < ROUNDS; round++) {
      List<Integer> attributes = new ArrayList<>(IntStream.range(0, 9).boxed().toList());
      Collections.shuffle(attributes, random);
      order.addAll(attributes);
    }
    return order;
  }

  /**
   * Returns the names of listed objects. Changes of topics and of running brokers are left out, as
   * they change no object. Claims aren't compared.
   */
  private static Set<String> objectNames(Changes listed) {
    return listed.changes().stream()
        .filter(change -> change.action() == Action.RESTART || !change.object().startsWith("Pod "))
        .map(Change::object)
        .filter(object ->
            !object.equals("all brokers")
                && !object.startsWith("PersistentVolumeClaim ")
                && !object.startsWith("Topic ")
                && !object.startsWith("ACL of ")
                && !object.startsWith("User:"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the objects that were changed, created or deleted. New pods aren't among them. */
  private static Set<String> differing(Map<String, Object> before, Map<String, Object> after) {
    Set<String> differing = new TreeSet<>(before.keySet());
    after.keySet().stream().filter(name -> !name.startsWith("Pod ")).forEach(differing::add);
    differing.removeIf(name -> Objects.equals(before.get(name), after.get(name)));
    return differing;
  }

  /** Returns the content of each object of the cluster, and the UID of each pod. */
  private Map<String, Object> objects() {
    Map<String, Object> objects = new TreeMap<>();
    objects.put(
        "Namespace " + NAME,
        real.client().namespaces().withName(NAME).get().getMetadata().getLabels());
    V1.forEach(kind -> add("v1", kind, objects));
    add("apps/v1", "StatefulSet", objects);
    add("policy/v1", "PodDisruptionBudget", objects);
    return objects;
  }

  private void add(String version, String kind, Map<String, Object> objects) {
    for (GenericKubernetesResource object :
        real.client()
            .genericKubernetesResources(version, kind)
            .inNamespace(NAME)
            .withLabel("app.kubernetes.io/instance", NAME)
            .list()
            .getItems()) {
      String name = object.getMetadata().getName();
      if (kind.equals("Pod")) {
        objects.put("Pod " + name, object.getMetadata().getUid());
      } else {
        Map<String, Object> content = new HashMap<>(object.getAdditionalProperties());
        content.remove("status");
        content.put("labels", object.getMetadata().getLabels());
        objects.put(kind + " " + NAME + "/" + name, content);
      }
    }
  }
}

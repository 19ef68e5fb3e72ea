package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.it.released.ReleasedUpdateSpecs;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Risk;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesList;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Creates the files of this folder with release f4ef7505 and its test classes, apart from the API
 * texts and the YAML documents. It isn't part of the build. The argument is the folder.
 */
final class Make {
  private static final String NAME = "shop";
  private static final String CLAIM =
      """
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data-shop-broker-0
        namespace: declared
        annotations:
          slipway.dev/empty: "true"
      spec:
        accessModes: [ReadWriteOnce]
        volumeName: disk-0
        resources:
          requests:
            storage: 1Gi
      """;

  private static Path root;

  public static void main(String[] arguments) throws Exception {
    root = Path.of(arguments[0]);
    documents();
    Class<?> type = Class.forName("dev.slipway.testing.ApiServer");
    Method start = type.getDeclaredMethod("start");
    Method connect = type.getDeclaredMethod("client");
    start.setAccessible(true);
    connect.setAccessible(true);
    try (AutoCloseable server = (AutoCloseable) start.invoke(null);
        KubernetesClient client = (KubernetesClient) connect.invoke(server)) {
      KubernetesModel.createNodes(client);
      emptyClaim(client);
      deployed(client);
      pendingUpdates(client);
      unfinished(client, "unfinished-nodes", ReleasedUpdateSpecs::withRestart);
      unfinished(client, "unfinished-all-users", ReleasedUpdateSpecs::withSharedOptions);
    }
  }

  private static void documents() {
    for (Map.Entry<String, ClusterSpec> spec : ReleasedUpdateSpecs.all().entrySet()) {
      Path yaml = root.resolve("yaml/" + spec.getKey() + ".yaml");
      if (Files.exists(yaml) && !SpecJson.create().read(yaml).equals(spec.getValue())) {
        throw new IllegalStateException(yaml + " (expected: " + spec.getValue() + ")");
      }
      write("specifications/" + spec.getKey(), SpecJson.create().write(spec.getValue()));
    }
    write("cluster-spec.schema", SpecJson.schema().strip());
  }

  /** Stores a claim of a user, and checks that a new cluster accepts it. */
  private static void emptyClaim(KubernetesClient client) {
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName("declared").endMetadata().build())
        .create();
    store("empty-claim", List.of(client.resource(CLAIM).create()));
    KubernetesTarget.of(client).diff(ReleasedUpdateSpecs.plain("declared"));
  }

  private static void deployed(KubernetesClient client) throws Exception {
    try (Simulation simulation = start(client, "deployed")) {
      KubernetesTarget target = new Caller(simulation).target;
      ClusterSpec spec = ReleasedUpdateSpecs.plain("deployed");
      target.deploy(spec).close();
      store("deployed", simulation);
      result(
          "changes-large-amount",
          target.diff(
              cluster(spec)
                  .kafka(kafka -> kafka.resources(resources -> resources.cpu("500")))
                  .build()));
      target.update(
          NAME,
          "deployed",
          same -> {
            List<Caller> waiting = List.of(enqueue(simulation, 1), enqueue(simulation, 2));
            waiting.forEach(Caller::kill);
            store("lease-queue", List.of(simulation.lease().require()));
            return same;
          });
      store("lease-reserved", List.of(simulation.lease().require()));
    }
  }

  /** Begins an update, and waits until it has its place in the queue of the Lease. */
  private static Caller enqueue(Simulation simulation, int place) {
    Caller caller = new Caller(simulation);
    caller.begin(own -> own.update(NAME, "deployed", spec -> spec.editTopic("late", any -> {})));
    simulation
        .lease()
        .waitUntilCondition(
            lease ->
                lease.getMetadata().getAnnotations().get("slipway.dev/waiting").lines().count()
                    == place,
            1,
            TimeUnit.MINUTES);
    return caller;
  }

  private static void pendingUpdates(KubernetesClient client) throws Exception {
    String namespace = "pending-updates";
    try (Simulation simulation = start(client, namespace)) {
      KubernetesTarget target = new Caller(simulation).target;
      target.deploy(ReleasedUpdateSpecs.secured(namespace)).close();
      killUpdate(
          simulation,
          "kafka/incrementalAlterConfigs",
          ReleasedUpdateSpecs::withShortRetention,
          Risk.Kind.DELETES_DATA);
      killUpdate(simulation, "kafka/createTopics", ReleasedUpdateSpecs::withTeam);
      store(namespace, simulation);
      result(
          "changes-skipped",
          target.update(NAME, namespace, spec -> spec.editTopic("other", topic -> {})));
    }
  }

  private static void unfinished(
      KubernetesClient client, String namespace, UnaryOperator<ClusterSpec> change)
      throws Exception {
    try (Simulation simulation = start(client, namespace)) {
      new Caller(simulation).target.deploy(ReleasedUpdateSpecs.secured(namespace)).close();
      killUpdate(simulation, "statefulsets/shop-broker", change);
      store(namespace, simulation);
    }
  }

  /** Kills an update before a write, and deletes its Lease. */
  private static void killUpdate(
      Simulation simulation, String write, UnaryOperator<ClusterSpec> change, Risk.Kind... accepted)
      throws Exception {
    Caller caller = new Caller(simulation);
    RuntimeException end =
        caller
            .before(write, caller::kill)
            .begin(own -> own.update(NAME, simulation.namespace, change, accepted))
            .get()
            .orElseThrow(() -> new IllegalStateException("writes: " + caller.writes));
    if (!caller.isKilled()) {
      throw end;
    }
    simulation.lease().delete();
  }

  /** Starts a simulation in a namespace with a fixed name. */
  private static Simulation start(KubernetesClient client, String namespace) throws Exception {
    Constructor<Simulation> constructor =
        Simulation.class.getDeclaredConstructor(KubernetesClient.class, String.class);
    constructor.setAccessible(true);
    Simulation simulation = constructor.newInstance(client, namespace);
    Field models = Simulation.class.getDeclaredField("models");
    models.setAccessible(true);
    ((Thread) models.get(simulation)).start();
    return simulation;
  }

  /** Stores the objects of a cluster, without its Secrets. */
  private static void store(String name, Simulation simulation) {
    List<HasMetadata> objects = new ArrayList<>();
    for (Class<? extends HasMetadata> kind :
        List.of(
            ConfigMap.class,
            ServiceAccount.class,
            Service.class,
            StatefulSet.class,
            PodDisruptionBudget.class,
            PersistentVolumeClaim.class,
            Pod.class)) {
      objects.addAll(
          simulation.client.resources(kind).inNamespace(simulation.namespace).list().getItems());
    }
    store(name, objects);
  }

  /** Stores objects, without the addresses of Services and the name of this host. */
  private static void store(String name, List<HasMetadata> objects) {
    for (HasMetadata object : objects) {
      if (object instanceof Service service && !"None".equals(service.getSpec().getClusterIP())) {
        service.getSpec().setClusterIP(null);
        service.getSpec().setClusterIPs(List.of());
      } else if (object instanceof Lease lease) {
        lease.getSpec().setHolderIdentity(renamed(lease.getSpec().getHolderIdentity()));
        lease
            .getMetadata()
            .getAnnotations()
            .compute("slipway.dev/waiting", (key, callers) -> renamed(callers));
      }
    }
    KubernetesList list = new KubernetesList();
    list.setItems(objects);
    write("state/" + name, new KubernetesSerialization().asJson(list));
  }

  private static String renamed(String callers) {
    return callers.replaceAll("(?m)^[^,]+", "ann@example.com");
  }

  private static void result(String name, Object value) throws IOException {
    write(
        "results/" + name,
        new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(value));
  }

  private static void write(String name, String json) {
    try {
      Files.createDirectories(root.resolve(name).getParent());
      Files.writeString(root.resolve(name + ".json"), json + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException(name, e);
    }
  }
}

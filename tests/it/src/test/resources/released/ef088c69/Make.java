package dev.slipway.it.simulation;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.it.released.ReleasedServiceSpecs;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.change.Risk;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesList;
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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;

/**
 * Creates the files of this folder with release ef088c69 and its test classes, apart from the API
 * texts and the YAML documents. It isn't part of the build. The argument is the folder.
 */
final class Make {
  private static final String NAME = "shop";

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
      labelled(client);
      teams(client);
      staged(client);
      result("clusters", KubernetesTarget.of(client).clusters());
    }
  }

  private static void documents() throws IOException {
    for (Map.Entry<String, ClusterSpec> spec : ReleasedServiceSpecs.all().entrySet()) {
      ClusterSpec read =
          SpecJson.create().read(Files.readString(root.resolve("yaml/" + spec.getKey() + ".yaml")));
      if (!read.equals(spec.getValue())) {
        throw new IllegalStateException(read + " (expected: " + spec.getValue() + ")");
      }
      write("specifications/" + spec.getKey(), SpecJson.create().write(read));
    }
    write("cluster-spec.schema", SpecJson.schema().strip());
    Duration time = Duration.ofMillis(1_250);
    result(
        "verification",
        new VerificationReport(
            NAME,
            List.of(
                ProbeResult.passed("round trip", "CLIENT of broker 0", time, "written and read"),
                ProbeResult.passed("round trip", "CLIENT of broker 1", time, "written and read"),
                ProbeResult.failed(
                    "round trip", "CLIENT of broker 2", time, "timeout", "a record", "it is down"),
                ProbeResult.inconclusive("replication", "kafka", time, "no topic", "", "no topic")),
            List.of("a note"),
            time));
  }

  private static void labelled(KubernetesClient client) throws Exception {
    ClusterSpec spec = ReleasedServiceSpecs.labelled();
    try (Simulation simulation = start(client, "labelled")) {
      KubernetesTarget target = new Caller(simulation).target;
      result("changes-creation", target.diff(spec));
      List<Progress> events = new CopyOnWriteArrayList<>();
      try (KubernetesDeployment kafka = target.progress(events::add).deploy(spec)) {
        result("progress", events);
        result("changes-deletion", kafka.deletionWithVolumes());
      }
      store("labelled", simulation);
      result("status-ready", target.status(NAME, "labelled"));
      ClusterSpec risky =
          ReleasedServiceSpecs.failing()
              .editTopic("orders", topic -> topic.setting("retention.ms", "1000"));
      result("changes-risky", target.diff(risky));
      result("changes-not-compared", KubernetesTarget.of(client).readyWithin(Duration.ofSeconds(5)).diff(risky));

      Condition.BROKER_DOWN.begin(simulation, Layout.COMBINED);
      try {
        target.readyWithin(Duration.ofSeconds(15)).deploy(ReleasedServiceSpecs.failing()).close();
        throw new IllegalStateException("the deployment has not failed");
      } catch (NotReadyException expected) {
        store("failed", simulation);
        result("status-failed", target.status(NAME, "labelled"));
      }
    }
  }

  private static void teams(KubernetesClient client) throws Exception {
    try (Simulation simulation = start(client, "teams")) {
      new Caller(simulation).target.deploy(ReleasedServiceSpecs.teams()).close();
      killUpdate(simulation, "kafka/createTopics", ReleasedServiceSpecs::withTeam);
      store("pending-update", simulation);
      simulation.expireLease();
      result(
          "changes-update",
          new Caller(simulation)
              .target.update(
                  NAME, "teams", spec -> spec.editUser("audit", user -> user.consume("returns"))));
    }
  }

  private static void staged(KubernetesClient client) throws Exception {
    try (Simulation simulation = start(client, "staged")) {
      new Caller(simulation).target.deploy(ReleasedServiceSpecs.staged("3.8.1")).close();
      killUpdate(simulation, "pods/shop-broker-1", spec -> ReleasedServiceSpecs.staged("3.9.2"));
      store("last-stage", simulation);
    }
  }

  private static void killUpdate(
      Simulation simulation, String write, UnaryOperator<ClusterSpec> change) throws Exception {
    Caller caller = new Caller(simulation);
    RuntimeException end =
        caller
            .before(write, caller::kill)
            .begin(own -> own.update(NAME, simulation.namespace, change, Risk.Kind.values()))
            .get()
            .orElseThrow(() -> new IllegalStateException("writes: " + caller.writes));
    if (!caller.isKilled()) {
      throw end;
    }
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

  /** Stores the objects, without Secrets, the addresses of Services and the name of this host. */
  private static void store(String name, Simulation simulation) {
    List<HasMetadata> objects = new ArrayList<>();
    for (Class<? extends HasMetadata> kind :
        List.of(
            ConfigMap.class,
            ServiceAccount.class,
            Service.class,
            StatefulSet.class,
            PodDisruptionBudget.class,
            Lease.class,
            PersistentVolumeClaim.class,
            Pod.class)) {
      objects.addAll(
          simulation.client.resources(kind).inNamespace(simulation.namespace).list().getItems());
    }
    for (HasMetadata object : objects) {
      if (object instanceof Service service && !"None".equals(service.getSpec().getClusterIP())) {
        service.getSpec().setClusterIP(null);
        service.getSpec().setClusterIPs(List.of());
      } else if (object instanceof Lease lease) {
        lease
            .getSpec()
            .setHolderIdentity(
                lease.getSpec().getHolderIdentity().replaceFirst("[^,]*", "ann@example.com"));
      }
    }
    KubernetesList list = new KubernetesList();
    list.setItems(objects);
    write("state/" + name, new KubernetesSerialization().asJson(list));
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

package dev.slipway.it.simulation;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.it.released.ReleasedChangeSpecs;
import dev.slipway.it.released.ReleasedIdentitySpecs;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.strimzi.StrimziApi;
import dev.slipway.strimzi.StrimziResources;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesList;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Creates the files of this folder with release 84e02193 and its test classes, apart from the API
 * texts and the inputs. It isn't part of the build. The arguments are the folder, and the jar of
 * the command.
 */
final class Make {
  private static final String NAME = "shop";
  private static final String CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qg";

  private static Path root;
  private static KubernetesClient client;

  /** The calls that lead to a state. */
  private interface Calls {
    void run(Simulation simulation, KubernetesTarget target, String namespace) throws Exception;
  }

  public static void main(String[] arguments) throws Exception {
    root = Path.of(arguments[0]);
    documents();
    Class<?> type = Class.forName("dev.slipway.testing.ApiServer");
    Method start = type.getDeclaredMethod("start");
    Method connect = type.getDeclaredMethod("client");
    start.setAccessible(true);
    connect.setAccessible(true);
    try (AutoCloseable server = (AutoCloseable) start.invoke(null);
        KubernetesClient connected = (KubernetesClient) connect.invoke(server)) {
      client = connected;
      KubernetesModel.createNodes(client);
      moves();
      retentions();
      upgrades();
      updates();
      command(arguments[1]);
    }
  }

  private static void documents() throws IOException {
    ClusterSpec company = ReleasedIdentitySpecs.company();
    if (!SpecJson.create().read(root.resolve("yaml/company.yaml")).equals(company)) {
      throw new IllegalStateException("company.yaml (expected: " + company + ")");
    }
    for (Map.Entry<String, ClusterSpec> spec : ReleasedIdentitySpecs.all().entrySet()) {
      write("specifications/" + spec.getKey() + ".json", SpecJson.create().write(spec.getValue()));
    }
    write("cluster-spec.schema.json", SpecJson.schema());
    write(
        "strimzi.yaml",
        StrimziResources.manifests(ReleasedIdentitySpecs.encrypted(), StrimziApi.V1).toYaml());
    for (String name : List.of("company", "encrypted")) {
      store(
          "rendered-" + name,
          KubernetesResources.manifests(ReleasedIdentitySpecs.all().get(name), "1.36", CLUSTER_ID)
              .objects()
              .stream()
              .filter(object -> object instanceof StatefulSet || object instanceof Service)
              .toList());
    }
    write(
        "command/verify.json",
        new ObjectMapper()
            .readValue(
                root.resolveSibling("ef088c69/results/verification.json").toFile(),
                VerificationReport.class)
            .toJson());
  }

  private static void moves() throws Exception {
    state(
        "move-trial",
        (simulation, target, namespace) -> {
          ClusterSpec before = ReleasedChangeSpecs.plain(namespace);
          ClusterSpec after = ReleasedChangeSpecs.withOtherVolumes(before);
          target.deploy(before).close();
          result("changes-move", target.diff(after));
          kill(simulation, "pods/", own -> own.deleteEmptiedVolumes().deploy(after));
        });
    state(
        "move-claim-deleted",
        (simulation, target, namespace) -> {
          ClusterSpec before = ReleasedChangeSpecs.plain(namespace);
          ClusterSpec after = ReleasedChangeSpecs.withOtherVolumes(before);
          target.deploy(before).close();
          Caller caller = new Caller(simulation);
          caller.before(
              "persistentvolumeclaims/data-shop-broker-1",
              () -> caller.before("pods/shop-broker-1", caller::kill));
          runUntilKilled(simulation, caller, own -> own.deleteEmptiedVolumes().deploy(after));
        });
  }

  private static void retentions() throws Exception {
    state(
        "requested-losses",
        (simulation, target, namespace) -> {
          ClusterSpec before = ReleasedChangeSpecs.secured(namespace);
          target.deploy(before).close();
          Caller caller = new Caller(simulation);
          caller.before("kafka/deleteAcls", caller::kill);
          caller.before("kafka/incrementalAlterConfigs", caller::kill);
          runUntilKilled(
              simulation, caller, own -> own.deploy(ReleasedChangeSpecs.withLosses(before)));
        });
    state(
        "kept-volumes",
        (simulation, target, namespace) -> {
          simulation.judgeOnlyBy(() -> {});
          target.deploy(ReleasedChangeSpecs.plain(namespace)).delete();
        });
  }

  private static void upgrades() throws Exception {
    state(
        "held-upgrade",
        (simulation, target, namespace) -> {
          ClusterSpec before = ReleasedChangeSpecs.plain(namespace);
          target.deploy(before).close();
          target.holdBeforeFinalizing().deploy(ReleasedChangeSpecs.upgraded(before)).close();
          simulation.judgeOnlyBy(() -> {});
          simulation.change("a crash", () -> simulation.kubernetes.crash("shop-broker-1"));
          simulation.settle();
          try (KubernetesDeployment cluster = target.attach(NAME, namespace)) {
            result("diagnosis", cluster.diagnose());
          }
        });
    state(
        "unfinished-upgrade",
        (simulation, target, namespace) -> {
          target.deploy(ReleasedChangeSpecs.plain(namespace)).close();
          kill(
              simulation,
              "statefulsets/shop-broker",
              own ->
                  own.update(
                      NAME, namespace, ReleasedChangeSpecs::upgraded, Risk.Kind.IRREVERSIBLE));
        });
  }

  private static void updates() throws Exception {
    state(
        "pending-key",
        (simulation, target, namespace) -> {
          target.deploy(ReleasedChangeSpecs.plain(namespace)).close();
          kill(
              simulation,
              "kafka/createTopics",
              own ->
                  own.update(
                      NAME, namespace, ReleasedChangeSpecs.KEY, ReleasedChangeSpecs::withReturns));
        });
    state(
        "removed-principals",
        (simulation, target, namespace) -> {
          target.deploy(ReleasedIdentitySpecs.withTokens(namespace)).close();
          kill(
              simulation,
              "kafka/deleteAcls",
              own ->
                  own.update(
                      NAME, namespace, ReleasedIdentitySpecs::withoutUsers, Risk.Kind.values()));
        });
  }

  /** Stores the JSON of the command for a new cluster, whose pods never start. */
  private static void command(String jar) throws Exception {
    Path kubeconfig = Files.createTempFile("kubeconfig", "");
    Files.writeString(
        kubeconfig,
        """
        apiVersion: v1
        kind: Config
        current-context: admin
        clusters:
        - {name: test, cluster: {server: '%s', insecure-skip-tls-verify: true}}
        contexts:
        - {name: admin, context: {cluster: test, user: admin}}
        users:
        - {name: admin, user: {token: '%s'}}
        """
            .formatted(client.getMasterUrl(), client.getConfiguration().getOauthToken()));
    String file = root.resolve("command/orders.yaml").toString();
    write("command/diff.json", run(jar, kubeconfig, 2, "diff", file, "-o", "json"));
    run(jar, kubeconfig, 3, "apply", file, "--ready-within", "1s");
    write("command/status.json", run(jar, kubeconfig, 3, "status", "orders", "-o", "json"));
    write("command/diagnose.json", run(jar, kubeconfig, 3, "diagnose", "orders", "-o", "json"));
    Files.delete(kubeconfig);
  }

  private static String run(String jar, Path kubeconfig, int code, String... arguments)
      throws Exception {
    List<String> command = new ArrayList<>(List.of("java", "-jar", jar));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--kubeconfig", kubeconfig.toString()));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    process.getOutputStream().close();
    String out = new String(process.getInputStream().readAllBytes());
    if (process.waitFor() != code) {
      throw new IllegalStateException(command + ": " + process.exitValue() + "\n" + out);
    }
    return out;
  }

  /** Runs calls in a namespace with the name of a state, and stores that state and the claims. */
  private static void state(String name, Calls calls) throws Exception {
    Constructor<Simulation> constructor =
        Simulation.class.getDeclaredConstructor(KubernetesClient.class, String.class);
    constructor.setAccessible(true);
    Field models = Simulation.class.getDeclaredField("models");
    models.setAccessible(true);
    try (Simulation simulation = constructor.newInstance(client, name)) {
      ((Thread) models.get(simulation)).setDaemon(true);
      ((Thread) models.get(simulation)).start();
      calls.run(simulation, new Caller(simulation).target, name);
      List<HasMetadata> objects = new ArrayList<>();
      ConfigMap state = client.configMaps().inNamespace(name).withName(NAME + "-slipway").get();
      if (state != null) {
        objects.add(state);
      }
      objects.addAll(
          client.resources(PersistentVolumeClaim.class).inNamespace(name).list().getItems());
      store(name, objects);
      simulation.noteNoWork();
    }
  }

  /** Kills a call before a write. */
  private static void kill(Simulation simulation, String write, Consumer<KubernetesTarget> call)
      throws Exception {
    Caller caller = new Caller(simulation);
    runUntilKilled(simulation, caller.before(write, caller::kill), call);
  }

  private static void runUntilKilled(
      Simulation simulation, Caller caller, Consumer<KubernetesTarget> call) throws Exception {
    RuntimeException end =
        caller
            .begin(call)
            .get()
            .orElseThrow(() -> new IllegalStateException("writes: " + caller.writes));
    if (!caller.isKilled()) {
      throw end;
    }
    simulation.lease().delete();
  }

  private static void store(String name, List<HasMetadata> objects) throws IOException {
    KubernetesList list = new KubernetesList();
    list.setItems(objects);
    write("state/" + name + ".json", new KubernetesSerialization().asJson(list));
  }

  private static void result(String name, Object value) throws IOException {
    write(
        "results/" + name + ".json",
        new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(value));
  }

  private static void write(String name, String text) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), text.strip() + "\n");
  }
}

package dev.slipway.it.simulation;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.core.security.Credentials;
import dev.slipway.core.security.StoredUsers;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.it.released.ReleasedOriginSpecs;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.internal.credential.AcceptedPasswords;
import dev.slipway.kubernetes.internal.credential.CredentialStore;
import dev.slipway.kubernetes.internal.image.SecretData;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.strimzi.StrimziApi;
import dev.slipway.strimzi.StrimziResources;
import dev.slipway.testing.Permissions;
import dev.slipway.testing.Until;
import dev.slipway.verify.existing.ExistingCluster;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesList;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Creates the files of this folder with release 9d6b7584 and its test classes. It isn't part of the
 * build. It needs the class Make of cbee35fc as FirstMake, with an accessible method fill. The
 * arguments are the folder, and the part to run.
 */
final class Make {
  private static Path root;

  public static void main(String[] arguments) throws Exception {
    root = Path.of(arguments[0]);
    if (arguments[1].equals("embedded")) {
      embedded();
      return;
    }
    ReleasedOriginSpecs.all()
        .forEach((name, spec) -> write("specifications/" + name, SpecJson.create().write(spec)));
    store(
        "pinned",
        StrimziResources.manifests(ReleasedOriginSpecs.pinned(), StrimziApi.V1BETA2).objects());
    Class<?> type = Class.forName("dev.slipway.testing.ApiServer");
    Method start = type.getDeclaredMethod("start");
    Method connect = type.getDeclaredMethod("client");
    start.setAccessible(true);
    connect.setAccessible(true);
    try (AutoCloseable server = (AutoCloseable) start.invoke(null);
        KubernetesClient client = (KubernetesClient) connect.invoke(server)) {
      KubernetesModel.createNodes(client);
      renamed(client);
      passwords(client);
    }
  }

  private static void embedded() throws Exception {
    try (EmbeddedDeployment kafka =
            EmbeddedTarget.create().deploy(ReleasedOriginSpecs.withUser("till"));
        Admin admin = Admin.create(kafka.clientSettings())) {
      FirstMake.fill(kafka.clientSettings());
      for (String principal : List.of("User:CN=audit,O=shop", "Group:auditors")) {
        AclBinding acl =
            new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry(principal, "*", AclOperation.READ, AclPermissionType.ALLOW));
        admin.createAcls(List.of(acl)).all().get();
        Until.met(() -> Permissions.principals(kafka.clientSettings()).contains(principal));
      }
      kafka.backup().to(root.resolve("backup"));
      ExistingCluster.of(kafka.clientSettings())
          .named("original")
          .read()
          .writeTo(root.resolve("twin/original.json"));
    }
  }

  private static void renamed(KubernetesClient client) throws Exception {
    try (Simulation simulation = start(client, "renamed")) {
      Caller caller = new Caller(simulation);
      storeWhen(simulation, "unfinished-creation", () -> simulation.kafka.running.size() == 5);
      caller.target.deploy(ReleasedOriginSpecs.renamed()).close();
      store("renamed", objects(simulation));
      storeWhen(
          simulation,
          "maintenance",
          () -> !client.leases().inNamespace("renamed").list().getItems().isEmpty());
      caller.target.maintain("renamed", "renamed");
      storeWhen(simulation, "unfinished-change", () -> !simulation.kubernetes.restarted.isEmpty());
      caller.target.deploy(ReleasedOriginSpecs.changed()).close();
    }
  }

  /** Replaces each private key by a text, and records the digests that follow from these texts. */
  private static void passwords(KubernetesClient client) throws Exception {
    ClusterSpec spec = ReleasedOriginSpecs.passwords();
    try (Simulation simulation = start(client, spec.name());
        KubernetesDeployment kafka = new Caller(simulation).target.deploy(spec)) {
      DeploymentAnnotations annotations =
          new DeploymentAnnotations(TargetContext.of(new Caller(simulation).options), kafka.plan());
      if (!annotations.read(AnnotationKey.PASSWORDS).equals(digests(client, kafka.plan()))) {
        throw new IllegalStateException("the deployment has recorded other digests");
      }
      for (Secret secret : client.secrets().inNamespace(spec.name()).list().getItems()) {
        SecretData.texts(secret)
            .forEach(
                (file, text) -> {
                  if (text.contains("PRIVATE KEY") || file.endsWith(".p12")) {
                    byte[] placeholder = ("in place of " + file).getBytes(StandardCharsets.UTF_8);
                    secret.getData().put(file, Base64.getEncoder().encodeToString(placeholder));
                  }
                });
        client.resource(secret).update();
      }
      annotations.write(AnnotationKey.PASSWORDS, digests(client, kafka.plan()));
      store("passwords", objects(simulation));
    }
  }

  private static Set<String> digests(KubernetesClient client, ClusterPlan plan) {
    SecurityPlan security = SecurityPlan.of(plan).orElseThrow();
    Credentials credentials = new CredentialStore(client, security).read();
    return new AcceptedPasswords(new StoredUsers(security, credentials, Set.of(), null), Set.of())
        .digests();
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

  /**
   * Stores the objects after the first event that meets a condition. The caller can't write
   * meanwhile, so they are what a killed one leaves.
   */
  private static void storeWhen(Simulation simulation, String name, BooleanSupplier condition) {
    simulation.checkAfterEachEvent(
        () -> {
          if (Files.notExists(root.resolve("state/" + name + ".json"))
              && condition.getAsBoolean()) {
            store(name, objects(simulation));
          }
        });
  }

  /** Returns the objects, without the addresses of Services and the name of this host. */
  private static List<HasMetadata> objects(Simulation simulation) {
    List<HasMetadata> objects = new ArrayList<>();
    for (Class<? extends HasMetadata> kind :
        List.of(
            ConfigMap.class,
            Secret.class,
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
    return objects;
  }

  private static void store(String name, List<HasMetadata> objects) {
    KubernetesList list = new KubernetesList();
    list.setItems(objects);
    write("state/" + name, new KubernetesSerialization().asJson(list));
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

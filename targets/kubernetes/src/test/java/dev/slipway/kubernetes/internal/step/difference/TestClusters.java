package dev.slipway.kubernetes.internal.step.difference;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.change.Reason;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.observe.StorageClasses;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.TestStates;
import dev.slipway.kubernetes.internal.step.apply.MetadataPatches;
import dev.slipway.kubernetes.internal.step.apply.ObjectChange;
import dev.slipway.kubernetes.internal.step.apply.VolumeMoves;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Builds the specifications, objects and differences of a cluster {@code orders} as values. */
public final class TestClusters {
  public static final String ID = "MkU3OEVBNTcwNTJENDM2Qg";
  private static final ProviderSource PROVIDERS =
      ProviderSource.of(TestClusters.class.getClassLoader());

  private TestClusters() {}

  public static ClusterSpec zookeeper(int servers, int brokers) {
    return brokers(brokers).zookeeper(quorum -> quorum.servers(servers).storage("1Gi")).build();
  }

  public static ClusterSpec kraft(int controllers, int brokers) {
    return brokers(brokers).kraft(quorum -> quorum.controllers(controllers).storage("1Gi")).build();
  }

  public static ClusterSpec combined(int brokers) {
    return brokers(brokers).quorum(new CombinedKraft()).build();
  }

  private static ClusterSpec.Builder brokers(int brokers) {
    return ClusterSpec.builder()
        .name("orders")
        .kafka(kafka -> kafka.brokers(brokers).storage("1Gi"));
  }

  public static ClusterSpec with(ClusterSpec spec, Consumer<KafkaSpec.Builder> options) {
    return spec.toBuilder().kafka(options).build();
  }

  /** Returns a copy in which the nodes of some roles have no volumes. */
  public static ClusterSpec withoutVolumes(ClusterSpec spec, NodeRole... roles) {
    ClusterSpec.Builder copy = spec.toBuilder();
    StorageSpec none = new StorageSpec.Ephemeral();
    for (NodeRole role : roles) {
      switch (role) {
        case BROKER -> copy.kafka(kafka -> kafka.storage(none));
        case CONTROLLER -> copy.kraft(quorum -> quorum.storage(none));
        case ZOOKEEPER -> copy.zookeeper(quorum -> quorum.storage(none));
      }
    }
    return copy.build();
  }

  public static ClusterPlan plan(ClusterSpec spec) {
    return Planner.adopt(
        spec, KubernetesFacts.builder().clusterId(ID).quorumMembers(members(spec)).build());
  }

  private static int members(ClusterSpec spec) {
    return spec.kafka().version().startsWith("3.8")
        ? 0
        : Migrations.controllersOf(spec)
            .map(KraftSpec::controllers)
            .orElse(spec.quorum() instanceof CombinedKraft ? spec.kafka().brokers() : 0);
  }

  public static RenderedPlan render(ClusterSpec spec) {
    return RenderedPlan.of(plan(spec), new ServerVersion(1, 36), PROVIDERS, Patches.none());
  }

  /** Returns the objects of a deployed cluster, with ready pods and bound claims. */
  public static List<HasMetadata> running(ClusterSpec spec) {
    RenderedPlan rendered = render(spec);
    List<HasMetadata> objects = new ArrayList<>(rendered.objects());
    for (WorkloadPlan nodes : rendered.plan().workloads()) {
      StatefulSetSpec set = rendered.set(nodes.role()).orElseThrow().getSpec();
      String namespace = nodes.identity().namespace();
      for (NodePlan node : nodes.nodes()) {
        objects.add(
            new PodBuilder()
                .withMetadata(
                    set.getTemplate()
                        .getMetadata()
                        .edit()
                        .withNamespace(namespace)
                        .withName(node.name())
                        .withUid(node.name())
                        .build())
                .withSpec(set.getTemplate().getSpec())
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build());
        for (PersistentVolumeClaim template : set.getVolumeClaimTemplates()) {
          objects.add(
              template
                  .edit()
                  .editMetadata()
                  .withNamespace(namespace)
                  .withName("data-" + node.name())
                  .addToLabels(set.getSelector().getMatchLabels())
                  .endMetadata()
                  .withNewStatus()
                  .withPhase("Bound")
                  .withCapacity(template.getSpec().getResources().getRequests())
                  .endStatus()
                  .build());
        }
      }
    }
    return objects;
  }

  /**
   * Returns the objects without those whose kind and name, such as {@code Pod a}, match a pattern.
   */
  public static List<HasMetadata> without(String pattern, List<HasMetadata> objects) {
    return objects.stream()
        .filter(object -> !matches(pattern, object))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  /** Marks the matching objects as being deleted. */
  public static List<HasMetadata> deleted(String pattern, List<HasMetadata> objects) {
    objects.stream()
        .filter(object -> matches(pattern, object))
        .forEach(object -> object.getMetadata().setDeletionTimestamp("2027-01-01T00:00:00Z"));
    return objects;
  }

  /** Marks the matching pods as not ready. */
  public static List<HasMetadata> unready(String names, List<HasMetadata> objects) {
    objects.stream()
        .filter(object -> matches("Pod " + names, object))
        .forEach(pod -> ((Pod) pod).getStatus().setConditions(List.of()));
    return objects;
  }

  private static boolean matches(String pattern, HasMetadata object) {
    return (object.getKind() + " " + object.getMetadata().getName()).matches(pattern);
  }

  public static <T extends HasMetadata> T find(
      Class<T> kind, String name, List<HasMetadata> objects) {
    return objects.stream()
        .filter(kind::isInstance)
        .map(kind::cast)
        .filter(object -> object.getMetadata().getName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  public static PersistentVolumeClaim claim(String node, List<HasMetadata> objects) {
    return find(PersistentVolumeClaim.class, "data-" + node, objects);
  }

  /** Returns the difference in which missing objects are created, and outdated pods restart. */
  public static Difference difference(ClusterSpec next, List<HasMetadata> existing) {
    return difference(next, existing, new StorageClasses(List.of()));
  }

  /** Returns such a difference in a Kubernetes cluster with these StorageClasses. */
  public static Difference difference(
      ClusterSpec next, List<HasMetadata> existing, StorageClasses classes) {
    RenderedPlan rendered = render(next);
    ExistingObjects observed = ExistingObjects.of(existing);
    Map<HasMetadata, ObjectChange> changes = new LinkedHashMap<>();
    rendered.objects().stream()
        .filter(object -> observed.like(object).isEmpty())
        .forEach(object -> changes.put(object, ObjectChange.of(object, Reason.MISSING)));
    return new Difference(
        rendered,
        observed,
        changes,
        Scaling.of(rendered, observed, PROVIDERS),
        new ArrayList<>(),
        OutdatedPods.reasons(rendered, observed, Optional.empty()),
        MetadataPatches.none(),
        false,
        Set.of(),
        VolumeMoves.of(rendered, observed, () -> classes),
        Optional.empty());
  }

  /** Returns the code and the message with which a check refuses; empty if it passes. */
  public static String refusal(Runnable check) {
    try {
      check.run();
      return "";
    } catch (ProvisioningException e) {
      return e.code() + ": " + e.getMessage();
    }
  }

  /**
   * Returns the classes {@code standard}, which is the default and can expand, {@code fixed} and
   * {@code local}.
   */
  public static StorageClasses classes() {
    return new StorageClasses(
        List.of(
            storageClass("standard")
                .withAllowVolumeExpansion()
                .editMetadata()
                .addToAnnotations("storageclass.kubernetes.io/is-default-class", "true")
                .endMetadata()
                .build(),
            storageClass("fixed").build(),
            storageClass("local").withProvisioner("kubernetes.io/no-provisioner").build()));
  }

  private static StorageClassBuilder storageClass(String name) {
    return new StorageClassBuilder()
        .withNewMetadata()
        .withName(name)
        .endMetadata()
        .withProvisioner("example.com/disks");
  }

  /** Records the text of a field in the state among the objects, and returns these. */
  public static <T> List<HasMetadata> recorded(
      StateField<T> field, String text, List<HasMetadata> objects) {
    StateCodec.set(
        find(ConfigMap.class, "orders-slipway", objects),
        field,
        TestStates.withText(field, text).read(field));
    return objects;
  }
}

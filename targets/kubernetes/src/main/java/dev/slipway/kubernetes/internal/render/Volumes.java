package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.model.MountSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.kubernetes.internal.render.image.ContainerLayout;
import dev.slipway.kubernetes.internal.render.image.CredentialSecrets;
import dev.slipway.kubernetes.internal.render.image.DataLayout;
import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.render.template.PodTemplates;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution.Mount.Source;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Renders the volumes of a node: data, configuration, and a scratch folder for other files, since
 * the image's own folders are read-only.
 */
final class Volumes {
  static final String DATA = "data";

  static final String CONFIG = "config";
  private static final String SCRATCH = "scratch";
  private static final String OF_USER = "mount-";

  private static final Integer OWNER_AND_GROUP = Integer.parseInt("440", 8);

  private Volumes() {}

  static List<Volume> of(Workload workload) {
    List<Volume> volumes = new ArrayList<>();
    if (workload.storage() instanceof StorageSpec.Ephemeral) {
      volumes.add(empty(DATA));
    }
    volumes.add(volume(CONFIG, ConfigObjects.source(workload)));
    volumes.add(empty(SCRATCH));
    workload.added().volumes().forEach((name, mount) -> volumes.add(volume(name, mount.source())));
    List<MountSpec> own = workload.pod().mounts();
    IntStream.range(0, own.size())
        .forEach(i -> volumes.add(PodTemplates.volume(OF_USER + i, own.get(i))));
    return volumes;
  }

  static List<VolumeMount> mounts(Workload workload) {
    List<VolumeMount> mounts = new ArrayList<>(ownMounts(workload));
    workload.added().volumes().forEach((name, mount) -> mounts.add(reading(name, mount.folder())));
    List<MountSpec> own = workload.pod().mounts();
    IntStream.range(0, own.size())
        .forEach(i -> mounts.add(reading(OF_USER + i, own.get(i).path())));
    return mounts;
  }

  /** Returns the mounts that every node has. */
  static List<VolumeMount> ownMounts(Workload workload) {
    return List.of(
        mount(DATA, workload.mount()),
        reading(CONFIG, ContainerLayout.CONFIG_FOLDER),
        mount(SCRATCH, ContainerLayout.SCRATCH));
  }

  /**
   * Returns the PersistentVolumeClaims. Only their size can be changed later. So they only have the
   * labels by which they are found, and annotations with the cluster id of their data and the kind
   * of quorum.
   */
  static List<PersistentVolumeClaim> claims(Workload workload, RenderContext context) {
    if (!(workload.storage() instanceof StorageSpec.Persistent persistent)) {
      return List.of();
    }
    Map<String, String> labels = context.selector(workload.role());
    labels.put(Labels.CLUSTER, context.plan().name());
    return List.of(claim(labels, metadata(workload), persistent));
  }

  private static Map<String, String> metadata(Workload workload) {
    // The claims of brokers change only when a migration can't be rolled back.
    QuorumPlan quorum =
        workload.cluster().quorum() instanceof QuorumPlan.Migrating both
                && workload.role() == NodeRole.CONTROLLER
            ? both.kraft()
            : workload.cluster().quorum();
    Map<String, String> annotations = new TreeMap<>(workload.pod().claimAnnotations());
    DataLayout.of(workload.cluster().spec(), workload.role())
        .ifPresent(layout -> annotations.put(DataLayout.ANNOTATION, layout));
    if (quorum instanceof QuorumPlan.Kraft kraft) {
      kraft.clusterId().ifPresent(id -> annotations.put(InternalLabels.CLUSTER_ID, id));
      if (kraft.canChange()) {
        annotations.put(InternalLabels.QUORUM, InternalLabels.DYNAMIC);
      }
    }
    return annotations;
  }

  static PersistentVolumeClaim claim(
      Map<String, String> labels,
      Map<String, String> annotations,
      StorageSpec.Persistent persistent) {
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .withName(DATA)
        .withLabels(labels)
        .withAnnotations(annotations)
        .endMetadata()
        .withNewSpec()
        .withAccessModes("ReadWriteOnce")
        .withStorageClassName(persistent.storageClass().orElse(null))
        .withNewResources()
        .addToRequests("storage", new Quantity(persistent.size().toString()))
        .endResources()
        .endSpec()
        .build();
  }

  static Volume volume(String name, Source source) {
    return source instanceof Source.OfSecret secret
        ? new VolumeBuilder()
            .withName(name)
            .withNewSecret()
            .withSecretName(secret.name())
            .withDefaultMode(name.equals(CredentialSecrets.VOLUME) ? OWNER_AND_GROUP : null)
            .endSecret()
            .build()
        : ofConfigMap(name, ((Source.OfConfigMap) source).name());
  }

  static Volume ofConfigMap(String name, String map) {
    return new VolumeBuilder()
        .withName(name)
        .withNewConfigMap()
        .withName(map)
        .endConfigMap()
        .build();
  }

  static VolumeMount reading(String volume, String folder) {
    return new VolumeMountBuilder()
        .withName(volume)
        .withMountPath(folder)
        .withReadOnly(true)
        .build();
  }

  static Volume empty(String name) {
    return new VolumeBuilder().withName(name).withNewEmptyDir().endEmptyDir().build();
  }

  static VolumeMount mount(String volume, String folder) {
    return new VolumeMountBuilder().withName(volume).withMountPath(folder).build();
  }
}

package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.MeshPlan;
import dev.slipway.kubernetes.internal.render.image.CredentialSecrets;
import dev.slipway.kubernetes.internal.render.template.PodTemplates;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.spi.CompanionProgram;
import dev.slipway.kubernetes.spi.Decoration;
import dev.slipway.kubernetes.spi.MonitoringRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution.Mount;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Renders a monitoring workload: a single pod, which Kubernetes restarts by itself after a change.
 * A program with data has a StatefulSet. Any other has a Deployment, whose pod is replaced as soon
 * as its Kubernetes node is lost.
 */
final class MonitoringObjects {
  // The user "nobody", as which the images of Prometheus and its exporters run.
  private static final int UID = 65_534;
  private static final int READINESS_PERIOD_SECONDS = 5;

  private final CompanionPlan workload;
  private final CompanionProgram program;
  private final Decoration decoration;
  private final RenderContext context;

  private MonitoringObjects(
      CompanionPlan workload,
      CompanionProgram program,
      Decoration decoration,
      RenderContext context) {
    this.workload = workload;
    this.program = program;
    this.decoration = decoration;
    this.context = context;
  }

  static List<HasMetadata> render(
      RenderContext context, MeshDecorations mesh, ProviderSource providers) {
    List<HasMetadata> objects = new ArrayList<>();
    for (CompanionPlan workload : context.plan().companions()) {
      MonitoringSpec specified = context.plan().spec().monitoring().orElseThrow();
      MonitoringRenderer renderer = providers.monitoring();
      objects.addAll(
          new MonitoringObjects(
                  workload,
                  renderer.program(workload, specified, context),
                  mesh.monitoringWorkload(workload),
                  context)
              .objects());
    }
    return objects;
  }

  private List<HasMetadata> objects() {
    List<HasMetadata> objects = new ArrayList<>();
    objects.add(
        new ServiceAccountBuilder()
            .withMetadata(metadata(workload.identity().name()))
            .withAutomountServiceAccountToken(false)
            .build());
    if (!program.files().isEmpty()) {
      objects.add(
          new ConfigMapBuilder()
              .withMetadata(metadata(workload.name()))
              .withData(program.files())
              .build());
    }
    objects.add(service());
    objects.add(program.data().isPresent() ? statefulSet(program.data().get()) : deployment());
    return objects;
  }

  private ObjectMeta metadata(String name) {
    return context.metadata(workload.party(), name);
  }

  /** Renders the Service. It is headless for a StatefulSet, which requires this. */
  private HasMetadata service() {
    ServiceBuilder service =
        new ServiceBuilder()
            .withMetadata(metadata(workload.name()))
            .withNewSpec()
            .withType("ClusterIP")
            .withSelector(context.selector(workload.party()))
            .withPorts(ServiceObjects.port(workload.port()))
            .endSpec();
    if (program.data().isPresent()) {
      service
          .editSpec()
          .withClusterIP("None")
          .withPublishNotReadyAddresses(true)
          .withPorts(ServiceObjects.ofMembers(workload.party(), List.of(workload.port()), context))
          .endSpec();
    }
    return service.build();
  }

  private HasMetadata deployment() {
    return new DeploymentBuilder()
        .withMetadata(metadata(workload.name()))
        .withNewSpec()
        .withReplicas(1)
        .withNewSelector()
        .withMatchLabels(context.selector(workload.party()))
        .endSelector()
        .withTemplate(template())
        .endSpec()
        .build();
  }

  private HasMetadata statefulSet(CompanionProgram.Data data) {
    return new StatefulSetBuilder()
        .withMetadata(metadata(workload.name()))
        .withNewSpec()
        .withServiceName(workload.name())
        .withReplicas(1)
        .withNewSelector()
        .withMatchLabels(context.selector(workload.party()))
        .endSelector()
        .withTemplate(template())
        .withVolumeClaimTemplates(
            data.storage() instanceof StorageSpec.Persistent volume
                ? List.of(Volumes.claim(context.selector(workload.party()), Map.of(), volume))
                : List.of())
        .endSpec()
        .build();
  }

  private PodTemplateSpec template() {
    ObjectMeta own = metadata(workload.name());
    Map<String, String> labels = new TreeMap<>(decoration.labels());
    labels.putAll(own.getLabels());
    Map<String, String> annotations = new TreeMap<>(own.getAnnotations());
    annotations.putAll(decoration.annotations());
    credentials().ifPresent(secrets -> annotations.putAll(secrets.podAnnotations()));
    context
        .plan()
        .mesh()
        .map(MeshPlan::mesh)
        .ifPresent(mesh -> annotations.put(Labels.MESH, mesh.membership()));
    PodTemplateSpec template =
        new PodTemplateSpecBuilder()
            .withNewMetadata()
            .withLabels(labels)
            .withAnnotations(annotations)
            .endMetadata()
            .withNewSpec()
            .withServiceAccountName(workload.identity().name())
            .withAutomountServiceAccountToken(false)
            .withEnableServiceLinks(false)
            .withSecurityContext(
                StatefulSetObjects.security(UID, context.plan().spec().kafka().pod().withoutIds()))
            .withImagePullSecrets(
                context.plan().spec().kafka().pod().imagePullSecrets().stream()
                    .map(LocalObjectReference::new)
                    .toList())
            .withContainers(container())
            .withVolumes(volumes())
            .endSpec()
            .build();
    context
        .plan()
        .spec()
        .monitoring()
        .flatMap(MonitoringSpec::placement)
        .ifPresent(placement -> place(template.getSpec(), placement));
    return template;
  }

  private void place(PodSpec pod, PlacementSpec placement) {
    PodTemplates fields = new PodTemplates(placement, context.selector(workload.party()));
    pod.setNodeSelector(new TreeMap<>(placement.nodeSelector()));
    pod.setAffinity(fields.affinity(placement.nodeAffinity(), List.of()).orElse(null));
    pod.setTopologySpreadConstraints(fields.spread(context.version().atLeast(1, 27)));
    pod.setTolerations(fields.tolerations());
  }

  /** Returns the Secrets of the cluster if the program connects to secured brokers. */
  private Optional<CredentialSecrets> credentials() {
    return SecurityPlan.of(context.plan())
        .filter(security -> workload.role() == CompanionPlan.Role.LAG_EXPORTER)
        .map(CredentialSecrets::new);
  }

  private Container container() {
    List<VolumeMount> mounts = new ArrayList<>();
    credentials()
        .ifPresent(secrets ->
            mounts.add(Volumes.reading(CredentialSecrets.VOLUME, secrets.plan().folder())));
    if (!program.files().isEmpty()) {
      mounts.add(Volumes.reading(Volumes.CONFIG, CompanionProgram.FOLDER));
    }
    program.data().ifPresent(data -> mounts.add(Volumes.mount(Volumes.DATA, data.folder())));
    return new ContainerBuilder()
        .withName(workload.role().word())
        .withImage(workload.image())
        .withImagePullPolicy("IfNotPresent")
        .withArgs(program.arguments())
        .addNewPort()
        .withName(workload.port().name())
        .withContainerPort(workload.port().number())
        .withProtocol("TCP")
        .endPort()
        .withNewReadinessProbe()
        .withNewHttpGet()
        .withPath(program.health())
        .withPort(new IntOrString(workload.port().number()))
        .endHttpGet()
        .withPeriodSeconds(READINESS_PERIOD_SECONDS)
        .endReadinessProbe()
        .withResources(NodeContainer.resources(program.resources()))
        .withSecurityContext(NodeContainer.security())
        .withVolumeMounts(mounts)
        .build();
  }

  private List<Volume> volumes() {
    List<Volume> volumes = new ArrayList<>();
    credentials()
        .ifPresent(secrets ->
            volumes.add(
                Volumes.volume(
                    CredentialSecrets.VOLUME,
                    new Mount.Source.OfSecret(secrets.ofUser(SecurityPlan.LAG_EXPORTER)))));
    if (!program.files().isEmpty()) {
      volumes.add(Volumes.ofConfigMap(Volumes.CONFIG, workload.name()));
    }
    Optional<StorageSpec> storage = program.data().map(CompanionProgram.Data::storage);
    if (storage.isPresent() && !(storage.get() instanceof StorageSpec.Persistent)) {
      volumes.add(Volumes.empty(Volumes.DATA));
    }
    return volumes;
  }
}

package dev.slipway.bitnami;

import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetPersistentVolumeClaimRetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the obstacles in the StatefulSet, the pods and the claims of one kind of node. */
record NodeChecks(ChartNodes nodes, ReleaseFindings findings) {
  private static final Set<String> INIT_CONTAINERS =
      Set.of("kafka-init", "prepare-config", "volume-permissions", "auto-discovery");
  private static final Set<String> CONFIG_MAP_VOLUMES =
      Set.of(
          "scripts",
          "kafka-configmaps",
          "kafka-config",
          "jmx-config",
          "log4j-config",
          "log4j2-config");
  private static final Set<String> SECRET_VOLUMES = Set.of("kafka-sasl");
  private static final Pattern EMPTY_VOLUMES =
      Pattern.compile(
          "tmp|empty-dir|(init-|kafka-autodiscovery-)?shared|kafka-(secret-)?config|(kafka|client|quorum)-shared-certs");

  /** The paths at which the chart mounts its empty volumes. */
  private static final Pattern MOUNT_PATHS = Pattern.compile("/tmp|/shared|(/opt)?/bitnami/.*");

  void run() {
    checkRollout();
    checkClaims();
    checkContainers();
    checkVolumes();
    checkNetwork();
  }

  private void refuse(String what, Object value, String expectation, String fix) {
    findings.refuse(nodes.place() + ", " + what, value, expectation, fix);
  }

  /** Returns the fix for an obstacle that no upgrade of the release removes. */
  private String workaround() {
    return nodes.isZooKeeper()
        ? "use withoutZooKeeper(), which takes over only the brokers"
        : ReleaseFindings.COPY;
  }

  private void checkRollout() {
    StatefulSet set = nodes.set();
    String revision = set.getStatus() == null ? null : set.getStatus().getUpdateRevision();
    boolean isObserved =
        set.getStatus() != null
            && set.getMetadata().getGeneration().equals(set.getStatus().getObservedGeneration());
    List<String> outdated =
        nodes.pods().values().stream()
            .filter(pod ->
                !isObserved
                    || !nodes.names().contains(pod.getMetadata().getName())
                    || !Objects.equals(
                        revision, pod.getMetadata().getLabels().get("controller-revision-hash")))
            .map(pod -> pod.getMetadata().getName())
            .toList();
    if (!outdated.isEmpty()) {
      refuse(
          "pods of a former template",
          outdated,
          "The rollout of the StatefulSet has not updated {value} yet.",
          "wait until kubectl rollout status has ended; or, if their data is on persistent volumes, delete these pods one at a time");
    }
    for (String name : nodes.names()) {
      Pod pod = nodes.pods().get(name);
      (pod == null ? Optional.of("it is missing") : PodHealth.of(pod).map(PodHealth::reason))
          .ifPresent(reason ->
              refuse(
                  "pod " + name,
                  reason,
                  "The pod is not ready ({value}).",
                  "repair the pod, or wait until it is ready"));
    }
    if (set.getSpec().getOrdinals() != null
        && !Integer.valueOf(0).equals(set.getSpec().getOrdinals().getStart())) {
      refuse("first ordinal", set.getSpec().getOrdinals().getStart(), "0", workaround());
    }
  }

  private void checkClaims() {
    List<String> templates =
        nodes.set().getSpec().getVolumeClaimTemplates().stream()
            .map(template -> template.getMetadata().getName())
            // That volume has only the text logs of the server.
            .filter(name -> !name.equals("logs"))
            .toList();
    if (!templates.contains("data")
        && nodes.template().getVolumes().stream()
            .anyMatch(volume -> volume.getName().equals("data") && volume.getEmptyDir() != null)) {
      refuse(
          "volume data",
          "an emptyDir, whose data is lost with the pod",
          "The data is in an emptyDir volume, and would be lost when the takeover replaces the pods.",
          nodes.isZooKeeper()
              ? workaround()
              : "if you can afford to lose all records, save the specification and any Secret with passwords, uninstall the release or disable its subchart, delete any remaining claims of Kafka and its ZooKeeper, restore the Secret, and deploy the specification; otherwise "
                  + ReleaseFindings.COPY);
      return;
    }
    if (!templates.equals(List.of("data"))) {
      refuse(
          "claim templates",
          templates,
          "A takeover needs exactly one volume claim template, named data, but found {value}. The chart creates it with persistence.enabled=true, and without existingClaim and dataLogDir.",
          workaround());
      return;
    }
    StatefulSetPersistentVolumeClaimRetentionPolicy policy =
        nodes.set().getSpec().getPersistentVolumeClaimRetentionPolicy();
    String retain = "upgrade the release with persistentVolumeClaimRetentionPolicy.enabled=false";
    if (policy != null
        && ("Delete".equals(policy.getWhenDeleted()) || "Delete".equals(policy.getWhenScaled()))) {
      refuse("retention policy of claims", "Delete", "Retain", retain);
    }
    for (String pod : nodes.names()) {
      PersistentVolumeClaim claim = nodes.claims().get(pod);
      if (claim == null || claim.getMetadata().getDeletionTimestamp() != null) {
        refuse(
            "claim of " + pod,
            claim == null ? "missing" : "being deleted",
            "The PersistentVolumeClaim is {value}, so the pod's data would be lost when the takeover replaces the pod.",
            "a restart loses this pod's data, so first make sure that other nodes have in-sync replicas of all of it; then let the pod start with a new claim, and wait until it has caught up");
      } else if (!claim.getMetadata().getOwnerReferences().isEmpty()) {
        refuse(
            "owner of the claim of " + pod,
            claim.getMetadata().getOwnerReferences().get(0).getKind(),
            "The claim is owned by a {value}, and would be deleted with its owner during the takeover.",
            retain + ", or remove the claim's ownerReferences");
      }
    }
  }

  private void checkContainers() {
    List<io.fabric8.kubernetes.api.model.PodSpec> pods =
        Stream.concat(Stream.of(nodes.template()), nodes.pods().values().stream().map(Pod::getSpec))
            .toList();
    Set<String> others = new TreeSet<>();
    pods.forEach(pod -> {
      pod.getContainers().stream()
          .map(Container::getName)
          .filter(name -> !name.equals(nodes.container().getName()))
          .forEach(others::add);
      pod.getInitContainers().stream()
          .map(Container::getName)
          .filter(name -> !INIT_CONTAINERS.contains(name))
          .forEach(others::add);
    });
    if (others.remove(NodeOptions.EXPORTER)) {
      findings.omit(
          Impact.OTHER,
          nodes.name()
              + ": the JMX exporter and its port are left out; after finish(), add monitoring(...) with the chart's jmx-kafka-prometheus.yml in rules(...)");
    }
    if (!others.isEmpty()) {
      refuse(
          "further containers",
          others,
          "The pods have containers that a takeover can't keep ({value}).",
          "upgrade the release without sidecars, initContainers and the injection of a mesh; add mesh(...) after finish()");
    }
    if (!nodes.container().getEnvFrom().isEmpty()) {
      refuse(
          "envFrom",
          nodes.container().getEnvFrom().size() + " objects",
          "A takeover must know each environment variable, and doesn't read envFrom.",
          "move the variables of extraEnvVarsCM and extraEnvVarsSecret to extraEnvVars");
    }
    if (nodes.container().getLifecycle() != null) {
      refuse(
          "lifecycle hooks",
          "present",
          "A takeover can't keep the lifecycle hooks of the container.",
          "upgrade the release without lifecycleHooks");
    }
  }

  private void checkVolumes() {
    for (Volume volume : nodes.template().getVolumes()) {
      if (Set.of("data", "logs").contains(volume.getName())) {
        // checkClaims() checks these.
        continue;
      }
      boolean isOfChart =
          (volume.getConfigMap() != null && CONFIG_MAP_VOLUMES.contains(volume.getName()))
              || (ChartNodes.secrets(volume).size() == 1
                  && SECRET_VOLUMES.contains(volume.getName()));
      if (volume.getEmptyDir() != null) {
        omitEmptyVolume(volume.getName());
      } else if (!isOfChart) {
        refuse(
            "volume",
            volume.getName(),
            "A takeover can't keep the volume {value}, which is not a default volume of the chart.",
            "if the volume holds no data of Kafka or ZooKeeper, upgrade the release without extraVolumes, TLS and secretConfig; after the takeover, add mounts with pod(...)");
      }
    }
  }

  /** Lists an empty volume of the user, or the user's mounts of one of the chart. */
  private void omitEmptyVolume(String name) {
    boolean isOfChart = EMPTY_VOLUMES.matcher(name).matches();
    List<String> paths =
        nodes.container().getVolumeMounts().stream()
            .filter(mount -> mount.getName().equals(name))
            .map(VolumeMount::getMountPath)
            .filter(path -> !isOfChart || !MOUNT_PATHS.matcher(path).matches())
            .toList();
    if (!isOfChart || !paths.isEmpty()) {
      findings.omit(
          Impact.OTHER,
          "%s: the emptyDir volume %s%s is left out"
              .formatted(
                  nodes.name(), name, paths.isEmpty() ? "" : " at " + String.join(", ", paths)));
    }
  }

  private void checkNetwork() {
    io.fabric8.kubernetes.api.model.PodSpec pod = nodes.template();
    Map<String, Boolean> options =
        new TreeMap<>(
            Map.of(
                "hostNetwork",
                Boolean.TRUE.equals(pod.getHostNetwork()),
                "hostIPC",
                Boolean.TRUE.equals(pod.getHostIPC()),
                "hostAliases",
                !pod.getHostAliases().isEmpty(),
                "dnsConfig",
                pod.getDnsConfig() != null,
                "runtimeClassName",
                pod.getRuntimeClassName() != null,
                "schedulerName",
                pod.getSchedulerName() != null
                    && !pod.getSchedulerName().equals("default-scheduler")));
    options.values().removeIf(isSet -> !isSet);
    if (!options.isEmpty()) {
      refuse(
          "options of pods",
          options.keySet(),
          "A takeover can't keep the pod options {value}.",
          "upgrade the release without these options");
    }
  }
}

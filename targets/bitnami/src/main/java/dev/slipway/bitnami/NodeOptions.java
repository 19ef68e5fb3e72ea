package dev.slipway.bitnami;

import dev.slipway.core.model.Cpu;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.Secrets;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.VariableSpec;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.SecurityContext;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates the resources, volumes and pods of one kind of node. */
record NodeOptions(ChartNodes nodes, Findings findings) {
  private static final Pattern MAXIMUM =
      Pattern.compile("-Xmx(\\d{1,12})([kmg]?)\\b", Pattern.CASE_INSENSITIVE);
  private static final Pattern PERCENTAGE = Pattern.compile("-XX:MaxRAMPercentage=(\\d{1,3})");
  private static final Pattern HEAP_OPTION =
      Pattern.compile("-Xm[xs]\\S*|-XX:(Initial|Max|Min)RAMPercentage=\\S*");
  private static final String JAAS_FILE =
      "-Djava.security.auth.login.config=/opt/bitnami/kafka/config/kafka_jaas.conf";
  private static final long DEFAULT_GRACE_SECONDS = 30;

  /** The variables that only the chart's scripts read, or from which they make settings. */
  private static final Pattern OF_SCRIPTS =
      Pattern.compile(
          "BITNAMI_.*|MY_POD_.*|POD_NAME|HOST_IP|ALLOW_.*|EXTERNAL_ACCESS_.*|ZOO_.*"
              + "|KAFKA_(CFG_.*|CLIENT_.*|CONTROLLER_.*|INTER_BROKER_.*|KRAFT_.*|ZOOKEEPER_.*|ENABLE_KRAFT|CLUSTER_ID|INITIAL_CONTROLLERS.*|VOLUME_DIR|LOG_DIR|MIN_ID|HEAP_OPTS|OPTS|SKIP_KRAFT_STORAGE_INIT)");

  /**
   * The variables with which the start script of Kafka would open a port or read a file of the
   * image.
   */
  private static final Pattern OF_IMAGE =
      Pattern.compile("JMX_PORT|KAFKA_JMX_OPTS|KAFKA_LOG4J_OPTS|CLASSPATH");

  void addTo(NodeSpec.Builder<?> spec) {
    spec.resources(resources());
    spec.placement(new PodPlacement(nodes, findings).read());
    spec.pod(pod());
    storage().ifPresent(spec::storage);
  }

  /** Returns the part of the layout that all kinds of nodes have. */
  LayoutSpec.Builder layout(int firstId, String dataPath) {
    LayoutSpec.Builder layout =
        LayoutSpec.builder()
            .adopted(true)
            .firstId(firstId)
            .statefulSet(nodes.name())
            .headlessService(nodes.set().getSpec().getServiceName());
    new TreeMap<>(nodes.set().getSpec().getSelector().getMatchLabels())
        .forEach(layout::selectorLabel);
    userId().filter(id -> id > 0).ifPresent(id -> layout.userId(id.intValue()));
    String path = dataPath.replaceFirst("/$", "");
    nodes.container().getVolumeMounts().stream()
        .filter(
            mount ->
                mount.getName().equals("data")
                    && mount.getSubPath() == null
                    && path.matches(
                        Pattern.quote(mount.getMountPath().replaceFirst("/$", "")) + "/[\\w.-]+"))
        .findFirst()
        .ifPresentOrElse(
            mount -> layout.dataFolder(path.substring(path.lastIndexOf('/') + 1)),
            () ->
                findings.refuse(
                    nodes.place() + ", data folder",
                    dataPath,
                    "one folder at the top of the volume data",
                    "copy the records into a new cluster instead, such as with MirrorMaker 2"));
    return layout;
  }

  private Optional<Long> userId() {
    return Optional.ofNullable(nodes.container().getSecurityContext())
        .map(SecurityContext::getRunAsUser)
        .or(
            () ->
                Optional.ofNullable(nodes.template().getSecurityContext())
                    .map(PodSecurityContext::getRunAsUser));
  }

  private Optional<StorageSpec> storage() {
    return nodes.set().getSpec().getVolumeClaimTemplates().stream()
        .findFirst()
        .map(
            template -> {
              // Claims may have been enlarged one by one. A deployment would enlarge those below
              // this size.
              long size =
                  (nodes.claims().isEmpty()
                          ? Stream.of(template)
                          : nodes.claims().values().stream())
                      .mapToLong(
                          claim ->
                              bytes(claim.getSpec().getResources().getRequests(), "storage")
                                  .orElseThrow()
                                  .bytes())
                      .min()
                      .orElseThrow();
              return new StorageSpec.Persistent(
                  new DataSize(size),
                  Optional.ofNullable(template.getSpec().getStorageClassName()));
            });
  }

  private ResourcesSpec resources() {
    ResourceRequirements given =
        Objects.requireNonNullElseGet(nodes.container().getResources(), ResourceRequirements::new);
    ResourcesSpec.Builder resources = ResourcesSpec.builder();
    Optional<DataSize> memory = bytes(given.getLimits(), "memory");
    memory.ifPresent(resources::memory);
    bytes(given.getRequests(), "memory")
        .filter(request -> !memory.equals(Optional.of(request)))
        .ifPresent(resources::memoryRequest);
    cpu(given.getRequests()).ifPresent(resources::cpu);
    cpu(given.getLimits()).ifPresent(resources::cpuLimit);
    heap(memory)
        .ifPresent(
            heap -> {
              if (memory
                  .filter(limit -> heap.bytes() > limit.bytes() - DataSize.mebibytes(64).bytes())
                  .isPresent()) {
                findings.omit(
                    nodes.name()
                        + ": the heap of "
                        + heap
                        + " doesn't fit into the memory of "
                        + memory.get()
                        + ", so it will be half of that");
              } else {
                resources.heap(heap);
              }
            });
    Stream.concat(given.getLimits().keySet().stream(), given.getRequests().keySet().stream())
        .filter(name -> !Set.of("cpu", "memory").contains(name))
        .forEach(name -> findings.omit(nodes.name() + ": the resource " + name + " is left out"));
    return resources.build();
  }

  private Optional<DataSize> heap(Optional<DataSize> memory) {
    String options =
        nodes
            .variable("KAFKA_HEAP_OPTS")
            .or(() -> nodes.variable("ZOO_HEAP_SIZE").map(size -> "-Xmx" + size + "m"))
            .orElse("");
    return MAXIMUM
        .matcher(options)
        .results()
        .reduce((first, last) -> last)
        .map(
            size ->
                Long.parseLong(size.group(1))
                    << (size.group(2).isEmpty()
                        ? 0
                        : 10 * ("kmg".indexOf(size.group(2).toLowerCase(Locale.ROOT)) + 1)))
        .or(
            () ->
                PERCENTAGE
                    .matcher(options)
                    .results()
                    .findFirst()
                    .flatMap(
                        share ->
                            memory.map(
                                limit ->
                                    ((limit.bytes() * Integer.parseInt(share.group(1)) / 100) >> 20)
                                        << 20)))
        .filter(bytes -> bytes > 0)
        .map(DataSize::new);
  }

  private static Optional<DataSize> bytes(Map<String, Quantity> amounts, String name) {
    return Optional.ofNullable(amounts.get(name))
        .map(amount -> amount.getNumericalAmount().longValue())
        .filter(bytes -> bytes > 0)
        .map(DataSize::new);
  }

  private static Optional<Cpu> cpu(Map<String, Quantity> amounts) {
    return Optional.ofNullable(amounts.get("cpu"))
        .map(amount -> amount.getNumericalAmount().movePointRight(3).intValue())
        .filter(millis -> millis > 0)
        .map(Cpu::new);
  }

  private dev.slipway.core.model.PodSpec pod() {
    dev.slipway.core.model.PodSpec.Builder pod = dev.slipway.core.model.PodSpec.builder();
    ObjectMeta metadata = nodes.set().getSpec().getTemplate().getMetadata();
    ofUser(metadata.getLabels()).forEach(pod::label);
    ofUser(metadata.getAnnotations()).forEach(pod::annotation);
    nodes.set().getSpec().getVolumeClaimTemplates().stream()
        .limit(1)
        .forEach(
            template ->
                ofUser(template.getMetadata().getAnnotations()).forEach(pod::claimAnnotation));
    nodes.template().getImagePullSecrets().forEach(secret -> pod.imagePullSecret(secret.getName()));
    Optional.ofNullable(nodes.template().getPriorityClassName()).ifPresent(pod::priorityClass);
    Optional.ofNullable(nodes.template().getTerminationGracePeriodSeconds())
        .filter(seconds -> seconds > 0 && seconds != DEFAULT_GRACE_SECONDS)
        .ifPresent(seconds -> pod.gracePeriod(Duration.ofSeconds(seconds)));
    Optional.ofNullable(nodes.template().getServiceAccountName())
        .filter(account -> !account.equals(nodes.name()) && !account.equals("default"))
        .ifPresent(
            account ->
                findings.omit(
                    nodes.name()
                        + ": new pods use a ServiceAccount of Slipway, without the permissions, annotations and pull secrets of "
                        + account));
    ids(pod);
    variables(pod);
    return pod.build();
  }

  private void ids(dev.slipway.core.model.PodSpec.Builder pod) {
    Optional<Long> user = userId();
    if (user.filter(id -> id > 0).isPresent()) {
      Optional.ofNullable(nodes.template().getSecurityContext())
          .map(PodSecurityContext::getFsGroup)
          .ifPresent(id -> pod.groupId(id.intValue()));
    } else if (user.isEmpty()
        && nodes.pods().values().stream()
            .anyMatch(
                there -> there.getMetadata().getAnnotations().containsKey("openshift.io/scc"))) {
      pod.withoutIds(true);
    } else {
      findings.refuse(
          nodes.place() + ", runAsUser",
          user.map(String::valueOf).orElse("none"),
          "the id of the user that owns the data, and not root",
          "upgrade the release with containerSecurityContext.runAsUser=1001 and volumePermissions.enabled=true");
    }
  }

  private void variables(dev.slipway.core.model.PodSpec.Builder pod) {
    for (EnvVar variable : nodes.container().getEnv()) {
      String name = variable.getName();
      EnvVarSource source =
          Objects.requireNonNullElseGet(variable.getValueFrom(), EnvVarSource::new);
      String value = Objects.requireNonNullElse(variable.getValue(), "");
      if (OF_SCRIPTS.matcher(name).matches()) {
        continue;
      }
      if (OF_IMAGE.matcher(name).matches()
          || source.getFieldRef() != null
          || source.getResourceFieldRef() != null
          || value.contains("$(")
          || (variable.getValueFrom() == null && Secrets.isSecret(name))) {
        findings.refuse(
            nodes.place() + ", variable",
            name,
            "a plain text that is no secret, or a key of a Secret or ConfigMap, and nothing for JMX, logging or the class path",
            "upgrade the release without it");
      } else if (source.getSecretKeyRef() != null) {
        pod.variable(
            VariableSpec.fromSecret(
                name, source.getSecretKeyRef().getName(), source.getSecretKeyRef().getKey()));
      } else if (source.getConfigMapKeyRef() != null) {
        pod.variable(
            VariableSpec.fromConfigMap(
                name, source.getConfigMapKeyRef().getName(), source.getConfigMapKeyRef().getKey()));
      } else {
        pod.environment(name, value);
      }
    }
    String options =
        (HEAP_OPTION.matcher(nodes.variable("KAFKA_HEAP_OPTS").orElse("")).replaceAll("")
                + " "
                + nodes.variable("KAFKA_OPTS").orElse("").replace(JAAS_FILE, ""))
            .strip();
    if (options.contains("/")) {
      findings.refuse(
          nodes.place() + ", JVM options",
          "a path among them",
          "no files, since the new image lacks them",
          "upgrade the release without such options in KAFKA_OPTS and heapOpts");
    } else if (!options.isEmpty()) {
      pod.environment("KAFKA_OPTS", options);
    }
  }

  /** Returns the labels or annotations that neither the chart nor Kubernetes has set. */
  static Map<String, String> ofUser(Map<String, String> metadata) {
    Map<String, String> own = new TreeMap<>(metadata);
    own.keySet()
        .removeIf(
            key ->
                key.matches(
                        "(app\\.kubernetes\\.io|(meta\\.)?helm\\.sh|checksum|kubectl\\.kubernetes\\.io)/.*")
                    || GitOps.isKey(key));
    return own;
  }
}

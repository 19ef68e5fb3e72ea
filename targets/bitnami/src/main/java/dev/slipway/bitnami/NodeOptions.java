package dev.slipway.bitnami;

import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.kubernetes.internal.render.library.JsonTrees;
import dev.slipway.kubernetes.internal.render.template.PodTemplateReader;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Translates the resources, volumes and pods of one kind of node. */
record NodeOptions(ChartNodes nodes, ReleaseFindings findings) {
  /** The name of the container with the chart's JMX exporter. */
  static final String EXPORTER = "jmx-exporter";

  /** The values that the API server sets, and that new pods have too. */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "dnsPolicy",
          "ClusterFirst",
          "restartPolicy",
          "Always",
          "schedulerName",
          "default-scheduler",
          "hostIPC",
          "false",
          "hostNetwork",
          "false",
          "imagePullPolicy",
          "IfNotPresent",
          "terminationMessagePath",
          "/dev/termination-log",
          "terminationMessagePolicy",
          "File");

  private static final Pattern MAX_HEAP_OPTION =
      Pattern.compile("-Xmx(\\d{1,12})([kmg]?)\\b", Pattern.CASE_INSENSITIVE);
  private static final Pattern PERCENTAGE = Pattern.compile("-XX:MaxRAMPercentage=(\\d{1,3})");
  private static final Pattern HEAP_OPTION =
      Pattern.compile("-Xm[xs]\\S*|-XX:(Initial|Max|Min)RAMPercentage=\\S*");
  private static final Set<String> OF_JVM =
      Set.of("KAFKA_OPTS", "KAFKA_HEAP_OPTS", "ZOO_HEAP_SIZE");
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

  /** Sets the options, and lists all other fields of the pod template as omissions. */
  void addTo(NodeSpec.Builder<?> spec) {
    ResourceField template = ResourceField.root(JsonTrees.of(ofUser()), node -> "");
    ResourceField pod = template.get("spec");
    ResourceField container = pod.get("containers").items().get(0);
    PodTemplateReader reader =
        new PodTemplateReader(
            template.get("metadata"),
            pod,
            nodes.set().getSpec().getTemplate().getMetadata().getLabels());
    spec.resources(withHeap(PodTemplateReader.resources(container.get("resources")).build()));
    spec.placement(reader.placement());
    spec.pod(pod(reader.options(container), pod, container));
    dataTemplate().map(this::storage).findFirst().or(this::emptyDir).ifPresent(spec::storage);
    Stream.of(pod, container)
        .forEach(owner -> DEFAULTS.forEach((key, value) -> owner.get(key).consume(value)));
    Stream.of(
            container.get("name"),
            container.get("image"),
            pod.get("serviceAccount"),
            pod.get("serviceAccountName"))
        .forEach(ResourceField::skip);
    omit(pod.unread());
  }

  /**
   * Returns the pod template without the labels, annotations, variables and volumes of the chart.
   */
  private PodTemplateSpec ofUser() {
    PodTemplateSpec template = nodes.set().getSpec().getTemplate().edit().build();
    template.getMetadata().setLabels(ofUser(template.getMetadata().getLabels()));
    template.getMetadata().setAnnotations(ofUser(template.getMetadata().getAnnotations()));
    io.fabric8.kubernetes.api.model.PodSpec pod = template.getSpec();
    Container container = pod.getContainers().get(0);
    container.getEnv().removeIf(variable -> !isKept(variable));
    // NodeChecks reports further containers, and the volumes that aren't the chart's.
    pod.setContainers(List.of(container));
    container.setVolumeMounts(List.of());
    pod.getVolumes().removeIf(volume -> !volume.getName().startsWith("log4j"));
    if (List.of(0L, DEFAULT_GRACE_SECONDS)
        .contains(Objects.requireNonNullElse(pod.getTerminationGracePeriodSeconds(), 0L))) {
      pod.setTerminationGracePeriodSeconds(null);
    }
    return template;
  }

  private void omit(List<ResourceField> fields) {
    Set<String> replaced = new TreeSet<>();
    for (ResourceField field : fields) {
      String path = field.path().replaceFirst("^spec\\.(containers\\[0]\\.)?", "");
      if (path.matches("tolerations(\\[\\d+])?")) {
        findings.refuse(
            nodes.place() + ", toleration",
            "one without a key",
            "A takeover can't keep a toleration without a key.",
            "list the keys of the taints, and upgrade the release");
      } else if (path.matches("(affinity|topologySpreadConstraints|tolerations|resources).*")) {
        findings.omit(Impact.AVAILABILITY, nodes.name() + ": " + path + " is left out");
      } else if (path.equals("volumes")) {
        findings.omit(
            Impact.OTHER,
            nodes.name()
                + ": the configuration of log4j is left out; set log levels with pod(...)");
      } else {
        replaced.add(path);
      }
    }
    if (!replaced.isEmpty()) {
      findings.omit(
          Impact.OTHER,
          nodes.name() + ": new pods have Slipway's values of " + String.join(", ", replaced));
    }
    if (nodes.set().getSpec().getVolumeClaimTemplates().stream()
        .anyMatch(template -> template.getMetadata().getName().equals("logs"))) {
      findings.omit(
          Impact.OTHER,
          nodes.name()
              + ": the claims for text logs stay unused, since new pods log to their standard output");
    }
    nodes
        .settingsInVariables()
        .forEach((key, value) -> {
          if (!value.equals(nodes.setting(key))) {
            findings.omit(
                Impact.OTHER,
                nodes.name()
                    + ": the variable for the setting "
                    + key
                    + " has no effect, since the chart mounts a file with the settings");
          }
        });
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
    for (VolumeMount mount : nodes.container().getVolumeMounts()) {
      String top = Pattern.quote(mount.getMountPath().replaceFirst("/$", ""));
      if (mount.getName().equals("data")
          && mount.getSubPath() == null
          && path.matches(top + "/[\\w.-]+")) {
        return layout.dataFolder(path.substring(path.lastIndexOf('/') + 1));
      }
    }
    findings.refuse(
        nodes.place() + ", data folder",
        dataPath,
        "one folder at the top of the volume data",
        ReleaseFindings.COPY);
    return layout;
  }

  private Optional<Long> userId() {
    SecurityContext ofContainer = nodes.container().getSecurityContext();
    if (ofContainer != null && ofContainer.getRunAsUser() != null) {
      return Optional.of(ofContainer.getRunAsUser());
    }
    return Optional.ofNullable(nodes.template().getSecurityContext())
        .map(PodSecurityContext::getRunAsUser);
  }

  private Stream<PersistentVolumeClaim> dataTemplate() {
    return nodes.set().getSpec().getVolumeClaimTemplates().stream()
        .filter(template -> template.getMetadata().getName().equals("data"));
  }

  /** Returns ephemeral storage only if the data is in an emptyDir, and not in an existing claim. */
  private Optional<StorageSpec> emptyDir() {
    return nodes.template().getVolumes().stream()
        .filter(volume -> volume.getName().equals("data") && volume.getEmptyDir() != null)
        .findAny()
        .map(volume -> StorageSpec.ephemeral());
  }

  private StorageSpec storage(PersistentVolumeClaim template) {
    // Claims may have been enlarged one by one. A deployment would enlarge those below this size.
    long size =
        (nodes.claims().isEmpty() ? Stream.of(template) : nodes.claims().values().stream())
            .map(claim -> claim.getSpec().getResources().getRequests())
            .mapToLong(requests -> bytes(requests, "storage").orElseThrow().bytes())
            .min()
            .orElseThrow();
    return new StorageSpec.Persistent(
        new DataSize(size), Optional.ofNullable(template.getSpec().getStorageClassName()));
  }

  private ResourcesSpec withHeap(ResourcesSpec given) {
    Optional<DataSize> memory = given.memory();
    long heap = heapBytes(memory);
    if (heap <= 0) {
      return given;
    }
    if (memory.isPresent() && heap > memory.get().bytes() - DataSize.mebibytes(64).bytes()) {
      findings.omit(
          Impact.AVAILABILITY,
          "%s: the heap of %s doesn't fit into the memory of %s, so the heap will be half of the memory"
              .formatted(nodes.name(), new DataSize(heap), memory.get()));
      return given;
    }
    return given.toBuilder().heap(new DataSize(heap)).build();
  }

  /** Returns 0 if the chart sets no heap. */
  private long heapBytes(Optional<DataSize> memory) {
    String options =
        nodes
            .variable("KAFKA_HEAP_OPTS")
            .or(() -> nodes.variable("ZOO_HEAP_SIZE").map(size -> "-Xmx" + size + "m"))
            .orElse("");
    List<MatchResult> sizes = MAX_HEAP_OPTION.matcher(options).results().toList();
    if (!sizes.isEmpty()) {
      MatchResult last = sizes.get(sizes.size() - 1);
      int unit = List.of("", "k", "m", "g").indexOf(last.group(2).toLowerCase(Locale.ROOT));
      return Long.parseLong(last.group(1)) << (10 * unit);
    }
    Matcher share = PERCENTAGE.matcher(options);
    if (memory.isEmpty() || !share.find()) {
      return 0;
    }
    return ((memory.get().bytes() * Integer.parseInt(share.group(1)) / 100) >> 20) << 20;
  }

  private static Optional<DataSize> bytes(Map<String, Quantity> amounts, String name) {
    return Optional.ofNullable(amounts.get(name))
        .map(amount -> amount.getNumericalAmount().longValue())
        .filter(bytes -> bytes > 0)
        .map(DataSize::new);
  }

  private dev.slipway.core.model.PodSpec pod(
      dev.slipway.core.model.PodSpec.Builder pod, ResourceField template, ResourceField container) {
    dataTemplate()
        .forEach(
            claim -> ofUser(claim.getMetadata().getAnnotations()).forEach(pod::claimAnnotation));
    for (ResourceField owner : List.of(template, container)) {
      owner.get("securityContext", "runAsUser").skip();
      owner.get("securityContext", "fsGroup").skip();
    }
    String account = nodes.template().getServiceAccountName();
    if (account != null && !account.equals(nodes.name()) && !account.equals("default")) {
      findings.omit(
          Impact.ACCESS,
          nodes.name()
              + ": new pods use a ServiceAccount of Slipway, without the permissions, annotations and pull secrets of "
              + account);
    }
    translateIds(pod);
    translateJvmOptions(pod);
    return pod.build();
  }

  private void translateIds(dev.slipway.core.model.PodSpec.Builder pod) {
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

  private boolean isKept(EnvVar variable) {
    return !OF_SCRIPTS.matcher(variable.getName()).matches()
        && !isOfExporter(variable)
        && !isRefused(variable);
  }

  private boolean isOfExporter(EnvVar variable) {
    return variable.getName().contains("JMX_")
        && nodes.template().getContainers().stream()
            .anyMatch(container -> container.getName().equals(EXPORTER));
  }

  private static boolean isRefused(EnvVar variable) {
    EnvVarSource source = Objects.requireNonNullElseGet(variable.getValueFrom(), EnvVarSource::new);
    return OF_IMAGE.matcher(variable.getName()).matches()
        || source.getFieldRef() != null
        || source.getResourceFieldRef() != null
        || Objects.requireNonNullElse(variable.getValue(), "").contains("$(")
        || (variable.getValueFrom() == null && Secrets.isSecret(variable.getName()));
  }

  /** Sets the options of the JVM, and refuses the variables that new pods can't get. */
  private void translateJvmOptions(dev.slipway.core.model.PodSpec.Builder pod) {
    for (EnvVar variable : nodes.container().getEnv()) {
      if (!OF_SCRIPTS.matcher(variable.getName()).matches()
          && !isOfExporter(variable)
          && isRefused(variable)) {
        findings.refuse(
            nodes.place() + ", variable",
            variable.getName(),
            "A takeover can't keep the variable {value}. It keeps plain values that are not secret, and keys of Secrets or ConfigMaps, but nothing for JMX, logging or the class path.",
            "upgrade the release without this variable");
      } else if (OF_JVM.contains(variable.getName()) && variable.getValueFrom() != null) {
        findings.omit(
            Impact.AVAILABILITY,
            "%s: the variable %s is left out, since it has valueFrom; set the heap in resources(...), and other JVM options in pod(...)"
                .formatted(nodes.name(), variable.getName()));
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
          "A JVM option contains a path, but the new image lacks the files of Bitnami's image.",
          "upgrade the release without such options in KAFKA_OPTS and heapOpts");
    } else if (!options.isEmpty()) {
      pod.environment("KAFKA_OPTS", options);
    }
  }

  /** Returns the labels or annotations that neither the chart nor Kubernetes has set. */
  static Map<String, String> ofUser(Map<String, String> metadata) {
    Map<String, String> own = new TreeMap<>(metadata);
    own.keySet()
        .removeIf(key ->
            key.matches(
                    "(app\\.kubernetes\\.io|(meta\\.)?helm\\.sh|checksum|kubectl\\.kubernetes\\.io)/.*")
                || GitOps.isKey(key));
    return own;
  }
}

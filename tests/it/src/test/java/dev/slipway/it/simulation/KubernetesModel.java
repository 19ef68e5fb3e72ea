package dev.slipway.it.simulation;

import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.pods.StoppedContainer;
import dev.slipway.kubernetes.internal.render.image.SecretData;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The models of the StatefulSet controller, the garbage collector, the kubelets and the load
 * balancers, for one namespace of a real API server.
 */
final class KubernetesModel {
  private static final String POD_NAME = "statefulset.kubernetes.io/pod-name";
  private static final String NODE_ADDRESSES = "192.0.2.";
  static final int NODES = 3;

  /** The class of the claims whose template names none. */
  static final String STORAGE_CLASS = "expandable";

  /** A class whose volumes can't expand. */
  static final String FIXED_CLASS = "fixed";

  /** A smaller size than that of the layouts, in that class. */
  static final StorageSpec OTHER_STORAGE = StorageSpec.persistent("512Mi", FIXED_CLASS);

  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  private final KubernetesClient client;
  private final String namespace;
  private final KafkaModel kafka;
  private final Map<String, StatefulSet> sets = new TreeMap<>();
  private final Map<String, Pod> pods = new TreeMap<>();
  private final Map<String, Service> services = new TreeMap<>();
  final Map<String, PersistentVolumeClaim> claims = new TreeMap<>();

  /** The names of the pods that don't start. */
  final Set<String> pending = new HashSet<>();

  /** The names of the pods to which no external address leads. */
  final Set<String> unreachable = new HashSet<>();

  /** The names of the pods that were replaced, once for each time. */
  final List<String> restarted = new ArrayList<>();

  /** The logs of the pods whose containers run, but whose servers don't start. */
  final Map<String, String> starting = new HashMap<>();

  /** The names of the pods whose servers work, but fail their probes until they restart. */
  private final Set<String> busy = new HashSet<>();

  /** The names of the pods whose servers end until their volumes have grown. */
  final Set<String> full = new HashSet<>();

  /** The names of the pods whose containers have ended. Their back-off outlasts a test. */
  final Set<String> crashed = new HashSet<>();

  /** The last lines of the agents that delay the start of their brokers, by pod. */
  private final Map<String, String> heldBack = new HashMap<>();

  /** The classes whose new claims get no volume. Their pods are never scheduled. */
  final Set<String> failingClasses = new HashSet<>();

  final SchedulerModel scheduler = new SchedulerModel();
  final TrialModel trials;

  /** The bytes on the volume of each ZooKeeper server or controller. */
  long usedBytes = 100_000;

  private final Map<String, Integer> containerRestarts = new HashMap<>();

  /** The action after each write of the brokers' files. */
  Runnable afterNewFiles = () -> {};

  private final Set<String> deleted = new HashSet<>();

  /** The names of the StatefulSets that were deleted without their pods, and not created again. */
  private final Set<String> orphaning = new HashSet<>();

  boolean createsPods = true;
  boolean growsVolumes = true;
  boolean assignsAddresses = true;
  boolean forwardsConnections = true;
  private int addresses;

  KubernetesModel(KubernetesClient client, String namespace, KafkaModel kafka) {
    this.client = client;
    this.namespace = namespace;
    this.kafka = kafka;
    this.trials = new TrialModel(client, scheduler);
  }

  /** A port of a pod. */
  record PodPort(String pod, int port) {}

  /** Creates the Kubernetes nodes and the StorageClasses that all simulations share. */
  static void createNodes(KubernetesClient client) {
    StorageClass expandable =
        new StorageClassBuilder()
            .withNewMetadata()
            .withName(STORAGE_CLASS)
            .endMetadata()
            .withProvisioner("example.com/model")
            .withAllowVolumeExpansion()
            .build();
    client.resource(expandable).createOr(existing -> expandable);
    StorageClass fixed =
        expandable
            .edit()
            .withNewMetadata()
            .withName(FIXED_CLASS)
            .endMetadata()
            .withAllowVolumeExpansion(false)
            .build();
    client.resource(fixed).createOr(existing -> fixed);
    for (int number = 1; number <= NODES; number++) {
      Node node =
          new NodeBuilder()
              .withNewMetadata()
              .withName("node" + number)
              .addToLabels(SchedulerModel.ZONE, "zone-" + number)
              .endMetadata()
              .withNewStatus()

              // The API server prefers the host name for connections to a kubelet.
              .addNewAddress("localhost", "Hostname")
              .addNewAddress(NODE_ADDRESSES + number, "InternalIP")
              .addNewCondition()
              .withType("Ready")
              .withStatus("True")
              .endCondition()
              .endStatus()
              .build();
      client.resource(node).createOr(existing -> node);
    }
  }

  /** Reads an object that a caller has written. A server stops as soon as its pod is deleted. */
  void observe(String resource, String name) {
    switch (resource) {
      case "statefulsets" -> {
        observe(StatefulSet.class, name, sets);
        orphaning.removeIf(sets::containsKey);
        sets.values().stream()
            .filter(set -> set.hasFinalizer("orphan"))
            .forEach(set -> orphaning.add(name(set)));
      }
      case "services" -> observe(Service.class, name, services);
      case "persistentvolumeclaims" -> observe(PersistentVolumeClaim.class, name, claims);
      case "pods" -> {
        observe(Pod.class, name, pods);
        if (!pods.containsKey(name) || pods.get(name).isMarkedForDeletion()) {
          stop(name);
        } else if (StoppedContainer.isIn(pods.get(name))) {
          stop(name);
          report(name, false);
        }
      }
      case "configmaps" -> {
        if (name.endsWith("-broker")) {
          afterNewFiles.run();
        }
      }
      default -> {}
    }
  }

  private <T extends HasMetadata> void observe(Class<T> kind, String name, Map<String, T> known) {
    var all = client.resources(kind).inNamespace(namespace);
    if (name.isEmpty()) {
      all.list().getItems().forEach(object -> known.put(name(object), object));
    } else {
      known.compute(name, (same, former) -> all.withName(name).get());
    }
    trials.takeFrom(known);
  }

  private void stop(String pod) {
    deleted.add(pod);
    crashed.remove(pod);
    busy.remove(pod);
    heldBack.remove(pod);
    containerRestarts.remove(pod);
    kafka.stop(pod);
  }

  /** Ends the container of a pod. The next one reads the present files. */
  void restartContainer(String pod) {
    kafka.stop(pod);
    containerRestarts.merge(pod, 1, Integer::sum);
    report(pod, false);
  }

  /** Stops the server of a pod that stays, as on a Kubernetes node that has failed. */
  void failNode(String pod) {
    pending.add(pod);
    kafka.stop(pod);
    report(pod, false);
  }

  /** Makes a pod unready, although its server keeps working. */
  void failProbe(String pod) {
    busy.add(pod);
    report(pod, false);
  }

  /** Makes a pod unready, with the times that show that it has been ready. */
  void failProbeAfterLongRun(String pod) {
    failProbe(pod);
    String status =
        """
        {"status":{"startTime":"2026-01-01T00:00:00Z",
        "conditions":[{"type":"Ready","status":"False","lastTransitionTime":"2026-01-02T00:00:00Z"}]}}\
        """;
    pods.put(pod, client.resource(pods.get(pod)).subresource("status").patch(MERGE, status));
  }

  /** Ends the container of a pod, and starts no other one. */
  void crash(String pod) {
    crashed.add(pod);
    restartContainer(pod);
  }

  /** Replaces the pod of a broker, whose volume is empty afterwards. */
  void loseVolume(String pod) {
    removePod(pod);
    kafka.loseVolume(pod);
  }

  /** Returns the log of a pod whose server doesn't start. */
  Optional<String> log(String pod) {
    return Optional.ofNullable(heldBack.getOrDefault(pod, starting.get(pod)));
  }

  private boolean crashServers() {
    List<ServerProcess> ending =
        kafka.processes(process -> kafka.exhaustsHeap(process) || full.contains(process.pod));
    ending.forEach(process -> crash(process.pod));
    return !ending.isEmpty();
  }

  private boolean growVolumes() {
    List<PersistentVolumeClaim> small =
        claims.values().stream()
            .filter(claim ->
                !failingClasses.contains(claim.getSpec().getStorageClassName())
                    && !claim
                        .getStatus()
                        .getCapacity()
                        .equals(claim.getSpec().getResources().getRequests()))
            .toList();
    for (PersistentVolumeClaim claim : small) {
      claims.put(name(claim), bind(claim));
      full.removeIf(name(claim)::endsWith);
    }
    return !small.isEmpty();
  }

  /** Makes the next changes of each controller, and returns whether there were any. */
  boolean step() {
    return List.of(
            assignAddresses(),
            trials.step(),
            growsVolumes && growVolumes(),
            reportStatus(),
            startServers(),
            crashServers(),
            removePods(),
            deleteVolumes(),
            createsPods && createPods(),
            collectGarbage())
        .contains(true);
  }

  private boolean assignAddresses() {
    List<Service> waiting =
        services.values().stream()
            .filter(service ->
                assignsAddresses
                    && "LoadBalancer".equals(service.getSpec().getType())
                    && ingress(service).isEmpty())
            .toList();
    for (Service service : waiting) {
      String status =
          "{\"status\":{\"loadBalancer\":{\"ingress\":[{\"ip\":\"198.51.100."
              + ++addresses
              + "\"}]}}}";
      services.put(
          name(service), client.resource(service).subresource("status").patch(MERGE, status));
    }
    return !waiting.isEmpty();
  }

  private static List<String> ingress(Service service) {
    return service.getStatus().getLoadBalancer().getIngress().stream()
        .map(LoadBalancerIngress::getIp)
        .toList();
  }

  /** Returns the address of the Kubernetes node of a pod. */
  String nodeAddress(String pod) {
    return Optional.ofNullable(pods.get(pod))
        .map(one -> one.getSpec().getNodeName())
        .orElse("")
        .replace("node", NODE_ADDRESSES);
  }

  /** Returns the port of a pod to which an external address leads. */
  Optional<PodPort> route(Endpoint address) {
    for (Service service : services.values()) {
      String pod = service.getSpec().getSelector().get(POD_NAME);
      for (ServicePort port : service.getSpec().getPorts()) {
        boolean matches =
            address.host().startsWith(NODE_ADDRESSES)
                ? Objects.equals(port.getNodePort(), address.port())
                : forwardsConnections
                    && ingress(service).contains(address.host())
                    && port.getPort() == address.port();
        if (matches && pod != null && !unreachable.contains(pod)) {
          return Optional.of(new PodPort(pod, port.getTargetPort().getIntVal()));
        }
      }
    }
    return pods.values().stream()
        .filter(pod -> address.host().equals(nodeAddress(name(pod))))
        .flatMap(pod ->
            pod.getSpec().getContainers().get(0).getPorts().stream()
                .filter(port -> Objects.equals(port.getHostPort(), address.port()))
                .map(port -> new PodPort(name(pod), port.getContainerPort())))
        .findFirst();
  }

  private boolean createPods() {
    int before = pods.size();
    for (StatefulSet set : sets.values()) {
      for (int ordinal = 0;
          ordinal < set.getSpec().getReplicas() && !set.isMarkedForDeletion();
          ordinal++) {
        if (!pods.containsKey(name(set) + "-" + ordinal)) {
          createPod(set, ordinal);
        }
      }
    }
    return pods.size() > before;
  }

  private void createPod(StatefulSet set, int ordinal) {
    String name = name(set) + "-" + ordinal;
    Pod pod =
        new PodBuilder()
            .withNewMetadataLike(set.getSpec().getTemplate().getMetadata())
            .withName(name)
            .withNamespace(namespace)
            .addToLabels(POD_NAME, name)
            .addToOwnerReferences(
                new OwnerReferenceBuilder()
                    .withApiVersion("apps/v1")
                    .withKind("StatefulSet")
                    .withName(name(set))
                    .withUid(set.getMetadata().getUid())
                    .withController(true)
                    .build())
            .endMetadata()
            .withNewSpecLike(set.getSpec().getTemplate().getSpec())
            .endSpec()
            .build();
    List<PersistentVolumeClaim> own = new ArrayList<>();
    for (PersistentVolumeClaim template : set.getSpec().getVolumeClaimTemplates()) {
      String claim = name(template) + "-" + name;
      own.add(claims.computeIfAbsent(claim, missing -> createClaim(template, claim)));
      pod.getSpec()
          .getVolumes()
          .add(
              new VolumeBuilder()
                  .withName(name(template))
                  .withNewPersistentVolumeClaim(claim, false)
                  .build());
    }
    if (own.stream().noneMatch(claim -> claim.getStatus().getCapacity().isEmpty())) {
      scheduler.place(pod.getSpec(), ordinal, own).ifPresent(pod.getSpec()::setNodeName);
    }
    pods.put(name, client.resource(pod).create());
    if (deleted.remove(name)) {
      restarted.add(name);
    }
  }

  private PersistentVolumeClaim createClaim(PersistentVolumeClaim template, String name) {
    PersistentVolumeClaim claim =
        new PersistentVolumeClaimBuilder(template)
            .editMetadata()
            .withName(name)
            .withNamespace(namespace)
            .endMetadata()
            .editSpec()
            .withStorageClassName(
                Objects.requireNonNullElse(template.getSpec().getStorageClassName(), STORAGE_CLASS))
            .endSpec()
            .build();
    PersistentVolumeClaim created = client.resource(claim).create();
    return failingClasses.contains(created.getSpec().getStorageClassName())
        ? created
        : bind(created);
  }

  private PersistentVolumeClaim bind(PersistentVolumeClaim claim) {
    String status = "{\"status\":{\"phase\":\"Bound\",\"capacity\":{\"storage\":\"%s\"}}}";
    return client
        .resource(claim)
        .subresource("status")
        .patch(
            MERGE, status.formatted(claim.getSpec().getResources().getRequests().get("storage")));
  }

  /** Removes the pods that are being deleted, and those that their StatefulSet doesn't have. */
  private boolean removePods() {
    List<Pod> ended =
        pods.values().stream()
            .filter(pod -> {
              int last = name(pod).lastIndexOf('-');
              String owner = name(pod).substring(0, last);
              StatefulSet set = sets.get(owner);
              if (pod.isMarkedForDeletion() || orphaning.contains(owner)) {
                return pod.isMarkedForDeletion();
              }
              return set == null
                  || set.isMarkedForDeletion()
                  || Integer.parseInt(name(pod).substring(last + 1)) >= set.getSpec().getReplicas();
            })
            .toList();
    ended.forEach(pod -> removePod(name(pod)));
    // A pod that is removed and added again later hasn't restarted.
    ended.stream()
        .filter(pod -> !pod.isMarkedForDeletion())
        .map(KubernetesModel::name)
        .forEach(deleted::remove);
    return !ended.isEmpty();
  }

  void removePod(String name) {
    stop(name);
    client.pods().inNamespace(namespace).withName(name).withGracePeriod(0).delete();
    pods.remove(name);
  }

  /** Deletes the claims that are being deleted, with their volumes, once their pods have ended. */
  private boolean deleteVolumes() {
    List<PersistentVolumeClaim> unused =
        claims.values().stream()
            .filter(claim ->
                claim.isMarkedForDeletion()
                    && pods.keySet().stream().noneMatch(name(claim)::endsWith))
            .toList();
    for (PersistentVolumeClaim claim : unused) {
      removeFinalizers(claim);
      claims.remove(name(claim));
      full.removeIf(name(claim)::endsWith);
      kafka.loseVolume(name(claim).replaceFirst("^data-", ""));
      if (claims.isEmpty() && kafka.running.isEmpty()) {
        kafka.loseMetadata();
      }
    }
    return !unused.isEmpty();
  }

  /** Removes the StatefulSets that are being deleted, once their pods have ended or are orphans. */
  private boolean collectGarbage() {
    List<StatefulSet> ended =
        sets.values().stream()
            .filter(set ->
                set.isMarkedForDeletion()
                    && (orphaning.contains(name(set))
                        || pods.keySet().stream().noneMatch(pod -> pod.startsWith(name(set)))))
            .toList();
    ended.forEach(this::removeFinalizers);
    return sets.values().removeAll(ended);
  }

  private void removeFinalizers(HasMetadata object) {
    client.resource(object).patch(MERGE, "{\"metadata\":{\"finalizers\":null}}");
  }

  private boolean startServers() {
    int before = kafka.running.size();
    Map<String, Map<String, String>> read = new HashMap<>();
    for (Pod pod : List.copyOf(pods.values())) {
      if (!kafka.running.containsKey(name(pod))
          && !pod.isMarkedForDeletion()
          && pod.getSpec().getNodeName() != null
          && !StoppedContainer.isIn(pod)
          && !pending.contains(name(pod))
          && !crashed.contains(name(pod))
          && !starting.containsKey(name(pod))
          && fitsOnNode(pod)) {
        String image = pod.getSpec().getContainers().get(0).getImage();
        ServerProcess process =
            new ServerProcess(
                name(pod),
                image.substring(image.lastIndexOf(':') + 1),
                read.computeIfAbsent(name(pod).replaceFirst("\\d+$", ""), first -> files(pod)),
                () -> files(pod));
        Optional<String> wait =
            process.isConfigured() ? kafka.waitingLine(process) : Optional.empty();
        if (wait.isPresent()) {
          if (heldBack.put(process.pod, wait.get()) == null) {
            report(process.pod, false);
          }
        } else if (process.isConfigured()) {
          heldBack.remove(process.pod);
          kafka.start(process);
        }
      }
    }
    return kafka.running.size() > before;
  }

  /** Reads the files of a pod's ConfigMaps and Secrets. */
  Map<String, String> files(Pod pod) {
    Map<String, String> files = new HashMap<>();
    for (Volume volume : pod.getSpec().getVolumes()) {
      if (volume.getConfigMap() != null) {
        Optional.ofNullable(
                client
                    .configMaps()
                    .inNamespace(namespace)
                    .withName(volume.getConfigMap().getName())
                    .get())
            .ifPresent(map -> files.putAll(map.getData()));
      } else if (volume.getSecret() != null) {
        Optional.ofNullable(
                client
                    .secrets()
                    .inNamespace(namespace)
                    .withName(volume.getSecret().getSecretName())
                    .get())
            .ifPresent(secret -> files.putAll(SecretData.texts(secret)));
      }
    }
    return files;
  }

  /** Checks whether a pod requests fewer than the 100 processors of a Kubernetes node. */
  private static boolean fitsOnNode(Pod pod) {
    Quantity cpu = pod.getSpec().getContainers().get(0).getResources().getRequests().get("cpu");
    return cpu == null || cpu.getNumericalAmount().intValue() < 100;
  }

  /**
   * Reports the pods that are ready, those that run and will stay unready, and voters without a
   * quorum.
   */
  private boolean reportStatus() {
    boolean changes = false;
    for (ServerProcess process : kafka.running.values()) {
      Pod pod = Objects.requireNonNull(pods.get(process.pod));
      boolean isReady = kafka.isReady(process) && !busy.contains(process.pod);
      if (PodHealth.isReady(pod)
          ? !process.isBroker() && !kafka.hasQuorum(process)
          : isReady || (kafka.lagging.contains(process.pod) && !PodHealth.runs(pod))) {
        report(process.pod, isReady);
        changes = true;
      }
    }
    return changes;
  }

  private void report(String name, boolean isReady) {
    Pod pod = Objects.requireNonNull(pods.get(name));
    String status =
        """
        {"status":{"phase":"Running","hostIP":"%s","conditions":[{"type":"Ready","status":"%s"}],
        "containerStatuses":[{"name":"%s","ready":%s,"restartCount":%d,"image":"","imageID":"","state":%s}]}}\
        """
            .formatted(
                pod.getSpec().getNodeName().replace("node", NODE_ADDRESSES),
                isReady ? "True" : "False",
                pod.getSpec().getContainers().get(0).getName(),
                isReady,
                containerRestarts.getOrDefault(name, 0),
                crashed.contains(name) || StoppedContainer.isIn(pod)
                    ? "{\"waiting\":{\"reason\":\"CrashLoopBackOff\"}}"
                    : "{\"running\":{}}");
    pods.put(name, client.resource(pod).subresource("status").patch(MERGE, status));
  }

  /** Returns the names of the objects that the model watches. */
  List<String> names() {
    return Stream.<Map<String, ? extends HasMetadata>>of(sets, pods, services, claims)
        .flatMap(objects -> objects.values().stream())
        .map(object -> object.getKind() + " " + name(object))
        .toList();
  }

  /** Frees the NodePorts, which all namespaces share. */
  void close() {
    services.values().stream()
        .filter(service -> !"ClusterIP".equals(service.getSpec().getType()))
        .forEach(service -> client.resource(service).delete());
  }

  private static String name(HasMetadata object) {
    return object.getMetadata().getName();
  }
}

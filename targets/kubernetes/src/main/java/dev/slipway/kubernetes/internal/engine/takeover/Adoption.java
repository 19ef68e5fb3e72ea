package dev.slipway.kubernetes.internal.engine.takeover;

import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.credential.SaslPasswords;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TransientErrors;
import dev.slipway.kubernetes.internal.step.preflight.RequiredPermissions;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Makes the pods, claims and Services of another tool those of a cluster. Each step can be
 * repeated, and none affects a running pod.
 */
record Adoption(TargetContext target, TakeoverPlan takeover, ProgressTracker tracker) {
  /** Checks what a deployment would check only after the StatefulSets are deleted. */
  void requirePossible() {
    KubernetesClient client = target.client();
    target.admins();
    target.verifier();
    Set<RbacPermission> permissions =
        RequiredPermissions.of(takeover.rendered(), Set.of(), target.version());
    for (String namespace : PodNames.namespaces(takeover.plan())) {
      Stream.of("pods", "persistentvolumeclaims", "secrets")
          .forEach(
              resource -> permissions.add(new RbacPermission("patch", "", resource, namespace)));
      Stream.of("get", "create", "patch", "delete")
          .forEach(verb -> permissions.add(new RbacPermission(verb, "", "configmaps", namespace)));
      Stream.of("services", "serviceaccounts")
          .forEach(
              resource -> permissions.add(new RbacPermission("update", "", resource, namespace)));
      permissions.add(new RbacPermission("update", "policy", "poddisruptionbudgets", namespace));
    }
    try (RequestExecutor requests = new RequestExecutor()) {
      new RequiredPermissions(client, requests).check(takeover.plan().name(), permissions);
    }
    SaslPasswords.of(client, takeover.plan()).ifPresent(SaslPasswords::require);
    List<String> refused =
        takeover.rendered().manifests().objects().stream()
            .flatMap(object -> refusal(object).stream())
            .toList();
    Findings.requireNone(
        FailureCode.API_SERVER_REFUSED,
        "Cluster '"
            + takeover.plan().name()
            + "': the API server refuses objects that the takeover must create",
        refused);
  }

  private Optional<String> refusal(HasMetadata object) {
    HasMetadata tried = target.client().getKubernetesSerialization().clone(object);
    if (takeover.replaces(object)) {
      if (!(object instanceof StatefulSet)) {
        return Optional.empty();
      }
      tried.getMetadata().setName(object.getMetadata().getName() + "-dry-run");
    }
    try {
      target.writer().dryRun().create(tried);
      return Optional.empty();
    } catch (KubernetesClientException e) {
      if (TransientErrors.isTransient(e)) {
        throw e;
      }
      return Optional.of(ApiServerError.text("create", object, e));
    }
  }

  /** Labels the objects, and then deletes the StatefulSets without their pods. */
  void run() {
    takeover.foreign().all(StatefulSet.class).forEach(this::markNodes);
    for (HasMetadata object : takeover.foreign().objects()) {
      if (object instanceof Service service) {
        prepare(service);
      } else if (!(object instanceof StatefulSet) && takeover.successor(object).isPresent()) {
        // A budget can't have this field beside maxUnavailable.
        mark(
            object,
            object instanceof ServiceAccount
                ? Map.of()
                : Collections.singletonMap("minAvailable", null));
      }
    }
    tracker.report(
        "adopt",
        "pods, claims and Services have the label of the cluster; next, the takeover replaces the StatefulSets and then the pods");
    for (StatefulSet former : takeover.foreign().all(StatefulSet.class)) {
      if (ObjectEdits.deleteWithoutPods(
          target.writer(),
          former,
          there -> !Ownership.isOf(takeover.plan().name(), there),
          tracker)) {
        tracker.report("adopt", Ownership.named(former) + " is deleted; its pods keep running");
      }
    }
  }

  private void markNodes(StatefulSet former) {
    StatefulSet next = (StatefulSet) takeover.successor(former).orElseThrow();
    ObjectMeta template = next.getSpec().getVolumeClaimTemplates().get(0).getMetadata();
    Map<String, String> annotations = new TreeMap<>(template.getAnnotations());
    annotations.keySet().removeIf(key -> !key.startsWith(ObjectEdits.OWN_KEYS));
    String namespace = former.getMetadata().getNamespace();
    for (int ordinal = 0; ordinal < former.getSpec().getReplicas(); ordinal++) {
      String pod = former.getMetadata().getName() + "-" + ordinal;
      ObjectMeta named = new ObjectMetaBuilder().withNamespace(namespace).withName(pod).build();
      ObjectEdits.merge(
          target.writer(),
          new PersistentVolumeClaimBuilder()
              .withMetadata(named.edit().withName(PodNames.DATA_CLAIM + pod).build())
              .build(),
          Map.of("metadata", Map.of("labels", template.getLabels(), "annotations", annotations)));
      ObjectEdits.merge(
          target.writer(),
          new PodBuilder().withMetadata(named).build(),
          Map.of("metadata", Map.of("labels", Ownership.selector(takeover.plan().name()))));
    }
  }

  /** Makes a Service lead to former and new pods alike, also if it stays the user's. */
  private void prepare(Service service) {
    Optional<Service> successor = takeover.successor(service).map(Service.class::cast);
    Service live = target.client().resource(service).get();
    Optional<StatefulSet> selected =
        takeover.foreign().all(StatefulSet.class).stream()
            .filter(set ->
                set.getMetadata().getNamespace().equals(service.getMetadata().getNamespace())
                    && service.getSpec().getSelector().entrySet().stream()
                        .filter(label -> !label.getKey().startsWith("statefulset."))
                        .allMatch(
                            set.getSpec().getTemplate().getMetadata().getLabels().entrySet()
                                ::contains))
            .findFirst();
    if (live == null || Ownership.isOf(takeover.plan().name(), live) || selected.isEmpty()) {
      return;
    }
    Map<String, Integer> numbers = new HashMap<>();
    selected
        .get()
        .getSpec()
        .getTemplate()
        .getSpec()
        .getContainers()
        .get(0)
        .getPorts()
        .forEach(port -> numbers.put(port.getName(), port.getContainerPort()));
    List<ServicePort> ports = new ArrayList<>();
    for (ServicePort port : service.getSpec().getPorts()) {
      ServicePortBuilder next = new ServicePortBuilder(port);
      // New pods have another name for the port of an external listener.
      Optional.ofNullable(numbers.get(port.getTargetPort().getStrVal()))
          .ifPresent(number -> next.withTargetPort(new IntOrString(number)));
      // The API server merges ports by their numbers, and refuses two with the same NodePort.
      successor
          .filter(planned -> "NodePort".equals(planned.getSpec().getType()))
          .ifPresent(planned -> next.withPort(planned.getSpec().getPorts().get(0).getPort()));
      ports.add(next.build());
    }
    if (successor.isPresent()) {
      // Old charts list the ports between ZooKeeper servers at the Service for clients too.
      ports.removeIf(port ->
          successor.get().getSpec().getPorts().stream()
              .noneMatch(planned -> planned.getPort().equals(port.getPort())));
      mark(service, Map.of("ports", ports));
    } else {
      // Without the component, it would also select the controllers of a later migration.
      ObjectEdits.merge(
          target.writer(),
          service,
          Map.of(
              "spec",
              Map.of(
                  "ports",
                  ports,
                  "selector",
                  selected.get().getSpec().getSelector().getMatchLabels())));
    }
  }

  private void mark(HasMetadata object, Map<String, ?> spec) {
    Map<String, Object> patch =
        new HashMap<>(
            Map.of("metadata", Map.of("labels", Ownership.selector(takeover.plan().name()))));
    if (!spec.isEmpty()) {
      patch.put("spec", spec);
    }
    ObjectEdits.merge(target.writer(), object, patch);
  }
}

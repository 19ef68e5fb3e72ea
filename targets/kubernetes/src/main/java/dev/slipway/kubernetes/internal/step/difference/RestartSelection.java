package dev.slipway.kubernetes.internal.step.difference;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.state.RestartRequest;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides which pods a restart without a change replaces, and whether it is possible. */
public final class RestartSelection {
  /** The time after which the same call begins anew, instead of continuing an interrupted one. */
  private static final Duration MAX_AGE = Duration.ofDays(1);

  private RestartSelection() {}

  /** Returns the names of the nodes that a caller means. Without names, these are all nodes. */
  public static Set<String> nodes(ClusterPlan plan, Set<String> names) {
    List<String> all = PodNames.nodes(plan);
    Findings.requireNone(
        FailureCode.NOT_FOUND,
        prefix(plan) + "it has no nodes with these names",
        names.stream()
            .filter(name -> !all.contains(name))
            .map(name -> "'" + PrintableText.of(name) + "'")
            .sorted()
            .toList(),
        "name some of its nodes: " + String.join(", ", all));
    return new TreeSet<>(names.isEmpty() ? all : names);
  }

  /**
   * Returns the pods to replace. After an interrupted restart of the same nodes, a node is left out
   * if it has a new pod that is ready.
   */
  static RestartRequest request(
      Set<String> nodes, Map<String, Pod> pods, StateValues state, Instant now) {
    Optional<RestartRequest> begun =
        state
            .read(StateField.RESTART)
            .filter(stored -> stored.pods().keySet().equals(nodes))
            .filter(
                stored -> now.isBefore(Instant.ofEpochMilli(stored.epochMillis()).plus(MAX_AGE)));
    Map<String, String> uids = new TreeMap<>(begun.map(RestartRequest::pods).orElse(Map.of()));
    for (String node : nodes) {
      Pod pod = pods.get(node);
      if (pod == null) {
        uids.putIfAbsent(node, "");
      } else if (begun.isEmpty() || !PodHealth.isReady(pod)) {
        uids.put(node, pod.getMetadata().getUid());
      }
    }
    return begun
        .map(stored ->
            new RestartRequest(
                uids, stored.epochMillis(), stored.withoutPassword(), stored.approval()))
        .orElseGet(() -> new RestartRequest(uids, now.toEpochMilli(), Set.of(), Optional.empty()));
  }

  /** Refuses a restart during a change of the nodes, since new pods would get only a part of it. */
  static void requireFinished(ClusterPlan plan, StateValues state) {
    if (state.read(StateField.UNFINISHED).isPresent()) {
      throw new ApplyException(
          FailureCode.UNSUPPORTED_CHANGE,
          prefix(plan)
              + "no node can restart while a change of the nodes is unfinished; nothing was changed"
              + "\n  fix: wait for that change, or repeat it; "
              + Operation.STATUS
              + " shows why it is unfinished");
    }
  }

  /**
   * Refuses a restart after which a pod wouldn't return.
   *
   * @param exists checks a ConfigMap or a Secret that isn't among the observed objects
   */
  static void requireObjects(
      ClusterPlan plan, ExistingObjects observed, Predicate<HasMetadata> exists) {
    List<String> findings = new ArrayList<>();
    for (WorkloadPlan workload : plan.workloads()) {
      String name = "StatefulSet " + workload.name();
      Optional<StatefulSet> set =
          observed
              .all(StatefulSet.class)
              .filter(there -> there.getMetadata().getName().equals(workload.name()))
              .filter(there -> !there.isMarkedForDeletion())
              .findFirst();
      if (set.isEmpty()) {
        findings.add(name + " is missing");
      } else if (set.get().getSpec().getReplicas() != workload.replicas()) {
        findings.add(
            "%s has %s instead of %d"
                .formatted(
                    name,
                    Quantities.count(set.get().getSpec().getReplicas(), "replica"),
                    workload.replicas()));
      } else {
        mounted(set.get())
            .filter(object -> observed.like(object).isEmpty() && !exists.test(object))
            .map(object -> object.getKind() + " " + object.getMetadata().getName() + " is missing")
            .forEach(findings::add);
      }
    }
    Findings.requireNone(
        FailureCode.UNSUPPORTED_CHANGE,
        prefix(plan) + "no node can restart while the objects of the nodes are incomplete",
        findings.stream().distinct().toList(),
        "restore these objects. "
            + Operation.DEPLOY
            + " with the stored specification restores those of Slipway, and starts stopped nodes");
  }

  /** Returns the ConfigMaps and Secrets without which the pods of a StatefulSet can't start. */
  private static Stream<HasMetadata> mounted(StatefulSet set) {
    Function<String, ObjectMeta> named =
        name ->
            new ObjectMetaBuilder()
                .withNamespace(set.getMetadata().getNamespace())
                .withName(name)
                .build();
    List<Volume> volumes = set.getSpec().getTemplate().getSpec().getVolumes();
    return Stream.concat(
        volumes.stream()
            .map(Volume::getConfigMap)
            .filter(source -> source != null && !Boolean.TRUE.equals(source.getOptional()))
            .map(source ->
                new ConfigMapBuilder().withMetadata(named.apply(source.getName())).build()),
        volumes.stream()
            .map(Volume::getSecret)
            .filter(source -> source != null && !Boolean.TRUE.equals(source.getOptional()))
            .map(source ->
                new SecretBuilder().withMetadata(named.apply(source.getSecretName())).build()));
  }

  /**
   * Refuses the restart of KRaft brokers with a dynamic number of threads that is more than double
   * or less than half that of their files. They would start without any dynamic setting.
   *
   * @param files the numbers in the files, by the name of the setting
   * @param running the numbers of the running brokers that differ from these
   */
  public static void requireDynamicSettings(
      ClusterPlan plan, Map<String, String> files, Map<String, Optional<String>> running) {
    List<String> findings = new ArrayList<>();
    running.forEach((name, value) -> {
      long inFile = SettingValues.limit(Optional.ofNullable(files.get(name)), 0);
      long used = SettingValues.limit(value, inFile);
      if (inFile > 0 && (used > inFile * 2 || used < inFile / 2)) {
        findings.add("%s is %d, and %d in the files".formatted(name, used, inFile));
      }
    });
    Findings.requireNone(
        FailureCode.DATA_AT_RISK,
        prefix(plan)
            + "a restarted broker would ignore all dynamic settings, also a longer retention, since a number of threads was changed by hand",
        findings,
        "deploy the specification first, with the number that you want");
  }

  private static String prefix(ClusterPlan plan) {
    return "Cluster '" + plan.name() + "': ";
  }
}

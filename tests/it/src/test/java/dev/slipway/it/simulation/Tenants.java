package dev.slipway.it.simulation;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** The teams of a simulated cluster. Each has a user and a topic of its name. */
record Tenants(Simulation simulation) {

  static final List<String> NAMES = List.of("red", "green", "blue");

  /** Deploys a secured cluster with all teams. */
  void deploy() {
    ClusterSpec spec = Pair.SECURING.after.apply(Layout.COMBINED.spec(simulation.namespace));
    for (String name : NAMES) {
      spec = team(name).apply(spec);
    }
    new Caller(simulation).target.deploy(spec).close();
  }

  static UnaryOperator<ClusterSpec> team(String name) {
    return spec ->
        spec.editTopic(name, topic -> topic.setting("retention.ms", "86400000"))
            .editUser(name, user -> user.write(name));
  }

  Changes update(
      KubernetesTarget target, UnaryOperator<ClusterSpec> change, Risk.Kind... accepted) {
    return simulation.callerOf(target).update(target, change, accepted);
  }

  Changes update(KubernetesTarget target, String key, UnaryOperator<ClusterSpec> change) {
    return target.update(Layout.CLUSTER, simulation.namespace, key, change);
  }

  ClusterSpec stored() {
    try (KubernetesDeployment kafka =
        new Caller(simulation).target.attach(Layout.CLUSTER, simulation.namespace)) {
      return kafka.spec();
    }
  }

  /** Runs an update whose process is killed before its first write with a name. */
  void killAt(String write, UnaryOperator<ClusterSpec> change) {
    Caller killed = new Caller(simulation);
    killed.before(write, killed::kill);
    assertThatThrownBy(() -> update(killed.target, change, Risk.Kind.values()))
        .isInstanceOf(Caller.Killed.class);
    simulation.expireLease();
  }

  /** Leaves an update of the brokers unfinished. It fails since a broker is down. */
  void failRollout(UnaryOperator<ClusterSpec> change) {
    Condition.BROKER_DOWN.begin(simulation, Layout.COMBINED);
    KubernetesTarget target = new Caller(simulation).target;
    Until.expected(
        Duration.ofSeconds(2),
        limit -> catchThrowable(() -> update(target.readyWithin(limit), change)),
        thrown -> assertThat(thrown).satisfies(hasCode(FailureCode.NODES_NOT_READY)));
  }

  void keepRecordsByHand(String name) {
    simulation
        .admin()
        .incrementalAlterConfigs(
            Map.of(
                new ConfigResource(ConfigResource.Type.TOPIC, name),
                Condition.set("retention.ms", "-1")));
  }

  void addPartitionsByHand(String name) {
    simulation.admin().createPartitions(Map.of(name, NewPartitions.increaseTo(9)));
  }

  void lockOutByHand(String name) {
    simulation
        .admin()
        .createAcls(
            List.of(
                new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
                    new AccessControlEntry(
                        "User:" + name, "*", AclOperation.ALL, AclPermissionType.DENY))));
    simulation
        .admin()
        .alterClientQuotas(
            List.of(
                new ClientQuotaAlteration(
                    new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, name)),
                    List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1.0)))));
  }

  void stagePasswordByHand(String name) {
    if (secret(name).get() != null) {
      secret(name)
          .patch(
              PatchContext.of(PatchType.JSON_MERGE), "{\"stringData\":{\"password\":\"staged\"}}");
    }
  }

  Resource<Secret> secret(String user) {
    return simulation
        .client
        .secrets()
        .inNamespace(simulation.namespace)
        .withName(Layout.CLUSTER + "-user-" + user);
  }

  /** Returns all that belongs to other teams than this one, or to none, but not the nodes. */
  Map<String, String> outside(String name) {
    Map<String, String> state = new TreeMap<>();
    simulation.read(() -> {
      KafkaModel kafka = simulation.kafka;
      kafka.topics.forEach((topic, model) ->
          state.put(
              topic + " topic",
              model.settings
                  + " "
                  + model.partitions.stream().map(one -> new TreeSet<>(one.replicas)).toList()));
      ClusterState.users(kafka).forEach(entry -> state.put(entry, ""));
      kafka.passwords.forEach((user, password) -> state.put(user + " password", password));
      return state;
    });
    simulation.client.secrets().inNamespace(simulation.namespace).list().getItems().stream()
        .filter(secret -> secret.getMetadata().getName().startsWith(Layout.CLUSTER + "-user-"))
        .forEach(secret ->
            state.put(
                secret.getMetadata().getName().replace(Layout.CLUSTER + "-user-", "") + " Secret",
                new TreeMap<>(secret.getData()).toString()));
    state.keySet().removeIf(key -> key.startsWith(name + " "));
    return state;
  }

  /**
   * Returns the pods, the dynamic settings of the brokers, and the Secrets that belong to no user.
   */
  Map<String, String> nodes() {
    Map<String, String> state = new TreeMap<>();
    simulation
        .client
        .pods()
        .inNamespace(simulation.namespace)
        .list()
        .getItems()
        .forEach(pod -> state.put(pod.getMetadata().getName(), pod.getMetadata().getUid()));
    simulation.client.secrets().inNamespace(simulation.namespace).list().getItems().stream()
        .filter(secret -> !secret.getMetadata().getName().startsWith(Layout.CLUSTER + "-user-"))
        .forEach(secret ->
            state.put(
                "Secret " + secret.getMetadata().getName(),
                secret.getMetadata().getResourceVersion()));
    return simulation.read(() -> {
      simulation
          .kafka
          .brokers()
          .forEach(broker ->
              state.put("settings of " + broker.pod, simulation.kafka.settings(broker).toString()));
      return state;
    });
  }
}

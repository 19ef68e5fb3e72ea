package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.dsl.VariedSentence;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Summary;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TargetOptions;
import dev.slipway.kubernetes.internal.engine.takeover.ForeignCluster;
import dev.slipway.kubernetes.internal.engine.takeover.Takeover;
import dev.slipway.kubernetes.internal.engine.takeover.TakeoverState;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * A cluster of another tool, and its takeover. Its objects are Slipway's manifests without
 * Slipway's labels, so it shows the order of a takeover, and not how a chart is read.
 */
record ForeignRelease(Simulation simulation, ClusterSpec spec, ForeignCluster foreign) {
  private static final String OWN_KEYS = "slipway.dev/";
  private static final String FILES = "-files";

  /** Returns a specification whose nodes have the selectors of another tool. */
  static ClusterSpec adopted(ClusterSpec spec) {
    VariedSentence adopted =
        cluster(cluster(spec).inExistingNamespace(spec.namespaces().kafka()).build())
            .kafka(kafka -> kafka.layout(layout("broker")));
    if (spec.quorum() instanceof ZooKeeperSpec) {
      return adopted.zookeeper(zookeeper -> zookeeper.layout(layout("zookeeper"))).build();
    }
    return spec.quorum() instanceof KraftSpec
        ? adopted.kraft(kraft -> kraft.layout(layout("controller"))).build()
        : adopted.build();
  }

  private static LayoutSpec layout(String component) {
    return LayoutSpec.builder()
        .selectorLabel("app.kubernetes.io/instance", Layout.CLUSTER)
        .selectorLabel("app.kubernetes.io/component", component)
        .adopted(true)
        .build();
  }

  /** Creates the objects and the topics, and returns when the cluster serves. */
  static ForeignRelease install(Simulation simulation, ClusterSpec spec) {
    simulation
        .client
        .resource(
            new NamespaceBuilder()
                .withNewMetadata()
                .withName(simulation.namespace)
                .endMetadata()
                .build())
        .create();
    List<HasMetadata> objects = new ArrayList<>();
    Optional<String> id = Optional.empty();
    for (HasMetadata object : new Caller(simulation).target.manifests(spec).objects()) {
      if (object instanceof StatefulSet set) {
        ObjectMeta claims = set.getSpec().getVolumeClaimTemplates().get(0).getMetadata();
        id =
            id.or(
                () -> Optional.ofNullable(claims.getAnnotations().get(InternalLabels.CLUSTER_ID)));
        removeOwnKeys(claims);
        removeOwnKeys(set.getSpec().getTemplate().getMetadata());
        set.getSpec().getTemplate().getSpec().getVolumes().stream()
            .flatMap(volume -> Stream.ofNullable(volume.getConfigMap()))
            .forEach(files -> files.setName(files.getName() + FILES));
      } else if (object instanceof ConfigMap) {
        object.getMetadata().setName(object.getMetadata().getName() + FILES);
      }
      removeOwnKeys(object.getMetadata());
      HasMetadata created =
          simulation.client.resource(object).fieldManager("helm").serverSideApply();
      if (!(object instanceof ConfigMap)) {
        objects.add(created);
      }
    }
    simulation.change(
        "installation",
        () ->
            Stream.of("services", "statefulsets")
                .forEach(resource -> simulation.kubernetes.observe(resource, "")));
    simulation.settle();
    simulation
        .admin()
        .createTopics(
            spec.kafka().topics().stream()
                .map(topic ->
                    new NewTopic(topic.name(), topic.partitions(), (short) 3)
                        .configs(topic.settings()))
                .toList());
    return new ForeignRelease(
        simulation,
        spec,
        new ForeignCluster(
            Layout.CLUSTER,
            spec,
            spec.kafka().version(),
            Optional.empty(),
            id,
            id.isPresent() ? 3 : 0,
            "cluster.local",
            objects,
            List.of()));
  }

  private static void removeOwnKeys(ObjectMeta metadata) {
    metadata
        .getLabels()
        .keySet()
        .removeIf(key -> key.startsWith(OWN_KEYS) || key.endsWith("managed-by"));
    metadata.getAnnotations().keySet().removeIf(key -> key.startsWith(OWN_KEYS));
  }

  /** Returns the changes of the takeover, or of its rest. */
  Changes diff(TargetOptions options) {
    Optional<TakeoverState> begun =
        TakeoverState.read(TargetContext.of(options), simulation.namespace, Layout.CLUSTER);
    if (begun.isEmpty()
        && new StateReader(TargetContext.of(options))
            .spec(new ClusterRef(Layout.CLUSTER, simulation.namespace))
            .isPresent()) {
      return new Changes(
          List.of(), new Summary(List.of(), 0, List.of(), "", List.of(), List.of()), List.of());
    }
    return begun
        .map(state -> Takeover.of(options, state))
        .orElseGet(() -> Takeover.of(options, foreign))
        .diff(spec);
  }

  /** Takes the cluster over and finishes that, or continues an interrupted takeover. */
  void takeOver(TargetOptions options) {
    Supplier<Optional<TakeoverState>> stored =
        () -> TakeoverState.read(TargetContext.of(options), simulation.namespace, Layout.CLUSTER);
    Optional<TakeoverState> begun = stored.get();
    if (begun.isEmpty()
        && new StateReader(TargetContext.of(options))
            .spec(new ClusterRef(Layout.CLUSTER, simulation.namespace))
            .isPresent()) {
      return;
    }
    if (begun.filter(state -> state.phase() == TakeoverState.Phase.FINISHING).isEmpty()) {
      begun
          .map(state -> Takeover.of(options, state))
          .orElseGet(() -> Takeover.of(options, foreign))
          .run(spec);
    }
    Takeover.of(options, stored.get().orElseThrow()).finish(writer -> true);
  }
}

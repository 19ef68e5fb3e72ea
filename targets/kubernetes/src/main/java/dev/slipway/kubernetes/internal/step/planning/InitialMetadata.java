package dev.slipway.kubernetes.internal.step.planning;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.render.ManifestRenderer;
import dev.slipway.kubernetes.internal.render.image.SecretData;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Manifests;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Keeps the hashes of pods when the labels or annotations of their cluster change. The hashes are
 * computed with the initial ones, which the state ConfigMap stores while they differ from the
 * specified ones.
 *
 * <p>An account that may not patch pods gets new hashes, so that a restart changes the pods.
 */
public final class InitialMetadata {
  /** The key in the state ConfigMap. */
  public static final String FILE = "initial-metadata.json";

  private static final ObjectReader READER = new ObjectMapper().reader();

  private InitialMetadata() {}

  /** Returns the labels and annotations in the hashes of rendered pods. */
  public static ClusterMetadata of(RenderedPlan rendered) {
    return state(rendered)
        .flatMap(InitialMetadata::read)
        .orElseGet(() -> ClusterMetadata.of(rendered.plan().spec()));
  }

  /**
   * Returns the objects with the hashes that the initial labels and annotations give.
   *
   * @param facts the reader of the facts from which the plan was made
   */
  static RenderedPlan keptIn(RenderedPlan rendered, FactsReader facts, TargetContext target) {
    ClusterPlan plan = rendered.plan();
    ClusterMetadata wanted = ClusterMetadata.of(plan.spec());
    ClusterMetadata deployed = facts.lastSpec().map(ClusterMetadata::of).orElse(wanted);
    ClusterMetadata initial =
        withoutPodLabels(
            facts.lastState().flatMap(InitialMetadata::read).orElse(deployed), rendered);
    if (initial.equals(wanted)
        || (!deployed.equals(wanted)
            && PodNames.namespaces(plan).stream()
                .anyMatch(namespace ->
                    ClusterMetadata.isPatchDenied(target.client(), "pods", namespace)))) {
      return rendered;
    }
    Manifests hashed =
        ManifestRenderer.renderStage(
            with(initial, plan, target.providers().json()),
            target.version(),
            target.providers(),
            target.options().patches());
    List<HasMetadata> replacements = new ArrayList<>();
    replacements.add(
        state(rendered).orElseThrow().edit().addToData(FILE, tree(initial).toString()).build());
    for (WorkloadPlan nodes : plan.workloads()) {
      Map<String, String> hashes =
          new TreeMap<>(
              hashed
                  .objects(StatefulSet.class)
                  .filter(set -> set.getMetadata().getName().equals(nodes.name()))
                  .findFirst()
                  .orElseThrow()
                  .getSpec()
                  .getTemplate()
                  .getMetadata()
                  .getAnnotations());
      hashes.keySet().retainAll(Set.of(InternalLabels.CONFIG_HASH, InternalLabels.NODE_HASHES));
      replacements.add(
          rendered
              .set(nodes.role())
              .orElseThrow()
              .edit()
              .editSpec()
              .editTemplate()
              .editMetadata()
              .addToAnnotations(hashes)
              .addToAnnotations(ClusterMetadata.KEYS, wanted.keys())
              .endMetadata()
              .endTemplate()
              .endSpec()
              .build());
    }
    return rendered.replacing(replacements, target.providers());
  }

  /** Returns a rendered state with the initial labels and annotations of the stored one. */
  public static ConfigMap copied(ConfigMap stored, ConfigMap rendered) {
    String initial = stored.getData().get(FILE);
    return initial == null ? rendered : rendered.edit().addToData(FILE, initial).build();
  }

  /**
   * Leaves out the labels that pods now have from another source, whose changes they would hide.
   */
  private static ClusterMetadata withoutPodLabels(ClusterMetadata initial, RenderedPlan rendered) {
    Map<String, String> labels = new TreeMap<>(initial.labels());
    rendered.plan().workloads().stream()
        .flatMap(nodes -> rendered.set(nodes.role()).stream())
        .flatMap(set -> set.getSpec().getTemplate().getMetadata().getLabels().keySet().stream())
        .filter(key -> !rendered.plan().spec().labels().containsKey(key))
        .forEach(labels::remove);
    return new ClusterMetadata(labels, initial.annotations());
  }

  private static Optional<ConfigMap> state(RenderedPlan rendered) {
    return StateCodec.find(rendered.plan().name(), rendered.objects(ConfigMap.class))
        .map(ClusterState::object);
  }

  private static Optional<ClusterMetadata> read(ConfigMap state) {
    String text = SecretData.files(state).get(FILE);
    try {
      return text == null
          ? Optional.empty()
          : Optional.ofNullable(
              READER.forType(ClusterMetadata.class).<ClusterMetadata>readValue(text));
    } catch (JsonProcessingException e) {
      throw new ApplyException(
          FailureCode.STATE_UNREADABLE,
          Ownership.named(state)
              + ": "
              + FILE
              + " is damaged (expected: JSON with labels and annotations)\n  fix: restore this key of the ConfigMap. If you remove the key instead, the next deployment restarts all nodes, and nodes without volumes lose their data",
          e);
    }
  }

  private static ObjectNode tree(ClusterMetadata metadata) {
    ObjectNode tree = JsonNodeFactory.instance.objectNode();
    metadata.labels().forEach(tree.putObject("labels")::put);
    metadata.annotations().forEach(tree.putObject("annotations")::put);
    return tree;
  }

  private static ClusterPlan with(ClusterMetadata metadata, ClusterPlan plan, SpecJson json) {
    try {
      JsonNode document = READER.readTree(json.write(plan.spec()));
      ((ObjectNode) document.path("spec")).setAll(tree(metadata));
      return new ClusterPlan(
          json.read(document.toString()),
          plan.target(),
          plan.workloads(),
          plan.quorum(),
          plan.brokers(),
          plan.listeners(),
          plan.entrances(),
          plan.topics(),
          plan.traffic(),
          plan.monitoring(),
          plan.mesh(),
          plan.notes(),
          plan.warnings());
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "Slipway can't read the JSON that it wrote for the specification. Please report this bug.",
          e);
    }
  }
}

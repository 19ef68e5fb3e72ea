package dev.slipway.kubernetes.internal.render.patch;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The fields that no patch of a specification may change. Their values are compared, so it doesn't
 * matter which path an operation names.
 *
 * @param named the kind and the name of the object
 * @param rendered the object before the patch
 * @param variables the environment variables that the specification sets in the object's pods
 */
record ProtectedFields(String named, JsonNode rendered, Set<String> variables) {
  private static final String REMOVE = "remove the operation";
  private static final String OWN_PREFIX = "slipway.dev/";
  private static final Set<String> OWN_LABELS =
      Set.of(InternalLabels.INSTANCE, Labels.COMPONENT, InternalLabels.MANAGED_BY);
  private static final String CONTAINER = "/spec/template/spec/containers/0";

  private static final Rule IDENTITY =
      new Rule("belongs to Kubernetes or identifies the object", REMOVE);
  private static final Rule REPLICAS =
      new Rule("sets the replicas", "set the number of nodes in the specification");
  private static final Rule SELECTOR = new Rule("is a selector", REMOVE);
  private static final Rule CLAIMS =
      new Rule("keeps the data of the nodes", "set the storage in the specification");
  private static final Rule RESTARTS =
      new Rule("Slipway needs to start and restart nodes safely", REMOVE);
  private static final Rule OWN_METADATA =
      new Rule(
          "is a label or an annotation of Slipway",
          "change only labels and annotations of your own, one by one");

  private static final List<Map.Entry<String, Rule>> FIELDS =
      List.of(
          Map.entry("/apiVersion", IDENTITY),
          Map.entry("/kind", IDENTITY),
          Map.entry("/status", IDENTITY),
          Map.entry("/spec/replicas", REPLICAS),
          Map.entry("/spec/ordinals", REPLICAS),
          Map.entry("/spec/selector", SELECTOR),
          Map.entry("/spec/podSelector", SELECTOR),
          Map.entry("/spec/workloadSelector", SELECTOR),
          Map.entry("/spec/volumeClaimTemplates", CLAIMS),
          Map.entry("/spec/persistentVolumeClaimRetentionPolicy", CLAIMS),
          Map.entry("/spec/serviceName", RESTARTS),
          Map.entry("/spec/podManagementPolicy", RESTARTS),
          Map.entry("/spec/updateStrategy", RESTARTS),
          Map.entry(
              CONTAINER + "/name",
              new Rule(
                  "names the main container",
                  "keep the first container, and add others at /spec/template/spec/containers/-")));

  private record Rule(String reason, String fix) {}

  /** Throws if the patched object has another value in one of the fields. */
  void requireUnchanged(JsonNode patched) throws PatchException {
    for (Map.Entry<String, Rule> field : FIELDS) {
      requireSame(patched, field.getKey(), field.getValue());
    }
    requireSameEntries(
        patched, "/metadata", key -> !key.equals("labels") && !key.equals("annotations"), IDENTITY);
    for (String metadata : List.of("/metadata", "/spec/template/metadata")) {
      requireSameEntries(patched, metadata + "/labels", this::isOwnLabel, OWN_METADATA);
      requireSameEntries(
          patched, metadata + "/annotations", key -> key.startsWith(OWN_PREFIX), OWN_METADATA);
    }
    for (JsonNode claim : rendered.at("/spec/volumeClaimTemplates")) {
      requireSameElements(patched, "/volumeMounts", claim.at("/metadata/name").asText(), CLAIMS);
    }
    // The stored specification refers to the values of these variables.
    for (String variable : new TreeSet<>(variables)) {
      requireSameElements(
          patched,
          "/env",
          variable,
          new Rule("the specification sets", "change the variable in the specification"));
    }
  }

  private boolean isOwnLabel(String key) {
    return key.startsWith(OWN_PREFIX)
        || OWN_LABELS.contains(key)
        || rendered.at("/spec/selector/matchLabels").has(key);
  }

  private void requireSame(JsonNode patched, String field, Rule rule) throws PatchException {
    if (!rendered.at(field).equals(patched.at(field))) {
      throw refusal(field, rule);
    }
  }

  private void requireSameEntries(
      JsonNode patched, String map, Predicate<String> isProtected, Rule rule)
      throws PatchException {
    Set<String> keys = new TreeSet<>();
    Stream.of(rendered, patched)
        .flatMap(object -> object.at(map).properties().stream())
        .map(Map.Entry::getKey)
        .filter(isProtected)
        .forEach(keys::add);
    for (String key : keys) {
      requireSame(patched, JsonPointer.compile(map).appendProperty(key).toString(), rule);
    }
  }

  private void requireSameElements(JsonNode patched, String list, String name, Rule rule)
      throws PatchException {
    if (!elements(rendered, list, name).equals(elements(patched, list, name))) {
      throw refusal(name + " in " + CONTAINER + list, rule);
    }
  }

  private static List<JsonNode> elements(JsonNode object, String list, String name) {
    List<JsonNode> elements = new ArrayList<>();
    object.at(CONTAINER + list).forEach(elements::add);
    elements.removeIf(element -> !element.path("name").asText().equals(name));
    return elements;
  }

  private PatchException refusal(String field, Rule rule) {
    return new PatchException(
        "The operation changes %s of %s. A patch can't change this field, which %s."
            .formatted(PrintableText.of(field), named, rule.reason),
        rule.fix);
  }
}

package dev.slipway.it.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.kubernetes.manifest.Manifests;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Decides connections as a network plug-in does, only from the JSON of the rendered objects. */
final class NetworkPolicyEvaluator {
  private final List<JsonNode> objects;

  NetworkPolicyEvaluator(Manifests manifests) {
    KubernetesSerialization json = ManifestCase.providers().serialization();
    this.objects =
        manifests.objects().stream()
            .map(object -> json.convertValue(object, JsonNode.class))
            .toList();
  }

  /** A pod, or without a namespace a client outside the Kubernetes cluster. */
  record Peer(
      String name,
      String namespace,
      Map<String, String> namespaceLabels,
      Map<String, String> labels,
      List<Integer> ports) {
    static final Peer EXTERNAL = new Peer("external", "", Map.of(), Map.of(), List.of());

    static Peer pod(String namespace, Map<String, String> labels) {
      return new Peer("pod", namespace, Map.of(), labels, List.of());
    }
  }

  /** Returns a pod of each workload, with the name of the workload. */
  List<Peer> pods() {
    return objects.stream()
        .filter(object -> object.at("/spec/template").isObject())
        .map(workload ->
            new Peer(
                workload.at("/metadata/name").asText(),
                workload.at("/metadata/namespace").asText(),
                Map.of(),
                texts(workload.at("/spec/template/metadata/labels")),
                workload.at("/spec/template/spec/containers").findValues("containerPort").stream()
                    .map(JsonNode::asInt)
                    .toList()))
        .toList();
  }

  Peer pod(String workload) {
    return pods().stream().filter(pod -> pod.name().equals(workload)).findFirst().orElseThrow();
  }

  boolean allows(Peer from, Peer to, int port) {
    List<JsonNode> policies =
        objects.stream()
            .filter(object -> object.path("kind").asText().equals("NetworkPolicy"))
            .filter(policy -> policy.at("/metadata/namespace").asText().equals(to.namespace()))
            .map(policy -> policy.path("spec"))
            .filter(policy -> matches(policy.path("podSelector"), to.labels()))
            .toList();
    if (policies.stream()
        .anyMatch(policy -> !policy.path("policyTypes").toString().equals("[\"Ingress\"]"))) {
      throw new AssertionError("a policy is not for ingress only: " + policies);
    }
    return policies.isEmpty()
        || policies.stream()
            .flatMap(policy -> items(policy.path("ingress")))
            .anyMatch(rule ->
                anyOrNone(
                        rule.path("ports"),
                        one ->
                            one.path("protocol").asText("TCP").equals("TCP")
                                && one.path("port").asInt() == port)
                    && anyOrNone(
                        rule.path("from"), source -> selects(source, from, to.namespace())));
  }

  private static boolean selects(JsonNode source, Peer from, String namespaceOfPolicy) {
    if (source.has("ipBlock")) {
      return !source.at("/ipBlock/cidr").asText().startsWith("169.254.");
    }
    Map<String, String> ofNamespace = new HashMap<>(from.namespaceLabels());
    ofNamespace.put("kubernetes.io/metadata.name", from.namespace());
    return !from.namespace().isEmpty()
        && (source.has("namespaceSelector")
            ? matches(source.path("namespaceSelector"), ofNamespace)
            : from.namespace().equals(namespaceOfPolicy))
        && matches(source.path("podSelector"), from.labels());
  }

  private static boolean matches(JsonNode selector, Map<String, String> labels) {
    if (selector.has("matchExpressions")) {
      throw new AssertionError("expressions are not evaluated: " + selector);
    }
    return labels.entrySet().containsAll(texts(selector.path("matchLabels")).entrySet());
  }

  /** An empty or missing list of a rule matches everything. */
  private static boolean anyOrNone(JsonNode list, Predicate<JsonNode> test) {
    return list.isEmpty() || items(list).anyMatch(test);
  }

  private static Stream<JsonNode> items(JsonNode list) {
    return StreamSupport.stream(list.spliterator(), false);
  }

  private static Map<String, String> texts(JsonNode object) {
    return object.properties().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().asText()));
  }
}

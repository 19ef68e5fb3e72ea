package dev.slipway.kubernetes.internal.render;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.VariableExpansion;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Replaces the secrets of a specification by references, and references by secrets. */
final class SecretReferences {
  // The values of these fields are not secret: they are readable on the rendered objects.
  private static final Set<String> PUBLIC =
      Set.of(
          "labels",
          "annotations",
          "claimAnnotations",
          "brokerAnnotations",
          "bootstrapAnnotations",
          "logLevels",
          "nodeSelector",
          "patches");

  private SecretReferences() {}

  /**
   * Replaces every secret setting, every environment variable, and every other text whose name
   * indicates a secret.
   */
  static void put(JsonNode spec, RenderContext context, List<Workload> workloads) {
    for (Workload workload : workloads) {
      JsonNode node =
          workload.role() == NodeRole.CONTROLLER && spec.has("migration")
              ? spec.at("/migration/controllers")
              : spec.path(workload.role() == NodeRole.BROKER ? "kafka" : "quorum");
      String namespace = context.namespace(workload.role());
      NodeContainer container = NodeContainer.of(workload, context);
      replace(
          node.path("settings"),
          Secrets::isSecret,
          setting ->
              new SecretReference.OfSetting(
                  namespace, workload.name(), ConfigObjects.firstFile(workload), setting));
      replace(
          node.path("pod").path("environment"),
          variable -> true,
          variable ->
              new SecretReference.OfVariable(
                  namespace,
                  workload.name(),
                  variable,
                  container.ownText(variable),
                  isEscaped(workload.pod().environment().getOrDefault(variable, ""))));
    }
    // The security of a cluster has only the names of Secrets, and their keys.
    putRest(spec, spec.path("security"));
  }

  private static boolean isEscaped(String value) {
    return !VariableExpansion.escape(value).equals(value);
  }

  private static void putRest(JsonNode node, JsonNode skipped) {
    if (node.equals(skipped) || SecretReference.of(node).isPresent()) {
      return;
    }
    replace(node, Secrets::isSecret, name -> new SecretReference.Nowhere());
    node.properties().stream()
        .filter(property -> !PUBLIC.contains(property.getKey()))
        .forEach(property -> putRest(property.getValue(), skipped));
    if (node.isArray()) {
      node.forEach(element -> putRest(element, skipped));
    }
  }

  private static void replace(
      JsonNode node, Predicate<String> which, Function<String, SecretReference> by) {
    node.properties().stream()
        .filter(property -> property.getValue().isTextual() && which.test(property.getKey()))
        .forEach(property -> property.setValue(by.apply(property.getKey()).json()));
  }

  /** Replaces references by their values, or by a mask if the account may not read them. */
  static void resolve(JsonNode node, SecretSource source) {
    if (node instanceof ObjectNode object) {
      object
          .properties()
          .forEach(property ->
              SecretReference.of(property.getValue())
                  .ifPresent(reference ->
                      property.setValue(
                          TextNode.valueOf(reference.value(source).orElse(Secrets.MASK)))));
    }
    node.forEach(child -> resolve(child, source));
  }
}

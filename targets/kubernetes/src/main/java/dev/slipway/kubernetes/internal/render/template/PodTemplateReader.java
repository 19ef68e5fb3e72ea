package dev.slipway.kubernetes.internal.render.template;

import dev.slipway.core.internal.layout.NodeSelection;
import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.Cpu;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.MountSpec;
import dev.slipway.core.model.NodeRequirement;
import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.core.model.Toleration;
import dev.slipway.core.model.VariableSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads the options of pods from the fields of a pod template, which StatefulSets and Strimzi's
 * resources have in common. Fields that a specification lacks stay {@linkplain ResourceField#unread
 * unread}.
 *
 * @param metadata the field with the labels and annotations
 * @param pod the field with the affinity, the volumes and the other options of the pod
 * @param labels all labels that the pods have
 */
public record PodTemplateReader(
    ResourceField metadata, ResourceField pod, Map<String, String> labels) {
  /** Reads the requests and limits of a container. */
  public static ResourcesSpec.Builder resources(ResourceField resources) {
    ResourcesSpec.Builder builder = ResourcesSpec.builder();
    Optional<Long> limit = amount(resources.get("limits", "memory"), 0);
    limit.map(DataSize::new).ifPresent(builder::memory);
    amount(resources.get("requests", "memory"), 0)
        .filter(request -> !limit.equals(Optional.of(request)))
        .map(DataSize::new)
        .ifPresent(builder::memoryRequest);
    amount(resources.get("requests", "cpu"), 3)
        .map(millis -> new Cpu(millis.intValue()))
        .ifPresent(builder::cpu);
    amount(resources.get("limits", "cpu"), 3)
        .map(millis -> new Cpu(millis.intValue()))
        .ifPresent(builder::cpuLimit);
    return builder;
  }

  /** Returns a quantity with so many further digits; empty if it is zero, which means none. */
  private static Optional<Long> amount(ResourceField quantity, int digits) {
    return quantity
        .as(text -> {
          if (!text.matches("[.\\d]{1,20}([KMGTPE]i|[mkMGTPE]|[eE][-+]?\\d{1,2})?")) {
            throw quantity.invalid("a quantity, such as 2Gi or 500m");
          }
          return new Quantity(text).getNumericalAmount().movePointRight(digits).longValue();
        })
        .filter(amount -> amount > 0);
  }

  /** Reads the options of the pod, and the variables and mounts of one container. */
  public PodSpec.Builder options(ResourceField container) {
    PodSpec.Builder builder = PodSpec.builder();
    metadata.get("labels").entries().forEach((key, value) -> builder.label(key, value.required()));
    metadata
        .get("annotations")
        .entries()
        .forEach((key, value) -> builder.annotation(key, value.required()));
    pod.get("imagePullSecrets")
        .items()
        .forEach(secret -> secret.get("name").text().ifPresent(builder::imagePullSecret));
    pod.get("priorityClassName")
        .text()
        .filter(name -> !name.isEmpty())
        .ifPresent(builder::priorityClass);
    pod.get("terminationGracePeriodSeconds")
        .number(0)
        .map(seconds -> Duration.ofSeconds(Math.max(1, seconds)))
        .ifPresent(builder::gracePeriod);
    Map<String, ResourceField> variables = new LinkedHashMap<>();
    // The last variable of a name applies.
    container
        .get("env")
        .items()
        .forEach(variable -> variables.put(variable.get("name").peek().orElse(""), variable));
    variables.values().forEach(variable -> variable(variable, builder));
    for (ResourceField mount : container.get("volumeMounts").items()) {
      pod.get("volumes").items().stream()
          .filter(volume -> volume.get("name").peek().equals(mount.get("name").peek()))
          .findFirst()
          .flatMap(volume -> mount(volume, mount))
          .ifPresent(builder::mount);
    }
    return builder;
  }

  private static void variable(ResourceField variable, PodSpec.Builder builder) {
    if (!variable.get("valueFrom").exists()
        && !variable.get("value").peek().orElse("").replace("$$", "").contains("$(")) {
      builder.environment(
          variable.get("name").required(),
          variable.get("value").text().orElse("").replace("$$", "$"));
    }
    for (VariableSpec.Kind kind : VariableSpec.Kind.values()) {
      ResourceField source =
          variable.get(
              "valueFrom", kind == VariableSpec.Kind.SECRET ? "secretKeyRef" : "configMapKeyRef");
      if (source.exists()) {
        builder.variable(
            new VariableSpec(
                variable.get("name").required(),
                kind,
                source.get("name").required(),
                source.get("key").required()));
      }
    }
  }

  private static Optional<MountSpec> mount(ResourceField volume, ResourceField mount) {
    return Map.of(
            MountSpec.Kind.SECRET,
            volume.get("secret", "secretName"),
            MountSpec.Kind.CONFIG_MAP,
            volume.get("configMap", "name"),
            MountSpec.Kind.CLAIM,
            volume.get("persistentVolumeClaim", "claimName"),
            MountSpec.Kind.IMAGE,
            volume.get("image", "reference"))
        .entrySet()
        .stream()
        .filter(source -> source.getValue().exists())
        .findAny()
        .map(source -> {
          Stream.of(volume.get("name"), mount.get("name")).forEach(ResourceField::skip);
          Stream.of(volume.get("persistentVolumeClaim", "readOnly"), mount.get("readOnly"))
              .forEach(field -> field.consume("true"));
          return new MountSpec(
              mount.get("mountPath").required(),
              source.getKey(),
              source.getValue().required(),
              false);
        });
  }

  /** Reads the rules by which the pods are scheduled. */
  public PlacementSpec placement() {
    PlacementSpec.Builder builder = PlacementSpec.builder().antiAffinity(antiAffinity());
    Map<String, String> selector = new TreeMap<>();
    pod.get("nodeSelector").entries().forEach((key, value) -> selector.put(key, value.required()));
    List<ResourceField> terms =
        pod.get(
                "affinity",
                "nodeAffinity",
                "requiredDuringSchedulingIgnoredDuringExecution",
                "nodeSelectorTerms")
            .items();
    // Several terms are alternatives, which a specification lacks.
    for (ResourceField expression :
        terms.size() == 1
            ? terms.get(0).get("matchExpressions").items()
            : List.<ResourceField>of()) {
      requirement(expression)
          .ifPresent(requirement -> {
            expression.skip();
            boolean isLabel =
                requirement.operator() == NodeRequirement.Operator.IN
                    && requirement.values().size() == 1;
            if (!isLabel
                || selector.putIfAbsent(requirement.key(), requirement.values().get(0)) != null) {
              builder.nodeAffinity(requirement);
            }
          });
    }
    selector.forEach(builder::nodeSelector);
    for (ResourceField toleration : pod.get("tolerations").items()) {
      if (!toleration.get("key").peek().orElse("").isEmpty()) {
        toleration.get("operator").consume("Equal");
        Optional<String> value =
            toleration.get("operator").consume("Exists")
                ? Optional.empty()
                : Optional.of(toleration.get("value").text().orElse(""));
        builder.toleration(
            new Toleration(
                toleration.get("key").required(),
                value,
                toleration.get("effect").text().filter(effect -> !effect.isEmpty())));
      }
    }
    for (ResourceField spread : pod.get("topologySpreadConstraints").items()) {
      if (spread.get("whenUnsatisfiable").is("DoNotSchedule")
          && spread.get("maxSkew").is("1")
          && selectsThesePods(spread)) {
        Stream.of("whenUnsatisfiable", "maxSkew", "labelSelector")
            .forEach(key -> spread.get(key).skip());
        return builder
            .spread(
                new SpreadSpec(
                    spread.get("topologyKey").required(),
                    spread.get("minDomains").number(1).orElse(1)))
            .build();
      }
    }
    return builder.build();
  }

  private static Optional<NodeRequirement> requirement(ResourceField expression) {
    List<String> values =
        expression.get("values").items().stream().flatMap(value -> value.peek().stream()).toList();
    return Stream.of(NodeRequirement.Operator.values())
        .filter(operator -> expression.get("operator").is(NodeSelection.word(operator)))
        .findAny()
        .map(operator ->
            expression.guarded(() ->
                new NodeRequirement(expression.get("key").peek().orElse(""), operator, values)));
  }

  /** Returns the rule between these pods. One for zones also keeps them on different hosts. */
  private AntiAffinity antiAffinity() {
    AntiAffinity found = AntiAffinity.NONE;
    ResourceField rules = pod.get("affinity", "podAntiAffinity");
    Map<ResourceField, ResourceField> terms = new LinkedHashMap<>();
    rules
        .get("preferredDuringSchedulingIgnoredDuringExecution")
        .items()
        .forEach(weighted -> terms.put(weighted, weighted.get("podAffinityTerm")));
    rules
        .get("requiredDuringSchedulingIgnoredDuringExecution")
        .items()
        .forEach(term -> terms.put(term, term));
    for (Map.Entry<ResourceField, ResourceField> rule : terms.entrySet()) {
      if (selectsThesePods(rule.getValue())) {
        found =
            rule.getKey().get("podAffinityTerm").exists()
                ? AntiAffinity.PREFERRED
                : AntiAffinity.REQUIRED;
        if (rule.getValue().get("topologyKey").is(PodTemplates.HOSTNAME)) {
          rule.getKey().skip();
        }
      }
    }
    return found;
  }

  /** Returns the required rules of the template's anti-affinity that match the labels. */
  public List<ResourceField> requiredAntiAffinity() {
    return pod
        .get("affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution")
        .items()
        .stream()
        .filter(this::selectsThesePods)
        .toList();
  }

  private boolean selectsThesePods(ResourceField term) {
    ResourceField selector = term.get("labelSelector");
    return selector.exists()
        && !term.get("namespaceSelector").exists()
        && selector.get("matchLabels").entries().entrySet().stream()
            .allMatch(label -> label.getValue().is(labels.getOrDefault(label.getKey(), "")))
        && selector.get("matchExpressions").items().stream()
            .allMatch(expression ->
                requirement(expression)
                    .filter(requirement ->
                        NodeSelection.matches(
                            PlacementSpec.builder().nodeAffinity(requirement).build(), labels))
                    .isPresent());
  }
}

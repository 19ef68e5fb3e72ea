package dev.slipway.strimzi;

import dev.slipway.core.internal.layout.NodeSelection;
import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.Cpu;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.MountSpec;
import dev.slipway.core.model.NodeRequirement;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.Toleration;
import dev.slipway.core.model.VariableSpec;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the options of nodes from a pool, from {@code spec.kafka} or from {@code spec.zookeeper}.
 */
final class NodeOptionsReader {
  private static final Pattern HEAP = Pattern.compile("(\\d+)([kmg]?)", Pattern.CASE_INSENSITIVE);

  private NodeOptionsReader() {}

  /**
   * Sets the options of a builder.
   *
   * @param inherited the field whose options apply if the nodes have none
   */
  static void read(
      Field nodes,
      Field inherited,
      String container,
      NodeSpec.Builder<?> builder,
      OptionalInt firstId) {
    Function<String, Field> option = key -> nodes.get(key).or(inherited.get(key));
    Function<String, Field> template =
        key -> nodes.get("template", key).or(inherited.get("template", key));
    Field pod = template.apply("pod");
    builder.storage(storage(option.apply("storage")));
    builder.resources(resources(option.apply("resources"), option.apply("jvmOptions")));
    builder.placement(placement(pod));
    PodSpec.Builder options = pod(pod, template.apply(container));
    LayoutSpec.Builder layout = LayoutSpec.builder();
    firstId.ifPresent(layout::firstId);
    Field user = pod.get("securityContext");
    if (!user.get("runAsUser").peek().equals(Optional.of("0"))) {
      user.get("runAsUser")
          .number(1)
          .ifPresent(
              id -> {
                layout.userId(id);
                Stream.of("runAsGroup", "fsGroup").forEach(key -> user.get(key).is(id.toString()));
              });
    }
    user.get("runAsGroup")
        .peek()
        .filter(
            group ->
                !user.get("runAsUser").peek().equals(Optional.of(group))
                    && user.get("fsGroup").is(group))
        .flatMap(group -> user.get("runAsGroup").number(0))
        .ifPresent(options::groupId);
    builder.layout(layout.build());
    template
        .apply("persistentVolumeClaim")
        .get("metadata", "annotations")
        .entries()
        .forEach(
            (key, annotation) -> {
              if (key.startsWith("slipway.dev/")) {
                annotation.skip();
              } else {
                options.claimAnnotation(key, annotation.required());
              }
            });
    builder.pod(options.build());
  }

  private static StorageSpec storage(Field storage) {
    Field volume = storage;
    if (storage.get("type").is("jbod")) {
      List<Field> volumes = storage.get("volumes").items();
      if (volumes.isEmpty()) {
        throw storage.get("volumes").invalid("at least one volume");
      }
      volume = volumes.get(0);
      volumes.stream().skip(1).forEach(further -> further.omit("nodes have one volume"));
    }
    volume.get("id").skip();
    volume.get("kraftMetadata").skip();
    if (volume.get("type").is("ephemeral")) {
      return StorageSpec.ephemeral();
    }
    if (!volume.get("type").is("persistent-claim")) {
      throw volume.get("type").invalid("ephemeral, persistent-claim or jbod");
    }
    volume.get("deleteClaim").is("false");
    Field size = volume.get("size");
    return new StorageSpec.Persistent(
        size.as(DataSize::of).orElseThrow(() -> size.invalid("a size, such as 100Gi")),
        volume.get("class").text());
  }

  private static ResourcesSpec resources(Field resources, Field jvm) {
    ResourcesSpec.Builder builder = ResourcesSpec.builder();
    jvm.get("-Xmx").as(NodeOptionsReader::heap).ifPresent(builder::heap);
    jvm.get("-Xmx").peek().ifPresent(jvm.get("-Xms")::is);
    Optional<DataSize> limit = resources.get("limits", "memory").as(DataSize::of);
    limit.ifPresent(builder::memory);
    resources
        .get("requests", "memory")
        .as(DataSize::of)
        .filter(request -> !limit.equals(Optional.of(request)))
        .ifPresent(builder::memoryRequest);
    resources.get("requests", "cpu").as(Cpu::of).ifPresent(builder::cpu);
    resources.get("limits", "cpu").as(Cpu::of).ifPresent(builder::cpuLimit);
    return builder.build();
  }

  private static DataSize heap(String text) {
    Matcher size = HEAP.matcher(text);
    return DataSize.of(
        !size.matches() || size.group(2).isEmpty()
            ? text
            : size.group(1) + size.group(2).toUpperCase(Locale.ROOT) + "i");
  }

  private static PodSpec.Builder pod(Field pod, Field container) {
    PodSpec.Builder builder = PodSpec.builder();
    pod.get("metadata", "labels")
        .entries()
        .forEach((key, value) -> builder.label(key, value.required()));
    pod.get("metadata", "annotations")
        .entries()
        .forEach((key, value) -> builder.annotation(key, value.required()));
    pod.get("imagePullSecrets")
        .items()
        .forEach(secret -> builder.imagePullSecret(secret.get("name").required()));
    for (Field variable : container.get("env").items()) {
      Optional<String> value =
          variable.get("value").peek().filter(text -> !text.replace("$$", "").contains("$("));
      if (value.isPresent()) {
        builder.environment(
            variable.get("name").required(), variable.get("value").required().replace("$$", "$"));
      }
      for (VariableSpec.Kind kind : VariableSpec.Kind.values()) {
        Field source =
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
    pod.get("priorityClassName").text().ifPresent(builder::priorityClass);
    pod.get("terminationGracePeriodSeconds")
        .number(0)
        .map(seconds -> Duration.ofSeconds(Math.max(1, seconds)))
        .ifPresent(builder::gracePeriod);
    for (Field mount : container.get("volumeMounts").items()) {
      pod.get("volumes").items().stream()
          .filter(volume -> volume.get("name").peek().equals(mount.get("name").peek()))
          .findFirst()
          .flatMap(volume -> mount(volume, mount))
          .ifPresent(builder::mount);
    }
    return builder;
  }

  private static Optional<MountSpec> mount(Field volume, Field mount) {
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
        .map(
            source -> {
              Stream.of(volume.get("name"), mount.get("name")).forEach(Field::skip);
              Stream.of(volume.get("persistentVolumeClaim", "readOnly"), mount.get("readOnly"))
                  .forEach(field -> field.is("true"));
              return new MountSpec(
                  mount.get("mountPath").required(),
                  source.getKey(),
                  source.getValue().required(),
                  false);
            });
  }

  private static PlacementSpec placement(Field pod) {
    PlacementSpec.Builder builder =
        PlacementSpec.builder().antiAffinity(antiAffinity(pod.get("affinity", "podAntiAffinity")));
    List<Field> terms =
        pod.get(
                "affinity",
                "nodeAffinity",
                "requiredDuringSchedulingIgnoredDuringExecution",
                "nodeSelectorTerms")
            .items();
    for (Field expression :
        terms.size() == 1 ? terms.get(0).get("matchExpressions").items() : List.<Field>of()) {
      List<Field> values = expression.get("values").items();
      if (values.size() == 1 && expression.get("operator").is("In")) {
        builder.nodeSelector(expression.get("key").required(), values.get(0).required());
      } else {
        Stream.of(NodeRequirement.Operator.values())
            .filter(operator -> expression.get("operator").is(NodeSelection.word(operator)))
            .findAny()
            .ifPresent(
                operator ->
                    builder.nodeAffinity(
                        expression.guarded(
                            () ->
                                new NodeRequirement(
                                    expression.get("key").required(),
                                    operator,
                                    values.stream().map(Field::required).toList()))));
      }
    }
    for (Field toleration : pod.get("tolerations").items()) {
      if (toleration.get("key").peek().filter(key -> !key.isEmpty()).isPresent()) {
        Optional<String> value =
            toleration.get("operator").text().equals(Optional.of("Exists"))
                ? Optional.empty()
                : Optional.of(toleration.get("value").text().orElse(""));
        builder.toleration(
            new Toleration(
                toleration.get("key").required(),
                value,
                toleration.get("effect").text().filter(effect -> !effect.isEmpty())));
      }
    }
    pod.get("topologySpreadConstraints").items().stream()
        .filter(spread -> spread.get("whenUnsatisfiable").is("DoNotSchedule"))
        .findFirst()
        .ifPresent(
            spread -> {
              spread.get("maxSkew").is("1");
              spread.get("labelSelector").skip();
              builder.spread(
                  new SpreadSpec(
                      spread.get("topologyKey").required(),
                      spread.get("minDomains").number(1).orElse(1)));
            });
    return builder.build();
  }

  private static AntiAffinity antiAffinity(Field rules) {
    for (Field term : rules.get("requiredDuringSchedulingIgnoredDuringExecution").items()) {
      if (separatesNodes(term)) {
        term.skip();
        return AntiAffinity.REQUIRED;
      }
    }
    for (Field weighted : rules.get("preferredDuringSchedulingIgnoredDuringExecution").items()) {
      if (separatesNodes(weighted.get("podAffinityTerm"))) {
        weighted.skip();
        return AntiAffinity.PREFERRED;
      }
    }
    return AntiAffinity.NONE;
  }

  /**
   * Checks whether a term keeps Strimzi's pods, and not those of other programs, on different
   * Kubernetes nodes.
   */
  private static boolean separatesNodes(Field term) {
    Field selector = term.get("labelSelector");
    return term.get("topologyKey").peek().equals(Optional.of(NodeRenderer.HOSTNAME))
        && Stream.concat(
                selector.get("matchLabels").entries().keySet().stream(),
                selector.get("matchExpressions").items().stream()
                    .flatMap(expression -> expression.get("key").peek().stream()))
            .anyMatch(key -> key.startsWith("strimzi.io/"));
  }
}

package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.kubernetes.internal.render.template.PodTemplateReader;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import java.util.HashMap;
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
 *
 * @param place the place of the nodes in the specification
 */
record NodeOptionsReader(String place, SettingsReader settings) {
  private static final Pattern HEAP = Pattern.compile("(\\d+)([kmg]?)", Pattern.CASE_INSENSITIVE);

  /**
   * Sets the options of a builder.
   *
   * @param pools the fields of all nodes of the role, of which the first gives the options
   * @param inherited the field whose options apply if the nodes have none
   * @param labels the labels that the operator gives to the pods
   */
  void read(
      List<ResourceField> pools,
      ResourceField inherited,
      String container,
      Map<String, String> labels,
      NodeSpec.Builder<?> builder,
      OptionalInt firstId) {
    ResourceField nodes = pools.get(0);
    Function<String, ResourceField> option = key -> nodes.get(key).or(inherited.get(key));
    Function<String, ResourceField> template =
        key -> nodes.get("template", key).or(inherited.get("template", key));
    ResourceField pod = template.apply("pod");
    StorageReader.read(
            pools.stream().map(pool -> pool.get("storage").or(inherited.get("storage"))).toList())
        .ifPresent(builder::storage);
    builder.resources(resources(option.apply("resources"), option.apply("jvmOptions")));
    Map<String, String> all = new HashMap<>(labels);
    pod.get("metadata", "labels").entries().forEach((key, value) -> all.put(key, value.required()));
    PodTemplateReader reader = new PodTemplateReader(pod.get("metadata"), pod, all);
    builder.placement(pod.guarded(reader::placement));
    PodSpec.Builder options = pod.guarded(() -> reader.options(template.apply(container)));
    LayoutSpec.Builder layout = LayoutSpec.builder();
    firstId.ifPresent(layout::firstId);
    ResourceField user = pod.get("securityContext");
    if (!user.get("runAsUser").peek().equals(Optional.of("0"))) {
      user.get("runAsUser")
          .number(1)
          .ifPresent(id -> {
            layout.userId(id);
            Stream.of("runAsGroup", "fsGroup").forEach(key -> user.get(key).consume(id.toString()));
          });
    }
    user.get("runAsGroup")
        .peek()
        .filter(group ->
            !user.get("runAsUser").peek().equals(Optional.of(group))
                && user.get("fsGroup").consume(group))
        .flatMap(group -> user.get("runAsGroup").number(0))
        .ifPresent(options::groupId);
    builder.layout(layout.build());
    template
        .apply("persistentVolumeClaim")
        .get("metadata", "annotations")
        .entries()
        .forEach((key, annotation) -> {
          if (key.startsWith("slipway.dev/")) {
            annotation.skip();
          } else {
            options.claimAnnotation(key, annotation.required());
          }
        });
    builder.pod(options.build());
  }

  private ResourcesSpec resources(ResourceField resources, ResourceField jvm) {
    ResourcesSpec.Builder builder = PodTemplateReader.resources(resources);
    jvm.get("-Xmx")
        .as(NodeOptionsReader::heap)
        .flatMap(heap -> settings.heap(place, jvm.get("-Xmx"), heap))
        .ifPresent(builder::heap);
    jvm.get("-Xmx").peek().ifPresent(jvm.get("-Xms")::consume);
    return builder.build();
  }

  private static DataSize heap(String text) {
    Matcher size = HEAP.matcher(text);
    return DataSize.of(
        !size.matches() || size.group(2).isEmpty()
            ? text
            : size.group(1) + size.group(2).toUpperCase(Locale.ROOT) + "i");
  }
}

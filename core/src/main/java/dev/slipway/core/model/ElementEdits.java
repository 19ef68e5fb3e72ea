package dev.slipway.core.model;

import dev.slipway.core.internal.builder.SpecAttribute;
import dev.slipway.core.internal.text.PrintableText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/** Changes or removes one topic or user of a specification. Repeating an edit has no effect. */
final class ElementEdits {
  private ElementEdits() {}

  static ClusterSpec editTopic(
      ClusterSpec spec, String name, Consumer<? super TopicSpec.Builder> change) {
    TopicSpec added = TopicSpec.of(name);
    TopicSpec.Builder builder =
        spec.kafka().topics().stream()
            .filter(topic -> topic.name().equals(added.name()))
            .findFirst()
            .orElse(added)
            .toBuilder();
    change.accept(builder);
    TopicSpec changed = builder.build();
    requireSameName("Topic", added.name(), changed.name());
    return spec.toBuilder().kafka(kafka -> kafka.topic(changed)).build();
  }

  static ClusterSpec withoutTopic(ClusterSpec spec, String name) {
    String removed = TopicSpec.of(name).name();
    List<TopicSpec> others =
        spec.kafka().topics().stream().filter(topic -> !topic.name().equals(removed)).toList();
    return spec.toBuilder()
        .kafka(
            (KafkaSpec) SpecAttribute.replaced(spec.kafka(), KafkaSpec.builder(), "topics", others))
        .build();
  }

  static ClusterSpec withoutPatch(ClusterSpec spec, String kind, String name) {
    List<PatchSpec> others =
        spec.patches().stream()
            .filter(patch -> !(patch.kind().equals(kind) && patch.name().equals(name)))
            .toList();
    return (ClusterSpec) SpecAttribute.replaced(spec, ClusterSpec.builder(), "patches", others);
  }

  static ClusterSpec editUser(
      ClusterSpec spec, String name, Consumer<? super UserSpec.Builder> change) {
    UserSpec added = UserSpec.builder().name(name).build();
    SecuritySpec security =
        spec.security()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "Cluster '%s' isn't secured, so it can't have the user %s.\n  fix: secure the cluster first, with secured()"
                        .formatted(spec.name(), PrintableText.of(name))));
    UserSpec.Builder builder =
        security.users().stream()
            .filter(user -> user.name().equals(added.name()))
            .findFirst()
            .orElse(added)
            .toBuilder();
    change.accept(builder);
    UserSpec changed = withoutDuplicates(builder.build());
    requireSameName("User", added.name(), changed.name());
    return spec.toBuilder().security(security.toBuilder().user(changed).build()).build();
  }

  static ClusterSpec withoutUser(ClusterSpec spec, String name) {
    if (spec.security().isEmpty()) {
      return spec;
    }
    String removed = UserSpec.builder().name(name).build().name();
    SecuritySpec security = spec.security().get();
    List<UserSpec> others =
        security.users().stream().filter(user -> !user.name().equals(removed)).toList();
    return spec.toBuilder()
        .security(
            (SecuritySpec)
                SpecAttribute.replaced(security, SecuritySpec.builder(), "users", others))
        .build();
  }

  private static UserSpec withoutDuplicates(UserSpec user) {
    Map<String, Object> attributes = new LinkedHashMap<>();
    for (SpecAttribute attribute : SpecAttribute.of(user)) {
      Object content = attribute.read(user);
      attributes.put(
          attribute.name(),
          content instanceof List<?> list ? list.stream().distinct().toList() : content);
    }
    return (UserSpec) SpecAttribute.build(UserSpec.builder(), attributes);
  }

  private static void requireSameName(String kind, String before, String after) {
    if (!before.equals(after)) {
      throw new IllegalArgumentException(
          ("%s %s can't be renamed to %s.\n  fix: keep the name, or declare a separate"
                  + " %s with the new name; nothing is copied to it")
              .formatted(
                  kind,
                  PrintableText.of(before),
                  PrintableText.of(after),
                  kind.toLowerCase(Locale.ROOT)));
    }
  }
}

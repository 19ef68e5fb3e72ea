package dev.slipway.kubernetes.internal.step.apply;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Reason;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeValue;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import dev.slipway.kubernetes.internal.change.json.JsonLeaves;
import dev.slipway.kubernetes.internal.render.image.LiveSettings;
import dev.slipway.kubernetes.internal.render.image.NodeAgent;
import dev.slipway.kubernetes.internal.render.image.PatchRecord;
import dev.slipway.kubernetes.internal.render.image.SecretData;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.render.library.JsonTrees;
import dev.slipway.kubernetes.internal.render.origin.StateVersion;
import dev.slipway.kubernetes.internal.step.planning.ClusterMetadata;
import dev.slipway.kubernetes.internal.step.planning.InitialMetadata;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the fields in which a manifest differs from the existing object, with both values and
 * without secrets.
 *
 * @param admitted the results of dry runs of manifests. A field that keeps its value there doesn't
 *     change, since an admission policy has set it.
 */
public record ChangedFields(KubernetesSerialization serialization, List<HasMetadata> admitted) {

  private static final ObjectReader KEYS = new ObjectMapper().reader();

  /** The annotations with digests and records that follow from other fields. */
  private static final Set<String> DERIVED_ANNOTATIONS =
      Set.of(
          Ownership.APPLIED,
          InternalLabels.CONFIG_HASH,
          InternalLabels.NODE_HASHES,
          InternalLabels.DYNAMIC_SETTINGS,
          LiveSettings.ANNOTATION,
          InternalLabels.COPIES,
          PodPlacement.BOTH,
          ClusterMetadata.KEYS,
          PatchRecord.ANNOTATION,
          StateVersion.ANNOTATION);

  /** The fields that the API server adds to claim templates. */
  private static final Set<String> CLAIM_DEFAULTS =
      Set.of("phase", "volumeMode", "creationTimestamp");

  /** The maps whose values are quantities. */
  private static final Set<String> QUANTITIES = Set.of("requests", "limits", "overhead");

  private static final Set<String> STATE_FILES =
      Set.of("spec.json", "spec.json.gz", "plan.json", "plan.json.gz");

  ObjectChange of(HasMetadata wanted, HasMetadata there) {
    List<Cause> causes =
        Stream.<Cause>concat(
                hasBothPlacements(there)
                    ? Stream.of(ChangeReason.LEFT_PLACEMENTS_IN_TEMPLATE.of())
                    : Stream.empty(),
                fields(wanted, there).stream().flatMap(field -> causes(wanted, field)))
            .distinct()
            .toList();
    if (causes.isEmpty()) {
      boolean hasPods = wanted instanceof StatefulSet || wanted instanceof Deployment;
      return ObjectChange.of(wanted, hasPods ? Reason.OTHER_CONFIGURATION : Reason.OTHER_RENDERING);
    }
    return ObjectChange.of(wanted, Reason.DIFFERS, causes);
  }

  /**
   * Returns the fields in which the pod templates of two StatefulSets differ, without their path.
   */
  public List<ValueChange> ofTemplate(StatefulSet wanted, StatefulSet there) {
    return fields(wanted, there).stream()
        .filter(field -> field.path().startsWith("spec", "template"))
        .map(ChangedFields::ofPods)
        .map(field ->
            field.path().startsWith("spec", "template") ? field.at(field.path().skip(2)) : field)
        .toList();
  }

  /**
   * Returns the planned image, resources and variables that the container of a pod doesn't have.
   * Other fields aren't compared, since admission plugins often change them.
   */
  public List<ValueChange> ofContainer(Container wanted, Container there) {
    Map<FieldPath, ChangeValue> after = JsonLeaves.byPath(JsonTrees.of(wanted, serialization));
    Map<FieldPath, ChangeValue> before = JsonLeaves.byPath(JsonTrees.of(there, serialization));
    FieldPath container = FieldPath.of("containers").element(wanted.getName());
    return JsonLeaves.changes(before, after).stream()
        .filter(field ->
            Set.of("image", "resources", "env").contains(field.path().name(0))
                && field.after().isPresent()
                && !isDerived(field.path())
                && !isSameQuantity(field))
        .map(field -> ofPods(field.at(container.resolve(field.path()))))
        .toList();
  }

  private static boolean hasBothPlacements(HasMetadata object) {
    return object instanceof StatefulSet set
        && Optional.ofNullable(set.getSpec())
            .map(StatefulSetSpec::getTemplate)
            .map(PodTemplateSpec::getMetadata)
            .filter(pods -> pods.getAnnotations().containsKey(PodPlacement.BOTH))
            .isPresent();
  }

  private static boolean isOfPlacement(FieldPath path) {
    return PodPlacement.FIELDS.stream()
        .anyMatch(field -> path.startsWith("spec", "template", "spec", field));
  }

  /** Returns the fields that differ, with their secrets. */
  private List<ValueChange> fields(HasMetadata wanted, HasMetadata there) {
    JsonNode existing = JsonTrees.of(there, serialization);
    Map<FieldPath, ChangeValue> after =
        JsonLeaves.byPath(JsonTrees.of(SecretData.asStored(wanted), serialization));
    Map<FieldPath, ChangeValue> before = JsonLeaves.byPath(existing);
    // A field that the manifest lacks is removed only if Slipway has set it.
    Set<FieldPath> own =
        there.getMetadata().getManagedFields().stream()
            .filter(entry ->
                Ownership.FIELD_MANAGER.equals(entry.getManager()) && entry.getFieldsV1() != null)
            .flatMap(entry ->
                JsonLeaves.byPath(owned(existing, JsonTrees.of(entry.getFieldsV1(), serialization)))
                    .keySet()
                    .stream())
            .collect(Collectors.toSet());
    before.keySet().removeIf(path -> !after.containsKey(path) && !own.contains(path));
    Optional<Map<FieldPath, ChangeValue>> result =
        admitted.stream()
            .filter(object -> Ownership.named(object).equals(Ownership.named(wanted)))
            .findFirst()
            .map(object -> JsonLeaves.byPath(JsonTrees.of(object, serialization)));
    return JsonLeaves.changes(before, after).stream()
        .filter(field -> !isDerived(field.path()) && !isSameQuantity(field))
        .filter(field -> !(hasBothPlacements(there) && isOfPlacement(field.path())))
        .filter(field ->
            result.isEmpty()
                || !field.before().equals(Optional.ofNullable(result.get().get(field.path()))))
        .toList();
  }

  /** Checks whether a field follows from others, or is added by the API server to a stored list. */
  private static boolean isDerived(FieldPath path) {
    String parent = path.name(-2);
    String name = path.name(-1);
    if (parent.equals("annotations") || parent.equals("labels")) {
      return DERIVED_ANNOTATIONS.contains(name);
    }
    if (isFile(path)) {
      return name.equals(NodeAgent.FILE) || name.equals(InitialMetadata.FILE);
    }
    return name.equals("apiVersion")
        || name.equals("kind")
        || path.is("metadata", "name")
        || path.is("metadata", "namespace")
        || (path.startsWith("spec", "volumeClaimTemplates") && CLAIM_DEFAULTS.contains(name));
  }

  private static boolean isFile(FieldPath path) {
    return path.size() == 2 && (path.startsWith("data") || path.startsWith("binaryData"));
  }

  /** Checks whether a resource has the same amount in another notation. */
  private static boolean isSameQuantity(ValueChange field) {
    return (QUANTITIES.contains(field.path().name(-2)) || field.path().name(-1).equals("sizeLimit"))
        && field.before().isPresent()
        && field.after().isPresent()
        && FieldComparison.sameQuantity(
            TextNode.valueOf(field.before().get().text()),
            TextNode.valueOf(field.after().get().text()));
  }

  private static Stream<Cause> causes(HasMetadata object, ValueChange field) {
    if (!isFile(field.path())) {
      return Stream.of(ofPods(field));
    }
    String file = field.path().name(-1);
    if (STATE_FILES.contains(file)) {
      return Stream.of(ChangeReason.OTHER_STATE.of());
    }
    if (field.before().isEmpty() || field.after().isEmpty()) {
      return Stream.of(field.asFile());
    }
    String before = field.before().get().text();
    String after = field.after().get().text();
    if (hasSettings(file)) {
      return ofSettings(content(object, before), content(object, after)).stream()
          .map(Cause.class::cast);
    }
    boolean isShown =
        !(object instanceof Secret)
            && field.path().startsWith("data")
            && !(before + after).contains("\n");
    return Stream.of(isShown ? field.maskedIf(Secrets.isSecret(file)) : field.asFile());
  }

  /** Masks an environment variable, and leaves out the path to the specification of the pods. */
  private static ValueChange ofPods(ValueChange field) {
    FieldPath path = field.path();
    boolean isVariable =
        path.name(-3).equals("env")
            && path.name(-1).equals("value")
            && !path.name(-2).equals("KAFKA_HEAP_OPTS");
    return field
        .at(path.startsWith("spec", "template", "spec") ? path.skip(3) : path)
        .maskedIf(isVariable);
  }

  /** Checks whether a file has the format of Java's properties. */
  public static boolean hasSettings(String file) {
    return file.endsWith(".properties") || file.endsWith(".cfg");
  }

  /** Returns the settings in which two files differ. */
  public static List<ValueChange> ofSettings(String before, String after) {
    return Delta.between(new Subject.Settings(), settings(before), settings(after)).stream()
        .map(ValueChange::of)
        .toList();
  }

  private static String content(HasMetadata object, String value) {
    return object instanceof Secret
        ? new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8)
        : value;
  }

  private static Map<String, String> settings(String file) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(file));
    } catch (IOException e) {
      throw new UncheckedIOException("A configuration file can't be read.", e);
    }
    return properties.stringPropertyNames().stream()
        .collect(Collectors.toMap(key -> key, properties::getProperty));
  }

  /** Returns the part of a value that a set of managed fields names. */
  private static JsonNode owned(JsonNode value, JsonNode fields) {
    if (fields.isEmpty()) {
      return value;
    }
    if (value.isObject()) {
      ObjectNode part = JsonNodeFactory.instance.objectNode();
      value.properties().stream()
          .filter(field -> fields.has("f:" + field.getKey()))
          .forEach(field ->
              part.set(field.getKey(), owned(field.getValue(), fields.get("f:" + field.getKey()))));
      return part;
    }
    ArrayNode part = JsonNodeFactory.instance.arrayNode();
    value.forEach(element ->
        fields.properties().stream()
            .filter(field -> identifies(field.getKey(), element))
            .forEach(field -> part.add(owned(element, field.getValue()))));
    return part;
  }

  static boolean identifies(String key, JsonNode element) {
    try {
      return key.startsWith("k:")
          && KEYS.readTree(key.substring(2)).properties().stream()
              .allMatch(
                  field -> field.getValue().asText().equals(element.path(field.getKey()).asText()));
    } catch (JsonProcessingException unknownFormat) {
      return false;
    }
  }
}

package dev.slipway.kubernetes.internal.engine.takeover;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.internal.text.CompressedText;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.render.image.DataGuard;
import dev.slipway.kubernetes.internal.render.origin.StateLocation;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The progress of a takeover, and everything that its way back needs. It is stored in a ConfigMap
 * from before the first change until after the last.
 *
 * @param cluster the name of the cluster
 * @param holdsProtocol whether the deployed specification has a protocol of brokers that the user's
 *     lacks
 */
public record TakeoverState(
    String cluster, Phase phase, boolean holdsProtocol, ForeignCluster foreign) {
  private static final String LABEL = "slipway.dev/takeover-of";
  private static final String FORM = "1";
  private static final String DOCUMENT = "before.json.gz";

  /** The phases of a takeover. */
  public enum Phase {
    /** Objects are adopted, and pods are replaced. */
    REPLACING,
    /** All pods are replaced, and rollback is still possible. */
    REPLACED,
    /** The way back has begun. */
    ROLLING_BACK,
    /** The way back is closed. */
    FINISHING
  }

  TakeoverState in(Phase next) {
    return new TakeoverState(cluster, next, holdsProtocol, foreign);
  }

  /** Reads the state of the takeover of a release; empty if none is unfinished. */
  public static Optional<TakeoverState> read(
      TargetContext target, String namespace, String release) {
    return target
        .client()
        .configMaps()
        .inNamespace(namespace)
        .withLabel(LABEL, release)
        .list()
        .getItems()
        .stream()
        .findFirst()
        .map(stored -> parse(stored, target).requireStoredIn(stored));
  }

  private TakeoverState requireStoredIn(ConfigMap object) {
    StateLocation.of(object)
        .requireOriginal(
            cluster, foreign.spec().namespaces().kafka(), DataGuard.configMap(cluster));
    return this;
  }

  private static TakeoverState parse(ConfigMap stored, TargetContext target) {
    KubernetesSerialization json = target.providers().serialization();
    try {
      Map<String, String> data = stored.getData();
      if (!FORM.equals(data.get("form"))) {
        throw new IOException("its format is " + data.get("form") + " (expected: " + FORM + ")");
      }
      JsonNode before =
          new ObjectMapper()
              .readTree(CompressedText.decode(stored.getBinaryData().getOrDefault(DOCUMENT, "")));
      return new TakeoverState(
          data.getOrDefault("cluster", ""),
          Phase.valueOf(data.getOrDefault(DataGuard.KEY, "")),
          Boolean.parseBoolean(data.get("holds-protocol")),
          new ForeignCluster(
              before.path("release").asText(),
              target.providers().json().read(before.path("spec").asText()),
              before.path("version").asText(),
              Optional.ofNullable(before.path("protocol").textValue()),
              Optional.ofNullable(before.path("clusterId").textValue()),
              before.path("quorumMembers").asInt(),
              before.path("domain").asText(),
              objects(before.path("objects"), json),
              objects(before.path("others"), json)));
    } catch (IOException | IllegalArgumentException | MalformedSpecException e) {
      throw new ApplyException(
          FailureCode.STATE_UNREADABLE,
          Ownership.named(stored)
              + " has no readable state of a takeover: "
              + e.getMessage()
              + "\n  fix: restore the ConfigMap, or use the version of Slipway that began the takeover",
          e);
    }
  }

  private static List<HasMetadata> objects(JsonNode texts, KubernetesSerialization json) {
    List<HasMetadata> objects = new ArrayList<>();
    texts.forEach(text -> objects.add(json.unmarshal(text.asText())));
    return objects;
  }

  /**
   * Returns the ConfigMaps. The one with the state is last; another namespace only needs the guard
   * of the data.
   */
  private List<ConfigMap> objects(TargetContext target) {
    KubernetesSerialization json = target.providers().serialization();
    ObjectNode before =
        JsonNodeFactory.instance
            .objectNode()
            .put("release", foreign.release())
            .put("spec", target.providers().json().write(foreign.spec()))
            .put("version", foreign.version())
            .put("protocol", foreign.protocol().orElse(null))
            .put("clusterId", foreign.clusterId().orElse(null))
            .put("quorumMembers", foreign.quorumMembers())
            .put("domain", foreign.domain());
    foreign
        .objects()
        .forEach(object -> before.withArrayProperty("objects").add(json.asJson(object)));
    foreign.others().forEach(object -> before.withArrayProperty("others").add(json.asJson(object)));
    NamespacesSpec namespaces = foreign.spec().namespaces();
    ConfigMap state =
        guard(namespaces.kafka())
            .editMetadata()
            .addToLabels(LABEL, foreign.release())
            .endMetadata()
            .addToData("form", FORM)
            .addToData("cluster", cluster)
            .addToData("holds-protocol", String.valueOf(holdsProtocol))
            .addToBinaryData(DOCUMENT, CompressedText.encode(before.toString()))
            .build();
    return namespaces.zookeeper().equals(namespaces.kafka())
        ? List.of(state)
        : List.of(guard(namespaces.zookeeper()).build(), state);
  }

  private ConfigMapBuilder guard(String namespace) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withNamespace(namespace)
        .withName(DataGuard.configMap(cluster))
        .endMetadata()
        .addToData(DataGuard.KEY, phase.name());
  }

  void write(TargetContext target) {
    objects(target).forEach(object -> target.writer().apply(object, true));
  }

  void delete(TargetContext target) {
    objects(target).forEach(target.writer()::delete);
  }
}

package dev.slipway.kubernetes.internal.engine.review;

import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.kubernetes.internal.call.changeset.OptionChanges;
import dev.slipway.kubernetes.internal.change.detail.Essentials;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.change.detail.OptionChange;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the parts of a specification in a few words each. */
public final class SpecOutline {
  private static final int MAX_NAMES = 5;

  private SpecOutline() {}

  /** Returns the lines of the summary for a new cluster. They name all users and permissions. */
  public static OptionChanges ofNewCluster(ClusterSpec spec) {
    Map<FieldPath, String> parts = new LinkedHashMap<>();
    parts.put(
        FieldPath.of("kafka"),
        nodes(spec.kafka().brokers(), "broker", spec.kafka())
            + ", version "
            + spec.kafka().version());
    parts.put(FieldPath.of("quorum"), quorum(spec));
    parts.put(
        FieldPath.of("kafka", "topics"),
        ShortList.of(spec.kafka().topics().stream().map(TopicSpec::name).toList(), MAX_NAMES));
    parts.values().removeIf(String::isEmpty);
    parts.putAll(optionalParts(spec));
    parts.keySet().removeIf(path -> path.startsWith("monitoring") && path.size() > 1);
    return new OptionChanges(
        Stream.concat(
                parts.entrySet().stream()
                    .<OptionChange>map(part ->
                        new OptionChange.OfPart(part.getKey(), true, part.getValue(), List.of())),
                access(spec).filter(line -> !parts.containsKey(path(line))))
            .toList(),
        List.of());
  }

  /** Returns the users, permissions and allowed clients, as if a running cluster got them. */
  private static Stream<OptionChange> access(ClusterSpec spec) {
    ClusterSpec open =
        ClusterSpec.builder()
            .kraft(quorum -> quorum.controllers(1))
            .kafka(kafka -> kafka.brokers(1))
            .build();
    ClusterSpec.Builder restricted =
        open.toBuilder()
            .kafka(kafka -> {
              kafka.settings(spec.kafka().settings());
              spec.kafka().sasl().filter(sasl -> sasl.passwords().isEmpty()).ifPresent(kafka::sasl);
            });
    spec.security().ifPresent(restricted::security);
    spec.networkPolicies().ifPresent(restricted::networkPolicies);
    spec.monitoring().ifPresent(restricted::monitoring);
    spec.clients().forEach(restricted::client);
    spec.patches().forEach(restricted::patch);
    return new SpecChanges(open, restricted.build(), SpecJson.create())
        .changes().lines().stream().filter(line -> Essentials.concernsAccess(path(line)));
  }

  private static FieldPath path(OptionChange line) {
    if (line instanceof OptionChange.OfPart part) {
      return part.path();
    }
    return line instanceof OptionChange.OfValue option ? option.value().path() : FieldPath.ROOT;
  }

  /** Returns the descriptions of the optional parts by their paths, each before the parts in it. */
  static Map<FieldPath, String> optionalParts(ClusterSpec spec) {
    Map<FieldPath, String> parts = new LinkedHashMap<>();
    spec.listeners()
        .forEach(listener ->
            parts.put(
                FieldPath.of("listeners").element(listener.name()),
                listener.hasExposure() ? listener.exposure().kind() : "for pods"));
    spec.security()
        .ifPresent(security ->
            parts.put(
                FieldPath.of("security"),
                Quantities.count(security.users().size(), "user")
                    + (security.allowAnonymous()
                        ? ", and anonymous clients may do everything"
                        : "")));
    spec.mesh().ifPresent(mesh -> parts.put(FieldPath.of("mesh"), mesh.kind()));
    spec.networkPolicies().ifPresent(policies -> parts.put(FieldPath.of("networkPolicies"), ""));
    spec.monitoring()
        .ifPresent(monitoring -> {
          parts.put(FieldPath.of("monitoring"), monitoring(monitoring));
          monitoring
              .consumerLag()
              .ifPresent(lag -> parts.put(FieldPath.of("monitoring", "consumerLag"), ""));
          monitoring
              .prometheus()
              .ifPresent(server ->
                  parts.put(FieldPath.of("monitoring", "prometheus"), volume(server.storage())));
        });
    return parts;
  }

  private static String quorum(ClusterSpec spec) {
    if (spec.quorum() instanceof ZooKeeperSpec servers) {
      return nodes(servers.servers(), "ZooKeeper server", servers);
    }
    if (spec.quorum() instanceof KraftSpec kraft) {
      return nodes(kraft.controllers(), "KRaft controller", kraft);
    }
    return spec.quorum() instanceof CombinedKraft
        ? "brokers are also the KRaft controllers"
        : "an existing ZooKeeper";
  }

  private static String nodes(int count, String noun, NodeSpec nodes) {
    return Quantities.count(count, noun)
        + (NodeStorage.of(nodes) instanceof StorageSpec.Persistent volume
            ? " with volumes of " + volume.size()
            : " without volumes");
  }

  private static String volume(StorageSpec storage) {
    return storage instanceof StorageSpec.Persistent volume
        ? volume.size().toString()
        : "no volume";
  }

  private static String monitoring(MonitoringSpec monitoring) {
    return Stream.of(
            monitoring.nodes() ? "metrics of nodes" : "",
            monitoring.consumerLag().isPresent() ? "consumer lag" : "",
            monitoring.dashboards() ? "dashboards" : "",
            monitoring
                .prometheus()
                .map(server -> "Prometheus (" + volume(server.storage()) + ")")
                .orElse(""))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", "));
  }
}

package dev.slipway.bitnami;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.slipway.core.internal.text.CompressedText;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.engine.takeover.ObjectEdits;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/**
 * The records of a release in Helm's Secrets.
 *
 * @param revisions the Secrets, the latest last; none if Helm has not installed the objects, or
 *     stores its records elsewhere
 */
record HelmRelease(String namespace, String name, List<Secret> revisions) {
  private static final String OWNER = "owner";
  private static final String HELM = "helm";

  /** The owner of the records after a takeover. Helm only finds those that it owns. */
  private static final String HIDDEN = "slipway";

  /** Reads the releases that have installed these StatefulSets. */
  static List<HelmRelease> of(KubernetesClient client, List<StatefulSet> sets) {
    Map<String, HelmRelease> releases = new LinkedHashMap<>();
    for (StatefulSet set : sets) {
      Map<String, String> annotations = set.getMetadata().getAnnotations();
      String name = annotations.get("meta.helm.sh/release-name");
      String namespace =
          annotations.getOrDefault(
              "meta.helm.sh/release-namespace", set.getMetadata().getNamespace());
      if (name != null) {
        releases.computeIfAbsent(namespace + "/" + name, key -> read(client, namespace, name));
      }
    }
    return List.copyOf(releases.values());
  }

  private static HelmRelease read(KubernetesClient client, String namespace, String name) {
    var named = client.secrets().inNamespace(namespace).withLabel("name", name);
    List<Secret> revisions =
        PagedList.of(named.withLabelIn(OWNER, HELM, HIDDEN)).stream()
            .filter(secret -> label(secret, "version").matches("\\d{1,9}"))
            .sorted(Comparator.comparingInt(secret -> Integer.parseInt(label(secret, "version"))))
            .toList();
    return new HelmRelease(namespace, name, revisions);
  }

  private static String label(Secret secret, String key) {
    return secret.getMetadata().getLabels().getOrDefault(key, "");
  }

  private Optional<Secret> latest() {
    return revisions.stream().reduce((before, last) -> last);
  }

  void check(ReleaseFindings findings) {
    String status = latest().map(secret -> label(secret, "status")).orElse("");
    if (status.startsWith("pending") || status.equals("uninstalling")) {
      findings.refuse(
          "status of the Helm release " + name,
          status,
          "A Helm operation is in progress ({value}).",
          "wait until the operation has ended. A rollback can lose records if the previous revision has fewer nodes, other volumes or a shorter retention; if it has none of these, you can run helm rollback "
              + name
              + " --namespace "
              + namespace);
    }
  }

  /** Returns the metadata of the installed chart; a missing node if it can't be read. */
  private JsonNode chart() {
    try {
      String encoded =
          latest().map(secret -> secret.getData().getOrDefault("release", "")).orElse("");
      return new ObjectMapper()
          .readTree(
              CompressedText.decode(
                  new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8)))
          .at("/chart/metadata");
    } catch (IOException | IllegalArgumentException unreadable) {
      return MissingNode.getInstance();
    }
  }

  /**
   * Returns the prefix of the values for a StatefulSet, if a subchart of this release has made it.
   */
  Optional<String> prefix(StatefulSet set) {
    if (!name.equals(set.getMetadata().getAnnotations().get("meta.helm.sh/release-name"))) {
      return Optional.empty();
    }
    JsonNode chart = chart();
    String own = chartOf(set);
    for (JsonNode dependency : chart.path("dependencies")) {
      if (alias(dependency).equals(own)) {
        return Optional.of(own + ".");
      }
    }
    // Helm's record doesn't name the subcharts of subcharts.
    return own.isEmpty() || chart.path("name").asText(own).equals(own)
        ? Optional.empty()
        : Optional.of("<parent subchart>." + own + ".");
  }

  /** Returns the name of the chart of a StatefulSet, or its alias. */
  static String chartOf(StatefulSet set) {
    String chart = set.getMetadata().getLabels().getOrDefault("helm.sh/chart", "");
    return chart.replaceFirst("-\\d+\\.\\d+\\.\\d+.*", "");
  }

  /**
   * Hides a release of one of Bitnami's charts from Helm.
   *
   * @param charts the names of the charts whose nodes were taken over from this release
   * @return the change that remains for the user if the release has more than these
   */
  Optional<String> detach(KubernetesWriter writer, Set<String> charts) {
    JsonNode chart = chart();
    String installed = chart.path("name").asText();
    // A chart of the user may have the name of the one that it wraps.
    List<JsonNode> subcharts =
        StreamSupport.stream(chart.path("dependencies").spliterator(), false)
            .filter(dependency -> charts.contains(alias(dependency)))
            .toList();
    if (charts.contains(installed)
        && subcharts.stream().noneMatch(dependency -> alias(dependency).equals(installed))) {
      if (!revisions.stream().allMatch(writer.admission()::isInScope)) {
        return Optional.of(
            "Helm's records of the release "
                + name
                + " are in namespace "
                + namespace
                + ", outside of the cluster. Unless they belong to another copy of the cluster, hide them from Helm: kubectl label secret --namespace "
                + namespace
                + " --selector "
                + OWNER
                + "="
                + HELM
                + ",name="
                + name
                + " --overwrite "
                + OWNER
                + "="
                + HIDDEN
                + ". Until then, helm uninstall and helm rollback would delete or change the cluster");
      }
      revisions.forEach(secret ->
          ObjectEdits.merge(
              writer, secret, Map.of("metadata", Map.of("labels", Map.of(OWNER, HIDDEN)))));
      return Optional.empty();
    }
    String upgrade = "helm upgrade " + name + " --namespace " + namespace;
    String until =
        ". Until then, helm uninstall and helm rollback would delete or change the cluster; never roll back to an earlier revision";
    if (subcharts.isEmpty()) {
      return Optional.of(
          "Helm's record of the release "
              + name
              + " names no subchart, or can't be read: remove "
              + new TreeSet<>(charts)
              + " from its chart and run "
              + upgrade
              + ", or delete only its Secrets of type helm.sh/release.v1, since the others have the passwords"
              + until);
    }
    return Optional.of(
        "in the chart "
            + installed
            + ", "
            + subcharts.stream().map(HelmRelease::disabling).collect(Collectors.joining(" and "))
            + ", keep the addresses and Secrets that its applications use, and run "
            + upgrade
            + until);
  }

  private static String alias(JsonNode dependency) {
    return dependency.path("alias").asText(dependency.path("name").asText());
  }

  private static String disabling(JsonNode dependency) {
    String condition = dependency.path("condition").asText().replaceFirst(",.*", "").strip();
    return condition.isEmpty()
        ? "remove the dependency " + alias(dependency) + " from Chart.yaml"
        : "set the value " + condition + "=false";
  }
}

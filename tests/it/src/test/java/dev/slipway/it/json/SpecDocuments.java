package dev.slipway.it.json;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The specifications in this repository, among them those that released versions have written. */
final class SpecDocuments {
  static final Path ROOT = Path.of("../..");
  static final SpecJson JSON = SpecJson.create();
  static final KubernetesSerialization FABRIC8 = new KubernetesSerialization();

  private SpecDocuments() {}

  /** Returns the documents as JSON, the shortest first. */
  static List<String> all() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/test/resources"))) {
      List<String> documents =
          Stream.concat(
                  files
                      .filter(file ->
                          file.endsWith("spec.json")
                              || file.resolveSibling("").endsWith("specifications"))
                      .filter(file -> file.toString().endsWith(".json"))
                      .sorted()
                      .map(SpecDocuments::text),
                  Stream.of(JSON.write(withEmptyValues()), JSON.write(withRareOptions())))
              .sorted(Comparator.comparingInt(String::length))
              .toList();
      assertThat(documents).hasSizeGreaterThan(30);
      return documents;
    }
  }

  /** Returns a specification with a secret, and with empty values that differ from absent ones. */
  static ClusterSpec withEmptyValues() {
    return JSON.read(
        """
        apiVersion: slipway.dev/v1
        spec:
          quorum: {kind: zookeeper, servers: 3}
          kafka:
            brokers: 3
            settings: {ssl.key.password: hunter2}
            storage: {kind: persistent, size: 1Gi, storageClass: ""}
          networkPolicies: {}
          labels: {reviewed: ""}
        """);
  }

  private static ClusterSpec withRareOptions() {
    return JSON.read(
        """
        apiVersion: slipway.dev/v1
        spec:
          quorum: {kind: zookeeper, servers: 3}
          migration: {phase: CONTROLLERS, controllers: {kind: kraft, controllers: 3}}
          kafka:
            brokers: 3
            placement:
              nodeAffinity: [{key: pool, operator: EXISTS}]
            pod:
              gracePeriod: PT10M
              groupId: 0
              mounts: [{kind: SECRET, source: keys, path: /mnt/keys}]
              variables: [{name: TOKEN, kind: SECRET, source: tokens, key: kafka}]
          listeners:
            - exposure: {on: {edge: yes}, kind: shared-node-port}
          patches:
            - kind: StatefulSet
              name: kafka-broker
              operations:
                - {op: add, path: /spec/minReadySeconds, value: 5}
                - {op: copy, from: /spec/replicas, path: /spec/revisionHistoryLimit}
        """);
  }

  /** Returns the first block of a page of the manual that has a language and contains a text. */
  static String inManual(String page, String language, String part) {
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(text(ROOT.resolve("docs").resolve(page)))
        .results()
        .map(block -> block.group(1))
        .filter(block -> block.contains(part))
        .findFirst()
        .orElseThrow();
  }

  static ObjectNode tree(String document) {
    return FABRIC8.unmarshal(document, ObjectNode.class);
  }

  static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

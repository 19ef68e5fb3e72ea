package dev.slipway.kubernetes.internal.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpecPatchesTest {
  private static final SpecJson JSON = SpecJson.create();
  private static final Path DOCS = Path.of("../../docs");

  /** Reads a specification with patches, in which POD stands for the path of the pod's spec. */
  private static ClusterSpec spec(String patches) {
    return JSON.read(
        """
        apiVersion: slipway.dev/v1
        spec:
          name: orders
          quorum: {kind: zookeeper, servers: 3}
          kafka:
            brokers: 3
            storage: {kind: persistent, size: 1Gi}
            resources: {memory: 2Gi}
            pod: {environment: {TOKEN: a}}
          networkPolicies: {}
          patches: [%s]
        """
            .formatted(patches.replace("POD", "/spec/template/spec")));
  }

  private static String ofBrokers(String operations) {
    return "{kind: StatefulSet, name: orders-broker, operations: [" + operations + "]}";
  }

  private static List<Problem> errors(ClusterSpec spec) {
    return KubernetesResources.problems(spec).stream()
        .filter(problem -> problem.severity() == Severity.ERROR)
        .toList();
  }

  private static StatefulSet brokers(Manifests manifests) {
    return Rendering.find(manifests, StatefulSet.class, "orders-broker");
  }

  private static StatefulSet brokers(ClusterSpec spec) {
    return brokers(KubernetesResources.manifests(spec, "1.34"));
  }

  @Test
  void appliesOperationsInTheirOrder() {
    ClusterSpec spec =
        spec(
            ofBrokers(
                    """
                    {op: test, path: /spec/replicas, value: 3},
                        {op: add, path: POD/hostname, value: custom},
                        {op: move, from: POD/hostname, path: POD/schedulerName},
                        {op: copy, from: POD/schedulerName, path: POD/runtimeClassName},
                        {op: remove, path: POD/enableServiceLinks},
                        {op: add, path: POD/containers/0/resources/limits/cpu, value: 0.5},
                        {op: add, path: POD/nodeSelector, value: {ssd: true, rack: 7}}\
                    """)
                + ", "
                + ofBrokers("{op: replace, path: POD/runtimeClassName, value: kata}"));

    PodSpec pod = brokers(spec).getSpec().getTemplate().getSpec();

    assertThat(errors(spec)).isEmpty();
    assertThat(pod.getHostname()).isNull();
    assertThat(pod.getEnableServiceLinks()).isNull();
    assertThat(pod.getSchedulerName()).isEqualTo("custom");
    assertThat(pod.getRuntimeClassName()).isEqualTo("kata");
    assertThat(pod.getNodeSelector()).containsEntry("ssd", "true").containsEntry("rack", "7");
    assertThat(pod.getContainers().get(0).getResources().getLimits())
        .containsEntry("cpu", new Quantity("0.5"));
  }

  @Test
  void keepsPodTemplateUnlessPatchChangesIt() {
    ClusterSpec spec = spec(ofBrokers("{op: add, path: /metadata/labels/a.b~1c, value: d}"));

    assertThat(brokers(spec).getMetadata().getLabels()).containsEntry("a.b/c", "d");
    assertThat(brokers(spec).getSpec()).isEqualTo(brokers(spec("")).getSpec());
  }

  @Test
  void storesNamesOfSecretsUnmasked() {
    ClusterSpec spec =
        spec(
            ofBrokers("{op: add, path: POD/volumes/-, value: {name: a, secret: {secretName: b}}}"));

    ConfigMap state =
        Rendering.find(
            KubernetesResources.manifests(spec, "1.34"), ConfigMap.class, "orders-slipway");

    assertThat(OwnerObject.spec(state, JSON, SecretSource.none()).orElseThrow().patches())
        .isEqualTo(spec.patches());
  }

  @Test
  void appliesPatchesInJavaCodeAfterwards() {
    ClusterSpec spec = spec(ofBrokers("{op: add, path: POD/schedulerName, value: custom}"));
    Patches inJava =
        Patches.none()
            .patch(
                StatefulSet.class,
                "orders-broker",
                set -> {
                  PodSpec pod = set.getSpec().getTemplate().getSpec();
                  pod.setRuntimeClassName(pod.getSchedulerName());
                  return set;
                });

    StatefulSet set = brokers(Rendering.of(spec.toBuilder(), Rendering.CURRENT, inJava));

    assertThat(set.getMetadata().getAnnotations())
        .containsEntry(
            "slipway.dev/patched",
            "spec.template.spec.runtimeClassName spec.template.spec.schedulerName");
  }

  @Test
  void skipsOnlyWhatStageLacks() {
    ClusterSpec spec =
        spec(
            "{kind: StatefulSet, name: orders-controller, operations: [{op: remove, path: /a}]}, "
                + ofBrokers(
                    """
                    {op: remove, path: POD/hostname}, {op: add, path: POD/schedulerName, value: a},
                        {op: test, path: /spec/replicas, value: 4}, {op: add, path: POD/subdomain, value: b}\
                    """));

    PodSpec pod =
        brokers(
                ManifestRenderer.renderStage(
                    Planner.plan(spec, KubernetesFacts.builder().build()),
                    Rendering.CURRENT,
                    ProviderSource.create(),
                    Patches.none()))
            .getSpec()
            .getTemplate()
            .getSpec();

    assertThat(pod.getSchedulerName()).isEqualTo("a");
    assertThat(pod.getSubdomain()).isNull();
    assertThatThrownBy(() -> brokers(spec))
        .isInstanceOfSatisfying(
            InvalidPlanException.class,
            e ->
                assertThat(e.problems())
                    .extracting(Problem::place)
                    .containsExactly(
                        "patches[0]", "patches[1].operations[0]", "patches[1].operations[2]"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {op: add, path: POD/tolerations/-, value: {key: a}}                  | has no field /spec/template/spec/tolerations.
          {op: remove, path: /spec/templat/spec}                               | has no field /spec/templat.
          {op: remove, path: POD/containers/-}                                 | has no field /spec/template/spec/containers/-.
          {op: remove, path: POD/containers/name=broker/image}                 | has no field /spec/template/spec/containers/name=broker.
          {op: copy, from: /a, path: POD/hostname}                             | has no field /a.
          {op: add, path: POD/containers/7, value: {}}                         | can't have a value at
          {op: add, path: POD/containers/last, value: {}}                      | can't have a value at
          {op: add, path: POD/containers/99999999999, value: {}}               | can't have a value at
          {op: add, path: /kind/a, value: b}                                   | can't have a value at
          {op: move, from: /spec, path: /spec/template/a}                      | can't have a value at
          {op: test, path: /spec/replicas, value: 4}, {op: remove, path: /a}   | The test fails
          {op: add, path: POD/schedulername, value: a}                         | did you mean schedulerName?
          {op: add, path: /spec/containers, value: []}                         | adds /spec/containers to
          {op: add, path: POD/tolerations, value: [{key: a, efect: b}]}        | adds /spec/template/spec/tolerations/0/efect to
          {op: add, path: POD/tolerations, value: {key: a}}                    | has a wrong type
          {op: add, path: POD/priority, value: high}                           | has a wrong type
          {op: add, path: POD/priority, value: 1.5}                            | has a wrong type
          {op: add, path: POD/priority, value: 0440}                           | has a wrong type
          {op: add, path: POD/nodeSelector, value: {release: 3.10}}            | has a wrong type
          {op: add, path: POD/containers/-, value: {name: a}}                  | without the field image
          {op: add, path: POD/containers/0/env/-, value: {value: a}}           | without the field name
          {op: replace, path: /spec/replicas, value: 4}                        | changes /spec/replicas of
          {op: move, from: /spec/replicas, path: /spec/minReadySeconds}        | changes /spec/replicas of
          {op: copy, from: POD/securityContext/runAsUser, path: /spec/replicas} | changes /spec/replicas of
          {op: replace, path: /spec, value: {replicas: 3}}                     | changes /spec/selector of
          {op: add, path: /spec/ordinals, value: {start: 1}}                   | changes /spec/ordinals of
          {op: remove, path: /spec/volumeClaimTemplates/0}                     | changes /spec/volumeClaimTemplates of
          {op: remove, path: /spec/persistentVolumeClaimRetentionPolicy}       | keeps the data
          {op: remove, path: POD/containers/0/volumeMounts}                    | changes data in
          {op: replace, path: /spec/updateStrategy/type, value: RollingUpdate} | restart nodes safely
          {op: add, path: POD/containers/0, value: {name: a, image: b}}        | names the main container
          {op: remove, path: POD/containers/0/env}                             | changes TOKEN in
          {op: replace, path: /kind, value: Deployment}                        | changes /kind of
          {op: replace, path: /metadata/name, value: a}                        | changes /metadata/name of
          {op: replace, path: /metadata/namespace, value: a}                   | changes /metadata/namespace of
          {op: replace, path: /metadata/labels, value: {a: b}}                 | is a label or an annotation of Slipway
          {op: remove, path: /spec/template/metadata}                          | is a label or an annotation of Slipway
          {op: add, path: /metadata/annotations, value: {slipway.dev/a: b}}    | changes /metadata/annotations/slipway.dev~1a of
          """)
  void reportsInvalidOperation(String operations, String message) {
    assertThat(errors(spec(ofBrokers(operations))))
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.code()).isEqualTo(ProblemCode.PATCH_INVALID);
          assertThat(problem.place()).isEqualTo("patches[0].operations[0]");
          assertThat(problem.toString()).contains(message, "StatefulSet orders-broker");
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          StatefulSet         | broker         | /spec/a           | names: orders-broker, orders-zookeeper
          statefulset         | orders-broker  | /spec/a           | kinds: ConfigMap, Namespace,
          Secret              | orders-broker  | /data             | can't change a Secret
          ConfigMap           | orders-slipway | /data             | stores the state
          Service             | orders-broker  | /spec/selector    | is a selector
          PodDisruptionBudget | orders-broker  | /spec/selector    | is a selector
          NetworkPolicy | orders-broker-ingress | /spec/podSelector | is a selector
          """)
  void reportsInvalidObject(String kind, String name, String path, String message) {
    ClusterSpec spec =
        spec(
            "{kind: %s, name: %s, operations: [{op: remove, path: %s}]}"
                .formatted(kind, name, path));

    assertThat(errors(spec)).singleElement().asString().contains("patches[0]", message);
  }

  @Test
  void reportsPatchesWithOtherErrors() {
    ClusterSpec spec =
        spec(ofBrokers("{op: remove, path: /a}")).toBuilder().label("a b", "c").build();

    assertThat(errors(spec))
        .extracting(Problem::code)
        .containsExactly(ProblemCode.LABEL_INVALID, ProblemCode.PATCH_INVALID);
  }

  @Test
  void throwsForMissingRendererOnlyIfPlanIsValid() {
    ClusterSpec spec =
        spec(ofBrokers("{op: remove, path: /a}")).toBuilder().monitoring(any -> {}).build();

    assertThatThrownBy(() -> errors(spec)).hasMessageContaining("slipway-monitoring");
    assertThat(errors(spec.toBuilder().label("a b", "c").build()))
        .extracting(Problem::code)
        .containsExactly(ProblemCode.LABEL_INVALID);
  }

  @Test
  void agreesWithManual() throws IOException {
    ClusterSpec example =
        JSON.read(Files.readString(DOCS.resolve("patches.md")).split("```(yaml)?\n", -1)[1]);

    assertThat(example.patches()).isNotEmpty();
    assertThat(errors(example)).isEmpty();
    assertThat(Files.readString(DOCS.resolve("problems.md")))
        .contains(
            errors(spec(ofBrokers("{op: add, path: POD/schedulername, value: a}"))).get(0) + "\n");
  }
}

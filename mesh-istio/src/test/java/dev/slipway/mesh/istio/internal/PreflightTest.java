package dev.slipway.mesh.istio.internal;

import static dev.slipway.mesh.istio.Istio.istio;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.mesh.ObservedPod;
import dev.slipway.kubernetes.mesh.Visible;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import dev.slipway.mesh.istio.Istio;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PreflightTest {
  private static final Set<ServedKind> KINDS = IstioResources.all().collect(Collectors.toSet());
  private static final Map<String, String> INJECTOR =
      Map.of("app", "sidecar-injector", "istio.io/rev", "default");

  private static final Visible<List<Map<String, String>>> NO_TAGS = Visible.there(List.of());

  private static Visible<List<IstioState.ControlPlane>> controlPlanes(String version) {
    return Visible.there(List.of(new IstioState.ControlPlane("default", version)));
  }

  private static IstioState installed(String version) {
    return new IstioState(
        KINDS, controlPlanes(version), Visible.there(List.of(INJECTOR)), NO_TAGS, true, Map.of());
  }

  private static IstioState withNamespace(Map<String, String> labels) {
    return new IstioState(
        KINDS,
        Visible.there(
            List.of(
                new IstioState.ControlPlane("default", "1.30.3"),
                new IstioState.ControlPlane("1-30", "1.30.3"))),
        Visible.there(List.of(INJECTOR, Map.of("istio.io/rev", "1-30"))),
        NO_TAGS,
        true,
        Map.of("platform", labels));
  }

  private static List<MeshCode> codes(Istio mesh, IstioState observed) {
    return Preflight.findings(mesh, observed).map(MeshFinding::code).toList();
  }

  @Test
  void findsNothingForValidMesh() {
    assertThat(codes(istio(), installed("1.30.3"))).isEmpty();
    assertThat(codes(istio().restrictingEgress(), installed("1.18.0-distroless"))).isEmpty();
    assertThat(codes(istio().version("1.9"), installed("1.9.5"))).isEmpty();
    assertThat(codes(istio().ambient(), installed("1.24.0"))).isEmpty();
  }

  @Test
  void ignoresStateThatCannotBeRead() {
    assertThat(
            codes(
                istio().revision("1-30"),
                new IstioState(
                    KINDS,
                    Visible.unknown(),
                    Visible.unknown(),
                    Visible.unknown(),
                    true,
                    Map.of())))
        .isEmpty();
  }

  @Test
  void reportsMissingMesh() {
    List<MeshFinding> findings =
        Preflight.findings(
                istio().revision("1-30"),
                new IstioState(
                    Set.of(),
                    Visible.there(List.of()),
                    Visible.there(List.of()),
                    NO_TAGS,
                    false,
                    Map.of()))
            .toList();

    assertThat(findings)
        .extracting(MeshFinding::code)
        .containsExactly(MeshCode.MESH_MISSING, MeshCode.KIND_MISSING, MeshCode.KIND_MISSING);
    assertThat(findings.get(0).value())
        .isEqualTo("no control plane of revision 1-30 in namespace istio-system");
    assertThat(findings.get(0).fix()).contains("withoutPreflight()");
  }

  @Test
  void acceptsAnyVersionOfResourceKind() {
    IstioState older =
        new IstioState(
            Set.of(
                new ServedKind("security.istio.io/v1beta1", "PeerAuthentication"),
                new ServedKind("security.istio.io/v1", "AuthorizationPolicy")),
            controlPlanes("1.18.0"),
            Visible.unknown(),
            Visible.unknown(),
            true,
            Map.of());

    assertThat(codes(istio(), older)).isEmpty();
    assertThat(codes(istio().restrictingEgress(), older)).containsExactly(MeshCode.KIND_MISSING);
  }

  @ParameterizedTest
  @CsvSource({"1.9,1.10.0", "1.25,1.24.3", "1.30,1.9.5"})
  void reportsVersionWithDifferentRules(String specified, String actual) {
    assertThat(codes(istio().version(specified), installed(actual)))
        .containsExactly(MeshCode.MESH_VERSION);
  }

  @Test
  void reportsVersionBefore110IfUnspecified() {
    assertThat(Preflight.findings(istio(), installed("1.9.5")))
        .singleElement()
        .satisfies(finding -> assertThat(finding.fix()).isEqualTo("use istio().version(\"1.9\")"));
  }

  @Test
  void warnsOfAVersionThatCannotBeRead() {
    assertThat(Preflight.findings(istio(), installed("latest")))
        .singleElement()
        .satisfies(finding -> assertThat(finding.severity()).isEqualTo(Severity.WARNING));
  }

  @Test
  void reportsMissingWebhookOfRevision() {
    assertThat(
            Preflight.findings(
                istio().revision("canary"),
                revisions("canary", Visible.there(List.of(INJECTOR)), NO_TAGS)))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.code()).isEqualTo(MeshCode.WEBHOOK_MISSING);
          assertThat(finding.fix()).endsWith("the installed revisions are default");
        });
  }

  private static IstioState revisions(
      String revision,
      Visible<List<Map<String, String>>> injectors,
      Visible<List<Map<String, String>>> tags) {
    return new IstioState(
        KINDS,
        Visible.there(List.of(new IstioState.ControlPlane(revision, "1.30.3"))),
        injectors,
        tags,
        true,
        Map.of());
  }

  @Test
  void resolvesRevisionTags() {
    Istio tagged = istio().revision("stable");
    Map<String, String> tag = Map.of("istio.io/rev", "1-30", "istio.io/tag", "stable");
    Visible<List<Map<String, String>>> injectors = Visible.there(List.of(INJECTOR, tag));

    assertThat(codes(tagged, revisions("1-30", injectors, NO_TAGS))).isEmpty();
    assertThat(codes(tagged, revisions("1-30", Visible.unknown(), Visible.there(List.of(tag)))))
        .isEmpty();
    assertThat(Preflight.findings(tagged, revisions("1-31", injectors, NO_TAGS)))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.code()).isEqualTo(MeshCode.MESH_MISSING);
          assertThat(finding.value())
              .isEqualTo(
                  "no control plane of revision 1-30, to which tag stable points, in namespace"
                      + " istio-system");
        });
    assertThat(codes(tagged, revisions("1-30", Visible.there(List.of(INJECTOR)), NO_TAGS)))
        .containsExactly(MeshCode.MESH_MISSING);
  }

  @Test
  void warnsIfRevisionTagsCannotBeRead() {
    assertThat(
            Preflight.findings(
                istio().revision("stable"),
                revisions("1-30", Visible.unknown(), Visible.unknown())))
        .singleElement()
        .satisfies(finding -> assertThat(finding.severity()).isEqualTo(Severity.WARNING));
  }

  @Test
  void treatsTagAndItsRevisionAsEqual() {
    Map<String, String> stable = Map.of("istio.io/rev", "1-30", "istio.io/tag", "stable");
    Map<String, String> defaultTag = Map.of("istio.io/rev", "1-30", "istio.io/tag", "default");
    for (Map<String, String> labels :
        List.of(
            Map.of("istio.io/rev", "1-30"),
            Map.of("istio.io/rev", "stable"),
            Map.of("istio-injection", "enabled"))) {
      IstioState observed =
          new IstioState(
              KINDS,
              Visible.there(List.of(new IstioState.ControlPlane("1-30", "1.30.3"))),
              Visible.there(List.of(Map.of("istio.io/rev", "1-30"), stable, defaultTag)),
              NO_TAGS,
              true,
              Map.of("platform", labels));

      assertThat(codes(istio().revision("stable"), observed)).isEmpty();
      assertThat(codes(istio().revision("1-30"), observed)).isEmpty();
    }
  }

  @Test
  void reportsMissingOrExperimentalAmbientMode() {
    assertThat(
            codes(
                istio().ambient(),
                new IstioState(
                    KINDS, controlPlanes("1.30.3"), Visible.unknown(), NO_TAGS, false, Map.of())))
        .containsExactly(MeshCode.WEBHOOK_MISSING);
    assertThat(codes(istio().ambient(), installed("1.23.1")))
        .containsExactly(MeshCode.MESH_VERSION);
  }

  @Test
  void findsNamespacesOutsideMesh() {
    Istio withRevision = istio().revision("1-30");

    assertThat(codes(istio(), withNamespace(Map.of()))).isEmpty();
    assertThat(codes(istio(), withNamespace(Map.of("istio-injection", "enabled")))).isEmpty();
    assertThat(codes(withRevision, withNamespace(Map.of("istio.io/rev", "1-30")))).isEmpty();
    assertThat(codes(istio(), withNamespace(Map.of("istio-injection", "disabled"))))
        .containsExactly(MeshCode.NAMESPACE_OUTSIDE);
    assertThat(codes(withRevision, withNamespace(Map.of("istio.io/rev", "other"))))
        .containsExactly(MeshCode.NAMESPACE_OUTSIDE);
    assertThat(codes(withRevision, withNamespace(Map.of("istio-injection", "enabled"))))
        .containsExactly(MeshCode.NAMESPACE_OUTSIDE);
  }

  @Test
  void findsNamespacesWithOtherDataPlane() {
    assertThat(codes(istio(), withNamespace(Map.of("istio.io/dataplane-mode", "ambient"))))
        .containsExactly(MeshCode.JOINED_TWICE);
    assertThat(codes(istio().ambient(), withNamespace(Map.of("istio.io/rev", "1-30"))))
        .containsExactly(MeshCode.JOINED_TWICE);
  }

  @Test
  void findsPodsWithoutAmbientRedirection() {
    assertThat(
            Preflight.outsideAmbient(
                List.of(
                    new ObservedPod("kafka/a", Map.of(), Set.of(), Set.of()),
                    new ObservedPod(
                        "kafka/b",
                        Map.of("ambient.istio.io/redirection", "enabled"),
                        Set.of(),
                        Set.of()))))
        .extracting(MeshFinding::place)
        .containsExactly("Pod kafka/a");
  }
}

package dev.slipway.mesh.istio.internal;

import static dev.slipway.kubernetes.spi.MeshFinding.error;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.kubernetes.mesh.MeshLint;
import dev.slipway.kubernetes.mesh.MeshLint.Opening;
import dev.slipway.kubernetes.mesh.RenderedObjects;
import dev.slipway.kubernetes.mesh.RenderedWorkload;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.mesh.istio.Istio;
import dev.slipway.mesh.istio.internal.version.IstioVersion;
import io.fabric8.istio.api.api.security.v1beta1.AuthorizationPolicy;
import io.fabric8.istio.api.api.security.v1beta1.AuthorizationPolicyAction;
import io.fabric8.istio.api.api.security.v1beta1.PeerAuthentication;
import io.fabric8.istio.api.api.security.v1beta1.PeerAuthenticationMutualTLS;
import io.fabric8.istio.api.api.security.v1beta1.PeerAuthenticationMutualTLSMode;
import io.fabric8.istio.api.api.security.v1beta1.Rule;
import io.fabric8.istio.api.api.security.v1beta1.RuleFrom;
import io.fabric8.istio.api.api.security.v1beta1.RuleTo;
import io.fabric8.istio.api.api.security.v1beta1.Source;
import io.fabric8.istio.api.api.type.v1beta1.WorkloadSelector;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks rendered objects against the rules of Istio. It sends no requests. All methods are pure
 * functions.
 */
final class IstioLint {
  private final Istio mesh;
  private final RenderContext context;
  private final List<HasMetadata> objects;
  private final List<RenderedWorkload> workloads;
  private final List<MeshFinding> findings = new ArrayList<>();

  IstioLint(Istio mesh, RenderContext context, List<HasMetadata> objects) {
    this.mesh = mesh;
    this.context = context;
    this.objects = objects;
    this.workloads = RenderedWorkload.all(objects);
  }

  Stream<MeshFinding> findings() {
    List<Policy> policies = policies();
    List<Encryption> encryptions = encryptions();
    List<Opening> openings = new ArrayList<>();
    policies.forEach(policy -> openings.addAll(checkPolicy(policy)));
    encryptions.forEach(this::checkModes);
    for (RenderedWorkload workload : workloads) {
      checkEncryption(workload, encryptions);
      checkDefaultDeny(workload, policies);
      checkBypasses(workload);
    }
    RenderedObjects.all(objects, Namespace.class)
        .forEach(namespace ->
            checkInjectionLabels(
                RenderedObjects.named(namespace),
                Objects.requireNonNullElse(namespace.getMetadata().getLabels(), Map.of())));
    workloads.forEach(workload -> checkInjectionLabels(workload.named(), workload.labels()));
    return Stream.concat(findings.stream(), MeshLint.findings(context, objects, openings));
  }

  private List<Policy> policies() {
    List<Policy> policies = new ArrayList<>();
    for (HasMetadata object : objects) {
      if (object instanceof io.fabric8.istio.api.security.v1.AuthorizationPolicy stable) {
        policies.add(new Policy(stable, stable.getSpec()));
      } else if (object instanceof io.fabric8.istio.api.security.v1beta1.AuthorizationPolicy beta) {
        policies.add(new Policy(beta, beta.getSpec()));
      }
    }
    return policies;
  }

  private List<Encryption> encryptions() {
    List<Encryption> encryptions = new ArrayList<>();
    for (HasMetadata object : objects) {
      if (object instanceof io.fabric8.istio.api.security.v1.PeerAuthentication stable) {
        encryptions.add(new Encryption(stable, stable.getSpec()));
      } else if (object instanceof io.fabric8.istio.api.security.v1beta1.PeerAuthentication beta) {
        encryptions.add(new Encryption(beta, beta.getSpec()));
      }
    }
    return encryptions;
  }

  private static boolean applies(
      HasMetadata policy, Optional<Map<String, String>> selector, RenderedWorkload workload) {
    return Objects.equals(policy.getMetadata().getNamespace(), workload.namespace())
        && selector.map(labels -> workload.isSelectedBy(labels)).orElse(true);
  }

  private List<RenderedWorkload> selected(
      HasMetadata policy, Optional<Map<String, String>> selector) {
    return workloads.stream().filter(workload -> applies(policy, selector, workload)).toList();
  }

  /** Returns the ports for external clients that all of these workloads have in common. */
  private List<Integer> permissive(List<RenderedWorkload> of) {
    return of.stream()
        .map(workload ->
            MeshLint.member(workload, context)
                .map(context.plan()::permissivePorts)
                .orElse(List.of()))
        .reduce((some, others) -> some.stream().filter(others::contains).toList())
        .orElse(List.of());
  }

  private List<Opening> checkPolicy(Policy policy) {
    String place = RenderedObjects.named(policy.object);
    List<Opening> openings = new ArrayList<>();
    if (!policy.allows()) {
      return openings;
    }
    List<RenderedWorkload> destinations = selected(policy.object, policy.selector());
    List<Integer> permissive = permissive(destinations);
    for (Rule rule : policy.spec.getRules()) {
      List<Integer> ports = new ArrayList<>();
      for (RuleTo to : rule.getTo()) {
        to.getOperation().getPorts().forEach(port -> ports.add(Integer.parseInt(port)));
      }
      ports.forEach(port -> openings.add(new Opening(place, destinations, port)));
      checkSources(place, rule);
      if (rule.getFrom().isEmpty() && (ports.isEmpty() || !permissive.containsAll(ports))) {
        findings.add(
            error(
                MeshCode.NO_DEFAULT_DENY,
                place + ".spec.rules",
                "every client may connect to "
                    + (ports.isEmpty() ? "every port" : "ports " + ports),
                "A rule without sources lets every client connect to "
                    + (ports.isEmpty()
                        ? "every port"
                        : (ports.size() == 1 ? "port " : "ports ")
                            + ShortList.of(ports, ports.size()))
                    + ". Only ports for external clients may be open to all.",
                "add sources (from) to the rule"));
      }
    }
    return openings;
  }

  private void checkSources(String place, Rule rule) {
    for (RuleFrom from : rule.getFrom()) {
      Source source = from.getSource();
      boolean accounts = !source.getServiceAccounts().isEmpty();
      if (accounts && !(source.getPrincipals().isEmpty() && source.getNamespaces().isEmpty())) {
        findings.add(
            error(
                MeshCode.POLICY_SOURCE,
                place + ".spec.rules.from",
                "serviceAccounts with principals or namespaces",
                "A source combines serviceAccounts with principals or namespaces, which the API server rejects.",
                "remove serviceAccounts from the source, or remove principals and namespaces"));
      } else if (accounts && !IstioVersion.atLeast(mesh.version(), 1, 25).orElse(false)) {
        findings.add(
            error(
                MeshCode.POLICY_SOURCE,
                place + ".spec.rules.from",
                "serviceAccounts in Istio " + mesh.version().orElse("of any version"),
                "A source has serviceAccounts, which need Istio 1.25 or later. The version in "
                    + Option.ISTIO
                    + " is "
                    + mesh.version().orElse("not set")
                    + ".",
                "use "
                    + Option.ISTIO.and(Option.VERSION.with("1.25"))
                    + " if that version or a later one runs, or replace serviceAccounts with principals"));
      }
    }
  }

  /** Checks that each TLS mode is set explicitly, and that none is disabled. */
  private void checkModes(Encryption encryption) {
    String place = RenderedObjects.named(encryption.object) + ".spec.";
    List<String> open =
        permissive(selected(encryption.object, encryption.selector())).stream()
            .map(Object::toString)
            .toList();
    checkMode(place + "mtls", encryption.spec.getMtls(), false);
    new TreeMap<>(encryption.ports())
        .forEach((port, mtls) ->
            checkMode(place + "portLevelMtls[" + port + "]", mtls, open.contains(port)));
  }

  private void checkMode(String place, @Nullable PeerAuthenticationMutualTLS mtls, boolean open) {
    PeerAuthenticationMutualTLSMode mode = mtls == null ? null : mtls.getMode();
    PeerAuthenticationMutualTLSMode expected =
        open ? PeerAuthenticationMutualTLSMode.PERMISSIVE : PeerAuthenticationMutualTLSMode.STRICT;
    if (mode != expected) {
      findings.add(
          error(
              MeshCode.PEER_AUTHENTICATION,
              place,
              String.valueOf(mode),
              expected
                  + (open
                      ? ", because pods in the mesh use mTLS even for a port with DISABLE"
                      : ""),
              "set the mTLS mode to " + expected));
    }
  }

  private void checkEncryption(RenderedWorkload workload, List<Encryption> encryptions) {
    List<String> own =
        encryptions.stream()
            .filter(encryption -> encryption.selector().isPresent())
            .filter(encryption -> applies(encryption.object, encryption.selector(), workload))
            .map(encryption -> RenderedObjects.named(encryption.object))
            .toList();
    if (own.size() != 1) {
      findings.add(
          error(
              MeshCode.PEER_AUTHENTICATION,
              workload.named(),
              own.isEmpty() ? "no PeerAuthentication selects it" : String.join(", ", own),
              own.isEmpty()
                  ? "No PeerAuthentication selects these pods, so mTLS may not be enforced."
                  : "Several PeerAuthentications select these pods, and Istio applies only the oldest: "
                      + String.join(", ", own)
                      + ".",
              own.isEmpty()
                  ? "add a PeerAuthentication with the mode STRICT"
                  : "merge the PeerAuthentications into one"));
    }
  }

  private void checkDefaultDeny(RenderedWorkload workload, List<Policy> policies) {
    if (policies.stream()
        .filter(policy -> policy.allows() && policy.spec.getRules().isEmpty())
        .noneMatch(policy -> applies(policy.object, policy.selector(), workload))) {
      findings.add(
          error(
              MeshCode.NO_DEFAULT_DENY,
              workload.named(),
              "no policy that denies by default",
              "No AuthorizationPolicy denies access by default."
                  + " A pod without a policy accepts every client.",
              "add an AuthorizationPolicy without rules to namespace " + workload.namespace()));
    }
  }

  private void checkInjectionLabels(String place, Map<String, String> labels) {
    List<String> ways =
        Stream.of(
                IstioLabels.INJECTION + "=enabled",
                IstioLabels.REVISION + "=",
                IstioLabels.DATA_PLANE + "=" + IstioLabels.AMBIENT)
            .filter(way -> {
              String[] parts = way.split("=", -1);
              String value = labels.get(parts[0]);
              return value != null && (parts[1].isEmpty() || parts[1].equals(value));
            })
            .map(way -> way.split("=", -1)[0])
            .toList();
    if (ways.size() > 1) {
      findings.add(
          error(
              MeshCode.JOINED_TWICE,
              place,
              String.join(" and ", ways),
              "The labels "
                  + String.join(" and ", ways)
                  + " conflict. Which label applies depends on the Istio installation.",
              "keep only one of these labels"));
    }
  }

  private void checkBypasses(RenderedWorkload workload) {
    if (mesh.rules().reservedUid().isPresent()
        && !IstioLabels.hasNativeSidecars(mesh, context.version())) {
      MeshLint.initContainers(
              workload,
              "Init containers run before the sidecar starts, so their connections have no mTLS.")
          .ifPresent(findings::add);
    }
    MeshLint.scrapeAnnotations(
            workload,
            "Istio redirects these annotations to a port of the sidecar, where every client can read the metrics.")
        .ifPresent(findings::add);
  }

  private static Optional<Map<String, String>> labels(@Nullable WorkloadSelector selector) {
    return Optional.ofNullable(selector)
        .map(WorkloadSelector::getMatchLabels)
        .filter(labels -> !labels.isEmpty());
  }

  /**
   * A policy in either version.
   *
   * @param object the Kubernetes object
   * @param spec the spec of the object
   */
  private record Policy(HasMetadata object, AuthorizationPolicy spec) {
    /** Checks whether the policy allows traffic, which is the default action. */
    boolean allows() {
      return spec.getAction() == null || spec.getAction() == AuthorizationPolicyAction.ALLOW;
    }

    Optional<Map<String, String>> selector() {
      return labels(spec.getSelector());
    }
  }

  /**
   * A PeerAuthentication in either version.
   *
   * @param object the Kubernetes object
   * @param spec the spec of the object
   */
  private record Encryption(HasMetadata object, PeerAuthentication spec) {
    Map<String, PeerAuthenticationMutualTLS> ports() {
      return Objects.requireNonNullElse(spec.getPortLevelMtls(), Map.of());
    }

    Optional<Map<String, String>> selector() {
      return labels(spec.getSelector());
    }
  }
}

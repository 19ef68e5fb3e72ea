package dev.slipway.mesh.istio.internal;

import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.TrafficEdge;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.mesh.Admission;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.mesh.istio.DataPlane;
import dev.slipway.mesh.istio.Istio;
import dev.slipway.mesh.istio.internal.version.IstioVersion;
import io.fabric8.istio.api.api.networking.v1alpha3.OutboundTrafficPolicyMode;
import io.fabric8.istio.api.api.networking.v1alpha3.SidecarBuilder;
import io.fabric8.istio.api.api.security.v1beta1.AuthorizationPolicy;
import io.fabric8.istio.api.api.security.v1beta1.AuthorizationPolicyAction;
import io.fabric8.istio.api.api.security.v1beta1.AuthorizationPolicyBuilder;
import io.fabric8.istio.api.api.security.v1beta1.PeerAuthentication;
import io.fabric8.istio.api.api.security.v1beta1.PeerAuthenticationBuilder;
import io.fabric8.istio.api.api.security.v1beta1.PeerAuthenticationMutualTLS;
import io.fabric8.istio.api.api.security.v1beta1.PeerAuthenticationMutualTLSMode;
import io.fabric8.istio.api.api.security.v1beta1.RuleBuilder;
import io.fabric8.istio.api.api.security.v1beta1.Source;
import io.fabric8.istio.api.api.security.v1beta1.SourceBuilder;
import io.fabric8.istio.api.api.type.v1beta1.WorkloadSelector;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Renders Istio's own objects, with one policy for each group of allowed connections. */
final class Policies {
  // Istio reports a warning (IST0133) if there are other hosts in addition to this one.
  private static final String ANYWHERE = "*/*";

  private Policies() {}

  static Stream<HasMetadata> of(Istio mesh, RenderContext context) {
    IstioResources kinds = new IstioResources(mesh, context.plan().mesh().orElseThrow());
    List<HasMetadata> objects = new ArrayList<>();
    closed(kinds, context).forEach(objects::add);
    for (WorkloadPlan workload : context.plan().workloads()) {
      objects.add(
          kinds.peerAuthentication(
              context.metadata(workload.role(), workload.name()),
              encryption(workload.party(), context)));
      if (restrictsEgress(mesh)) {
        objects.add(
            kinds.sidecar(
                context.metadata(workload.role(), workload.name()), egress(workload, context)));
      }
    }
    if (restrictsEgress(mesh)) {
      for (KeyServerEntry entry : KeyServerEntry.of(context)) {
        entry
            .spec()
            .map(spec -> kinds.serviceEntry(context.metadata(NodeRole.BROKER, entry.name()), spec))
            .ifPresent(objects::add);
      }
    }
    for (CompanionPlan monitoringWorkload : context.plan().companions()) {
      objects.add(
          kinds.peerAuthentication(
              context.metadata(monitoringWorkload.party(), monitoringWorkload.name()),
              encryption(monitoringWorkload.party(), context)));
    }
    for (Admission admission : Admission.of(context.plan().traffic())) {
      objects.add(
          kinds.authorizationPolicy(
              context.metadata(
                  admission.to(), context.name(admission.to()) + "-" + admission.purpose()),
              policy(admission, mesh, context)));
    }
    return objects.stream();
  }

  private static boolean restrictsEgress(Istio mesh) {
    return mesh.restrictsEgress() && mesh.dataPlane() == DataPlane.SIDECAR;
  }

  /** Returns an object for the time while pods join the mesh, or nothing if it is omitted then. */
  static Stream<HasMetadata> whileJoining(HasMetadata object) {
    String kind = object.getKind();
    if (object.getApiVersion().startsWith(IstioResources.SECURITY)
        && kind.equals(IstioResources.AUTHORIZATION_POLICY)) {
      return Stream.of();
    }
    if (object.getApiVersion().startsWith(IstioResources.NETWORKING)
        && kind.equals(IstioResources.SIDECAR)) {
      return Stream.of();
    }
    if (object instanceof io.fabric8.istio.api.security.v1.PeerAuthentication stable) {
      return Stream.of(
          new io.fabric8.istio.api.security.v1.PeerAuthenticationBuilder(stable)
              .withSpec(permissive(stable.getSpec()))
              .build());
    }
    if (object instanceof io.fabric8.istio.api.security.v1beta1.PeerAuthentication beta) {
      return Stream.of(
          new io.fabric8.istio.api.security.v1beta1.PeerAuthenticationBuilder(beta)
              .withSpec(permissive(beta.getSpec()))
              .build());
    }
    return Stream.of(object);
  }

  private static PeerAuthentication permissive(PeerAuthentication spec) {
    return new PeerAuthenticationBuilder(spec)
        .withMtls(new PeerAuthenticationMutualTLS(PeerAuthenticationMutualTLSMode.PERMISSIVE))
        .build();
  }

  /** Renders the objects that apply to whole namespaces: strict TLS and a default deny. */
  private static Stream<HasMetadata> closed(IstioResources kinds, RenderContext context) {
    Map<String, NodeRole> namespaces = new TreeMap<>();
    context.plan().workloads().stream()
        .map(WorkloadPlan::role)
        .forEach(role -> namespaces.put(context.namespace(role), role));
    boolean shared = context.plan().spec().namespaces().existing();
    return namespaces.values().stream()
        .flatMap(role -> {
          AuthorizationPolicyBuilder denyAll = new AuthorizationPolicyBuilder();
          if (shared) {
            denyAll.withSelector(
                new WorkloadSelector(Map.of(Labels.CLUSTER, context.plan().name())));
          }
          HasMetadata deny =
              kinds.authorizationPolicy(
                  context.metadata(role, context.plan().name() + "-deny-all"), denyAll.build());
          return shared
              ? Stream.of(deny)
              : Stream.of(
                  deny,
                  kinds.peerAuthentication(
                      context.metadata(role, context.plan().name() + "-strict"),
                      new PeerAuthenticationBuilder().withMtls(strict()).build()));
        });
  }

  /**
   * Renders strict TLS for a workload, and permissive TLS for its ports for external clients. TLS
   * is never disabled for a port, because mesh members would still use it.
   */
  private static PeerAuthentication encryption(Party.Member member, RenderContext context) {
    Map<String, PeerAuthenticationMutualTLS> open = new TreeMap<>();
    context
        .plan()
        .permissivePorts(member)
        .forEach(port ->
            open.put(
                port.toString(),
                new PeerAuthenticationMutualTLS(PeerAuthenticationMutualTLSMode.PERMISSIVE)));
    return new PeerAuthenticationBuilder()
        .withSelector(new WorkloadSelector(context.selector(member)))
        .withMtls(strict())
        .addToPortLevelMtls(open)
        .build();
  }

  private static PeerAuthenticationMutualTLS strict() {
    return new PeerAuthenticationMutualTLS(PeerAuthenticationMutualTLSMode.STRICT);
  }

  private static AuthorizationPolicy policy(
      Admission admission, Istio mesh, RenderContext context) {
    RuleBuilder rule = new RuleBuilder();
    if (!admission.ofAnybody()) {
      rule.addNewFrom().withSource(source(admission.sources(), mesh)).endFrom();
    }
    rule.addNewTo()
        .withNewOperation()
        .withPorts(admission.ports().stream().map(Object::toString).toList())
        .endOperation()
        .endTo();
    return new AuthorizationPolicyBuilder()
        .withSelector(new WorkloadSelector(context.selector(admission.to())))
        .withAction(AuthorizationPolicyAction.ALLOW)
        .withRules(rule.build())
        .build();
  }

  /**
   * Returns the allowed clients. From 1.25 on they are ServiceAccounts, which do not depend on the
   * trust domain; principals work in all versions. Some versions match any character for a dot in
   * the name of a ServiceAccount (CVE-2026-39350), so such names are written as principals.
   */
  private static Source source(List<ServiceAccount> accounts, Istio mesh) {
    boolean dotted = accounts.stream().anyMatch(account -> account.name().contains("."));
    if (IstioVersion.atLeast(mesh.version(), 1, 25).orElse(false) && !dotted) {
      return new SourceBuilder()
          .withServiceAccounts(accounts.stream().map(ServiceAccount::toString).toList())
          .build();
    }
    return new SourceBuilder()
        .withPrincipals(
            accounts.stream()
                .map(account ->
                    mesh.trustDomain() + "/ns/" + account.namespace() + "/sa/" + account.name())
                .toList())
        .build();
  }

  private static io.fabric8.istio.api.api.networking.v1alpha3.Sidecar egress(
      WorkloadPlan workload, RenderContext context) {
    return new SidecarBuilder()
        .withNewWorkloadSelector()
        .withLabels(context.selector(workload.role()))
        .endWorkloadSelector()
        .withNewOutboundTrafficPolicy()
        .withMode(OutboundTrafficPolicyMode.REGISTRY_ONLY)
        .endOutboundTrafficPolicy()
        .addNewEgress()
        .withHosts(hosts(workload, context))
        .endEgress()
        .build();
  }

  /** Returns the hosts to which this workload may connect. A wildcard replaces all others. */
  private static List<String> hosts(WorkloadPlan workload, RenderContext context) {
    List<String> hosts = callees(workload, context);
    return hosts.contains(ANYWHERE) ? List.of(ANYWHERE) : hosts;
  }

  private static List<String> callees(WorkloadPlan workload, RenderContext context) {
    return context.plan().traffic().stream()
        .filter(edge -> edge.from() instanceof Party.Nodes nodes && nodes.role() == workload.role())
        .map(edge ->
            edge.to() instanceof Party.Nodes callee
                ? context.namespace(callee.role())
                    + "/"
                    + service(context.plan().workload(callee.role()).orElseThrow())
                : elsewhere(edge, workload, context))
        .distinct()
        .sorted()
        .toList();
  }

  private static String elsewhere(TrafficEdge edge, WorkloadPlan caller, RenderContext context) {
    String own = service(caller);
    return KeyServerEntry.of(context).stream()
        .filter(entry -> entry.isEndOf(edge))
        .map(entry -> entry.inSidecar(own.substring(own.lastIndexOf(".svc"))))
        .findFirst()
        .orElse(ANYWHERE);
  }

  /** Returns the full name of the headless Service, which is the suffix of its pods' names. */
  private static String service(WorkloadPlan workload) {
    String pod = workload.nodes().get(0).host();
    return pod.substring(pod.indexOf('.') + 1);
  }
}

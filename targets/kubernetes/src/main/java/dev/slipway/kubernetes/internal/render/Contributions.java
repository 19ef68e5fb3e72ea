package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.render.image.CredentialSecrets;
import dev.slipway.kubernetes.internal.render.image.RemoteJmx;
import dev.slipway.kubernetes.internal.render.image.SaslSecret;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.Decoration;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import dev.slipway.kubernetes.spi.MonitoringRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * All contributions to a cluster, in this order: exposures, security, JMX, monitoring, the mesh.
 *
 * @param parts the single contributions
 */
record Contributions(List<Part> parts) {
  /**
   * A contribution and its source.
   *
   * @param by the source, such as {@code listener 'external' (node-port-per-broker)}
   * @param added the contribution
   * @param kinds the additional kinds of objects that the source can create
   */
  record Part(String by, Contribution added, Set<ServedKind> kinds) {}

  static Contributions of(RenderContext context, MeshDecorations mesh, ProviderSource providers) {
    List<Part> parts = new ArrayList<>();
    for (ListenerPlan listener : context.plan().listeners()) {
      listener
          .exposure()
          .ifPresent(
              exposure -> parts.add(exposed(providers.of(exposure), exposure, listener, context)));
    }
    for (EntrancePlan exposedPort : context.plan().entrances()) {
      parts.add(open(providers.of(exposedPort.exposure()), exposedPort, context));
    }
    SecurityPlan.of(context.plan())
        .ifPresent(security ->
            parts.add(
                new Part(
                    "security", new CredentialSecrets(security).contribution(context), Set.of())));
    SaslSecret.of(context.plan())
        .ifPresent(secret -> parts.add(new Part("sasl", secret.contribution(), Set.of())));
    RemoteJmx.of(context)
        .ifPresent(jmx -> parts.add(new Part("jmx", jmx.contribution(), Set.of())));
    context
        .plan()
        .spec()
        .monitoring()
        .filter(specified -> context.plan().monitoring().isPresent())
        .ifPresent(specified -> parts.add(measured(providers.monitoring(), specified, context)));
    mesh.part().ifPresent(parts::add);
    return new Contributions(List.copyOf(parts));
  }

  private static <E extends ExposureSpec> Part exposed(
      ExposureRenderer<E> renderer,
      ExposureSpec exposure,
      ListenerPlan listener,
      RenderContext context) {
    return new Part(
        "listener '" + listener.name() + "' (" + exposure.kind() + ")",
        renderer.contribute(renderer.specType().cast(exposure), listener, context),
        renderer.kinds().collect(Collectors.toUnmodifiableSet()));
  }

  private static <E extends ExposureSpec> Part open(
      ExposureRenderer<E> renderer, EntrancePlan exposedPort, RenderContext context) {
    return new Part(
        context.name(exposedPort.of())
            + " "
            + exposedPort.name()
            + " ("
            + exposedPort.exposure().kind()
            + ")",
        renderer.open(renderer.specType().cast(exposedPort.exposure()), exposedPort, context),
        renderer.kinds().collect(Collectors.toUnmodifiableSet()));
  }

  private static Part measured(
      MonitoringRenderer renderer, MonitoringSpec specified, RenderContext context) {
    return new Part(
        "monitoring",
        renderer.contribute(specified, context),
        renderer.kinds().collect(Collectors.toUnmodifiableSet()));
  }

  /** Returns the additional objects, without duplicates. */
  Set<HasMetadata> objects() {
    Set<HasMetadata> objects = new LinkedHashSet<>();
    parts.forEach(part -> objects.addAll(part.added().objects()));
    return objects;
  }

  /** Returns all additions to the pods of one kind of node, without duplicates. */
  WorkloadContribution to(NodeRole role) {
    Map<String, String> labels = new TreeMap<>();
    Map<String, String> annotations = new TreeMap<>();
    Set<String> options = new LinkedHashSet<>();
    Set<String> ofServers = new LinkedHashSet<>();
    WorkloadContribution.Builder all = WorkloadContribution.builder();
    for (Part part : parts) {
      WorkloadContribution added = part.added().to(role);
      labels.putAll(added.marks().labels());
      annotations.putAll(added.marks().annotations());
      added.ports().forEach(all::port);
      added.hostPorts().forEach(all::hostPort);
      added.environment().forEach(all::variable);
      options.addAll(added.jvmOptions());
      ofServers.addAll(added.serverOptions());
      added.preparation().forEach(all::preparation);
      added.arguments().forEach(all::arguments);
      added.volumes().forEach(all::volume);
      added.apart().forEach(all::apart);
      added.machineLabels().forEach(all::machineLabel);
    }
    options.forEach(all::jvmOption);
    ofServers.forEach(all::serverOption);
    return all.marks(new Decoration(labels, annotations)).build();
  }
}

package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.kubernetes.internal.render.FieldConflicts.Claim;
import dev.slipway.kubernetes.internal.render.image.LiveSettings;
import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.render.template.PodTemplates;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.spi.Decoration;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import dev.slipway.kubernetes.spi.WorkloadContribution.Mount;
import dev.slipway.kubernetes.spi.WorkloadContribution.Variable;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lists the settings of the pods of one kind of node, by source: Slipway, the user, or a
 * contribution.
 */
final class PodFieldConflicts {
  private static final String COMPUTED = "(computed)";

  private PodFieldConflicts() {}

  /** Returns the settings of a contribution, in a stable order. */
  static Stream<Claim> of(WorkloadContribution added) {
    return Stream.of(
            ofMetadata(added.marks()),
            added.ports().stream().flatMap(PodFieldConflicts::port),
            added.hostPorts().entrySet().stream()
                .flatMap(port -> hostPort(port.getKey(), port.getValue())),
            added.environment().entrySet().stream()
                .map(variable -> variable(variable.getKey(), variable.getValue())),
            added.jvmOptions().stream().map(option -> word("option of the JVM", option)),
            added.serverOptions().stream().map(option -> word("option of the server", option)),
            added.arguments().stream().map(argument -> word("argument", argument)),
            added.volumes().entrySet().stream()
                .flatMap(volume -> volume(volume.getKey(), volume.getValue())),
            added.apart().stream().map(key -> claim("anti-affinity by", key, "required")),
            added.machineLabels().entrySet().stream()
                .map(label -> claim("node label", label.getKey(), label.getValue())))
        .flatMap(claims -> claims);
  }

  /** Returns labels and annotations as settings. */
  static Stream<Claim> ofMetadata(Decoration decoration) {
    return Stream.concat(
        decoration.labels().entrySet().stream()
            .map(label -> claim("label", label.getKey(), label.getValue())),
        decoration.annotations().entrySet().stream()
            .map(annotation -> claim("annotation", annotation.getKey(), annotation.getValue())));
  }

  /** Returns Slipway's settings, without those that the user's settings override. */
  static Stream<Claim> ofSlipway(Workload workload, RenderContext context) {
    Map<String, String> labels = context.labels(workload.role());
    labels.keySet().removeAll(context.plan().spec().labels().keySet());
    labels.keySet().removeAll(workload.pod().labels().keySet());
    NodeContainer container = NodeContainer.of(workload, context);
    Map<String, String> environment = new TreeMap<>(container.ownEnvironment());
    String[] options = container.ownOptions().split(" ");
    environment.keySet().removeAll(ofUser(workload, container).keySet());
    return Stream.of(
            labels.entrySet().stream()
                .map(label -> claim("label", label.getKey(), label.getValue())),
            Stream.of(
                    Labels.MESH,
                    InternalLabels.CONFIG_HASH,
                    InternalLabels.NODE_HASHES,
                    InternalLabels.DYNAMIC_SETTINGS,
                    LiveSettings.ANNOTATION,
                    InternalLabels.COPIES)
                .map(key -> claim("annotation", key, COMPUTED)),
            workload.plan().ports().stream().flatMap(PodFieldConflicts::port),
            container.ownFields().entrySet().stream()
                .map(field -> variable(field.getKey(), field.getValue())),
            environment.entrySet().stream()
                .map(own -> variable(own.getKey(), new Variable.Text(own.getValue()))),
            Stream.of(options).map(option -> word("option of the JVM", option)),
            container.ownArguments().stream().map(argument -> word("argument", argument)),
            Volumes.ownMounts(workload).stream().flatMap(PodFieldConflicts::ownVolume))
        .flatMap(claims -> claims);
  }

  /** Returns the user's settings, without those that override all others. */
  static Stream<Claim> ofUser(Workload workload, RenderContext context) {
    Stream<Claim> together =
        workload.placement().antiAffinity() == AntiAffinity.NONE
            ? Stream.of(claim("anti-affinity by", PodTemplates.HOSTNAME, "never"))
            : Stream.of();
    return Stream.of(
            ofUser(workload, NodeContainer.of(workload, context)).entrySet().stream()
                .map(own ->
                    new Claim(
                        "variable " + own.getKey(),
                        new Variable.Text(own.getValue()),
                        Secrets.MASK)),
            workload.placement().nodeSelector().entrySet().stream()
                .map(label -> claim("node label", label.getKey(), label.getValue())),
            together)
        .flatMap(claims -> claims);
  }

  private static Map<String, String> ofUser(Workload workload, NodeContainer container) {
    Map<String, String> environment = new TreeMap<>(workload.pod().environment());
    environment.remove(container.optionsVariable());
    environment.keySet().removeAll(container.ownFields().keySet());
    return environment;
  }

  private static Claim claim(String what, String name, String value) {
    return new Claim(what + " " + name, value, value);
  }

  private static Claim implied(String what, String name, String value) {
    return new Claim(what + " " + name, value, value, true);
  }

  private static String text(Mount mount) {
    return mount.source() + " at " + mount.folder();
  }

  private static Stream<Claim> port(PortPlan port) {
    return Stream.of(
        claim("port", port.name(), String.valueOf(port.number())),
        implied("port", String.valueOf(port.number()), port.name()));
  }

  private static Stream<Claim> hostPort(String port, int number) {
    return Stream.of(
        claim("host port of", port, String.valueOf(number)),
        implied("host port", String.valueOf(number), port));
  }

  private static Claim variable(String name, Variable value) {
    String text =
        value instanceof Variable.Text own ? Secrets.masked(name, own.text()) : value.toString();
    return new Claim("variable " + name, value, text);
  }

  /**
   * Returns a setting for a word such as {@code -Dname=value}. It conflicts with other words that
   * have the same text before the equals sign.
   */
  private static Claim word(String what, String word) {
    int end = word.indexOf('=');
    String name = end < 0 ? word : word.substring(0, end);
    String value = end < 0 ? "" : word.substring(end + 1);
    return new Claim(what + " " + name, value, Secrets.masked(name, value));
  }

  private static Stream<Claim> volume(String name, Mount mount) {
    return Stream.of(
        new Claim("volume " + name, mount, text(mount)), implied("folder", mount.folder(), name));
  }

  private static Stream<Claim> ownVolume(VolumeMount mount) {
    return Stream.of(
        claim("volume", mount.getName(), mount.getMountPath()),
        implied("folder", mount.getMountPath(), mount.getName()));
  }
}

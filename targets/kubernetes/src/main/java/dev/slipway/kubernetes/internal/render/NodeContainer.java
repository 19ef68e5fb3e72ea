package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.model.MountSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.VariableSpec;
import dev.slipway.kubernetes.internal.render.image.ContainerLayout;
import dev.slipway.kubernetes.internal.render.image.DataGuard;
import dev.slipway.kubernetes.internal.render.image.DefaultHeap;
import dev.slipway.kubernetes.internal.render.image.ImageEntrypoint;
import dev.slipway.kubernetes.internal.render.image.Probes;
import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.internal.render.template.PodTemplates;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.VariableExpansion;
import dev.slipway.kubernetes.spi.WorkloadContribution.Variable;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.ResourceRequirementsBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Renders the only container of a node's pod. */
final class NodeContainer {

  private static final Variable.Field NAME_OF_POD = new Variable.Field("metadata.name");

  // The addresses of pods change with every restart, and DNS names appear while a node starts. The
  // JVM's default cache times of 30 s for a name and 10 s for a missing one are too long.
  private static final String DNS = "-Dsun.net.inetaddr.ttl=5 -Dsun.net.inetaddr.negative.ttl=0";

  private final Workload workload;
  private final ImageEntrypoint program;
  private final Probes probes;

  private NodeContainer(Workload workload, ImageEntrypoint program, Probes probes) {
    this.workload = workload;
    this.program = program;
    this.probes = probes;
  }

  static NodeContainer of(Workload workload, RenderContext context) {
    ImageEntrypoint program = ImageEntrypoint.of(workload);
    int port = ServiceObjects.clientPort(workload).number();
    return new NodeContainer(
        workload, program, new Probes(program.probeCommand(port), context.version()));
  }

  /** Returns the termination grace period of the pod. */
  long graceSeconds() {
    return workload.pod().gracePeriod().map(Duration::toSeconds).orElseGet(program::graceSeconds);
  }

  Container render() {
    return new ContainerBuilder()
        .withName(workload.role().word())
        .withImage(workload.plan().image())
        .withImagePullPolicy("IfNotPresent")
        .withCommand(program.command())
        .withArgs(
            Stream.concat(ownArguments().stream(), workload.added().arguments().stream()).toList())
        .withEnv(environment())
        .withPorts(ports())
        .withResources(resources(workload.resources()))
        .withStartupProbe(probes.startup())
        .withReadinessProbe(probes.readiness())
        .withSecurityContext(security())
        .withVolumeMounts(Volumes.mounts(workload))
        .build();
  }

  /**
   * Returns the environment variables. The user's variables override Slipway's. Only JVM options
   * are appended to Slipway's in the same variable, where the later one has precedence. Variables
   * with fields of the pod come first, since others may refer to them.
   */
  private List<EnvVar> environment() {
    Map<String, String> fields = new LinkedHashMap<>();
    ownFields().forEach((name, field) -> fields.put(name, field.path()));
    Map<String, String> variables = ownEnvironment();
    variables.put(program.optionsVariable(), options());
    workload
        .added()
        .serverOptions()
        .forEach(option ->
            variables.merge(
                program.serverOptionsVariable(), option, (own, added) -> own + " " + added));
    workload
        .added()
        .environment()
        .forEach((name, value) -> {
          if (value instanceof Variable.Text added) {
            variables.put(name, added.text());
          } else {
            fields.put(name, ((Variable.Field) value).path());
          }
        });
    workload
        .pod()
        .environment()
        .forEach(
            (name, value) -> variables.put(name, ownText(name) + VariableExpansion.escape(value)));
    workload.pod().mounts().stream()
        .filter(MountSpec::plugins)
        .forEach(mount ->
            variables.merge(
                "CLASSPATH", mount.path() + "/*", (before, added) -> before + ":" + added));
    List<EnvVar> environment = new ArrayList<>();
    if (DataGuard.appliesTo(workload.plan())) {
      environment.add(
          new EnvVarBuilder()
              .withName(DataGuard.VARIABLE)
              .withNewValueFrom()
              .withNewConfigMapKeyRef(
                  DataGuard.KEY, DataGuard.configMap(workload.cluster().name()), true)
              .endValueFrom()
              .build());
    }
    for (VariableSpec variable : workload.pod().variables()) {
      variables.remove(variable.name());
      environment.add(PodTemplates.variable(variable));
    }
    fields.forEach((name, path) -> {
      variables.remove(name);
      environment.add(field(name, path));
    });
    variables.forEach((name, value) ->
        environment.add(new EnvVarBuilder().withName(name).withValue(value).build()));
    return environment;
  }

  private static EnvVar field(String name, String path) {
    return new EnvVarBuilder()
        .withName(name)
        .withNewValueFrom()
        .withNewFieldRef()
        .withFieldPath(path)
        .endFieldRef()
        .endValueFrom()
        .build();
  }

  /** Returns Slipway's variables that contain fields of the pod. */
  Map<String, Variable.Field> ownFields() {
    Map<String, Variable.Field> fields = new LinkedHashMap<>();
    fields.put(ContainerLayout.POD_NAME, NAME_OF_POD);
    fields.putAll(program.fields());
    return fields;
  }

  /** Returns Slipway's other variables, without additions of the user or of contributions. */
  Map<String, String> ownEnvironment() {
    Map<String, String> own =
        new TreeMap<>(
            program.environment(DefaultHeap.of(workload.resources()).map(DefaultHeap::option)));
    own.merge(program.optionsVariable(), DNS, (options, dns) -> options + " " + dns);
    return own;
  }

  /** Returns the name of the variable with JVM options. */
  String optionsVariable() {
    return program.optionsVariable();
  }

  /** Returns Slipway's own JVM options. */
  String ownOptions() {
    return ownEnvironment().getOrDefault(program.optionsVariable(), DNS);
  }

  /** Returns Slipway's JVM options and those of contributions, without the user's. */
  private String options() {
    return Stream.concat(Stream.of(ownOptions()), workload.added().jvmOptions().stream())
        .collect(Collectors.joining(" "));
  }

  /** Returns the text that precedes the user's value in a variable. */
  String ownText(String variable) {
    return variable.equals(program.optionsVariable()) ? options() + " " : "";
  }

  /** Returns the program's arguments, without those of contributions. */
  List<String> ownArguments() {
    return program.arguments();
  }

  private List<ContainerPort> ports() {
    Map<String, Integer> hostPorts = workload.added().hostPorts();
    return Stream.concat(workload.plan().ports().stream(), workload.added().ports().stream())
        .map(port ->
            new ContainerPortBuilder()
                .withName(port.name())
                .withContainerPort(port.number())
                .withHostPort(hostPorts.get(port.name()))
                .withProtocol("TCP")
                .build())
        .distinct()
        .toList();
  }

  static @Nullable ResourceRequirements resources(ResourcesSpec specified) {
    ResourceRequirementsBuilder resources = new ResourceRequirementsBuilder();
    specified.cpu().ifPresent(cpu -> resources.addToRequests("cpu", new Quantity(cpu.toString())));
    specified
        .cpuLimit()
        .ifPresent(cpu -> resources.addToLimits("cpu", new Quantity(cpu.toString())));
    specified
        .memoryRequest()
        .or(specified::memory)
        .ifPresent(memory -> resources.addToRequests("memory", new Quantity(memory.toString())));
    specified
        .memory()
        .ifPresent(memory -> resources.addToLimits("memory", new Quantity(memory.toString())));
    ResourceRequirements built = resources.build();
    return built.getRequests().isEmpty() && built.getLimits().isEmpty() ? null : built;
  }

  /**
   * Returns the container settings that the restricted Pod Security Standard requires, with a
   * read-only root file system.
   */
  static SecurityContext security() {
    return new SecurityContextBuilder()
        .withAllowPrivilegeEscalation(false)
        .withReadOnlyRootFilesystem(true)
        .withNewCapabilities()
        .withDrop("ALL")
        .endCapabilities()
        .build();
  }
}

package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.MountSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.VariableSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.input.TextSyntax;
import dev.slipway.core.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks the resources, variables, volumes, ids and loggers of the pods of one kind. */
record PodOptionChecks(String place, NodeSpec nodes, ProblemList problems) {
  private static final List<String> LEVELS =
      List.of("OFF", "ERROR", "WARN", "INFO", "DEBUG", "TRACE");
  private static final Set<String> OWN_VARIABLES =
      Set.of("POD_NAME", "NODE_NAME", "NODE_RACK", "KAFKA_OPTS", "JVMFLAGS", "CLASSPATH");
  private static final Pattern LOGGER = Pattern.compile("[A-Za-z_][\\w$.]*");
  private static final Pattern PATH = Pattern.compile("(/[\\w-][\\w.-]*)+");

  /** The folders of the programs and of Slipway's own volumes. */
  private static final List<String> RESERVED =
      List.of(
          "/etc/slipway",
          "/tmp",
          "/var/lib/kafka",
          "/data",
          "/opt/kafka/bin",
          "/opt/kafka/libs",
          "/conf");

  /** The first version of ZooKeeper whose Logback has an encoder for JSON. */
  private static final Version FIRST_JSON = new Version(3, 9, 4);

  static void run(PlanningContext inputs, ProblemList problems) {
    inputs
        .nodes()
        .forEach(
            (role, nodes) -> {
              PodOptionChecks checks = new PodOptionChecks(role.program(), nodes, problems);
              checks.requests();
              checks.variables();
              checks.mounts();
              checks.ids();
              checks.logs();
            });
  }

  private void invalid(String option, Object value, String expectation, String fix) {
    problems.error(ProblemCode.POD_OPTION, place + "." + option, value, expectation, fix);
  }

  private void requests() {
    ResourcesSpec resources = nodes.resources();
    resources
        .memory()
        .ifPresent(
            limit ->
                resources
                    .memoryRequest()
                    .filter(request -> request.bytes() > limit.bytes())
                    .ifPresent(
                        request ->
                            invalid(
                                "resources.memoryRequest",
                                request,
                                "at most the limit of " + limit,
                                "lower it, or raise memory(...)")));
    resources
        .cpuLimit()
        .ifPresent(
            limit ->
                resources
                    .cpu()
                    .filter(request -> request.millis() > limit.millis())
                    .ifPresent(
                        request ->
                            invalid(
                                "resources.cpu",
                                request,
                                "at most the limit of " + limit,
                                "lower it, or raise cpuLimit(...)")));
  }

  private void variables() {
    Set<String> names = new HashSet<>(nodes.pod().environment().keySet());
    for (VariableSpec variable : nodes.pod().variables()) {
      if (OWN_VARIABLES.contains(variable.name())) {
        invalid(
            "pod.variables",
            variable.name(),
            "no variable that Slipway needs",
            "use environment(...), which adds JVM options");
      } else if (!names.add(variable.name())) {
        invalid("pod.variables", variable.name(), "each variable once", "leave out one of them");
      }
    }
  }

  private void mounts() {
    List<String> taken = new ArrayList<>(RESERVED);
    for (MountSpec mount : nodes.pod().mounts()) {
      if (!PATH.matcher(mount.path()).matches()) {
        invalid(
            "pod.mounts",
            mount.path(),
            "an absolute path of letters, digits, dots, underscores and hyphens",
            "use a folder such as /mnt/plugins");
        continue;
      }
      taken.stream()
          .filter(
              other ->
                  (other + "/").startsWith(mount.path() + "/")
                      || mount.path().startsWith(other + "/"))
          .findFirst()
          .ifPresent(
              other ->
                  invalid(
                      "pod.mounts",
                      mount.path(),
                      "a folder outside of " + other + " that doesn't contain it",
                      "use a folder such as /mnt/plugins"));
      taken.add(mount.path());
      boolean isImage = mount.kind() == MountSpec.Kind.IMAGE;
      if (isImage
          ? !TextSyntax.isImage(mount.source())
          : !TextSyntax.isDnsSubdomain(mount.source())) {
        invalid(
            "pod.mounts[" + mount.path() + "].source",
            mount.source(),
            isImage ? "the reference of an image" : "the name of an object",
            "correct it; the name comes before the path");
      }
    }
  }

  private void ids() {
    if (nodes.pod().withoutIds()
        && (nodes.pod().groupId().isPresent() || nodes.layout().userId().isPresent())) {
      invalid(
          "pod.withoutIds",
          true,
          "no groupId(...) and no userId(...) beside it",
          "leave out one of them");
    }
    if (!nodes.pod().claimAnnotations().isEmpty()
        && nodes.storage() instanceof StorageSpec.Ephemeral) {
      invalid(
          "pod.claimAnnotations",
          nodes.pod().claimAnnotations().keySet(),
          "none, since the pods have no claims",
          "use storage(persistent(...))");
    }
  }

  private void logs() {
    nodes
        .pod()
        .logLevels()
        .forEach(
            (logger, level) -> {
              if (!LOGGER.matcher(logger).matches()) {
                invalid(
                    "pod.logLevels",
                    logger,
                    "root, or the name of a package or class",
                    "correct the name");
              } else if (!LEVELS.contains(level.toUpperCase(Locale.ROOT))) {
                invalid(
                    "pod.logLevels[" + logger + "]",
                    level,
                    "one of " + LEVELS,
                    "correct the level");
              }
            });
    if (nodes.pod().jsonLogs()
        && nodes instanceof ZooKeeperSpec servers
        && Version.of(servers.version())
            .filter(version -> version.compareTo(FIRST_JSON) < 0)
            .isPresent()) {
      invalid(
          "pod.jsonLogs",
          "true with ZooKeeper " + servers.version(),
          "ZooKeeper 3.9.4 or later",
          "upgrade ZooKeeper first");
    }
  }
}

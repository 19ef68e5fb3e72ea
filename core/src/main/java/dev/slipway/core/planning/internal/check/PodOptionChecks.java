package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.text.PrintableText;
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
        .forEach((role, nodes) -> {
          PodOptionChecks checks = new PodOptionChecks(role.program(), nodes, problems);
          checks.checkRequests();
          checks.checkVariables();
          checks.checkMounts();
          checks.checkIds();
          checks.checkLogs();
        });
  }

  private void reject(String option, Object value, String expectation, String fix) {
    problems.error(ProblemCode.POD_OPTION, place + "." + option, value, expectation, fix);
  }

  private void checkRequests() {
    ResourcesSpec resources = nodes.resources();
    resources
        .memory()
        .ifPresent(limit ->
            resources
                .memoryRequest()
                .filter(request -> request.bytes() > limit.bytes())
                .ifPresent(request ->
                    reject(
                        "resources.memoryRequest",
                        request,
                        "at most the limit of " + limit,
                        "lower the request, or raise " + Option.MEMORY)));
    resources
        .cpuLimit()
        .ifPresent(limit ->
            resources
                .cpu()
                .filter(request -> request.millis() > limit.millis())
                .ifPresent(request ->
                    reject(
                        "resources.cpu",
                        request,
                        "at most the limit of " + limit,
                        "lower the request, or raise " + Option.CPU_LIMIT)));
  }

  private void checkVariables() {
    Set<String> names = new HashSet<>(nodes.pod().environment().keySet());
    for (VariableSpec variable : nodes.pod().variables()) {
      if (OWN_VARIABLES.contains(variable.name())) {
        reject(
            "pod.variables",
            variable.name(),
            "Slipway sets the variable "
                + variable.name()
                + ", so its value can't come from a Secret or ConfigMap.",
            "remove the variable; to add JVM options, use " + Option.ENVIRONMENT);
      } else if (!names.add(variable.name())) {
        reject(
            "pod.variables",
            variable.name(),
            "The variable " + PrintableText.of(variable.name()) + " is set twice.",
            "remove the duplicate");
      }
    }
  }

  private void checkMounts() {
    List<String> taken = new ArrayList<>(RESERVED);
    for (MountSpec mount : nodes.pod().mounts()) {
      if (!PATH.matcher(mount.path()).matches()) {
        reject(
            "pod.mounts",
            mount.path(),
            "an absolute path of letters, digits, dots, underscores and hyphens",
            "use a folder such as /mnt/plugins");
        continue;
      }
      taken.stream()
          .filter(other ->
              (other + "/").startsWith(mount.path() + "/") || mount.path().startsWith(other + "/"))
          .findFirst()
          .ifPresent(other ->
              reject(
                  "pod.mounts",
                  mount.path(),
                  "The mount "
                      + PrintableText.of(mount.path())
                      + " overlaps with "
                      + PrintableText.of(other)
                      + ", which the pod already uses.",
                  "use a folder such as /mnt/plugins"));
      taken.add(mount.path());
      boolean isImage = mount.kind() == MountSpec.Kind.IMAGE;
      if (isImage
          ? !TextSyntax.isImage(mount.source())
          : !TextSyntax.isDnsSubdomain(mount.source())) {
        reject(
            "pod.mounts[" + mount.path() + "].source",
            mount.source(),
            isImage ? "the reference of an image" : "the name of a Kubernetes object",
            "correct the source, which is the argument before the path");
      }
    }
  }

  private void checkIds() {
    if (nodes.pod().withoutIds()
        && (nodes.pod().groupId().isPresent() || nodes.layout().userId().isPresent())) {
      reject(
          "pod.withoutIds",
          true,
          "The option withoutIds can't be combined with "
              + Option.GROUP_ID
              + " or "
              + Option.USER_ID
              + ".",
          "remove either withoutIds or the ids");
    }
    if (!nodes.pod().claimAnnotations().isEmpty()
        && nodes.storage() instanceof StorageSpec.Ephemeral) {
      reject(
          "pod.claimAnnotations",
          nodes.pod().claimAnnotations().keySet(),
          "The pods have no PersistentVolumeClaims to annotate, since their storage"
              + " is ephemeral.",
          "remove the annotations, or use " + Option.STORAGE.with(Option.PERSISTENT));
    }
  }

  private void checkLogs() {
    nodes
        .pod()
        .logLevels()
        .forEach((logger, level) -> {
          if (!LOGGER.matcher(logger).matches()) {
            reject(
                "pod.logLevels",
                logger,
                "root, or the name of a package or class",
                "correct the name");
          } else if (!LEVELS.contains(level.toUpperCase(Locale.ROOT))) {
            reject("pod.logLevels[" + logger + "]", level, "one of " + LEVELS, "correct the level");
          }
        });
    if (nodes.pod().jsonLogs()
        && nodes instanceof ZooKeeperSpec servers
        && Version.of(servers.version())
            .filter(version -> version.compareTo(FIRST_JSON) < 0)
            .isPresent()) {
      reject(
          "pod.jsonLogs",
          "true with ZooKeeper " + servers.version(),
          "JSON logs need ZooKeeper 3.9.4 or later, but the version is "
              + PrintableText.of(servers.version())
              + ".",
          "upgrade ZooKeeper first");
    }
  }
}

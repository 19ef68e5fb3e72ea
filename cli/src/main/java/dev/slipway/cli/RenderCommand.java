package dev.slipway.cli;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.kubernetes.manifest.Manifests;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/** Prints the manifests of a file. */
final class RenderCommand implements Subcommand {
  private static final String VERSION = "--kube-version";
  private static final String DEFAULT_VERSION = "1.36";
  static final String CLUSTER_ID = "--cluster-id";

  @Override
  public void describe(CommandSpec command) {
    Flags.describe(
        command,
        "Print the manifests of a file, without a cluster.",
        "slipway render orders.yaml --kube-version 1.31 > manifests.yaml");
    command
        .addPositional(Flags.file())
        .addOption(
            Flags.text(
                    VERSION,
                    "VERSION",
                    "The version of Kubernetes; by default " + DEFAULT_VERSION + ".")
                .build())
        .addOption(Flags.text(CLUSTER_ID, "ID", "The id of an existing KRaft cluster.").build());
  }

  @Override
  public ExitCode run(Invocation call) {
    SpecFile file = SpecFile.read(call.arguments().get(0), call);
    String version = call.text(VERSION).orElse(DEFAULT_VERSION);
    Manifests manifests =
        file.planning(spec ->
            call.text(CLUSTER_ID)
                .map(id -> KubernetesResources.manifests(spec, version, id))
                .orElseGet(() -> KubernetesResources.manifests(spec, version)));
    List<Problem> warnings =
        Planner.problems(file.spec(), KubernetesFacts.builder().prometheusOperator(true).build())
            .stream()
            .filter(problem -> problem.severity() == Severity.WARNING)
            .toList();
    if (!warnings.isEmpty()) {
      call.streams().err().println(file.describe(warnings));
    }
    call.streams().out().print(manifests.toYaml());
    return ExitCode.SUCCESS;
  }
}

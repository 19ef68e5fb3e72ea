package dev.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.DataSize;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Summary;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** Tests the subcommands that need no cluster, and the errors before a connection. */
class CommandTest {
  private static final String START =
      """
      apiVersion: slipway.dev/v1
      spec:
        name: orders
        quorum: {kind: kraft, controllers: 2}
      """;
  private static final String VALID = START + "  kafka: {brokers: 3}\n";

  @TempDir Path folder;

  private static Shell.Result run(String input, String... arguments) {
    return InProcess.run(input, false, arguments);
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  @Test
  void validatesAllFilesAlthoughOneIsInvalid() throws IOException {
    String mistakes = file("a.yaml", START + "  kafka: {brokers: x}\n  secured: {}\n");
    String errors =
        file("b.yaml", START + "  kafka: {brokers: 1, topics: [{name: a, replicas: 2}]}\n");

    Shell.Result result =
        run(VALID, "validate", mistakes, "missing.yaml", errors, "-").assertCode(1);

    assertThat(result.out())
        .contains(
            mistakes + ": line 5, $.spec.kafka.brokers",
            mistakes + ": line 6, $.spec.secured: unknown property (expected: security",
            errors + ": [PLAN-004] line 5, kafka.topics[a].replicas",
            "<stdin>: [PLAN-001] warning: line 4, quorum.controllers")
        .containsOnlyOnce(": valid");
    assertThat(result.err()).startsWith("error: missing.yaml doesn't exist");
    run(VALID, "validate", "-").assertCode(0);
  }

  @Test
  void rendersManifestsWithoutWarningsAmongThem() {
    Shell.Result result = run(VALID, "render", "-", "--kube-version", "1.31").assertCode(0);

    assertThat(result.out())
        .isEqualTo(KubernetesResources.manifests(SpecJson.create().read(VALID), "1.31").toYaml());
    assertThat(result.err()).contains("warning: line 4, quorum.controllers");
  }

  @Test
  void importsFileThatIsValid() throws IOException {
    String kafka =
        """
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: %s}
        spec:
          kafka: {replicas: 1, storage: {type: ephemeral}, listeners: [{name: a, port: 9092, type: internal, tls: false}]}
          zookeeper: {replicas: 1, storage: {type: ephemeral}}
          cruiseControl: {}
        """;
    String both = file("both.yaml", kafka.formatted("a") + "---\n" + kafka.formatted("b"));

    Shell.Result result = run(kafka.formatted("b"), "import", "-").assertCode(0);

    assertThat(result.err()).contains("omission: ", "cruiseControl");
    run(result.out(), "validate", "-").assertCode(0);
    assertThat(run("", "import", both, "--cluster", "b").assertCode(0).out()).contains("name: b");
    assertThat(run("", "import", both).assertCode(1).out()).isEmpty();
    assertThat(run("", "import", both, "-").assertCode(1).err()).contains("can't be combined");
  }

  @Test
  void printsVersionAndCommit() {
    assertThat(run("", "--version").assertCode(0).out())
        .matches("slipway \\d\\S+ \\(commit ([0-9a-f]{40}|unknown)\\)\\R");
  }

  @Test
  void rendersNothingOfInvalidPlan() {
    Shell.Result result =
        run(START + "  kafka: {brokers: 1, topics: [{name: a, replicas: 2}]}\n", "render", "-")
            .assertCode(1);

    assertThat(result.out()).isEmpty();
    assertThat(result.err()).contains("kafka.topics[a].replicas");
  }

  @Test
  void rendersAdviceForDocuments() {
    String exposed =
        VALID
            + "  listeners: [{name: external, exposure: {kind: node-port-per-broker, host: {from: host, host: a.example.com}}}]\n";

    assertThat(run(exposed, "render", "-").assertCode(0).out())
        .contains("from: 30093")
        .doesNotContain("nodePortPerBroker");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          aply - | Did you mean: slipway apply
          diff | Missing required parameter: 'FILE'
          diff - -o yaml | 'yaml' (expected: text, markdown, html, json)
          diff - -n shop | has its brokers in namespace orders, but -n is shop
          apply - --timeout 10 | '10' (expected: a number with the unit
          apply - --accept-risk irreversible,all | 'all' (expected: irreversible
          apply - --accept-risk irreversible --approval 0a | leave out --approval or --accept-risk
          status orders --kubeconfig missing | missing doesn't exist
          status orders | No kubeconfig
          validate - --plugins missing | The folder of plug-ins missing doesn't exist
          validate @file | @file doesn't exist
          """)
  void refusesInvalidArguments(String arguments, String message) {
    Shell.Result result = run(VALID, arguments.split(" ", -1)).assertCode(1);

    assertThat(result.out()).isEmpty();
    assertThat(result.err()).startsWith("error: ").contains(message, "fix: ");
  }

  @Test
  void quotesNoDamagedKubeconfig() throws IOException {
    String kubeconfig = file("kubeconfig", "users:\n- user: {token: hunter2\n");

    assertThat(run("", "status", "orders", "--kubeconfig", kubeconfig).assertCode(1).err())
        .contains("The kubeconfig can't be read")
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @FieldSource("dev.slipway.cli.SlipwayCommand#NAMES")
  void hasHelpWithExamples(String name) {
    assertThat(run("", name, "--help").assertCode(0).out())
        .contains("Examples:", "slipway " + name);
    assertThat(run("", "--help").assertCode(0).out()).contains("  " + name + " ");
  }

  @Test
  void hasFlagForEachOptionOfTarget() {
    // The command keeps a hold unless it has --finalize.
    Set<String> onlyInJava =
        Set.of("patched", "progress", "mappedNodePorts", "withTimeout", "keepHold");
    String help = run("", "apply", "--help").out();

    assertThat(KubernetesTarget.class.getMethods())
        .filteredOn(method ->
            method.getReturnType() == KubernetesTarget.class
                && !Modifier.isStatic(method.getModifiers())
                && !onlyInJava.contains(method.getName()))
        .hasSizeGreaterThan(8)
        .allSatisfy(method -> {
          String flag = "--" + method.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
          assertThat(help).contains(flag);
        });
  }

  @Test
  void passesEachFlagToItsOption() {
    CommandSpec command = CommandSpec.create();
    TargetFlags.addForChanges(command);
    try (KubernetesClient client =
        new KubernetesClientBuilder().withConfig(Config.empty()).build()) {
      KubernetesTarget plain = KubernetesTarget.of(client);
      Map.ofEntries(
              Map.entry("--hold-before-finalizing", plain.holdBeforeFinalizing()),
              Map.entry("--finalize", plain),
              Map.entry("--undo-manual-changes=topic/a", plain.undoManualChanges("topic/a")),
              Map.entry("--delete-emptied-volumes", plain.deleteEmptiedVolumes()),
              Map.entry("--discard-metadata-differences", plain.discardMetadataDifferences()),
              Map.entry("--force-conflicts", plain.forceConflicts()),
              Map.entry("--force-conflicts=false", plain),
              Map.entry(
                  "--throttle-replication=50Mi", plain.throttleReplication(DataSize.mebibytes(50))),
              Map.entry(
                  "--keep-old-listeners-for=1h30m",
                  plain.keepOldListenersFor(Duration.ofMinutes(90))),
              Map.entry("--ready-within=90s", plain.readyWithin(Duration.ofSeconds(90))),
              Map.entry("--cluster-domain=example.net", plain.clusterDomain("example.net")),
              Map.entry("--node-ports=20000-22767", plain.nodePorts(20_000, 22_767)))
          .forEach((flag, expected) -> {
            ParseResult parsed = new CommandLine(command).parseArgs(flag);
            Invocation call =
                new Invocation(
                    parsed,
                    StandardStreams.standard(),
                    new Cancellation(),
                    SpecJson.create(),
                    new CommandSpelling(parsed));
            assertThat(TargetFlags.apply(call, plain))
                .as(flag)
                .isEqualTo(flag.equals("--finalize") ? expected : expected.keepHold());
          });
    }
  }

  @Test
  void neverReportsIncompleteComparisonAsNoChanges() {
    Summary incomplete = new Summary(List.of(), 0, List.of(), "0a", List.of("topics"), List.of());

    assertThat(ExitCode.of(new Changes(List.of(), incomplete, List.of())))
        .isEqualTo(ExitCode.RETRYABLE);
    assertThat(
            ExitCode.of(
                new Changes(
                    List.of(),
                    new Summary(List.of(), 0, List.of(), "", List.of(), List.of()),
                    List.of())))
        .isEqualTo(ExitCode.SUCCESS);
  }
}

package dev.slipway.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.cli.CommandRun;
import dev.slipway.kubernetes.KubernetesTarget;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows a page of the manual in a simulation, block by block.
 *
 * <ul>
 *   <li>A {@code yaml} block with a whole specification becomes {@code orders.yaml}. One that
 *       begins with {@code spec:} edits that file, as a JSON merge patch.
 *   <li>An {@code sh} block has one command in each line. Each must succeed, but a comment {@code
 *       <!-- exit 2 -->} above the block sets the exit code of the last one.
 *   <li>A {@code text} block is the whole output of the commands before it, with both streams.
 *       {@code …} stands for any text, and white space and the times of progress don't matter.
 *   <li>A block below {@code <!-- not run -->} is left out, and so are other languages.
 * </ul>
 *
 * <p>The page's cluster and namespace {@code orders} stand for those of the simulation. An approval
 * on the page stands for the last one that was printed. With {@code -Dmanual.print}, the output is
 * printed and not compared.
 */
final class ManualPage {
  private static final String CLUSTER = "orders";
  private static final String FILE = CLUSTER + ".yaml";
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^(?:<!-- ([^\\n]*) -->\\n)?```(\\w+)\\n(.*?)^```$");
  private static final Pattern APPROVAL =
      Pattern.compile("(?<=[Aa]pproval |Approval: |--approval-for-risks )[0-9a-f]{8,}\\b");
  private static final KubernetesSerialization YAML = new KubernetesSerialization();

  private final Simulation simulation;
  private final KubernetesTarget target;
  private final Path folder;
  private Function<List<String>, String> otherCommands =
      words -> {
        throw new AssertionError("The test doesn't know the command " + words);
      };
  private JsonNode file = YAML.unmarshal("{}", JsonNode.class);
  private String approval = "";
  private String output = "";

  /** Creates a reader that keeps the files of pages in a folder. */
  ManualPage(Simulation simulation, KubernetesTarget target, Path folder) {
    this.simulation = simulation;
    this.target = target;
    this.folder = folder;
  }

  /**
   * Sets what runs commands such as {@code kubectl}. It gets their words with the simulation's name
   * of the cluster, and returns their output.
   */
  ManualPage withOtherCommands(Function<List<String>, String> commands) {
    otherCommands = commands;
    return this;
  }

  /** Follows a whole page, and returns the number of outputs that were compared. */
  int follow(String page) {
    return followText(read(page));
  }

  /** Follows a page from a heading to the next one of any level. */
  int follow(String page, String heading) {
    List<String> sections =
        Stream.of(read(page).split("(?m)^#+ (?=[A-Z`])"))
            .filter(section -> section.startsWith(heading + "\n"))
            .toList();
    assertThat(sections).as("the sections '%s' of %s", heading, page).hasSize(1);
    return followText(sections.get(0));
  }

  private int followText(String text) {
    int compared = 0;
    for (MatchResult block : BLOCK.matcher(text).results().toList()) {
      String comment = Objects.requireNonNullElse(block.group(1), "");
      String content = block.group(3);
      switch (comment.equals("not run") ? "" : block.group(2)) {
        case "yaml" -> edit(content);
        case "sh" ->
            run(content, comment.startsWith("exit ") ? Integer.parseInt(comment.substring(5)) : 0);
        case "text" -> {
          compare(content);
          compared++;
        }
        default -> {}
      }
    }
    return compared;
  }

  /** Replaces or edits the file, as a {@code yaml} block does. */
  void edit(String yaml) {
    boolean isWhole = yaml.contains("apiVersion: slipway.dev/v1");
    if (isWhole || yaml.startsWith("spec:")) {
      JsonNode block = YAML.unmarshal(toSimulation(yaml), JsonNode.class);
      file = isWhole ? block : merge(file, block);
      file.withObject("/spec/namespaces").put("kafka", simulation.namespace);
      try {
        Files.writeString(folder.resolve(FILE), YAML.asYaml(file));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private static JsonNode merge(JsonNode base, JsonNode patch) {
    if (!(base instanceof ObjectNode merged)
        || !patch.isObject()
        || (patch.has("kind") && !patch.path("kind").equals(base.path("kind")))) {
      return patch;
    }
    patch
        .properties()
        .forEach(property -> {
          if (property.getValue().isNull()) {
            merged.remove(property.getKey());
          } else {
            merged.set(
                property.getKey(), merge(merged.path(property.getKey()), property.getValue()));
          }
        });
    return merged;
  }

  /** Runs commands as an {@code sh} block does, and returns their output as a page has it. */
  String run(String commands, int lastExitCode) {
    List<String> lines = commands.lines().toList();
    StringBuilder all = new StringBuilder();
    for (int i = 0; i < lines.size(); i++) {
      all.append(runLine(lines.get(i), i == lines.size() - 1 ? lastExitCode : 0));
    }
    output = all.toString();
    return output;
  }

  private String runLine(String line, int exitCode) {
    int pipe = line.indexOf(" | ");
    String input = pipe < 0 ? "" : standardOutput(line.substring(0, pipe));
    List<String> words = words(pipe < 0 ? line : line.substring(pipe + 3));
    CommandRun run =
        words.get(0).equals("slipway")
            ? CommandRun.onScreen(target, input, words.subList(1, words.size()))
            : new CommandRun(exitCode, otherCommands.apply(words), "");
    String printed = toPage(run.out());
    APPROVAL.matcher(printed).results().forEach(found -> approval = found.group());
    if (isPrinting()) {
      System.out.printf("$ %s%n%s[exit %d]%n", line, printed, run.exitCode());
    } else {
      assertThat(run.exitCode()).as("%s%n%s", line, printed).isEqualTo(exitCode);
    }
    return printed;
  }

  /** Runs the {@code slipway} command before a pipe. */
  private String standardOutput(String command) {
    List<String> words = words(command);
    CommandRun run = CommandRun.of(target, "", words.subList(1, words.size()));
    assertThat(run.exitCode()).as("%s%n%s", command, run).isZero();
    return run.out();
  }

  private List<String> words(String line) {
    String approved = APPROVAL.matcher(line).replaceAll(approval);
    List<String> words = new ArrayList<>();
    for (String word :
        approved.replace("-n " + CLUSTER, "-n " + simulation.namespace).split(" +", -1)) {
      boolean isPath = word.equals(FILE) || word.startsWith("backups/");
      words.add(isPath ? folder.resolve(word).toString() : toSimulation(word));
    }
    if (line.matches("slipway (\\S+ " + CLUSTER + "|list)( .*)?") && !words.contains("-n")) {
      words.addAll(List.of("-n", simulation.namespace));
    }
    return words;
  }

  private void compare(String expected) {
    Pattern pattern =
        Pattern.compile(
            Stream.of(normalize(expected).split("…", -1))
                .map(part -> Pattern.quote(part.strip()))
                .collect(Collectors.joining(".*?")));
    assertThat(isPrinting() || pattern.matcher(normalize(output)).matches())
        .as("The page has%n%s%nThe output is%n%s", expected, output)
        .isTrue();
  }

  private static String normalize(String text) {
    return APPROVAL
        .matcher(text)
        .replaceAll("DIGEST")
        .replaceAll("(?m)^\\d+:\\d\\d ", "")
        .replaceAll("\\s+", " ")
        .strip();
  }

  private static String toSimulation(String text) {
    return text.replaceAll("\\b" + CLUSTER + "\\b", Layout.CLUSTER);
  }

  private String toPage(String text) {
    return text.replace(folder + folder.getFileSystem().getSeparator(), "")
        .replaceAll("(slipway [^`\\n]*?) -n " + simulation.namespace, "$1")
        .replace(simulation.namespace, CLUSTER)
        .replaceAll("\\b" + Layout.CLUSTER + "\\b", CLUSTER)
        // Progress leaves out a namespace that has the name of the cluster.
        .replaceAll("(?m)^(\\d+:\\d\\d )" + CLUSTER + "/", "$1");
  }

  private static boolean isPrinting() {
    return System.getProperty("manual.print") != null;
  }

  private static String read(String page) {
    try {
      return Files.readString(Path.of("../../docs", page));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

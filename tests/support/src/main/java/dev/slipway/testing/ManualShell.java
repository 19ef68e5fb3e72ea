package dev.slipway.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the commands of the manual in bash, with {@code slipway} and {@code kubectl} for the {@link
 * TestCluster}.
 *
 * <ul>
 *   <li>A block below {@code <!-- file PATH -->} is saved as that file.
 *   <li>An {@code sh} block must succeed, or end with the code of {@code <!-- exit 2 -->} above it.
 *   <li>A {@code text} block is the whole output of the block before it, with both streams. {@code
 *       …} stands for any text, and white space and the times of progress don't matter.
 * </ul>
 *
 * <p>An approval on a page stands for the last one that was printed.
 */
public final class ManualShell {
  private static final Path ROOT = Modules.root(Path.of(""));
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^(?:<!-- (file|exit) (\\S+) -->\\n)?```(\\w+)\\n(.*?)^```$");
  private static final Pattern APPROVAL =
      Pattern.compile("(?<=--approval |Approval: )[0-9a-f]{8,}(?:-partial)?\\b");

  private final Path folder;
  private UnaryOperator<String> names = UnaryOperator.identity();
  private String approval = "";

  /** Creates a shell whose working directory is a folder. */
  public ManualShell(Path folder) {
    this.folder = folder;
  }

  /** Replaces the matches of a regular expression in the pages, after the earlier replacements. */
  public ManualShell replacing(String expression, String replacement) {
    UnaryOperator<String> earlier = names;
    names = text -> earlier.apply(text).replaceAll(expression, replacement);
    return this;
  }

  /** Follows a whole page, and returns the number of outputs that were compared. */
  public long follow(String page) throws IOException, InterruptedException {
    List<MatchResult> blocks = blocks(read(page));
    runBlocks(blocks);
    return blocks.stream().filter(ManualShell::isOutput).count();
  }

  /** Follows a page from a heading to the next one, and returns the last output. */
  public String follow(String page, String heading) throws IOException, InterruptedException {
    return runBlocks(section(page, heading));
  }

  /** Runs the commands below a heading, and returns their output without comparing it. */
  public String run(String page, String heading) throws IOException, InterruptedException {
    return runBlocks(section(page, heading).stream().filter(block -> !isOutput(block)).toList());
  }

  /** Returns the commands below a heading. */
  public String commands(String page, String heading) throws IOException {
    return section(page, heading).stream()
        .filter(block -> block.group(3).equals("sh"))
        .map(block -> block.group(4).strip())
        .collect(Collectors.joining("\n"));
  }

  /** Runs commands that must succeed, and returns their output. */
  public String execute(String commands) throws IOException, InterruptedException {
    return execute(commands, 0);
  }

  private String execute(String commands, int exitCode) throws IOException, InterruptedException {
    Path screen = folder.resolve("screen.txt");
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-e", "-o", "pipefail", "-c", commands)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(screen.toFile());
    builder.environment().put("KUBECONFIG", TestCluster.kubeconfig().toString());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("PATH", ROOT.resolve("cli") + ":" + System.getenv("PATH"));
    Process process = builder.start();
    try {
      process.getOutputStream().close();
      boolean hasEnded = process.waitFor(3 * Until.LIMIT.toSeconds(), TimeUnit.SECONDS);
      String output = Files.readString(screen);
      System.out.printf("$ %s%n%s", commands.strip(), output);
      assertThat(hasEnded).as("has ended: %s%n%s", commands, output).isTrue();
      assertThat(process.exitValue()).as("%s%n%s", commands, output).isEqualTo(exitCode);
      APPROVAL.matcher(output).results().forEach(found -> approval = found.group());
      return output;
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  private String runBlocks(List<MatchResult> blocks) throws IOException, InterruptedException {
    String output = "";
    for (MatchResult block : blocks) {
      String content = block.group(4);
      if ("file".equals(block.group(1))) {
        Files.writeString(folder.resolve(block.group(2)), content);
      } else if (block.group(3).equals("sh")) {
        output =
            execute(
                APPROVAL.matcher(content).replaceAll(approval),
                Integer.parseInt(Objects.requireNonNullElse(block.group(2), "0")));
      } else if (isOutput(block)) {
        assertThat(normalize(output)).as("The page has%n%s", content).matches(pattern(content));
      }
    }
    return output;
  }

  private static boolean isOutput(MatchResult block) {
    return block.group(3).equals("text");
  }

  private static String pattern(String expected) {
    return Stream.of(normalize(expected).split("…", -1))
        .map(part -> Pattern.quote(part.strip()))
        .collect(Collectors.joining(".*?"));
  }

  private static String normalize(String text) {
    return APPROVAL
        .matcher(text)
        .replaceAll("DIGEST")
        .replaceAll("(?m)^\\d+:\\d\\d ", "")
        .replaceAll("\\s+", " ")
        .strip();
  }

  private List<MatchResult> section(String page, String heading) throws IOException {
    List<String> sections =
        Stream.of(read(page).split("(?m)^##+ ", -1))
            .filter(section -> section.startsWith(heading + "\n"))
            .toList();
    assertThat(sections).as("the sections '%s' of %s", heading, page).hasSize(1);
    List<MatchResult> blocks = blocks(sections.get(0));
    assertThat(blocks).as("the blocks in '%s' of %s", heading, page).isNotEmpty();
    return blocks;
  }

  private List<MatchResult> blocks(String text) {
    return BLOCK.matcher(names.apply(text)).results().toList();
  }

  private static String read(String page) throws IOException {
    return Files.readString(ROOT.resolve("docs").resolve(page));
  }
}

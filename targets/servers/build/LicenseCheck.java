import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks that a NOTICE names exactly the jars below a folder, and that each may be redistributed
 * under licenses of a list. The arguments are the list, the NOTICE and the folder.
 *
 * <p>A line of the NOTICE has the name of a jar and an SPDX expression: {@code A}, {@code A OR B},
 * or such terms joined by {@code AND}, as in {@code (A OR B) AND C}.
 */
class LicenseCheck {
  private static final Pattern LINE = Pattern.compile("(?m)^(\\S+\\.jar) +(\\S.*)$");

  public static void main(String[] args) throws IOException {
    Path list = Path.of(args[0]);
    Path notice = Path.of(args[1]);
    Set<String> allowed = new TreeSet<>(Files.readAllLines(list));
    allowed.removeIf(line -> line.isBlank() || line.startsWith("#"));
    Map<String, String> licenses = new TreeMap<>();
    LINE.matcher(Files.readString(notice)).results().forEach(line -> licenses.put(line.group(1), line.group(2).strip()));

    List<String> problems = new ArrayList<>();
    for (String jar : jars(Path.of(args[2]))) {
      String license = licenses.remove(jar);
      if (license == null) {
        problems.add(jar + ": no line (expected: one for each nested jar); add it with the license of its POM");
      } else if (!isAllowed(license, allowed)) {
        problems.add(jar + ": " + license + " (expected: an SPDX expression that the licenses of " + list
            + " satisfy); use another version, or leave the jar out");
      }
    }
    licenses.keySet().forEach(jar -> problems.add(jar + ": not nested (expected: only nested jars); remove its line"));
    problems.forEach(problem -> System.err.println(notice + ": " + problem));
    System.exit(problems.isEmpty() ? 0 : 1);
  }

  private static List<String> jars(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".jar")).sorted().toList();
    }
  }

  private static boolean isAllowed(String expression, Set<String> allowed) {
    return Stream.of(expression.split(" AND "))
        .map(term -> term.replaceFirst("^\\((.*)\\)$", "$1"))
        .allMatch(term -> Stream.of(term.split(" OR ")).anyMatch(allowed::contains) && !term.matches(".*[()].*"));
  }
}

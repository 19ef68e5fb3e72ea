package dev.slipway.it.refusals;

import dev.slipway.testing.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Fails for each {@link Site} that only unit tests reach, and for each of the {@link Exemptions}
 * that is not needed. It runs in the folder of this module.
 */
public final class RefusalCheck {
  private static final Path EXEMPT = Path.of("../../.ci/refusals");

  private RefusalCheck() {}

  /** Checks the folder with JaCoCo's data that is the only argument. */
  public static void main(String[] arguments) throws IOException {
    Set<String> listed = Set.copyOf(SafetyClasses.listed());
    Coverage coverage =
        new Coverage(
            Path.of(arguments[0]),
            test ->
                (test.contains(".internal.") && !test.endsWith("ApiServerTest"))
                    || listed.contains(test.replaceFirst("\\$.*", "")));
    List<Exemptions.Result> results = new ArrayList<>();
    for (Path module : Modules.product()) {
      Path sources = module.resolve("src/main/java");
      for (Path file : module.endsWith("examples") ? List.<Path>of() : javaFiles(sources)) {
        String path = sources.relativize(file).toString().replace(".java", "");
        String source = Files.readString(file);
        boolean isSafetyClass = listed.contains(path.replace('/', '.'));
        if (!isSafetyClass && !Sites.REFUSAL.matcher(source).find()) {
          continue;
        }
        List<Site> sites = Sites.of(Source.parse(source), isSafetyClass);
        List<Site> unreached =
            sites.isEmpty()
                ? sites
                : coverage.unreached(module.resolve("target/classes/" + path + ".class"), sites);
        for (Site site : sites) {
          String name = path.replaceFirst(".*/", "") + "." + site.text();
          results.add(new Exemptions.Result(name, site.line(), !unreached.contains(site)));
        }
      }
    }
    System.out.printf(
        "Tests reach %d of %d refusals, waits and handlers through the public API.%n",
        results.stream().filter(Exemptions.Result::isReached).count(), results.size());
    Exemptions exemptions = new Exemptions(Files.readAllLines(EXEMPT), results);
    List<String> errors = exemptions.errors();
    exemptions.note().ifPresent(System.out::println);
    errors.forEach(System.out::println);
    System.exit(errors.isEmpty() ? 0 : 1);
  }

  private static List<Path> javaFiles(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(file -> file.toString().endsWith(".java")).sorted().toList();
    }
  }
}

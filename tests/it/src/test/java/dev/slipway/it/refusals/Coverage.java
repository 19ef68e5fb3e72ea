package dev.slipway.it.refusals;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.ISourceNode;
import org.jacoco.core.data.ExecutionDataReader;
import org.jacoco.core.data.ExecutionDataStore;

/** The lines that tests have run, from the files of {@code CoverageRecorder}. */
final class Coverage {
  private final ExecutionDataStore store = new ExecutionDataStore();

  /** Reads the sessions in which a test class ran, but no unit test. */
  Coverage(Path folder, Predicate<String> isUnitTest) throws IOException {
    for (Path file : list(folder)) {
      try (InputStream bytes = new BufferedInputStream(Files.newInputStream(file))) {
        AtomicBoolean counts = new AtomicBoolean();
        ExecutionDataReader reader = new ExecutionDataReader(bytes);
        reader.setSessionInfoVisitor(session ->
            counts.set(
                !session.getId().isEmpty()
                    && Stream.of(session.getId().split(" ")).noneMatch(isUnitTest)));
        reader.setExecutionDataVisitor(data -> {
          if (counts.get()) {
            store.put(data);
          }
        });
        reader.read();
      }
    }
  }

  /** Returns the sites that haven't run, in a top-level class and its nested classes. */
  List<Site> unreached(Path classFile, List<Site> sites) throws IOException {
    CoverageBuilder builder = new CoverageBuilder();
    Analyzer analyzer = new Analyzer(store, builder);
    String nested = classFile.getFileName().toString().replace(".class", "$");
    for (Path file : list(classFile.resolveSibling(""))) {
      if (file.equals(classFile) || file.getFileName().toString().startsWith(nested)) {
        analyzer.analyzeAll(file.toFile());
      }
    }
    ISourceNode lines = builder.getSourceFiles().iterator().next();
    return sites.stream().filter(site -> !isReached(site, lines)).toList();
  }

  private static boolean isReached(Site site, ISourceNode lines) {
    for (int number = site.line(); number >= lines.getFirstLine(); number--) {
      ICounter code = lines.getLine(number).getInstructionCounter();
      if (code.getTotalCount() > 0) {
        return (site.kind() == Site.Kind.BRANCH && number <= site.firstLine())
            ? code.getMissedCount() == 0
            : code.getCoveredCount() > 0;
      }
    }
    return false;
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }
}

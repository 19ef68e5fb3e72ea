package dev.slipway.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.backup.BackupProgress;
import dev.slipway.kubernetes.change.Changes;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import picocli.CommandLine.Model.OptionSpec;

/** Prints results in the format of {@code -o}. */
final class Results {
  static final String TEXT = "text";
  static final String JSON = "json";
  static final String EXPLAIN = "--explain";

  private Results() {}

  /** Prints a value as its text, or as the JSON that any mapper writes for it. */
  static void print(Invocation call, Object value) {
    call.streams().out().println(call.format().equals(JSON) ? json(value) : value.toString());
  }

  static OptionSpec explain() {
    return Flags.flag(EXPLAIN, "List all steps, and shorten no list.");
  }

  /** Returns a listener that prints the progress of a copy, once for each percent. */
  static Consumer<BackupProgress> progress(Invocation call) {
    AtomicLong printed = new AtomicLong(-1);
    return progress -> {
      long percent = 100 * progress.offsets() / Math.max(1, progress.allOffsets());
      if (printed.getAndSet(percent) != percent) {
        call.streams().err().println(progress);
      }
    };
  }

  static void print(Invocation call, Changes changes) {
    call.streams()
        .out()
        .println(
            switch (call.format()) {
              case JSON -> json(changes);
              case "html" -> changes.toHtml();
              case "markdown" -> changes.toMarkdown().strip();
              default -> call.has(EXPLAIN) ? changes.explain() : changes.toString();
            });
  }

  static String json(Object value) {
    try {
      return new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException("The result can't be written as JSON.", e);
    }
  }
}

package dev.slipway.cli;

import dev.slipway.core.json.SpecJson;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.ParseResult;

/**
 * One run of a subcommand.
 *
 * @param parsed the arguments of the subcommand
 * @param json the reader of specifications, with the kinds of plug-ins
 */
record Invocation(
    ParseResult parsed,
    StandardStreams streams,
    Cancellation cancellation,
    SpecJson json,
    CommandSpelling spelling) {
  /** Returns the value of a flag, if it was passed. */
  <T> Optional<T> value(String flag, Class<T> type) {
    return Optional.ofNullable(parsed.matchedOption(flag))
        .map(option -> type.cast(option.getValue()));
  }

  Optional<String> text(String flag) {
    return value(flag, String.class);
  }

  /** Returns the values of a flag that can be repeated. */
  List<String> texts(String flag) {
    return value(flag, String[].class).map(List::of).orElse(List.of());
  }

  boolean has(String flag) {
    return value(flag, Boolean.class).orElse(false);
  }

  /** Returns the files or the name. */
  List<String> arguments() {
    return arguments(0);
  }

  /** Returns the values of a positional parameter. */
  List<String> arguments(int parameter) {
    return parsed.commandSpec().positionalParameters().get(parameter).stringValues();
  }

  /** Returns the value of {@code -o}. */
  String format() {
    return text(Flags.OUTPUT).orElse("");
  }
}

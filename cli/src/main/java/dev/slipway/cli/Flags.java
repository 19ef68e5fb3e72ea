package dev.slipway.cli;

import dev.slipway.core.json.SpecJson;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.TypeConversionException;

/** Builds the arguments and flags of subcommands. */
final class Flags {
  static final String OUTPUT = "--output";
  static final String DETAILED_EXIT_CODE = "--detailed-exitcode";

  private Flags() {}

  static void describe(CommandSpec command, String description, String... examples) {
    command
        .usageMessage()
        .description(description)
        .footerHeading("%nExamples:%n")
        .footer(Stream.of(examples).map(example -> "  " + example).toArray(String[]::new));
  }

  static PositionalParamSpec file() {
    return argument("FILE", "A specification in YAML or JSON, or - for standard input.").build();
  }

  static PositionalParamSpec.Builder argument(String label, String description) {
    return PositionalParamSpec.builder()
        .paramLabel(label)
        .index("0")
        .arity("1")
        .required(true)
        .type(String.class)
        .description(description);
  }

  /** Returns a parameter that takes all arguments from an index on. */
  static PositionalParamSpec.Builder arguments(int first, String label, String description) {
    return argument(label, description).index(first + "..*").arity("1..*").type(String[].class);
  }

  /** Returns the folder after the name of a cluster. */
  static PositionalParamSpec folder(String description) {
    return argument("FOLDER", description).index("1").build();
  }

  static OptionSpec flag(String name, String description) {
    return OptionSpec.builder(name).type(boolean.class).description(description).build();
  }

  static OptionSpec.Builder text(String name, String label, String description) {
    return OptionSpec.builder(name).type(String.class).paramLabel(label).description(description);
  }

  /** Returns a flag that takes one of some words, which shells complete. */
  static OptionSpec.Builder choice(String name, String label, String lead, List<String> words) {
    String listed = String.join(", ", words);
    return text(name, label, lead + listed + ".")
        .completionCandidates(words)
        .converters(word -> {
          if (!words.contains(word)) {
            throw new TypeConversionException("'" + word + "' (expected: " + listed + ")");
          }
          return word;
        });
  }

  /** Returns the flag {@code -o}, whose first format is the default. */
  static OptionSpec output(String... formats) {
    return choice(OUTPUT, "FORMAT", "The format, by default the first of: ", List.of(formats))
        .names("-o", OUTPUT)
        .build();
  }

  static OptionSpec detailedExitCode() {
    return flag(DETAILED_EXIT_CODE, "Exit with 2 instead of 0 if something was changed.");
  }

  static OptionSpec duration(String name, String description) {
    return text(name, "DURATION", description)
        .type(Duration.class)
        .converters(Flags::parseDuration)
        .build();
  }

  private static Duration parseDuration(String text) {
    try {
      return SpecJson.readDuration(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}

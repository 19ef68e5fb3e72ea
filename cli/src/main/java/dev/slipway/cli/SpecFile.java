package dev.slipway.cli;

import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.json.SpecDocument;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The specification in a file or in the standard input.
 *
 * @param name the name of the file as the user has typed it
 */
record SpecFile(String name, SpecDocument document) {
  static final String STANDARD_INPUT = "-";
  private static final int MAX_BYTES = 32 << 20;

  /** Thrown for a file with mistakes or problems. The message has a line for each. */
  static final class InvalidException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    InvalidException(String message) {
      super(message);
    }
  }

  static SpecFile read(String argument, Invocation call) {
    boolean isInput = argument.equals(STANDARD_INPUT);
    String name = isInput ? "<stdin>" : argument;
    try {
      return new SpecFile(
          name,
          isInput
              ? call.json().readDocument(call.cancellation().whileIdle(() -> input(call.streams())))
              : call.json().readDocument(existing(argument)));
    } catch (MalformedSpecException e) {
      throw new InvalidException(
          Stream.concat(
                  e.mistakes().stream().map(MalformedSpecException::getMessage),
                  e.problems(KubernetesResources::problems).stream().map(Problem::toString))
              .map(finding -> name + ": " + finding)
              .collect(Collectors.joining("\n")));
    }
  }

  private static Path existing(String name) {
    Path file = Path.of(name);
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      throw new CommandException(
          name + (Files.isDirectory(file) ? " is a folder." : " doesn't exist, or can't be read."),
          "name a file of YAML or JSON, or - for the standard input");
    }
    return file;
  }

  static String input(StandardStreams streams) {
    try {
      byte[] bytes = streams.in().readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        throw new CommandException(
            "The standard input has more than 32 MiB.", "pass a smaller document");
      }
      return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (IOException e) {
      throw new CommandException(
          "The standard input can't be read as UTF-8.", "convert it, or name the file");
    }
  }

  ClusterSpec spec() {
    return document.spec();
  }

  /** Returns the result of a call that plans the specification, or its problems in this file. */
  <T> T planning(Function<ClusterSpec, T> call) {
    try {
      return call.apply(spec());
    } catch (InvalidPlanException e) {
      throw new InvalidException(describe(e.problems()));
    }
  }

  /** Returns the diff of this file, with its warnings in the spelling of the file. */
  Changes diff(KubernetesTarget target) {
    Changes changes = planning(target::diff);
    return new Changes(changes.steps(), changes.summary(), document.locate(changes.warnings()));
  }

  /** Returns the problems of this file, each with its name, line and fix. */
  String describe(List<Problem> problems) {
    return document.locate(problems).stream()
        .map(problem -> name + ": " + problem)
        .collect(Collectors.joining("\n"));
  }
}

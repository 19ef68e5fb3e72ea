package dev.slipway.core.internal.advice;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A chain of options with their arguments, and its texts in Java and in YAML. */
record OptionCalls(List<Call> calls) implements Options {
  /**
   * An option with its arguments.
   *
   * @param isLambda whether Java sets the options of the argument in a lambda
   */
  record Call(Option option, List<Object> arguments, boolean isLambda) {
    String toJava() {
      String method = option.method();
      return method
          + (isLambda ? "(%1$s -> %1$s.".formatted(method.charAt(0)) : "(")
          + arguments.stream().map(Call::toArgument).collect(Collectors.joining(", "))
          + ")";
    }

    private static String toArgument(Object argument) {
      if (argument instanceof Options options) {
        return of(options).toJava();
      }
      return argument == ANY ? "..." : literal(argument);
    }

    String toProperties() {
      List<String> values = arguments.stream().map(Call::toValue).toList();
      // The argument of zookeeper(existing(...)) is the whole quorum.
      return arguments.contains(Option.EXISTING)
          ? option.form().property() + ": " + values.get(0)
          : option.form().with(values);
    }

    private static String toValue(Object argument) {
      if (argument instanceof Options options) {
        return of(options).toObject();
      }
      return argument == ANY ? PropertyForm.ELLIPSIS : literal(argument);
    }

    private static String literal(Object value) {
      return value instanceof String text
          ? '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"'
          : value.toString();
    }
  }

  static OptionCalls of(Options options) {
    if (options instanceof Option option) {
      List<Object> arguments = option.form().hasArguments() ? List.of(ANY) : List.of();
      return new OptionCalls(List.of(new Call(option, arguments, false)));
    }
    return (OptionCalls) options;
  }

  OptionCalls followedBy(OptionCalls next) {
    return new OptionCalls(Stream.concat(calls.stream(), next.calls.stream()).toList());
  }

  private String toJava() {
    return calls.stream().map(Call::toJava).collect(Collectors.joining("."));
  }

  private String toObject() {
    return calls.stream().map(Call::toProperties).collect(Collectors.joining(", ", "{", "}"));
  }

  private String toYaml() {
    Call first = calls.get(0);
    PropertyForm form = first.option.form();
    if (calls.size() > 1 || form.property().equals("kind")) {
      return toObject();
    }
    return first.arguments.stream().allMatch(ANY::equals) ? form.describe() : first.toProperties();
  }

  @Override
  public String toString() {
    return Spelling.current().hasProperties() ? "`" + toYaml() + "`" : toJava();
  }
}

package dev.slipway.kubernetes.internal.call.pods;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The wait of a broker whose agent delays its start, as its log shows it.
 *
 * @param isEmpty whether its volume has no data; otherwise it is outdated
 * @param lacking the partitions of which an outdated volume lacks committed records
 */
public record WaitingBroker(boolean isEmpty, Set<String> lacking) {
  private static final Pattern LINE =
      Pattern.compile(
          "This broker has ((?<empty>a new)|an outdated) volume, and ((?<waits>waits)|starts)(: it lacks records of: (?<partitions>.*))?");

  /** Returns the wait, unless the agent has ended it. */
  public static Optional<WaitingBroker> in(List<String> log) {
    return log.stream()
        .map(LINE::matcher)
        .filter(Matcher::find)
        .reduce((before, last) -> last)
        .filter(line -> line.group("waits") != null)
        .map(line ->
            new WaitingBroker(
                line.group("empty") != null,
                Stream.ofNullable(line.group("partitions"))
                    .flatMap(names -> Stream.of(names.strip().split(" ", -1)))
                    .collect(Collectors.toSet())));
  }

  /** Checks whether the volume may have the latest records of a partition. */
  public boolean mayHaveLatest(String partition) {
    return !isEmpty && !lacking.contains(partition);
  }
}

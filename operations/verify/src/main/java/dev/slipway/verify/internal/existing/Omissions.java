package dev.slipway.verify.internal.existing;

import dev.slipway.core.internal.finding.OmissionOrder;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.problem.Omission;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.core.problem.Problem;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Collects what is left out or changed, with one line for each reason and impact. */
public final class Omissions {
  private static final int MAX_NAMES = 10;

  /** The names of what each reason concerns. */
  private final Map<Omission, Set<String>> names = new LinkedHashMap<>();

  /** The reasons of omissions that no client can notice. */
  private final Set<Omission> unnoticed = new HashSet<>();

  /** Returns the omission for a problem that a reader leaves to the user. */
  public static Omission of(Problem problem) {
    Impact impact =
        switch (problem.code()) {
          case METADATA_WITHOUT_VOLUME, MIN_ISR_BLOCKS_RESTART, REPLICATION_ABOVE_BROKERS ->
              Impact.DATA;
          case OPEN_LOAD_BALANCER,
              ACL_OF_UNLISTED_USERS,
              ISSUERS_SHARE_USERS,
              USER_INVALID,
              LISTENER_SECURITY,
              NETWORK_PEER_INVALID,
              NETWORK_PEER_MISSING ->
              Impact.ACCESS;
          default -> Impact.AVAILABILITY;
        };
    return new Omission(
        impact,
        "Slipway refuses a new cluster with this specification: "
            + String.join(" ", problem.toString().lines().map(String::strip).toList()));
  }

  /** Adds an omission that no client can notice, with the names of what it concerns. */
  public void note(Impact impact, String reason, Object... concerned) {
    unnoticed.add(new Omission(impact, reason));
    add(impact, reason, concerned);
  }

  /** Adds an omission that changes what a client sees, with the names of what it concerns. */
  public void add(Impact impact, String reason, Object... concerned) {
    Set<String> known =
        names.computeIfAbsent(new Omission(impact, reason), none -> new TreeSet<>());
    Stream.of(concerned).forEach(name -> known.add(PrintableText.escaped(name.toString())));
  }

  /** Returns all omissions, the worst first. */
  public List<Omission> ranked() {
    return ranked(reason -> true);
  }

  /** Returns the omissions that change what a client sees, the worst first. */
  public List<Omission> ofClients() {
    return ranked(reason -> !unnoticed.contains(reason));
  }

  private List<Omission> ranked(Predicate<Omission> isListed) {
    return OmissionOrder.ranked(
        names.entrySet().stream()
            .filter(line -> isListed.test(line.getKey()))
            .map(line -> withNames(line.getKey(), line.getValue()))
            .toList());
  }

  private static Omission withNames(Omission reason, Set<String> names) {
    return names.isEmpty()
        ? reason
        : new Omission(
            reason.impact(), reason.text() + ": " + ShortList.of(List.copyOf(names), MAX_NAMES));
  }
}

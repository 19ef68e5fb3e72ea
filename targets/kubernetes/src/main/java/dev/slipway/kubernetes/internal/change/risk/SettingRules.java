package dev.slipway.kubernetes.internal.change.risk;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The risks of the settings of topics and nodes, and of partitions and replicas. The conditions
 * receive the {@linkplain RiskContext#effective effective} values.
 */
final class SettingRules {
  /** The values of {@code ssl.client.auth}, from the weakest to the strictest. */
  private static final List<String> CLIENT_AUTH = List.of("none", "requested", "required");

  private static final List<Rule> RULES =
      List.of(
          new Rule("partitions", SettingRules::mayRise, RiskCode.ADDED_PARTITIONS),
          new Rule(
              "(log|offsets)?\\.?retention\\.(ms|minutes|hours|bytes)|(log\\.cleaner\\.)?(delete\\.retention|min\\.compaction\\.lag)\\.ms",
              SettingRules::mayFall,
              RiskCode.DELETED_RECORDS),
          new Rule(
              "(log\\.)?cleanup\\.policy", SettingRules::mayGainPolicy, RiskCode.DELETED_RECORDS),
          new Rule(
              "remote\\.log\\.delete\\.on\\.disable", mayBecome("true"), RiskCode.DELETED_RECORDS),
          new Rule(
              "replicas|min\\.insync\\.replicas|.*\\.(replication\\.factor|min\\.isr)",
              delta ->
                  delta.before().isPresent()
                      ? mayFall(delta)
                      : SettingValues.limit(delta.after(), 1) == 1,
              RiskCode.LOWER_DURABILITY),
          new Rule(
              "unclean\\.leader\\.election\\.enable",
              mayBecome("true").or(SettingRules::mayInheritTrue),
              RiskCode.LOWER_DURABILITY),
          new Rule(
              "(log\\.)?flush\\.(interval\\.)?(messages|ms)",
              SettingRules::mayRise,
              RiskCode.LOWER_DURABILITY),
          new Rule("forceSync", mayBecome("no"), RiskCode.LOWER_DURABILITY),
          new Rule(
              "min\\.insync\\.replicas",
              delta ->
                  delta.after().isPresent()
                      && SettingValues.limit(delta.after(), Long.MAX_VALUE)
                          > SettingValues.limit(delta.before(), 1),
              RiskCode.REFUSED_REQUESTS),
          new Rule(
              "max\\.message\\.bytes|message\\.max\\.bytes|(log\\.)?message\\.timestamp\\.(after|before|difference)\\.max\\.ms",
              delta -> delta.before().isPresent() && mayFall(delta),
              RiskCode.REFUSED_REQUESTS),
          new Rule(
              "auto\\.create\\.topics\\.enable", mayBecome("false"), RiskCode.REFUSED_REQUESTS),
          new Rule(
              "allow\\.everyone\\.if\\.no\\.acl\\.found", mayBecome("true"), RiskCode.WIDER_ACCESS),
          new Rule("skipACL", mayBecome("yes"), RiskCode.WIDER_ACCESS),
          new Rule(
              "super\\.users",
              delta -> !superUsers(delta.before()).containsAll(superUsers(delta.after())),
              RiskCode.WIDER_ACCESS),
          new Rule(
              "super\\.users",
              delta -> !superUsers(delta.after()).containsAll(superUsers(delta.before())),
              RiskCode.REMOVED_PERMISSIONS),
          new Rule(
              "authorizer\\.class\\.name",
              delta -> delta.before().filter(name -> !name.isBlank()).isPresent(),
              RiskCode.WIDER_ACCESS),
          new Rule(
              "(.*\\.)?ssl\\.client\\.auth",
              SettingRules::mayWeakenClientAuth,
              RiskCode.WIDER_ACCESS),
          new Rule(
              "(.*\\.)?ssl\\.client\\.auth",
              mayBecome("required").and(delta -> delta.before().isPresent()),
              RiskCode.OTHER_CREDENTIALS));

  private SettingRules() {}

  /** A rule that gives a risk to the deltas of some settings. */
  private record Rule(Pattern names, Predicate<Delta> condition, RiskCode risk) {
    Rule(String names, Predicate<Delta> condition, RiskCode risk) {
      this(Pattern.compile(names), condition, risk);
    }
  }

  static List<RiskCode> of(Delta delta, RiskContext context) {
    List<Rule> rules =
        RULES.stream().filter(rule -> rule.names.matcher(delta.path()).matches()).toList();
    if (rules.isEmpty()) {
      return List.of();
    }
    Delta effective = context.effective(delta);
    return isUnchanged(effective)
        ? List.of()
        : rules.stream().filter(rule -> rule.condition.test(effective)).map(Rule::risk).toList();
  }

  private static boolean isUnchanged(Delta delta) {
    return delta.before().isPresent()
        && delta.after().isPresent()
        && SettingValues.areSame(delta.path(), delta.before().get(), delta.after().get());
  }

  private static boolean is(String expected, String name, Optional<String> value) {
    return value.filter(text -> SettingValues.areSame(name, expected, text.trim())).isPresent();
  }

  private static Predicate<Delta> mayBecome(String value) {
    return delta ->
        !is(value, delta.path(), delta.before())
            && (is(value, delta.path(), delta.after())
                || delta.after().filter(SettingValues::isReference).isPresent());
  }

  /** Checks whether a topic replaces its own {@code false} with an unknown value of the brokers. */
  private static boolean mayInheritTrue(Delta delta) {
    return delta.subject() instanceof Subject.Topic
        && delta.after().isEmpty()
        && is("false", delta.path(), delta.before());
  }

  /** Checks whether an amount falls, or may, since one of its values isn't known. */
  private static boolean mayFall(Delta delta) {
    return SettingValues.limit(delta.after(), 0)
        < SettingValues.limit(delta.before(), Long.MAX_VALUE);
  }

  /** Checks whether a limit rises or ends. A first limit is no rise. */
  private static boolean mayRise(Delta delta) {
    return delta.before().isPresent()
        && SettingValues.limit(delta.after(), Long.MAX_VALUE)
            > SettingValues.limit(delta.before(), 0);
  }

  /** Checks for an added policy. Each of the two deletes records that the other keeps. */
  private static boolean mayGainPolicy(Delta delta) {
    List<String> before = delta.before().map(SettingValues::elements).orElse(List.of());
    List<String> after =
        delta
            .after()
            .filter(value -> !SettingValues.isReference(value))
            .map(SettingValues::elements)
            .orElse(List.of("compact", "delete"));
    return !before.containsAll(after);
  }

  /** Returns the principals of {@code super.users}, which semicolons separate. */
  private static List<String> superUsers(Optional<String> value) {
    return value.stream()
        .flatMap(text -> Stream.of(text.split(";", -1)))
        .map(String::trim)
        .filter(principal -> !principal.isEmpty())
        .toList();
  }

  private static boolean mayWeakenClientAuth(Delta delta) {
    // Only the setting of a listener can replace an inherited value other than "none".
    return (delta.before().isPresent() || delta.path().startsWith("listener.name."))
        && strictness(delta.after()).orElse(0)
            < strictness(delta.before()).orElse(CLIENT_AUTH.size() - 1);
  }

  private static Optional<Integer> strictness(Optional<String> clientAuth) {
    return clientAuth.map(value -> CLIENT_AUTH.indexOf(value.trim())).filter(index -> index >= 0);
  }
}

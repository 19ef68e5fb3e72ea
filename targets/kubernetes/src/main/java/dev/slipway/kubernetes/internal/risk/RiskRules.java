package dev.slipway.kubernetes.internal.risk;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.plan.AclPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The risks of changed values. {@code OptionRisksTest} fails for an option of the specification
 * that has neither a rule here nor another decision.
 */
public final class RiskRules {
  /** The rules for the settings of topics and nodes, and for partitions and replicas. */
  private static final List<Rule> OF_SETTINGS =
      List.of(
          new Rule("partitions", RiskRules::mayRise, RiskCode.ADDED_PARTITIONS),
          new Rule(
              "(log|offsets)?\\.?retention\\.(ms|minutes|hours|bytes)|(log\\.cleaner\\.)?(delete\\.retention|min\\.compaction\\.lag)\\.ms",
              RiskRules::mayFall,
              RiskCode.DELETED_RECORDS),
          new Rule("(log\\.)?cleanup\\.policy", delta -> true, RiskCode.DELETED_RECORDS),
          new Rule(
              "remote\\.log\\.delete\\.on\\.disable", becomes("true"), RiskCode.DELETED_RECORDS),
          new Rule(
              "replicas|min\\.insync\\.replicas|.*\\.(replication\\.factor|min\\.isr)",
              delta -> delta.before().isPresent() ? mayFall(delta) : becomes("1").test(delta),
              RiskCode.LOWER_DURABILITY),
          new Rule(
              "unclean\\.leader\\.election\\.enable",
              RiskRules::mayBecomeTrue,
              RiskCode.LOWER_DURABILITY),
          new Rule(
              "(log\\.)?flush\\.(interval\\.)?(messages|ms)",
              RiskRules::mayRise,
              RiskCode.LOWER_DURABILITY),
          new Rule("forceSync", becomes("no"), RiskCode.LOWER_DURABILITY),
          new Rule(
              "min\\.insync\\.replicas",
              delta ->
                  SettingValues.limit(delta.after(), 0) > SettingValues.limit(delta.before(), 1),
              RiskCode.REFUSED_REQUESTS),
          new Rule(
              "max\\.message\\.bytes|message\\.max\\.bytes",
              delta -> delta.before().isPresent() && mayFall(delta),
              RiskCode.REFUSED_REQUESTS),
          new Rule("auto\\.create\\.topics\\.enable", becomes("false"), RiskCode.REFUSED_REQUESTS),
          new Rule(
              "allow\\.everyone\\.if\\.no\\.acl\\.found", becomes("true"), RiskCode.WIDER_ACCESS),
          new Rule("skipACL", becomes("yes"), RiskCode.WIDER_ACCESS),
          new Rule("super\\.users", RiskRules::isSet, RiskCode.WIDER_ACCESS),
          new Rule(
              "authorizer\\.class\\.name|(.*\\.)?ssl\\.client\\.auth",
              RiskRules::wasSet,
              RiskCode.WIDER_ACCESS));

  /** The rules for the options of the specification. */
  private static final List<Rule> OF_OPTIONS =
      List.of(
          new Rule(
              "kafka\\.(rackLabel|placement\\.(antiAffinity|spread).*)",
              RiskRules::wasSet,
              RiskCode.LOWER_DURABILITY),
          new Rule(
              "(kafka|quorum)\\.layout\\.dataFolder|quorum\\.(chroot|connect)",
              delta -> true,
              RiskCode.OTHER_DATA_LOCATION),
          new Rule(
              "monitoring\\.prometheus\\.(retention|storage\\..*)",
              RiskRules::wasSet,
              RiskCode.LOST_METRICS),
          new Rule(
              "kafka\\.layout\\.(headlessService|clientService|shortLoadBalancerNames|ports.*)",
              delta -> true,
              RiskCode.OTHER_ADDRESSES),
          new Rule(
              "(quorum|kafka\\.jmx)\\.exposure\\..*", RiskRules::wasSet, RiskCode.OTHER_ADDRESSES),
          new Rule(
              "(quorum|kafka\\.jmx|monitoring\\.prometheus)\\.exposure\\.sourceRanges",
              delta -> !wasSet(delta),
              RiskCode.OTHER_ADDRESSES),
          new Rule(
              "(quorum|kafka\\.jmx|monitoring\\.prometheus)\\.exposure\\.kind",
              RiskRules::isSet,
              RiskCode.WIDER_ACCESS),
          new Rule(
              ".*\\.exposure\\.(sourceRanges|(a|brokerA|bootstrapA)nnotations.*)",
              RiskRules::wasSet,
              RiskCode.WIDER_ACCESS),
          new Rule(
              "monitoring\\.scrapedFromOutside|mesh\\.skipsPreflight",
              becomes("true"),
              RiskCode.WIDER_ACCESS),
          new Rule(
              "mesh\\.restrictsEgress",
              delta -> delta.before().equals(Optional.of("true")),
              RiskCode.WIDER_ACCESS),
          new Rule(
              "mesh\\.(revision|trustDomain|controlPlane|dataPlane|distribution|name|localProxyMode)",
              RiskRules::wasSet,
              RiskCode.OTHER_ADDRESSES),
          new Rule("security\\.deleteOtherUsers", becomes("true"), RiskCode.OTHER_CREDENTIALS),
          new Rule("security\\.users\\[[^]]*]", RiskRules::wasSet, RiskCode.OTHER_CREDENTIALS),
          new Rule(
              "security\\.(caGeneration|trustedCaGeneration|signingKeys|users\\[[^]]*]\\.(authentication|serviceAccount\\..*|passwordSecret|passwordKey)|listeners\\[[^]]*]\\.(certificate|issuer|clusterIssuer))",
              delta -> true,
              RiskCode.OTHER_CREDENTIALS),
          new Rule(
              "security\\.listeners\\[[^]]*]\\.hosts|kafka\\.sasl\\..*|kafka\\.jmx\\.login",
              RiskRules::wasSet,
              RiskCode.OTHER_CREDENTIALS));

  private RiskRules() {}

  /** A rule that gives a risk to the deltas of some paths. */
  private record Rule(Pattern paths, Predicate<Delta> condition, RiskCode risk) {
    Rule(String paths, Predicate<Delta> condition, RiskCode risk) {
      this(Pattern.compile(paths), condition, risk);
    }
  }

  /** Returns the risks of a change, each with the deltas that cause it. */
  public static Map<RiskCode, List<Delta>> of(List<Delta> deltas) {
    Map<RiskCode, List<Delta>> risks = new LinkedHashMap<>();
    for (Delta delta : deltas) {
      of(delta).forEach(risk -> risks.computeIfAbsent(risk, first -> new ArrayList<>()).add(delta));
    }
    return risks;
  }

  private static List<RiskCode> of(Delta delta) {
    if (delta.subject() instanceof Subject.Topic && delta.before().equals(delta.after())) {
      return List.of();
    }
    if (delta.subject() instanceof Subject.Acl entry) {
      return of(entry.acl(), isSet(delta));
    }
    if (delta.subject() instanceof Subject.Password) {
      return wasSet(delta) ? List.of(RiskCode.OTHER_CREDENTIALS) : List.of();
    }
    return (delta.subject() instanceof Subject.Options ? OF_OPTIONS : OF_SETTINGS)
        .stream()
            .filter(
                rule -> rule.paths.matcher(delta.path()).matches() && rule.condition.test(delta))
            .map(Rule::risk)
            .toList();
  }

  private static List<RiskCode> of(AclPlan acl, boolean isAdded) {
    if (acl.isDenied()) {
      return List.of(isAdded ? RiskCode.ADDED_DENY_ACLS : RiskCode.REMOVED_DENY_ACLS);
    }
    if (!isAdded) {
      return List.of(RiskCode.REMOVED_PERMISSIONS);
    }
    boolean isWide =
        acl.name().equals("*") || acl.user().equals("*") || acl.resource().equals("CLUSTER");
    return isWide ? List.of(RiskCode.ADDED_WIDE_ACLS) : List.of();
  }

  private static boolean wasSet(Delta delta) {
    return delta.before().isPresent();
  }

  private static boolean isSet(Delta delta) {
    return delta.after().isPresent();
  }

  private static Predicate<Delta> becomes(String value) {
    return delta ->
        delta.after().filter(after -> after.strip().equalsIgnoreCase(value)).isPresent();
  }

  /** Checks whether a setting becomes true, or may, since a topic then has the brokers' value. */
  private static boolean mayBecomeTrue(Delta delta) {
    if (delta.subject() instanceof Subject.Topic && !isSet(delta)) {
      return delta.before().filter(before -> before.strip().equalsIgnoreCase("false")).isPresent();
    }
    return becomes("true").test(delta);
  }

  /** Checks whether an amount falls, or may, since one of its values isn't known. */
  private static boolean mayFall(Delta delta) {
    return SettingValues.limit(delta.after(), 0)
        < SettingValues.limit(delta.before(), Long.MAX_VALUE);
  }

  private static boolean mayRise(Delta delta) {
    return SettingValues.limit(delta.after(), Long.MAX_VALUE)
        > SettingValues.limit(delta.before(), Long.MAX_VALUE);
  }
}

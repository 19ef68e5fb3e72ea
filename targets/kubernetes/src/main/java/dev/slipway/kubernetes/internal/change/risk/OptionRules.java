package dev.slipway.kubernetes.internal.change.risk;

import dev.slipway.core.internal.access.PortAccess;
import dev.slipway.core.internal.access.SourceRanges;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.text.DocumentPlaces;
import dev.slipway.core.internal.user.IssuerSettings;
import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.plan.ClusterPlan;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The risks of the options of the specification. {@code OptionRisksTest} fails for an option that
 * has neither a rule here nor another decision.
 */
final class OptionRules {
  private static final String EXPOSURE = ".exposure.";
  private static final String USER = "security\\.users\\[[^]]*]";
  private static final String IDENTITIES = "security\\.listeners\\[[^]]*]\\.(clientCa|oauth\\..*)";

  private static final String ISSUING_CA = "security\\.listeners\\[[^]]*]\\.issuingCaOnly";

  private static final List<Rule> RULES =
      List.of(
          rule(
              "kafka\\.(rackLabel|placement\\.spread\\.topologyKey)",
              OptionRules::wasSet,
              RiskCode.LOWER_DURABILITY),
          rule(
              "kafka\\.placement\\.antiAffinity",
              mayFall(value -> AntiAffinity.valueOf(value.toUpperCase(Locale.ROOT))),
              RiskCode.LOWER_DURABILITY),
          rule(
              "kafka\\.placement\\.spread\\.minDomains",
              mayFall(Integer::valueOf),
              RiskCode.LOWER_DURABILITY),
          rule(
              "(kafka|quorum)\\.layout\\.dataFolder|quorum\\.(chroot|connect)",
              delta -> true,
              RiskCode.OTHER_DATA_LOCATION),
          rule(
              "monitoring\\.prometheus\\.retention",
              mayFall(Duration::parse),
              RiskCode.LOST_METRICS),
          rule(
              "monitoring\\.prometheus\\.storage\\.size",
              mayFall(size -> DataSize.of(size).bytes()),
              RiskCode.LOST_METRICS),
          rule(
              "monitoring\\.prometheus\\.storage\\.(?!size).*",
              OptionRules::wasSet,
              RiskCode.LOST_METRICS),
          rule(
              "kafka\\.layout\\.(headlessService|clientService|shortLoadBalancerNames|ports.*)",
              delta -> true,
              RiskCode.OTHER_ADDRESSES),
          rule(
              "(quorum|kafka\\.jmx)\\.exposure\\.(?!sourceRanges|openToAll).*",
              OptionRules::wasSet,
              RiskCode.OTHER_ADDRESSES),
          ruleInContext(
              ".*\\.exposure\\.sourceRanges",
              OptionRules::mayDenyAddresses,
              RiskCode.OTHER_ADDRESSES),
          ruleInContext(
              "(quorum|kafka\\.jmx|monitoring\\.prometheus)\\.exposure\\.kind",
              (rules, delta) -> !rules.closesExposure(delta),
              RiskCode.WIDER_ACCESS),
          ruleInContext(
              ".*\\.exposure\\.sourceRanges",
              (rules, delta) ->
                  !SourceRanges.cover(elements(delta.before()), elements(delta.after()))
                      && !rules.closesExposure(delta),
              RiskCode.WIDER_ACCESS),
          ruleInContext(
              ".*\\.exposure\\.(a|brokerA|bootstrapA)nnotations.*",
              (rules, delta) -> wasSet(delta) && !rules.closesExposure(delta),
              RiskCode.WIDER_ACCESS),
          rule(
              "monitoring\\.scrapedFromOutside|mesh\\.skipsPreflight",
              OptionRules::becomesTrue,
              RiskCode.WIDER_ACCESS),
          rule(
              "mesh\\.restrictsEgress",
              delta -> delta.before().equals(Optional.of("true")),
              RiskCode.WIDER_ACCESS),
          rule(
              "mesh\\.(revision|trustDomain|controlPlane|dataPlane|distribution|name|localProxyMode)",
              OptionRules::wasSet,
              RiskCode.OTHER_ADDRESSES),
          rule("security\\.allowAnonymous", OptionRules::becomesTrue, RiskCode.WIDER_ACCESS),
          rule(
              "security\\.allowAnonymous",
              delta -> !becomesTrue(delta),
              RiskCode.OTHER_CREDENTIALS),
          rule(ISSUING_CA, OptionRules::becomesTrue, RiskCode.OTHER_CREDENTIALS),
          rule(ISSUING_CA, delta -> !becomesTrue(delta), RiskCode.WIDER_ACCESS),
          rule(IDENTITIES, OptionRules::wasSet, RiskCode.OTHER_CREDENTIALS),
          // Whoever controls the CA or the provider can act as each of its users.
          rule(IDENTITIES, delta -> delta.after().isPresent(), RiskCode.WIDER_ACCESS),
          ruleInContext(
              USER + "\\.subject",
              (rules, delta) -> !rules.keepsAuthentications(delta),
              RiskCode.OTHER_CREDENTIALS),
          rule(USER + "\\.issuer", delta -> true, RiskCode.OTHER_CREDENTIALS),
          // The ACLs that other tools have created for the first issuer pass to the next one.
          ruleInContext(
              IDENTITIES,
              (rules, delta) -> wasSet(delta) && rules.passesPrincipals(),
              RiskCode.WIDER_ACCESS),
          rule("security\\.deleteOtherUsers", OptionRules::becomesTrue, RiskCode.OTHER_CREDENTIALS),
          rule(USER, OptionRules::wasSet, RiskCode.OTHER_CREDENTIALS),
          ruleInContext(
              USER + "\\.authentication",
              (rules, delta) -> !rules.keepsAuthentications(delta),
              RiskCode.OTHER_CREDENTIALS),
          ruleInContext(
              USER + "\\.password(Secret|Key)",
              OptionRules::mayHavePassword,
              RiskCode.OTHER_CREDENTIALS),
          rule(
              "security\\.trustedCaGeneration",
              delta -> !delta.before().orElse("0").equals("0"),
              RiskCode.OTHER_CREDENTIALS),
          rule(
              USER
                  + "\\.serviceAccount\\..*|security\\.(caGeneration|signingKeys|listeners\\[[^]]*]\\.(certificate|issuer|clusterIssuer))",
              delta -> true,
              RiskCode.OTHER_CREDENTIALS),
          rule(
              "security\\.listeners\\[[^]]*]\\.hosts|kafka\\.sasl\\.mechanisms",
              delta -> !elements(delta.after()).containsAll(elements(delta.before())),
              RiskCode.OTHER_CREDENTIALS),
          rule(
              "kafka\\.sasl\\.(?!mechanisms).*|kafka\\.jmx\\.login",
              OptionRules::wasSet,
              RiskCode.OTHER_CREDENTIALS));

  private final RiskContext context;

  /** The deltas of the kinds of exposures, by their paths. */
  private final Map<String, Delta> kinds;

  /** Creates the rules for the options among the deltas of one change. */
  OptionRules(List<Delta> deltas, RiskContext context) {
    this.context = context;
    this.kinds =
        deltas.stream()
            .filter(delta -> delta.subject() instanceof Subject.Options)
            .filter(delta -> delta.path().endsWith(EXPOSURE + "kind"))
            .collect(Collectors.toMap(Delta::path, delta -> delta, (first, next) -> first));
  }

  /** A rule that gives a risk to the deltas of some paths. */
  private record Rule(Pattern paths, BiPredicate<OptionRules, Delta> condition, RiskCode risk) {}

  private static Rule rule(String paths, Predicate<Delta> condition, RiskCode risk) {
    return ruleInContext(paths, (rules, delta) -> condition.test(delta), risk);
  }

  private static Rule ruleInContext(
      String paths, BiPredicate<OptionRules, Delta> condition, RiskCode risk) {
    return new Rule(Pattern.compile(paths), condition, risk);
  }

  List<RiskCode> of(Delta delta) {
    return RULES.stream()
        .filter(
            rule -> rule.paths.matcher(delta.path()).matches() && rule.condition.test(this, delta))
        .map(Rule::risk)
        .toList();
  }

  private static boolean wasSet(Delta delta) {
    return delta.before().isPresent();
  }

  private static boolean becomesTrue(Delta delta) {
    return delta.after().equals(Optional.of("true"));
  }

  /** Returns a check for a value that falls, is removed or can't be parsed. */
  private static <T extends Comparable<T>> Predicate<Delta> mayFall(Function<String, T> parser) {
    return delta -> {
      if (delta.before().isEmpty() || delta.after().isEmpty()) {
        return wasSet(delta);
      }
      try {
        return parser.apply(delta.after().get()).compareTo(parser.apply(delta.before().get())) < 0;
      } catch (IllegalArgumentException | DateTimeParseException e) {
        return true;
      }
    };
  }

  /** Returns the elements of an option that is a list, whose value has the form {@code [a, b]}. */
  private static List<String> elements(Optional<String> list) {
    return SettingValues.elements(list.orElse("").replaceAll("^\\[|]$", ""));
  }

  /** Returns the path of the option that has the exposure, such as {@code kafka.jmx}. */
  private static String exposed(Delta ofExposure) {
    return ofExposure.path().substring(0, ofExposure.path().indexOf(EXPOSURE));
  }

  private Optional<Delta> kind(Delta ofExposure) {
    return Optional.ofNullable(kinds.get(exposed(ofExposure) + EXPOSURE + "kind"));
  }

  /** Checks for narrower source ranges. A new exposure has no clients to deny. */
  private boolean mayDenyAddresses(Delta ranges) {
    return kind(ranges).filter(kind -> !wasSet(kind)).isEmpty()
        && !SourceRanges.cover(elements(ranges.after()), elements(ranges.before()));
  }

  /** Checks whether an exposure is removed, or is no longer reachable from outside Kubernetes. */
  private boolean closesExposure(Delta ofExposure) {
    Predicate<ClusterPlan> isOpen = plan -> opensOutside(plan, exposed(ofExposure));
    return kind(ofExposure).filter(kind -> kind.after().isEmpty()).isPresent()
        || (context.deployed().filter(isOpen).isPresent()
            && context.next().filter(isOpen.negate()).isPresent());
  }

  private static boolean opensOutside(ClusterPlan plan, String exposed) {
    return PortAccess.of(plan).stream()
        .filter(port -> port.reach().isOutside())
        .map(port -> DocumentPlaces.of(port.place()))
        .anyMatch(place -> place.equals(exposed) || place.equals(exposed + ".exposure"));
  }

  private static Optional<UserPlan> user(Optional<ClusterPlan> of, Delta ofUser) {
    return of.flatMap(plan ->
        UserPlan.of(plan.spec(), plan.listeners()).stream()
            .filter(user -> ofUser.path().startsWith("security.users[" + user.name() + "]"))
            .findFirst());
  }

  /** Checks whether a user can still authenticate in each former way, as the same principal. */
  private boolean keepsAuthentications(Delta ofUser) {
    Optional<UserPlan> before = user(context.deployed(), ofUser);
    Optional<UserPlan> after = user(context.next(), ofUser);
    return before.isPresent()
        && after.isPresent()
        && after.get().principal().equals(before.get().principal())
        && after.get().authentications().containsAll(before.get().authentications());
  }

  private boolean passesPrincipals() {
    return context
        .deployed()
        .flatMap(
            before -> context.next().map(next -> IssuerSettings.passesPrincipals(before, next)))
        .orElse(false);
  }

  private boolean mayHavePassword(Delta ofUser) {
    return user(context.deployed(), ofUser)
        .map(user -> user.authentications().contains(Authentication.SCRAM_SHA_512))
        .orElse(true);
  }
}

package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.user.IssuerSettings;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.engine.review.SpecRisks;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the principals of several identity providers and CAs, and the changes of these issuers. */
class IssuerPlansTest {
  private static final String COMPANY = "https://login.example.com";
  private static final String PARTNER = "https://login.example.org/a#b";
  private static final String HANDLER = ".oauthbearer.sasl.server.callback.handler.class";
  private static final String RULES = ".ssl.principal.mapping.rules";

  /**
   * Returns a cluster with a listener for each issuer.
   *
   * @param issuers words such as {@code staff=company}
   * @param users words such as {@code ann} or {@code ann=partner}
   */
  private static ClusterSpec spec(Authentication kind, String issuers, String users) {
    ClusterSpec.Builder spec = cluster("orders").kraft(3).kafka(3).build().toBuilder();
    SecuritySpec.Builder security = SecuritySpec.builder();
    for (String word : issuers.split(" ", -1)) {
      String[] parts = word.split("=", -1);
      spec.listener(ListenerSpec.builder().name(parts[0]).build());
      security.listener(
          parts[0],
          listener -> {
            if (kind == Authentication.OAUTH) {
              listener.oauth(provider ->
                  provider
                      .issuer(parts[1])
                      .signingKeys("https://example.com/keys")
                      .audience("kafka"));
            } else {
              listener.clientCa(parts[1]);
            }
          });
    }
    for (String word : users.isEmpty() ? new String[0] : users.split(" ", -1)) {
      String[] parts = word.split("=", -1);
      UserSpec.Builder user =
          UserSpec.builder()
              .name(parts[0])
              .authentication(kind)
              .subject("CN=" + parts[0])
              .produce("payments");
      security.user((parts.length > 1 ? user.issuer(parts[1]) : user).build());
    }
    return spec.security(security.build()).build();
  }

  private static KubernetesFacts.Builder facts() {
    return KubernetesFacts.builder().clusterId("Y2x1c3Rlci1vZi1vbmUtMQ");
  }

  private static ClusterPlan plan(ClusterSpec spec) {
    return Planner.plan(spec, facts().build());
  }

  /** Returns the facts of a cluster whose brokers have the settings of a plan. */
  private static KubernetesFacts running(ClusterPlan plan) {
    return facts().deployed(plan.spec()).unqualifiedListeners(unqualified(plan)).build();
  }

  private static Set<String> unqualified(ClusterPlan plan) {
    return IssuerSettings.unqualifiedListeners(plan.brokers().get(0).config().values());
  }

  /** Returns the plan of a cluster that a former version has deployed. */
  private static ClusterPlan sharing(Authentication kind) {
    ClusterSpec spec = spec(kind, "staff=company b2b-in=partner", "ann bob");
    return Planner.plan(
        spec, facts().deployed(spec).unqualifiedListeners(List.of("STAFF", "B2B_IN")).build());
  }

  private static List<String> problems(ClusterSpec spec, KubernetesFacts facts) {
    return Planner.problems(spec, facts).stream()
        .filter(problem ->
            problem.severity() == Severity.ERROR
                || problem.code() == ProblemCode.ISSUERS_SHARE_USERS)
        .map(problem -> problem.severity() + " " + problem.place() + ": " + problem.fix())
        .toList();
  }

  private static List<String> listenersOf(ClusterPlan plan, String user) {
    return plan.listeners().stream()
        .filter(
            listener -> IssuerSettings.identifies(plan, SecurityPlan.user(plan, user), listener))
        .map(ListenerPlan::name)
        .toList();
  }

  @Test
  void qualifiesEachProviderButTheFirst() {
    ClusterPlan plan =
        plan(
            spec(
                Authentication.OAUTH,
                "staff=%s b2b=%s vpn=%s".formatted(COMPANY, PARTNER, COMPANY),
                "ann bob=%s eve=%s".formatted(PARTNER, COMPANY)));

    assertThat(UserPlan.of(plan.spec(), plan.listeners()))
        .extracting(UserPlan::principal)
        .containsExactly(
            "oidc:CN=ann", "oidc@https://login.example.org/a%23b#CN=bob", "oidc:CN=eve");
    assertThat(plan.brokers().get(0).config().values())
        .containsEntry(
            "listener.name.staff" + HANDLER,
            "dev.slipway.verify.internal.token.ProviderTokenHandler")
        .containsEntry(
            "listener.name.b2b" + HANDLER,
            "dev.slipway.verify.internal.token.QualifyingTokenHandler");
    assertThat(listenersOf(plan, "ann")).containsExactly("staff", "vpn");
    assertThat(listenersOf(plan, "bob")).containsExactly("b2b");
  }

  @Test
  void qualifiesEachCaButTheFirst() {
    ClusterPlan plan =
        plan(
            spec(
                Authentication.EXTERNAL_TLS,
                "staff=company b2b=partner edi=partner",
                "ann bob=partner"));

    assertThat(UserPlan.of(plan.spec(), plan.listeners()))
        .extracting(UserPlan::principal)
        .containsExactly("CN=ann", "ca@partner#CN=bob");
    assertThat(plan.brokers().get(0).config().values())
        .containsEntry("listener.name.staff" + RULES, "DEFAULT")
        .containsEntry("listener.name.b2b" + RULES, "RULE:^(.*)$/ca@partner#$1/");
    assertThat(listenersOf(plan, "bob")).containsExactly("b2b", "edi");
    assertThat(SpecJson.create().read(SpecJson.create().write(plan.spec()))).isEqualTo(plan.spec());
  }

  @ParameterizedTest
  @EnumSource(names = {"OAUTH", "EXTERNAL_TLS"})
  void keepsSharedPrincipalsUntilUsersNameTheirIssuer(Authentication kind) {
    ClusterPlan shared = sharing(kind);
    KubernetesFacts facts = running(shared);
    String issuers = "staff=company b2b-in=partner";

    assertThat(unqualified(shared)).containsOnly("STAFF", "B2B_IN");
    assertThat(listenersOf(shared, "ann")).containsExactly("staff", "b2b-in");
    assertThat(problems(shared.spec(), facts))
        .singleElement()
        .asString()
        .startsWith("WARNING")
        .contains("add issuer(...) to each");
    assertThat(
            unqualified(
                Planner.plan(spec(kind, issuers + " third=third", "ann bob eve=third"), facts)))
        .containsOnly("STAFF", "B2B_IN");
    assertThat(problems(spec(kind, issuers, "ann bob=partner"), facts))
        .containsExactly("ERROR security.users[ann].issuer: add issuer(...) to this user too");

    ClusterPlan separate = Planner.plan(spec(kind, issuers, "ann=company bob=partner"), facts);
    assertThat(unqualified(separate)).containsOnly("STAFF");
    assertThat(problems(separate.spec(), facts)).isEmpty();
    assertThat(IssuerSettings.withdrawsPrincipals(shared, separate)).isTrue();
    assertThat(unqualified(Planner.plan(shared.spec(), running(separate)))).containsOnly("STAFF");
    assertThat(
            unqualified(
                Planner.plan(
                    spec(kind, "b2b-in=partner staff=company", "ann=company bob=partner"), facts)))
        .containsOnly("B2B_IN");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ann bob=partner | a=company b=partner c=third | ann bob=partner |
          ann bob=partner | a=company                   | ann             |
          ann bob=partner | a=renamed b=partner         | ann bob=partner |
          ann bob=partner | a=company b=renamed         | ann bob=renamed |
          bob=partner     | b=partner                   | bob             |
          ann bob=partner | b=partner a=company         | ann bob=partner | name a listener of company first
          ann             | c=third a=company b=partner | ann             | name a listener of company first
          ann bob=partner | b=partner                   | ann bob         | first remove the users of company
          ann=company     | b=partner                   | ''              | first remove the users of company
          ann             | a=company b=partner         | ann=third       | use the
          """)
  void refusesChangeThatPassesUsersToAnotherIssuer(
      String formerUsers, String issuers, String users, @Nullable String fix) {
    for (Authentication kind : List.of(Authentication.OAUTH, Authentication.EXTERNAL_TLS)) {
      List<String> problems =
          problems(
              spec(kind, issuers, users),
              running(plan(spec(kind, "a=company b=partner", formerUsers))));

      if (fix == null) {
        assertThat(problems).isEmpty();
      } else {
        assertThat(problems).singleElement().asString().startsWith("ERROR").contains(fix);
      }
    }
  }

  @Test
  void refusesToMoveCaToListenerOfAnotherOne() {
    Authentication kind = Authentication.EXTERNAL_TLS;

    assertThat(
            problems(
                spec(kind, "b=company a=partner", "ann"),
                running(plan(spec(kind, "a=company b=partner", "ann")))))
        .hasSize(2)
        .allMatch(problem -> problem.endsWith("add a listener with another name for this CA"));
  }

  @Test
  void refusesIssuerOfUserWithOtherCredentials() {
    ClusterSpec spec =
        spec(Authentication.OAUTH, "a=company", "").editUser("ann", user -> user.issuer("company"));

    assertThat(problems(spec, facts().build()))
        .singleElement()
        .asString()
        .contains("remove issuer(...)");
  }

  @Test
  void ratesIssuerThatBecomesTheFirst() {
    ClusterPlan both = plan(spec(Authentication.OAUTH, "a=company b=partner", ""));

    assertThat(risks(both, spec(Authentication.OAUTH, "b=partner", "")))
        .contains(Risk.Kind.WEAKENS_SECURITY);
    assertThat(risks(both, spec(Authentication.OAUTH, "a=company", "")))
        .doesNotContain(Risk.Kind.WEAKENS_SECURITY);
  }

  private static List<Risk.Kind> risks(ClusterPlan before, ClusterSpec after) {
    return SpecRisks.of(before, Planner.plan(after, running(before)), SpecJson.create()).stream()
        .map(ChangeRisk::kind)
        .toList();
  }
}

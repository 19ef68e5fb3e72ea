package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.Feature;
import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.network.NetworkPeers;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureNeeds.ServiceType;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.NetworkPeerSpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerPlan.Audience;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks that NetworkPolicies lock out no client that the specification names elsewhere. */
final class NetworkPolicyChecks {
  private static final String CLIENTS = "networkPolicies.clients";
  private static final String SCRAPERS = "networkPolicies.scrapers";

  private final PlanningContext inputs;
  private final NetworkPolicySpec policies;
  private final ProblemList problems;

  private NetworkPolicyChecks(
      PlanningContext inputs, NetworkPolicySpec policies, ProblemList problems) {
    this.inputs = inputs;
    this.policies = policies;
    this.problems = problems;
  }

  static void run(PlanningContext inputs, List<ListenerPlan> listeners, ProblemList problems) {
    if (inputs.facts() instanceof KubernetesFacts
        && !inputs.facts().ignored().contains(Feature.NETWORK_POLICIES)) {
      inputs
          .spec()
          .networkPolicies()
          .ifPresent(policies -> {
            NetworkPolicyChecks checks = new NetworkPolicyChecks(inputs, policies, problems);
            checks.checkClients(listeners);
            checks.checkScrapers();
          });
    }
  }

  private void checkClients(List<ListenerPlan> listeners) {
    List<ListenerPlan> ofClients =
        listeners.stream().filter(listener -> listener.audience() != Audience.BROKERS).toList();
    List<String> names = ofClients.stream().map(ListenerPlan::name).toList();
    policies.clients().stream()
        .map(NetworkPeers::listener)
        .distinct()
        .filter(name -> !names.contains(name))
        .forEach(name ->
            problems.error(
                ProblemCode.NETWORK_PEER_INVALID,
                CLIENTS + ".listener",
                name,
                "one of " + names,
                "use the name of a listener for clients, or omit the name to select the"
                    + " listener 'client'"));
    List<List<NetworkPeerSpec>> ofPods = new ArrayList<>();
    for (ListenerPlan listener : ofClients) {
      List<NetworkPeerSpec> peers = NetworkPeers.of(policies, listener);
      if (listener.audience() == Audience.CLIENTS) {
        ofPods.add(peers);
      } else if (!peers.isEmpty() && !isUsedByPods(listener.allotment().orElseThrow().needs())) {
        problems.error(
            ProblemCode.NETWORK_PEER_INVALID,
            CLIENTS + ".listener",
            listener.name(),
            "A NetworkPolicy can't select the clients of listener "
                + PrintableText.of(listener.name())
                + ". Clients of "
                + listener.exposure().orElseThrow().kind()
                + " have no namespace or labels, and would be locked out.",
            "remove this "
                + Option.CLIENT
                + ", and restrict external clients with "
                + Option.SOURCE_RANGE
                + " or a firewall");
      }
    }
    if (ofPods.stream().noneMatch(List::isEmpty)) {
      checkAccounts(
          CLIENTS,
          ofPods.stream().flatMap(List::stream).toList(),
          inputs.spec().clients(),
          Option.ALLOW.toString());
    }
  }

  private static boolean isUsedByPods(ExposureNeeds needs) {
    return !needs.hostPort()
        && !needs.hasServices(ServiceType.NODE_PORT)
        && !needs.hasServices(ServiceType.LOAD_BALANCER);
  }

  private void checkScrapers() {
    policies.scrapers().stream()
        .flatMap(scraper -> scraper.listener().stream())
        .distinct()
        .forEach(name ->
            problems.error(
                ProblemCode.NETWORK_PEER_INVALID,
                SCRAPERS + ".listener",
                name,
                "A scraper can't have a listener, since it connects only to the metrics ports.",
                "remove the listener from the scraper, or use " + Option.CLIENT));
    Optional<MonitoringSpec> measured =
        inputs
            .monitoring()
            .filter(monitoring -> monitoring.nodes() || monitoring.consumerLag().isPresent());
    if (measured.isEmpty()) {
      if (!policies.scrapers().isEmpty()) {
        problems.error(
            ProblemCode.NETWORK_PEER_INVALID,
            SCRAPERS,
            policies.scrapers(),
            "Scrapers are allowed, but the cluster serves no metrics.",
            "add " + Option.MONITORING + ", or remove " + Option.SCRAPER);
      }
      return;
    }
    MonitoringSpec monitoring = measured.get();
    checkAccounts(
        SCRAPERS, policies.scrapers(), monitoring.scrapers(), Option.SCRAPED_BY.toString());
    if (policies.scrapers().isEmpty()
        && monitoring.scrapers().isEmpty()
        && !monitoring.scrapedFromOutside()
        && (monitoring.operator() || monitoring.prometheus().isEmpty())) {
      problems.warning(
          ProblemCode.NETWORK_PEER_MISSING,
          SCRAPERS,
          "none",
          "The NetworkPolicies allow no scraper, so your Prometheus can't collect the"
              + " metrics.",
          "allow your Prometheus, as in "
              + Option.NETWORK_POLICIES.having(
                  Option.SCRAPER.having(Option.NAMESPACE.with("monitoring"))));
    }
  }

  /** Warns of accounts in a namespace that no peer can match. */
  private void checkAccounts(
      String place, List<NetworkPeerSpec> peers, List<ServiceAccount> accounts, String option) {
    for (ServiceAccount account : accounts) {
      if (!peers.isEmpty()
          && peers.stream()
              .allMatch(peer ->
                  peer.namespace().filter(name -> !name.equals(account.namespace())).isPresent())) {
        problems.warning(
            ProblemCode.NETWORK_PEER_MISSING,
            place,
            "none in namespace " + account.namespace(),
            "The NetworkPolicies lock out ServiceAccount "
                + PrintableText.of(account.toString())
                + " of "
                + option
                + ", since they allow no pod of its namespace.",
            "add a "
                + (place.equals(CLIENTS) ? Option.CLIENT : Option.SCRAPER)
                + " with "
                + Option.NAMESPACE.with(account.namespace())
                + " to "
                + Option.NETWORK_POLICIES);
      }
    }
  }
}

package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.advice.Options;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.OAuthSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.planning.internal.input.KubernetesPorts;
import dev.slipway.core.planning.internal.input.ListenerProtocols;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.input.SecurityStage;
import dev.slipway.core.problem.ProblemCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Checks the listeners of a secured cluster, and that its metadata is protected, too. */
public final class SecurityChecks {
  /**
   * The first version of ZooKeeper whose servers accept each other's certificates without reverse
   * DNS names.
   */
  private static final Version FIRST_ZOOKEEPER = new Version(3, 9, 0);

  /** The paths that Kafka finds by a URL. It doesn't decode escaped characters. */
  private static final Pattern URL_PATH = Pattern.compile("[\\p{L}\\p{N}_./:\\\\~+@=-]+");

  private final PlanningContext inputs;
  private final SecuritySpec security;
  private final ListenerProtocols protocols;
  private final ProblemList problems;

  private SecurityChecks(PlanningContext inputs, SecuritySpec security, ProblemList problems) {
    this.inputs = inputs;
    this.security = security;
    this.protocols = new ListenerProtocols(inputs);
    this.problems = problems;
  }

  static void run(PlanningContext inputs, List<ListenerPlan> listeners, ProblemList problems) {
    if (inputs.security().isEmpty()) {
      return;
    }
    SecurityChecks checks = new SecurityChecks(inputs, inputs.security().get(), problems);
    checks.checkZooKeeper();
    checks.checkListeners();
    checks.checkTokens();
    checks.checkFolder();
    checks.checkChangedDefault();
    listeners.forEach(checks::checkRequestedNames);
    if (SecurityStage.of(inputs).hasTemporaryListeners()) {
      listeners.subList(0, listeners.size() - 1).forEach(checks::checkMigrationConflict);
    }
  }

  /** Returns notes about what stays open, and about credentials that the target replaces. */
  public static List<String> notes(PlanningContext inputs) {
    List<String> notes = new ArrayList<>();
    ListenerProtocols protocols = new ListenerProtocols(inputs);
    if (inputs.security().filter(SecuritySpec::allowAnonymous).isPresent()) {
      notes.add(
          "clients aren't authenticated or authorized: whoever reaches the listener "
              + protocols.names().stream()
                  .filter(name -> protocols.of(name).accepts(Authentication.NONE))
                  .collect(Collectors.joining(" or "))
              + " may read, write and delete all topics, and change settings and ACLs");
    }
    for (ListenerSecuritySpec listener :
        inputs.security().map(SecuritySpec::listeners).orElse(List.of())) {
      listener
          .plaintext()
          .ifPresent(reason ->
              notes.add(
                  "listener "
                      + listener.name()
                      + " is not encrypted: "
                      + PrintableText.of(reason)));
      if (inputs.facts() instanceof LoopbackFacts
          && ListenerProtocols.certificateSources(listener) > 0) {
        notes.add(
            "listener "
                + listener.name()
                + " has a certificate of the cluster's own CA on this target");
      }
      if (inputs.facts() instanceof LoopbackFacts && listener.clientCa().isPresent()) {
        notes.add(
            "listener "
                + listener.name()
                + " trusts a CA that Slipway creates on this target, in place of "
                + listener.clientCa().get());
      }
      if (listener.oauth().filter(protocols::replaces).isPresent()) {
        notes.add(
            "listener "
                + listener.name()
                + " accepts tokens that Slipway signs on this target, in place of those of the identity provider");
      } else if (inputs.facts() instanceof LoopbackFacts
          && listener.oauth().flatMap(OAuthSpec::ca).isPresent()) {
        notes.add(
            "listener "
                + listener.name()
                + " trusts only the CAs of the JDK for its identity provider on this target");
      }
    }
    if (inputs.facts() instanceof LoopbackFacts
        && inputs.security().stream()
            .flatMap(security -> security.users().stream())
            .anyMatch(user -> user.passwordSecret().isPresent())) {
      notes.add("users with a passwordSecret have a random password on this target");
    }
    return notes;
  }

  private void checkZooKeeper() {
    if (inputs.spec().quorum() instanceof ExistingZooKeeper existing) {
      problems.error(
          ProblemCode.SECURITY_WITHOUT_KRAFT,
          "zookeeper.connect",
          existing.connect(),
          "A secured cluster can't use an existing ZooKeeper, since every client of"
              + " that ZooKeeper could change all ACLs.",
          "use " + Option.ZOOKEEPER.with(3) + " or " + Option.KRAFT.with(3));
    }
    inputs
        .zookeeper()
        .flatMap(ZooKeeperSpec::exposure)
        .ifPresent(exposure ->
            problems.error(
                ProblemCode.SECURITY_WITHOUT_KRAFT,
                "zookeeper.exposure",
                exposure.kind(),
                "The ZooKeeper of a secured cluster can't be exposed, since only the"
                    + " cluster's nodes may connect to it.",
                "remove the exposure of ZooKeeper"));
    inputs
        .zookeeper()
        .map(ZooKeeperSpec::version)
        .filter(text ->
            Version.of(text).filter(version -> version.compareTo(FIRST_ZOOKEEPER) < 0).isPresent())
        .ifPresent(version ->
            problems.error(
                ProblemCode.SECURITY_WITHOUT_KRAFT,
                "zookeeper.version",
                version,
                "3.9 or later, since earlier servers need reverse DNS names of each other for TLS",
                "upgrade ZooKeeper first"));
  }

  private void checkListeners() {
    Set<String> unused = new HashSet<>(protocols.names());
    for (ListenerSecuritySpec listener : security.listeners()) {
      String place = "security.listeners[" + listener.name() + "]";
      long sources = ListenerProtocols.certificateSources(listener);
      if (!unused.remove(listener.name())) {
        reject(
            place + ".name",
            listener.name(),
            "one of " + protocols.names() + ", each once",
            "use the name of a listener for clients; nodes always use mutual TLS");
      } else if (sources > 1) {
        reject(
            place,
            listener,
            "The listener has more than one source for its certificate.",
            "use one of "
                + Option.CERTIFICATE
                + ", "
                + Option.ISSUER
                + " and "
                + Option.CLUSTER_ISSUER);
      } else if (listener.plaintext().isPresent()
          && (sources > 0
              || !listener.hosts().isEmpty()
              || protocols.of(listener.name()).encrypts())) {
        reject(
            place,
            listener,
            "The listener is plaintext, but has options for TLS certificates.",
            "leave out either " + Option.PLAINTEXT + " or the options for certificates");
      }
    }
  }

  private void checkTokens() {
    if (!protocols.acceptTokens()) {
      if (inputs.facts() instanceof KubernetesFacts && security.migrationStage() == 0) {
        security
            .signingKeys()
            .ifPresent(url ->
                reject(
                    "security.signingKeys",
                    url,
                    "Signing keys are set, but no listener accepts ServiceAccount tokens.",
                    "add a user with " + Option.SERVICE_ACCOUNT + ", or remove the option"));
      }
      return;
    }
    if (!protocols.supportsTokens()) {
      reject(
          "kafka.version",
          inputs.spec().kafka().version(),
          "4.1 or later for ServiceAccount tokens, since earlier versions read"
              + " signing keys only once",
          "upgrade Kafka, or use SCRAM_SHA_512");
    }
  }

  private void checkFolder() {
    boolean readsFile =
        (protocols.acceptTokens() && protocols.signingKeys().isEmpty())
            || security.listeners().stream().anyMatch(listener -> listener.oauth().isPresent());
    if (inputs.facts() instanceof LoopbackFacts local
        && readsFile
        && !URL_PATH.matcher(local.folder()).matches()) {
      reject(
          "folder",
          local.folder(),
          "a path without blanks and special characters, since Kafka reads the keys of tokens by a URL",
          "choose another folder with dataIn(...)");
    }
  }

  /** Refuses a change that would lock out the clients of a running cluster as a side effect. */
  private void checkChangedDefault() {
    ListenerSecuritySpec client = security.listener(ListenerProtocols.CLIENT);
    if (ListenerProtocols.specified(client).isPresent()) {
      return;
    }
    ListenerSecurity next = protocols.of(client.name());
    inputs
        .deployed()
        .filter(deployed ->
            deployed
                    .security()
                    .filter(before ->
                        ListenerProtocols.specified(before.listener(client.name())).isEmpty()
                            && (before.allowAnonymous() == security.allowAnonymous()
                                || (before.allowAnonymous()
                                    && !next.accepts(Authentication.MUTUAL_TLS)))
                            && before.listener(client.name()).plaintext().isPresent()
                                == client.plaintext().isPresent())
                    .isPresent()
                && security.migrationStage() == 0)
        .map(deployed ->
            new ListenerProtocols(PlanningContext.of(deployed, inputs.facts())).of(client.name()))
        .filter(before -> !before.equals(next))
        .ifPresent(before ->
            reject(
                "security.listeners[client].authentication",
                describe(next) + " by default",
                "The default of listener 'client' would change from "
                    + describe(before)
                    + " to "
                    + describe(next)
                    + ", which can lock out running clients.",
                "set the authentication with "
                    + Option.LISTENER.with("client", Options.ANY)
                    + " in "
                    + Option.SECURED
                    + "; for SASL_PLAINTEXT, also add "
                    + Option.PLAINTEXT
                    + " to the listener"));
  }

  private static String describe(ListenerSecurity security) {
    return security.protocol()
        + (security.accepts(Authentication.SERVICE_ACCOUNT_TOKEN) ? " with tokens" : "");
  }

  private void checkMigrationConflict(ListenerPlan listener) {
    if (listener.name().equals(SecurityStage.TEMPORARY_LISTENER)
        || listener.port() == KubernetesPorts.MIGRATION
        || listener.port() == SecurityPlan.MIGRATION_CONTROLLER_PORT) {
      reject(
          "listeners[" + listener.name() + "]",
          listener.name() + " at port " + listener.port(),
          ("The listener conflicts with the migration between plaintext and TLS, which"
                  + " needs the listener name '%s' and the ports %s and %s.")
              .formatted(
                  SecurityStage.TEMPORARY_LISTENER,
                  KubernetesPorts.MIGRATION,
                  SecurityPlan.MIGRATION_CONTROLLER_PORT),
          "deploy the listener with another name or port first");
    }
  }

  /** Warns of a request for addresses, which public certificate authorities refuse. */
  private void checkRequestedNames(ListenerPlan listener) {
    ListenerSecuritySpec specified = security.listener(listener.name());
    boolean hasAssignedAddresses =
        inputs.facts() instanceof KubernetesFacts
            && listener
                .allotment()
                .map(Allotment::needs)
                .filter(needs ->
                    needs.hasServices(ExposureNeeds.ServiceType.LOAD_BALANCER)
                        && (needs.hostSource().isEmpty() || hasUnnamedBootstrap(needs)))
                .isPresent();
    String names =
        listener
                .allotment()
                .map(Allotment::needs)
                .filter(SecurityChecks::hasUnnamedBootstrap)
                .isPresent()
            ? Option.HOST_TEMPLATE + " and " + Option.BOOTSTRAP
            : Option.HOST_TEMPLATE.toString();
    specified
        .issuer()
        .or(specified::clusterIssuer)
        .filter(issuer -> hasAssignedAddresses)
        .ifPresent(issuer ->
            problems.warning(
                ProblemCode.CERTIFICATE_FOR_ADDRESSES,
                "listeners[" + listener.name() + "].exposure",
                "the addresses of load balancers in a request to " + issuer,
                "The certificate is requested from "
                    + PrintableText.of(issuer)
                    + " for the addresses of load balancers, but a public issuer signs only DNS"
                    + " names that you own.",
                "set " + names + " of the load balancers, unless the issuer signs any address"));
  }

  private static boolean hasUnnamedBootstrap(ExposureNeeds needs) {
    return needs.hasBootstrapService() && needs.bootstrapHost().isEmpty();
  }

  private void reject(String place, Object value, String expectation, String fix) {
    problems.error(ProblemCode.LISTENER_SECURITY, place, value, expectation, fix);
  }
}

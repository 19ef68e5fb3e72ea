package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.text.ClassNames;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.quorum.ZooKeeperServerPlanner;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks for settings with which brokers refuse connections from each other, from ZooKeeper or from
 * Slipway. Such a cluster doesn't start, and without this check the deployment would fail only
 * after its time limit.
 */
public final class SecuritySettingChecks {
  private static final String AUTHORIZER = "authorizer.class.name";
  private static final String ACL_AUTHORIZER = "kafka.security.authorizer.AclAuthorizer";
  private static final String STANDARD_AUTHORIZER =
      ClassNames.kafka("metadata.authorizer.StandardAuthorizer");
  private static final String SUPER_USERS = "super.users";
  private static final String ALLOW_EVERYONE = SharedPermissions.ALLOW_EVERYONE;
  // The principal of clients without authentication, such as those of all listeners of Slipway.
  private static final String BROKER_PRINCIPAL = "User:ANONYMOUS";
  private static final String FOUR_LETTER_WORDS = "4lw.commands.whitelist";
  private static final String AUTO_JOIN = "controller.quorum.auto.join.enable";
  private static final String LOCAL_SESSIONS = "localSessionsEnabled";
  private static final String SESSION_UPGRADE = "localSessionsUpgradingEnabled";
  private static final Set<String> MAX_CONNECTIONS =
      Set.of("max.connections", "max.connections.per.ip");
  // One connection of a client, and one of Slipway.
  private static final int CONNECTIONS_OF_CLIENTS = 2;

  private final PlanningContext inputs;
  private final Map<String, String> kafka;
  private final ProblemList problems;

  private SecuritySettingChecks(PlanningContext inputs, ProblemList problems) {
    this.inputs = inputs;
    this.kafka = new TreeMap<>(inputs.spec().kafka().settings());
    this.problems = problems;
  }

  static void run(PlanningContext inputs, ProblemList problems) {
    SecuritySettingChecks checks = new SecuritySettingChecks(inputs, problems);
    if (inputs.security().isEmpty()) {
      checks.checkAuthorizer();
    } else if (SharedPermissions.isOpen(inputs.spec())) {
      problems.warning(
          ProblemCode.OPEN_WITHOUT_ACLS,
          "kafka.settings[" + ALLOW_EVERYONE + "]",
          "true",
          "Every user may do everything with a resource that has no ACL.",
          "remove the setting, unless this is a test copy of a cluster that has the setting");
    }
    checks.checkConnections();
    checks.checkAutoJoin();
    inputs
        .zookeeper()
        .ifPresent(zookeeper -> {
          checks.checkEncryptionToServers();
          checks.checkServers(zookeeper.settings());
        });
  }

  private void checkAuthorizer() {
    String authorizer = value(kafka, AUTHORIZER);
    boolean kraft = inputs.controllers() > 0;
    String fitting = kraft ? STANDARD_AUTHORIZER : ACL_AUTHORIZER;
    if (authorizer.equals(kraft ? ACL_AUTHORIZER : STANDARD_AUTHORIZER)) {
      rejectBrokerSetting(
          AUTHORIZER,
          authorizer,
          kraft
              ? "AclAuthorizer needs ZooKeeper, but the cluster uses KRaft."
              : "StandardAuthorizer needs KRaft, but the cluster uses ZooKeeper.",
          "use " + fitting);
      return;
    }
    // Not enough for several controllers: they connect to each other before they have loaded the
    // ACLs.
    boolean canAllowEveryone = inputs.controllers() <= 1;
    List<String> principals = nodePrincipals();
    if (authorizer.equals(fitting)
        && value(kafka, "principal.builder.class").isEmpty()
        && !(canAllowEveryone && value(kafka, ALLOW_EVERYONE).equalsIgnoreCase("true"))
        && !Arrays.stream(value(kafka, SUPER_USERS).split(";", -1))
            .map(String::strip)
            .toList()
            .containsAll(principals)) {
      rejectBrokerSetting(
          AUTHORIZER,
          authorizer,
          "The authorizer would lock out the brokers and Slipway. They connect "
              + (inputs.sasl().isEmpty() ? "without authentication, as " : "as ")
              + PrintableText.of(String.join(" and ", principals))
              + ", which must be in super.users.",
          "use "
              + Option.SETTING.with(SUPER_USERS, String.join(";", principals))
              + (canAllowEveryone ? " or " + Option.SETTING.with(ALLOW_EVERYONE, "true") : ""));
    }
  }

  private void checkConnections() {
    // One from every other broker, and one from the controller, which may be any broker.
    int min = inputs.brokers() + CONNECTIONS_OF_CLIENTS;
    kafka.forEach((key, value) -> {
      String ofAny = key.startsWith("listener.name.") ? key.replaceAll("^.*[.]max", "max") : key;
      boolean together = ofAny.equals("max.connections") || inputs.facts() instanceof LoopbackFacts;
      OptionalLong max = number(value);
      if (MAX_CONNECTIONS.contains(ofAny) && together && max.isPresent() && max.getAsLong() < min) {
        rejectBrokerSetting(
            key,
            value,
            ">= "
                + min
                + ", since each other broker, the controller, a client and Slipway need a"
                + " connection",
            "use at least " + min + ", or remove the setting");
      }
      if (ofAny.equals("max.connection.creation.rate") && max.isPresent() && max.getAsLong() == 0) {
        rejectBrokerSetting(key, value, ">= 1, or no client can connect", "remove the setting");
      }
    });
  }

  private void checkAutoJoin() {
    if (inputs.controllers() == 0 || !inputs.ofBrokers().knows(AUTO_JOIN)) {
      return;
    }
    if (inputs.kraft().isPresent() && isTrue(kafka, AUTO_JOIN)) {
      rejectBrokerSetting(
          AUTO_JOIN,
          "true",
          "false, since brokers don't start with this setting",
          "remove the setting");
    }
    Map<String, String> ofControllers =
        inputs.kraft().map(KraftSpec::settings).orElse(inputs.spec().kafka().settings());
    // On the embedded target, the members of the quorum are fixed.
    if (inputs.facts() instanceof KubernetesFacts && isTrue(ofControllers, AUTO_JOIN)) {
      problems.error(
          ProblemCode.SETTING_LOCKS_OUT,
          (inputs.kraft().isPresent() ? "kraft" : "kafka") + ".settings[" + AUTO_JOIN + "]",
          "true",
          "false, since a controller that is removed from the quorum would join it again",
          "remove the setting; Slipway adds and removes the controllers of the quorum");
    }
  }

  private void checkEncryptionToServers() {
    String encrypts = value(kafka, "zookeeper.ssl.client.enable");
    if (encrypts.equalsIgnoreCase("true") && inputs.security().isEmpty()) {
      rejectBrokerSetting(
          "zookeeper.ssl.client.enable",
          encrypts,
          "false, since ZooKeeper servers of Slipway do not encrypt their client port",
          "remove the setting, use "
              + Option.SECURED
              + " or a mesh, or use "
              + Option.EXISTING
              + " servers that encrypt");
    }
  }

  private void checkServers(Map<String, String> settings) {
    Optional.ofNullable(settings.get(FOUR_LETTER_WORDS))
        .filter(words -> !words.contains("${"))
        .filter(words ->
            Arrays.stream(words.split(",", -1))
                .map(String::strip)
                .noneMatch(word -> word.equals("srvr") || word.equals("*")))
        .ifPresent(words ->
            rejectServerSetting(
                FOUR_LETTER_WORDS,
                words,
                "a list with srvr, which readiness checks use",
                "add srvr, or remove the setting"));
    checkTopology(settings);
    if (!(inputs.facts() instanceof LoopbackFacts)) {
      // Pods have IP addresses of their own, and can get credentials from their environment.
      return;
    }
    int min = inputs.brokers() + CONNECTIONS_OF_CLIENTS;
    OptionalLong max = number(value(settings, "maxClientCnxns"));
    if (max.isPresent() && max.getAsLong() > 0 && max.getAsLong() < min) {
      rejectServerSetting(
          "maxClientCnxns",
          max.getAsLong(),
          "0 or >= " + min + ", since all brokers connect from one address",
          "use at least " + min + ", or remove the setting");
    }
    for (String key : new String[] {"enforce.auth.enabled", "sessionRequireClientSASLAuth"}) {
      if (isTrue(settings, key)) {
        rejectServerSetting(
            key,
            "true",
            "false, since the target "
                + inputs.facts().target()
                + " doesn't configure credentials for brokers",
            "remove the setting");
      }
    }
  }

  /**
   * Checks for settings that conflict with the way in which Slipway configures and uses the
   * servers.
   */
  private void checkTopology(Map<String, String> settings) {
    if (isTrue(settings, "reconfigEnabled") && ZooKeeperServerPlanner.hasWildcard(inputs)) {
      rejectServerSetting(
          "reconfigEnabled",
          "true",
          "false, since the other servers would adopt the leader's address 0.0.0.0",
          "remove the setting; to add or remove servers, deploy with another " + Option.SERVERS);
    }
    if (value(settings, "datadir.autocreate").equalsIgnoreCase("false")) {
      rejectServerSetting(
          "datadir.autocreate",
          "false",
          "true, since a new server has no data folder yet",
          "remove the setting; a server that has lost its data does not vote anyway");
    }
    if (value(settings, "leaderServes").equals("no")) {
      rejectServerSetting(
          "leaderServes",
          "no",
          "yes, since a server, including the leader, is ready only if it serves clients",
          "remove the setting");
    }
    if (isTrue(settings, LOCAL_SESSIONS) && !isTrue(settings, SESSION_UPGRADE)) {
      rejectServerSetting(
          LOCAL_SESSIONS,
          "true",
          "false, or " + SESSION_UPGRADE + "=true, since brokers register with ephemeral znodes",
          "use " + Option.SETTING.with(SESSION_UPGRADE, "true") + ", or remove the setting");
    }
  }

  private void rejectServerSetting(String key, Object value, String expectation, String fix) {
    problems.error(
        ProblemCode.SETTING_LOCKS_OUT, "zookeeper.settings[" + key + "]", value, expectation, fix);
  }

  private void rejectBrokerSetting(String key, String value, String expectation, String fix) {
    // A start needs no listener for external clients.
    boolean isExternal =
        inputs.spec().listeners().stream()
            .anyMatch(listener ->
                key.replace('_', '-').startsWith("listener.name." + listener.name() + "."));
    problems.add(
        isExternal ? inputs.productionSeverity() : Severity.ERROR,
        ProblemCode.SETTING_LOCKS_OUT,
        "kafka.settings[" + key + "]",
        value,
        expectation,
        fix);
  }

  private List<String> nodePrincipals() {
    return Stream.of(
            inputs.sasl().flatMap(SaslSpec::interBrokerUser),
            inputs.sasl().flatMap(SaslSpec::controllerUser))
        .limit(inputs.controllers() > 0 ? 2 : 1)
        .map(user -> user.map(named -> "User:" + named.name()).orElse(BROKER_PRINCIPAL))
        .distinct()
        .toList();
  }

  private static boolean isTrue(Map<String, String> settings, String key) {
    return value(settings, key).equalsIgnoreCase("true");
  }

  private static String value(Map<String, String> settings, String key) {
    return Optional.ofNullable(settings.get(key)).orElse("").strip();
  }

  /** Returns the value as a number; empty if it isn't one, which other checks report. */
  private static OptionalLong number(String value) {
    try {
      return OptionalLong.of(Long.parseLong(value.strip()));
    } catch (NumberFormatException e) {
      return OptionalLong.empty();
    }
  }
}

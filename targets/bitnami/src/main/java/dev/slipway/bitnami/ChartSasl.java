package dev.slipway.bitnami;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.SaslUser;
import dev.slipway.core.plan.ListenerSecurity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The users and passwords of a chart.
 *
 * @param secret the texts of the Secret with the passwords
 */
record ChartSasl(SaslSpec spec, Map<String, String> secret) {
  private static final Pattern JAAS_USER =
      Pattern.compile("\\buser_([^=\\s\"]+)\"?\\s*=\\s*\"([^\"]*)\"");
  private static final String AS_VALUES =
      "set users and passwords only by the values sasl.* (auth.sasl.* up to chart 23), and upgrade the release";

  /**
   * Reads the users of brokers; empty if no listener has SASL, or if obstacles keep them from being
   * read.
   */
  static Optional<ChartSasl> read(
      ChartNodes brokers,
      ChartListeners listeners,
      Function<String, Map<String, String>> secrets,
      ReleaseFindings findings) {
    List<String> ofClients = listeners.ofClientsWithSasl();
    boolean ofControllers =
        brokers.hasRole("broker") && listeners.hasSasl(ChartListeners.CONTROLLER);
    if (ofClients.isEmpty() && !listeners.hasSasl(listeners.internal()) && !ofControllers) {
      return Optional.empty();
    }
    int before = findings.obstacles().size();
    Reader reader = new Reader(brokers, findings, new TreeSet<>());
    SaslSpec.Builder sasl = SaslSpec.builder();
    Stream.of(brokers.setting("sasl.enabled.mechanisms").split(",", -1))
        .flatMap(name -> reader.mechanism("sasl.enabled.mechanisms", name).stream())
        .distinct()
        .forEach(sasl::mechanism);
    ofClients.forEach(name ->
        sasl.listener(name.equals(listeners.client()) ? "client" : ChartListeners.name(name)));
    reader.clients(!ofClients.isEmpty()).forEach(sasl::user);
    if (listeners.hasSasl(listeners.internal())) {
      String key = "sasl.mechanism.inter.broker.protocol";
      reader.user("KAFKA_INTER_BROKER").ifPresent(sasl::interBrokerUser);
      reader.mechanism(key, brokers.setting(key)).ifPresent(sasl::interBrokerMechanism);
    }
    if (ofControllers) {
      String key = "sasl.mechanism.controller.protocol";
      reader.user("KAFKA_CONTROLLER").ifPresent(sasl::controllerUser);
      if (!brokers.setting(key).equalsIgnoreCase("PLAIN")) {
        findings.refuse(
            brokers.place() + ", " + key,
            brokers.setting(key),
            "PLAIN",
            "upgrade the release with sasl.controllerMechanism=PLAIN");
      }
    }
    if (reader.sources().size() > 1) {
      findings.refuse(
          brokers.place() + ", Secrets with passwords",
          reader.sources(),
          "The passwords are in several Secrets ({value}), but a takeover needs them in one Secret.",
          AS_VALUES);
    }
    if (findings.obstacles().size() > before) {
      return Optional.empty();
    }
    String source = reader.sources().first();
    ChartSasl read = new ChartSasl(sasl.source(source).build(), secrets.apply(source));
    read.check(brokers, findings);
    return findings.obstacles().size() == before ? Optional.of(read) : Optional.empty();
  }

  /** Returns a copy without the external listeners that the specification lacks. */
  static SaslSpec limited(SaslSpec spec, List<String> external) {
    SaslSpec.Builder copy =
        SaslSpec.builder().source(spec.source()).interBrokerMechanism(spec.interBrokerMechanism());
    spec.listeners().stream()
        .filter(name -> name.equals("client") || external.contains(name))
        .forEach(copy::listener);
    spec.mechanisms().forEach(copy::mechanism);
    spec.users().forEach(copy::user);
    spec.interBrokerUser().ifPresent(copy::interBrokerUser);
    spec.controllerUser().ifPresent(copy::controllerUser);
    return copy.build();
  }

  private void check(ChartNodes brokers, ReleaseFindings findings) {
    for (SaslUser user : new SaslUsers(spec).all()) {
      if (SaslUsers.password(user, secret).filter(SaslUsers::fitsJaas).isEmpty()) {
        findings.refuse(
            "Secret " + brokers.namespace() + "/" + spec.source() + ", key " + user.key(),
            "no usable password of " + user.name(),
            "The Secret has {value}. A password must exist, and have no quotation marks, backslashes or line breaks.",
            "restore the Secret, or change the password and upgrade the release");
      }
    }
    for (String key : brokers.settings().keySet()) {
      if (key.endsWith("sasl.jaas.config")) {
        checkJaas(brokers.place() + ", " + key, brokers.setting(key), findings);
      }
    }
  }

  private void checkJaas(String place, String jaas, ReleaseFindings findings) {
    if (Stream.of(SaslMechanism.values()).map(SaslUsers::loginModule).noneMatch(jaas::startsWith)) {
      findings.refuse(
          place,
          "another login module",
          "A takeover supports only the login modules of PLAIN and SCRAM.",
          AS_VALUES);
    }
    for (MatchResult entry : JAAS_USER.matcher(jaas).results().toList()) {
      if (!isOfChart(entry.group(1), entry.group(2))) {
        findings.refuse(
            place,
            "the user " + entry.group(1),
            "The password of {value} is not in the Secret " + spec.source() + ".",
            AS_VALUES);
      }
    }
  }

  private boolean isOfChart(String name, String password) {
    for (SaslUser user : new SaslUsers(spec).all()) {
      if (user.name().equals(name)
          && (password.contains("password-placeholder")
              || SaslUsers.password(user, secret).equals(Optional.of(password)))) {
        return true;
      }
    }
    // Without SASL for clients, the chart still lists their users, but sets no passwords.
    return spec.users().isEmpty() && password.startsWith("password-placeholder");
  }

  /** Returns the protocol with the credentials of a user. */
  ListenerSecurity login(SaslMechanism mechanism, SaslUser user) {
    return SaslUsers.login(mechanism, user.name(), SaslUsers.password(user, secret).orElseThrow());
  }

  /** Returns the protocol of the listener between brokers. */
  ListenerSecurity atBrokers() {
    return spec.interBrokerUser()
        .map(user -> login(spec.interBrokerMechanism(), user))
        .orElseGet(ListenerProtocol.Plaintext::new);
  }

  /**
   * Reads the variables of the chart.
   *
   * @param sources the names of the Secrets that they refer to
   */
  private record Reader(ChartNodes brokers, ReleaseFindings findings, SortedSet<String> sources) {
    Optional<SaslMechanism> mechanism(String key, String name) {
      Optional<SaslMechanism> known =
          Stream.of(SaslMechanism.values())
              .filter(mechanism -> mechanism.kafkaName().equalsIgnoreCase(name.strip()))
              .findFirst();
      if (known.isEmpty()) {
        findings.refuse(
            brokers.place() + ", " + key,
            "'" + name + "'",
            "PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512",
            "upgrade the release without other mechanisms");
      }
      return known;
    }

    Optional<SaslUser> user(String variables) {
      return key(variables + "_USER", variables + "_PASSWORD", true)
          .map(key -> SaslUser.of(brokers.variable(variables + "_USER").orElseThrow(), key));
    }

    List<SaslUser> clients(boolean areNeeded) {
      List<String> names =
          Stream.of(brokers.variable("KAFKA_CLIENT_USERS").orElse("").split(",", -1))
              .filter(name -> !name.isBlank())
              .toList();
      return key("KAFKA_CLIENT_USERS", "KAFKA_CLIENT_PASSWORDS", areNeeded).stream()
          .flatMap(key ->
              IntStream.range(0, names.size())
                  .mapToObj(index -> SaslUser.of(names.get(index), key, index)))
          .toList();
    }

    private Optional<String> key(String names, String passwords, boolean isNeeded) {
      Optional<ChartNodes.SecretKey> source =
          brokers.secretOf(passwords).filter(found -> brokers.variable(names).isPresent());
      source.ifPresent(found -> sources.add(found.secret()));
      if (source.isEmpty() && isNeeded) {
        findings.refuse(
            brokers.place() + ", variables " + names + " and " + passwords,
            "missing",
            "These variables must provide a user name, and a password from a Secret.",
            AS_VALUES);
      }
      return source.map(ChartNodes.SecretKey::key);
    }
  }
}

package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.SaslUser;
import dev.slipway.core.planning.internal.input.ListenerProtocols;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.input.SecurityStage;
import dev.slipway.core.problem.ProblemCode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks that given SASL is complete, and that restarted nodes can connect to running ones. */
record SaslChecks(PlanningContext inputs, ProblemList problems) {
  private static final String PLACE = "kafka.sasl";

  static void run(PlanningContext inputs, ProblemList problems) {
    SaslChecks checks = new SaslChecks(inputs, problems);
    if (inputs.sasl().isPresent()) {
      SaslSpec sasl = inputs.sasl().get();
      checks.checkNodes(sasl);
      if (!sasl.passwords().isEmpty()) {
        checks.checkPasswords(sasl);
      }
      if (inputs.security().isEmpty()) {
        checks.checkClients(sasl);
      }
    }
    if (inputs.deployed().isPresent()) {
      checks.checkChanges(PlanningContext.of(inputs.deployed().get(), inputs.facts()));
    }
  }

  private void reject(String attribute, Object value, String expectation, String fix) {
    problems.error(ProblemCode.SASL_INVALID, PLACE + "." + attribute, value, expectation, fix);
  }

  private void checkNodes(SaslSpec sasl) {
    if (sasl.mechanisms().isEmpty()
        || Set.copyOf(sasl.mechanisms()).size() < sasl.mechanisms().size()) {
      reject(
          "mechanisms",
          sasl.mechanisms(),
          sasl.mechanisms().isEmpty()
              ? "No SASL mechanism is set."
              : "A SASL mechanism is listed twice.",
          "add each mechanism that clients use once, with " + Option.MECHANISM);
    } else if (sasl.interBrokerUser().isPresent()
        && !sasl.mechanisms().contains(sasl.interBrokerMechanism())) {
      reject(
          "interBrokerMechanism",
          sasl.interBrokerMechanism(),
          "one of " + sasl.mechanisms(),
          "enable the mechanism with " + Option.MECHANISM);
    }
    Set<String> names = new HashSet<>();
    Stream.concat(sasl.interBrokerUser().stream(), sasl.users().stream())
        .distinct()
        .filter(user -> !names.add(user.name()))
        .forEach(user ->
            reject(
                "users",
                user.name(),
                "The user "
                    + PrintableText.of(user.name())
                    + " is listed twice, with different passwords.",
                "remove the entry with the wrong password"));
  }

  private void checkPasswords(SaslSpec sasl) {
    if (!(inputs.facts() instanceof LoopbackFacts)) {
      problems.error(
          ProblemCode.TARGET_CANNOT,
          PLACE + ".passwords",
          Secrets.MASK,
          "Only embedded clusters take passwords from the specification.",
          "use "
              + Option.SECURED
              + " with "
              + Option.PASSWORD_SECRET
              + ", or "
              + Option.SOURCE
              + " with "
              + Option.USER);
      return;
    }
    if (!sasl.source().isEmpty() || !new SaslUsers(sasl).all().isEmpty()) {
      reject(
          "passwords",
          Secrets.MASK,
          "Passwords in the specification can't be combined with passwords from a Secret.",
          "leave out "
              + Option.SOURCE
              + ", "
              + Option.USER
              + ", "
              + Option.INTER_BROKER_USER
              + " and "
              + Option.CONTROLLER_USER);
    }
    if (inputs.security().isPresent()) {
      reject(
          "passwords",
          Secrets.MASK,
          "SASL passwords can't be combined with "
              + Option.SECURED
              + ", which creates the credentials of all listeners.",
          "leave out " + Option.SASL + " or " + Option.SECURED);
    }
    sasl.passwords()
        .forEach((user, password) -> {
          if (user.equals(MutualTls.ADMIN)) {
            reject(
                "passwords",
                user,
                "The user name " + user + " is reserved for Slipway.",
                "rename the user");
          }
          if (password.isEmpty() || password.chars().anyMatch(Character::isISOControl)) {
            reject(
                "passwords[" + user + "]",
                Secrets.MASK,
                "at least one character, and no line breaks or other control characters",
                "choose another password");
          }
        });
  }

  private void checkClients(SaslSpec sasl) {
    List<String> known = new ListenerProtocols(inputs).names();
    sasl.listeners().stream()
        .filter(name -> !known.contains(name))
        .forEach(name ->
            reject(
                "listeners",
                name,
                "one of " + known,
                "correct the name; for the nodes, use "
                    + Option.INTER_BROKER_USER
                    + " and "
                    + Option.CONTROLLER_USER));
    if (!sasl.listeners().isEmpty() && sasl.users().isEmpty() && sasl.passwords().isEmpty()) {
      reject(
          "users",
          "none",
          "There is no SASL user, but Slipway needs a user to verify the listeners"
              + " with SASL ("
              + PrintableText.of(String.join(", ", sasl.listeners()))
              + ").",
          "add a " + Option.USER);
    }
    if (sasl.listeners().contains(ListenerProtocols.CLIENT)
        && inputs.monitoring().flatMap(MonitoringSpec::consumerLag).isPresent()) {
      reject(
          "listeners",
          ListenerProtocols.CLIENT,
          "The listener 'client' requires SASL, but the exporter of "
              + Option.CONSUMER_LAG
              + " has no password.",
          "use " + Option.SECURED + ", or leave out " + Option.CONSUMER_LAG);
    }
  }

  private void checkChanges(PlanningContext before) {
    if (SecurityStage.of(before).requiresTls() || SecurityStage.of(inputs).requiresTls()) {
      return;
    }
    checkUnchanged(
        "interBrokerUser",
        before,
        sasl ->
            sasl.interBrokerUser()
                .map(user -> user.name() + " with " + sasl.interBrokerMechanism()));
    if (before.controllers() > 0 && inputs.controllers() > 0) {
      checkUnchanged("controllerUser", before, sasl -> sasl.controllerUser().map(SaslUser::name));
    }
    if (before.security().isEmpty() && inputs.security().isPresent()) {
      inputs.sasl().stream()
          .flatMap(sasl -> sasl.users().stream())
          .map(SaslUser::name)
          .filter(user -> !SaslUsers.isUnlimited(user, before.spec().kafka().settings()))
          .forEach(user ->
              problems.error(
                  ProblemCode.SASL_CHANGED,
                  PLACE + ".users",
                  user,
                  "ACLs limit the user "
                      + PrintableText.of(user)
                      + ", but users of "
                      + Option.SASL
                      + " may do everything during the migration to TLS.",
                  "specify the user in " + Option.SECURED + " instead"));
    }
  }

  private void checkUnchanged(
      String attribute, PlanningContext before, Function<SaslSpec, Optional<String>> login) {
    String running = before.sasl().flatMap(login).orElse("none");
    String next = inputs.sasl().flatMap(login).orElse("none");
    if (!running.equals(next)) {
      problems.error(
          ProblemCode.SASL_CHANGED,
          PLACE + "." + attribute,
          next,
          "The SASL user with which running nodes connect to each other can't change from '"
              + PrintableText.of(running)
              + "' to '"
              + PrintableText.of(next)
              + "'.",
          "keep the deployed value; to remove the user, first deploy with " + Option.SECURED);
    }
  }
}

package dev.slipway.embedded;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.protocol.SecurityRequests;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.internal.security.ClientLogin;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Stores the passwords of a specification as SCRAM credentials. Those for PLAIN are settings. */
record ScramPasswords(ClusterPlan plan, Deadline limit) {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

  /** Checks whether a specification has passwords for SCRAM. */
  static boolean occurIn(ClusterSpec spec) {
    return Stream.of(SaslMechanism.values())
        .anyMatch(mechanism -> !passwords(spec, mechanism).isEmpty());
  }

  private static Map<String, String> passwords(ClusterSpec spec, SaslMechanism mechanism) {
    return spec.kafka()
        .sasl()
        .filter(sasl -> new SaslUsers(sasl).scramMechanisms().contains(mechanism))
        .map(SaslSpec::passwords)
        .orElse(Map.of());
  }

  /**
   * Stores the passwords, and returns when each broker accepts them.
   *
   * @param before the specification of the last cluster with this data, whose other passwords are
   *     deleted
   */
  void ensure(Optional<ClusterSpec> before) {
    if (!occurIn(plan.spec()) && before.filter(ScramPasswords::occurIn).isEmpty()) {
      return;
    }
    try (ClusterAdmin admin =
        ClusterAdmin.Factory.load()
            .open(new LoopbackAccess(plan).door(plan.interBrokerListener()))) {
      for (SaslMechanism mechanism : SaslMechanism.values()) {
        Map<String, Optional<String>> changes = new TreeMap<>();
        before.ifPresent(spec ->
            passwords(spec, mechanism)
                .keySet()
                .forEach(user -> changes.put(user, Optional.empty())));
        passwords(plan.spec(), mechanism)
            .forEach((user, password) -> changes.put(user, Optional.of(password)));
        if (!changes.isEmpty()) {
          admin.changePasswords(mechanism, changes);
        }
      }
    } catch (KafkaRequestException e) {
      throw new NotReadyException(
          e.code(),
          "The SCRAM passwords of cluster '" + plan.name() + "' can't be set: " + e.getMessage(),
          List.of(),
          e);
    }
    for (SaslMechanism mechanism : SaslMechanism.values()) {
      passwords(plan.spec(), mechanism)
          .forEach((user, password) -> await(user, SaslUsers.login(mechanism, user, password)));
    }
  }

  private void await(String user, ListenerSecurity login) {
    String listener = ClientLogin.of(plan, user, plan.listeners()).listener().kafkaName();
    for (BrokerPlan broker : plan.brokers()) {
      Optional<String> refusal =
          limit.poll(
              CHECK_INTERVAL,
              () -> refusal(broker.listener(listener).bind(), login),
              Optional::isEmpty);
      if (refusal.isPresent()) {
        throw new NotReadyException(
            FailureCode.TIMED_OUT,
            "In cluster '%s', user %s can't log in at broker %d within %s: %s"
                .formatted(plan.name(), user, broker.id(), limit, refusal.get()),
            List.of());
      }
    }
  }

  private Optional<String> refusal(Endpoint broker, ListenerSecurity login) {
    try {
      return new SecurityRequests(broker, login, limit.attemptLimit(RESPONSE_TIMEOUT))
              .authenticates()
          ? Optional.empty()
          : Optional.of("the password is refused");
    } catch (IOException e) {
      return Optional.of(e.toString());
    }
  }
}

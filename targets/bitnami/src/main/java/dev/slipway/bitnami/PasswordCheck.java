package dev.slipway.bitnami;

import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.SaslUser;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.kubernetes.internal.forward.PlainForwarder;
import dev.slipway.kubernetes.internal.forward.PodPort;
import dev.slipway.kubernetes.internal.forward.stream.PortForwardDialer;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;
import javax.security.sasl.SaslException;

/** Checks the passwords of a release by logins at a broker. */
record PasswordCheck(
    KubernetesClient client,
    ChartNodes brokers,
    ChartListeners listeners,
    ReleaseFindings findings) {
  private static final Duration RESPONSE = Duration.ofSeconds(30);

  /**
   * Tries the passwords of the Secret, with which new pods will start, and returns the users that
   * clients can be.
   */
  SaslSpec verify(ChartSasl users) {
    SaslSpec spec = users.spec();
    Optional<Integer> port =
        listeners.ofClientsWithSasl().stream().map(listeners::port).findFirst();
    if (port.isEmpty()) {
      return spec;
    }
    SaslMechanism mechanism = new SaslUsers(spec).clientMechanism();
    try (PlainForwarder broker =
        PlainForwarder.open(
            new PodPort(brokers.names().get(0), port.get()),
            PortForwardDialer.of(client, brokers.namespace()))) {
      Predicate<SaslUser> isAccepted =
          user -> accepts(broker.endpoint(), users.login(mechanism, user));
      for (SaslUser user : spec.users()) {
        if (!isAccepted.test(user)) {
          findings.refuse(
              "password of " + user.name() + " in the Secret " + spec.source(),
              "refused by the brokers with " + mechanism.kafkaName(),
              "The password was {value}. New pods would use this password, and lock out the clients.",
              "put the password that the clients use into the Secret");
        }
      }
      if (mechanism != SaslMechanism.PLAIN || spec.interBrokerUser().isEmpty()) {
        return spec;
      }
      // Up to chart 23, the user of the brokers is accepted at all listeners.
      SaslUser user = spec.interBrokerUser().get();
      boolean isListed = spec.users().stream().anyMatch(other -> other.name().equals(user.name()));
      return !isListed && isAccepted.test(user) ? spec.toBuilder().user(user).build() : spec;
    }
  }

  private boolean accepts(Endpoint broker, ListenerSecurity login) {
    try {
      return !BrokerQuestion.advertised(broker, login, RESPONSE).isEmpty();
    } catch (SaslException refused) {
      return false;
    } catch (IOException e) {
      findings.refuse(
          brokers.place() + ", listener for clients",
          String.valueOf(e.getMessage()),
          "The broker didn't respond when Slipway checked the passwords ({value}).",
          "wait until the brokers accept connections, and try again");
      return true;
    }
  }
}

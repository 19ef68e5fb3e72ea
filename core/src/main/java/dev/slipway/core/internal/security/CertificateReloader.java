package dev.slipway.core.internal.security;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.probe.BrokerSecurity;
import dev.slipway.core.internal.probe.SecuredAccess;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.trust.ListenerTrust;
import dev.slipway.core.internal.user.TrustStores;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.core.problem.NotReadyException;
import java.io.IOException;
import java.math.BigInteger;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Makes running brokers read the certificates and trusted CAs of their listeners again. Kafka
 * confirms the request even if a broker refuses the file, so the result is read by handshakes.
 *
 * @param plan the security of the cluster
 * @param access the access to single brokers
 * @param admin the client that sends the requests
 */
public record CertificateReloader(SecurityPlan plan, SecuredAccess access, ClusterAdmin admin) {
  private static final Duration RESPONSE = Duration.ofSeconds(30);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);
  private static final Duration REQUEST_INTERVAL = Duration.ofSeconds(1);

  private record BrokerListener(int broker, ListenerPlan listener) {
    String setting() {
      return SecurityPlan.prefix(listener) + "ssl.keystore.location";
    }

    @Override
    public String toString() {
      return listener.kafkaName() + " of broker " + broker;
    }
  }

  /**
   * Returns the listeners of running brokers that present other certificates than these, with the
   * reasons.
   */
  public Map<String, String> differences(Credentials wanted) {
    Map<String, String> differences = new TreeMap<>();
    differences(running(), wanted)
        .forEach((listener, reason) -> differences.put(listener.toString(), reason));
    return differences;
  }

  private Map<BrokerListener, String> differences(
      Collection<BrokerListener> listeners, Credentials wanted) {
    Map<BrokerListener, String> differences = new LinkedHashMap<>();
    for (BrokerListener one : listeners) {

      X509Certificate expected = certificate(one.listener, wanted);
      try {
        BrokerSecurity broker =
            BrokerSecurity.of(
                access, one.broker, one.listener, wanted.as(MutualTls.ADMIN, one.listener));
        X509Certificate served = broker.certificate();
        if (!served.equals(expected)) {
          differences.put(
              one,
              "serial number %x (expected: %x)"
                  .formatted(served.getSerialNumber(), expected.getSerialNumber()));
        } else if (!trustsStoredCas(broker, one.listener, wanted)) {
          differences.put(one, "it trusts other CAs for its clients than the stored ones");
        }
      } catch (IOException e) {
        differences.put(one, "the TLS handshake failed: " + e.getMessage());
      }
    }
    return differences;
  }

  private static boolean trustsStoredCas(
      BrokerSecurity broker, ListenerPlan listener, Credentials wanted) throws IOException {
    Optional<String> file = wanted.find(TrustStores.of(listener));
    return !listener.security().accepts(Authentication.EXTERNAL_TLS)
        || (file.isPresent()
            && broker.acceptedIssuers().contains(ListenerTrust.marker(file.get())));
  }

  private static X509Certificate certificate(ListenerPlan listener, Credentials credentials) {
    return CredentialIssuer.leaf(credentials.find(SecurityPlan.keyStore(listener)).orElse(""));
  }

  private List<BrokerListener> running() {
    Set<Integer> registered = admin.racks().keySet();
    List<BrokerListener> listeners = new ArrayList<>();
    for (BrokerPlan broker : plan.cluster().brokers()) {
      for (ListenerPlan listener : plan.tlsListeners()) {
        if (registered.contains(broker.id())
            && !broker.listener(listener.kafkaName()).advertised().comesLater()) {
          listeners.add(new BrokerListener(broker.id(), listener));
        }
      }
    }
    return listeners;
  }

  /**
   * Waits until each running broker presents the stored certificates. The request is repeated,
   * since a pod gets a changed file with a delay.
   *
   * @param former the credentials that were stored before
   * @param store replaces the stored credentials
   * @return the serial numbers, by the name of the listener
   * @throws NotReadyException if a broker doesn't in time. The former certificates are stored
   *     again, so that its next start doesn't fail
   */
  public Map<String, BigInteger> reload(
      Credentials stored, Credentials former, Consumer<Credentials> store, Duration timeout) {
    Deadline deadline = Deadline.exact(timeout);
    Map<String, String> replaced = new HashMap<>();
    for (ListenerPlan listener : plan.tlsListeners()) {
      String file = SecurityPlan.keyStore(listener);
      former
          .find(file)
          .filter(pem -> !pem.equals(stored.files().get(file)))
          .ifPresent(pem -> replaced.put(file, pem));
    }
    List<BrokerListener> requested =
        List.copyOf(replaced.isEmpty() ? differences(running(), stored).keySet() : running());
    List<BrokerListener> pending = new ArrayList<>(requested);
    if (!pending.isEmpty()) {
      List<String> reasons =
          deadline.poll(Duration.ZERO, () -> reloadOnce(pending, stored), List::isEmpty);
      if (!reasons.isEmpty()) {
        store.accept(
            stored
                .with(replaced)
                .with(
                    Map.of(
                        Credentials.CLIENT_TRUST,
                        Pem.certificateText(
                            former.find(Credentials.CLIENT_TRUST).orElse("")
                                + stored.find(Credentials.CLIENT_TRUST).orElse("")))));
        reasons.addAll(request(requested, false));
        throw new NotReadyException(
            FailureCode.CREDENTIALS_UNAVAILABLE,
            "Cluster '"
                + plan.cluster().name()
                + "': brokers don't present the new certificates within "
                + timeout.toSeconds()
                + " s"
                + (replaced.isEmpty() ? "" : "; the previous certificates are restored")
                + "\n  - "
                + String.join("\n  - ", reasons)
                + "\n  fix: check the logs of these brokers, then try again",
            List.of());
      }
    }
    // A path that stays is deleted by the next start or deployment.
    request(requested, false);
    return plan.tlsListeners().stream()
        .collect(
            Collectors.toMap(
                ListenerPlan::name, listener -> certificate(listener, stored).getSerialNumber()));
  }

  /**
   * Requests a reload, and removes the listeners from the list that soon present their certificate.
   *
   * @return the reasons why listeners remain in the list
   */
  private List<String> reloadOnce(List<BrokerListener> pending, Credentials stored) {
    List<String> reasons = request(pending, true);
    Map<BrokerListener, String> differences =
        Deadline.exact(REQUEST_INTERVAL)
            .poll(CHECK_INTERVAL, () -> differences(pending, stored), Map::isEmpty);
    if (!differences.isEmpty()) { // A broker that has stopped reads the file at its start.
      differences.keySet().retainAll(running());
    }
    pending.retainAll(differences.keySet());
    differences.forEach((listener, reason) -> reasons.add(listener + ": " + reason));
    return pending.isEmpty() ? List.of() : reasons;
  }

  /**
   * Deletes the paths of key stores that an interrupted renewal, or an earlier version, has left in
   * the metadata.
   */
  public void deleteStoredPaths() {
    List<BrokerListener> all = running();
    Map<Integer, Map<String, ClusterAdmin.SettingInForce>> settings =
        admin.settings(
            all.stream().map(BrokerListener::setting).distinct().toList(),
            all.stream().map(BrokerListener::broker).distinct().toList());
    List<String> errors =
        request(
            all.stream()
                .filter(one ->
                    Optional.ofNullable(
                            settings.getOrDefault(one.broker, Map.of()).get(one.setting()))
                        .filter(ClusterAdmin.SettingInForce::changed)
                        .isPresent())
                .toList(),
            false);
    if (!errors.isEmpty()) {
      throw new IncompleteOperationException(String.join("; ", errors));
    }
  }

  /**
   * Sets the unchanged paths of the key stores, upon which Kafka reads them, or deletes the
   * settings. Kafka would prefer them to the files of the brokers, also after their folder has
   * moved. Returns the errors.
   */
  private List<String> request(Collection<BrokerListener> listeners, boolean sets) {
    Map<Integer, Map<String, Optional<String>>> settings = new TreeMap<>();
    for (BrokerListener one : listeners) {
      settings
          .computeIfAbsent(one.broker, broker -> new TreeMap<>())
          .put(
              one.setting(),
              sets
                  ? Optional.of(plan.folder() + "/" + SecurityPlan.keyStore(one.listener))
                  : Optional.empty());
    }
    List<String> errors = new ArrayList<>();
    settings.forEach((broker, paths) -> {
      try {
        admin.change(broker, paths, RESPONSE);
      } catch (KafkaRequestException e) {
        errors.add(String.valueOf(e.getMessage()));
      }
    });
    return errors;
  }
}

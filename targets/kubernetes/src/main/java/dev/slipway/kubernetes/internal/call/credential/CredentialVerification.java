package dev.slipway.kubernetes.internal.call.credential;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.credential.CertificateExpiry;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.kubernetes.internal.call.observe.ServiceAccountTokens;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.render.library.JsonTrees;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that the stored certificates and signing keys of a cluster aren't out of date. */
public record CredentialVerification(KubernetesWriter writer, SecurityPlan plan) {
  /** Returns the report with the results of these checks. */
  public VerificationReport addTo(VerificationReport report) {
    List<ProbeResult> results = new ArrayList<>(report.results());
    List<String> notes = new ArrayList<>(report.notes());
    List<CertificateExpiry> certificates = List.of();
    try {
      Credentials stored = new CredentialStore(writer, plan).read();
      certificates = CertificateExpiry.of(plan, stored);
      if (plan.storesSigningKeys()) {
        results.add(signingKeys(stored));
      }
    } catch (KubernetesClientException | ApplyException e) {
      notes.add(
          "some stored certificates or signing keys could not be checked: "
              + ApiServerError.message(e).lines().findFirst().orElse(""));
    }
    return CertificateExpiry.addTo(
        new VerificationReport(report.cluster(), results, notes, report.duration()),
        certificates,
        Instant.now());
  }

  private ProbeResult signingKeys(Credentials stored) {
    Stopwatch time = Stopwatch.start();
    Set<JsonNode> current = keys(new ServiceAccountTokens(writer.client()).keys());
    Set<JsonNode> ofBrokers = keys(stored.find(SecurityPlan.TOKEN_KEYS).orElse("{}"));
    return current.equals(ofBrokers)
        ? ProbeResult.passed(
            "signing keys",
            "kafka",
            time.elapsed(),
            "the brokers have the API server's keys for ServiceAccount tokens")
        : ProbeResult.failed(
            "signing keys",
            "kafka",
            time.elapsed(),
            ids(ofBrokers),
            ids(current) + ", which the API server has",
            "the API server has replaced a key that signs ServiceAccount tokens; deploy again, or use "
                + Option.SIGNING_KEYS
                + " in "
                + Option.SECURED);
  }

  private Set<JsonNode> keys(String keySet) {
    Set<JsonNode> keys = new HashSet<>();
    JsonTrees.parse(keySet).path("keys").forEach(keys::add);
    return keys;
  }

  private static String ids(Set<JsonNode> keys) {
    return keys.stream().map(key -> key.path("kid").asText()).sorted().toList().toString();
  }
}

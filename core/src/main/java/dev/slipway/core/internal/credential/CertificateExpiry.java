package dev.slipway.core.internal.credential;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.security.CredentialIssuer;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationReport;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The end of a certificate's validity.
 *
 * @param owner the user or listener that has the certificate
 * @param due the time from which a deployment renews it
 * @param end the time at which it expires
 */
public record CertificateExpiry(String owner, Instant due, Instant end) {
  private static final String PROBE = "certificates";
  private static final int MAX_NAMES = 5;

  /**
   * Returns the ends of the certificates of all users and listeners and of the nodes, the first
   * that is due first.
   */
  public static List<CertificateExpiry> of(SecurityPlan plan, Credentials credentials) {
    Map<String, String> files =
        new HashMap<>(Map.of("the nodes", MutualTls.NODES + Credentials.CERTIFICATE));
    plan.tlsListeners()
        .forEach(
            listener -> files.put("listener " + listener.name(), SecurityPlan.keyStore(listener)));
    plan.allUsers().stream()
        .filter(user -> user.authentications().contains(Authentication.MUTUAL_TLS))
        .forEach(user -> files.put("user " + user.name(), user.name() + Credentials.CERTIFICATE));
    return files.entrySet().stream()
        .flatMap(
            file -> credentials.find(file.getValue()).map(pem -> of(file.getKey(), pem)).stream())
        .sorted(
            Comparator.comparing(CertificateExpiry::due).thenComparing(CertificateExpiry::owner))
        .toList();
  }

  /**
   * Returns the end of the certificate in a chain that expires first. A damaged one counts as
   * expired.
   */
  private static CertificateExpiry of(String owner, String pem) {
    try {
      X509Certificate first =
          Collections.min(
              Pem.certificates(pem), Comparator.comparing(X509Certificate::getNotAfter));
      return new CertificateExpiry(
          owner, CredentialIssuer.due(first), first.getNotAfter().toInstant());
    } catch (IllegalArgumentException damaged) {
      return new CertificateExpiry(owner, Instant.EPOCH, Instant.EPOCH);
    }
  }

  /**
   * Returns a report with a failure for the expired certificates, and a note for others that are
   * due.
   */
  public static VerificationReport addTo(
      VerificationReport report, List<CertificateExpiry> all, Instant now) {
    List<ProbeResult> results = new ArrayList<>(report.results());
    List<String> notes = new ArrayList<>(report.notes());
    List<CertificateExpiry> expired = all.stream().filter(one -> one.end.isBefore(now)).toList();
    List<CertificateExpiry> due =
        all.stream().filter(one -> one.due.isBefore(now) && !one.end.isBefore(now)).toList();
    if (!expired.isEmpty()) {
      results.add(
          ProbeResult.failed(
              PROBE,
              report.cluster(),
              Duration.ZERO,
              "expired: " + describe(expired),
              "all are valid",
              "the certificates were not renewed in time. Run "
                  + Operation.RENEW_CERTIFICATES
                  + ", and restart the clients"));
    }
    if (!due.isEmpty()) {
      notes.add(
          "certificates are due for renewal: "
              + describe(due)
              + ". Run "
              + Operation.RENEW_CERTIFICATES
              + ", or replace the CA if the nodes' certificate is due. Then restart the clients");
    }
    return new VerificationReport(report.cluster(), results, notes, report.duration());
  }

  private static String describe(List<CertificateExpiry> certificates) {
    return ShortList.of(
        certificates.stream().map(one -> one.owner + " until " + one.end).toList(), MAX_NAMES);
  }
}

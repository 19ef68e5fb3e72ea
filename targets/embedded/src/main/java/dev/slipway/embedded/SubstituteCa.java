package dev.slipway.embedded;

import dev.slipway.core.internal.identity.Issuer;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.text.Principals;
import dev.slipway.core.internal.trust.ListenerTrust;
import dev.slipway.core.internal.trust.SubjectIssuer;
import dev.slipway.core.internal.user.IssuerSettings;
import dev.slipway.core.internal.user.TrustStores;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.core.plan.UserPlan;
import dev.slipway.core.target.CertificateAuthority;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/** The CAs that replace those of {@code clientCa(...)}, whose Secrets an embedded cluster lacks. */
final class SubstituteCa {
  private SubstituteCa() {}

  /**
   * Returns a CA for each Secret, the files of the listeners that trust it, and a certificate for
   * each of its subjects.
   */
  static Map<String, String> files(SecurityPlan plan, Credentials existing, Credentials issued) {
    CertificateAuthority.Factory factory = CertificateAuthority.Factory.load();
    Map<String, String> files = new HashMap<>();
    List<Issuer> issuers = Issuer.all(plan.spec(), Authentication.EXTERNAL_TLS);
    for (int index = 0; index < issuers.size(); index++) {
      Optional<Issuer> issuer = Optional.of(issuers.get(index));
      String name = index == 0 ? "external" : "external" + (index + 1);
      String caFile = Credentials.CA_PREFIX + name + Credentials.CERTIFICATE;
      CertificateAuthority ca =
          existing
              .find(caFile)
              .map(factory::read)
              .orElseGet(() -> factory.create(name + " " + plan.cluster().name()));
      files.put(caFile, ca.export());
      List<ListenerPlan> listeners =
          plan.tlsListeners().stream()
              .filter(listener -> Issuer.of(plan.spec().listener(listener.name())).equals(issuer))
              .toList();
      for (ListenerPlan listener : listeners) {
        String file = TrustStores.of(listener);
        files.put(
            file,
            ListenerTrust.file(
                ca.certificate(),
                issued.find(SecurityPlan.NODE_CAS).orElse(""),
                existing.find(file)));
      }
      for (UserPlan user : plan.users()) {
        if (listeners.stream()
            .anyMatch(listener -> IssuerSettings.identifies(plan.cluster(), user, listener))) {
          files.put(
              user.name() + Credentials.CERTIFICATE,
              ((SubjectIssuer) ca).issue(new X500Principal(Principals.subject(user.principal()))));
        }
      }
    }
    return files;
  }
}

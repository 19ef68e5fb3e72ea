package dev.slipway.kubernetes.internal.call.credential;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.trust.ListenerTrust;
import dev.slipway.core.internal.user.TrustStores;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.OAuthSpec;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.problem.ApplyException;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Reads the CAs that listeners trust for their clients and identity providers from Secrets. */
record GivenCas(KubernetesClient client, SecurityPlan plan, String namespace) {
  private static final String CHAIN = "tls.crt";

  /**
   * Returns the files of the listeners.
   *
   * @param issued the credentials with the CAs of the nodes
   * @throws ApplyException if a Secret is missing, or has no usable CA
   */
  Map<String, String> files(Credentials issued, Credentials stored) {
    Map<String, String> files = new HashMap<>();
    for (ListenerPlan listener : plan.cluster().listeners()) {
      ListenerSecuritySpec options = plan.spec().listener(listener.name());
      String file = TrustStores.of(listener);
      options
          .clientCa()
          .ifPresent(secret ->
              files.put(
                  file,
                  read(
                      secret,
                      options.issuingCaOnly() ? CHAIN : Credentials.CLIENT_TRUST,
                      listener,
                      cas ->
                          ListenerTrust.file(
                              options.issuingCaOnly() ? ListenerTrust.issuingCa(cas) : cas,
                              issued.find(SecurityPlan.NODE_CAS).orElse(""),
                              stored.find(file)))));
      options
          .oauth()
          .flatMap(OAuthSpec::ca)
          .ifPresent(secret ->
              files.put(
                  file, read(secret, Credentials.CLIENT_TRUST, listener, ListenerTrust::bundle)));
    }
    return files;
  }

  private String read(
      String name, String key, ListenerPlan listener, UnaryOperator<String> toFile) {
    Map<String, String> secret =
        CredentialStore.texts(client.secrets().inNamespace(namespace).withName(name).get());
    String cas = secret.get(key);
    try {
      if (cas == null) {
        throw new IllegalArgumentException(SecretKeys.describe(secret) + ". It must have " + key);
      }
      return toFile.apply(cas);
    } catch (IllegalArgumentException e) {
      throw UnusableSecret.of(plan, listener, namespace + "/" + name, "the CAs that they trust", e);
    }
  }
}

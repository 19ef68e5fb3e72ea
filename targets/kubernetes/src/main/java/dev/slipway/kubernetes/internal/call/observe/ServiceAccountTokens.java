package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.render.library.JsonTrees;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Optional;

/**
 * Reads the issuer and the public keys of ServiceAccount tokens from the API server, and requests
 * tokens.
 */
public record ServiceAccountTokens(KubernetesClient client) {
  /** The path at which the API server publishes the keys that verify its tokens. */
  public static final String KEYS = "/openid/v1/jwks";

  private static final String DISCOVERY = "/.well-known/openid-configuration";
  private static final Duration VALIDITY = Duration.ofDays(1);

  /** Returns the issuer; empty if the account may not read it. */
  Optional<String> issuer() {
    return read(DISCOVERY).map(text -> JsonTrees.parse(text).path("issuer").asText());
  }

  /** Returns the failure of a deployment that can't read the issuer, and has none stored. */
  public static ApplyException unreadableIssuer() {
    return unreadable(DISCOVERY, "this issuer");
  }

  /** Returns the keys as a JSON Web Key Set. */
  public String keys() {
    return read(KEYS).orElseThrow(() -> unreadable(KEYS, "these keys"));
  }

  private static ApplyException unreadable(String path, String content) {
    return new ApplyException(
        FailureCode.CREDENTIALS_UNAVAILABLE,
        path
            + " of the API server can't be read. The brokers need "
            + content
            + " to verify ServiceAccount tokens."
            + "\n  fix: bind the ClusterRole system:service-account-issuer-discovery to the account that deploys");
  }

  private Optional<String> read(String path) {
    try {
      return Optional.ofNullable(client.raw(path));
    } catch (KubernetesClientException e) {
      FactsReader.requireForbidden(e);
      return Optional.empty();
    }
  }

  /** Requests a token that is valid for a day. */
  public String request(ServiceAccount account, String audience) {
    try {
      return client
          .serviceAccounts()
          .inNamespace(account.namespace())
          .withName(account.name())
          .tokenRequest(
              new TokenRequestBuilder()
                  .withNewSpec()
                  .withAudiences(audience)
                  .withExpirationSeconds(VALIDITY.toSeconds())
                  .endSpec()
                  .build())
          .getStatus()
          .getToken();
    } catch (KubernetesClientException e) {
      throw new ApplyException(
          FailureCode.CREDENTIALS_UNAVAILABLE,
          "The API server issued no token for ServiceAccount "
              + account
              + ": "
              + ApiServerError.reason(e)
              + "\n  fix: create the ServiceAccount, and permit the caller to create serviceaccounts/token",
          e);
    }
  }
}

package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import dev.slipway.strimzi.internal.resource.Names;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads the certificates and passwords that the operator has issued. Nothing is cached, since it
 * renews them.
 */
record StrimziCredentials(KubernetesClient client, ClusterPlan plan, UserSecrets users) {
  private Names names() {
    return Names.of(plan.spec());
  }

  /**
   * Returns the security settings of a user at a listener.
   *
   * @param user the name in the specification, or that of Slipway
   * @param isForwarded whether the client connects to a forwarded port, which presents the
   *     certificate of Slipway's user
   */
  ListenerSecurity as(String user, ListenerPlan listener, boolean isForwarded) {
    ListenerSecurity security = listener.security();
    if (security instanceof ListenerProtocol.Plaintext) {
      return security;
    }
    Authentication ofAdmin =
        security.accepts(Authentication.SCRAM_SHA_512)
            ? Authentication.SCRAM_SHA_512
            : Authentication.MUTUAL_TLS;
    String name = user.equals(MutualTls.ADMIN) ? names().admin(ofAdmin) : user;
    Credentials own = security.accepts(Authentication.NONE) ? Credentials.NONE : ofUser(name, name);
    String trusted = isForwarded ? authority("clients") : ofBrokers();
    Credentials all = own.with(Map.of(Credentials.CLIENT_TRUST, trusted));
    Map<String, String> settings = new HashMap<>(all.as(name, listener).clientSettings());
    if (security.encrypts() && (isForwarded || StrimziPlanner.lacksHostNames(listener))) {
      settings.put("ssl.endpoint.identification.algorithm", "");
    }
    return new ListenerProtocol.WithCredentials(security.protocol(), settings);
  }

  /**
   * Returns the credentials with which a forwarded port accepts a user and connects to brokers in
   * its name.
   */
  Credentials forForwarding(String user) {
    if (!user.equals(MutualTls.ADMIN)) {
      return ofUser(user, user);
    }
    return ofUser(names().admin(Authentication.MUTUAL_TLS), user)
        .with(Map.of(SecurityPlan.ALL_CAS, authority("clients")))
        .with(Map.of(Credentials.CLIENT_TRUST, ofBrokers()));
  }

  private Credentials ofUser(String secret, String user) {
    users.await(secret);
    Map<String, String> data = secret(secret);
    return new Credentials(
        Map.of(
            user + Credentials.CERTIFICATE,
            data.getOrDefault("user.key", "") + "\n" + data.getOrDefault("user.crt", ""),
            user + Credentials.PASSWORD,
            data.getOrDefault("password", "")));
  }

  /**
   * Returns the certificates by which clients recognize brokers: the cluster's CA, and those of
   * given certificates.
   */
  private String ofBrokers() {
    return Pem.certificateText(
        authority("cluster")
            + plan.spec().security().stream()
                .flatMap(security -> security.listeners().stream())
                .flatMap(listener -> listener.certificate().stream())
                .map(this::secret)
                .map(data ->
                    data.getOrDefault("ca.crt", "") + "\n" + data.getOrDefault("tls.crt", ""))
                .collect(Collectors.joining("\n")));
  }

  /** Returns the certificates of a CA. There are several while the operator replaces it. */
  private String authority(String kind) {
    Map<String, String> data = secret(names().cluster() + "-" + kind + "-ca-cert");
    data.keySet().removeIf(key -> !key.endsWith(".crt"));
    return Pem.certificateText(String.join("\n", data.values()));
  }

  private Map<String, String> secret(String name) {
    Secret secret =
        ResourceClient.request(
            "get Secret " + name,
            () -> client.secrets().inNamespace(names().namespace()).withName(name).get());
    if (secret == null) {
      throw new ApplyException(
          FailureCode.CREDENTIALS_UNAVAILABLE,
          names().context()
              + "The Secret "
              + name
              + " is missing, which the Strimzi operator creates.\n  fix: check that the operator runs, and deploy again");
    }
    Map<String, String> data = new TreeMap<>();
    for (Map.Entry<String, String> entry : secret.getData().entrySet()) {
      byte[] value = Base64.getDecoder().decode(entry.getValue());
      data.put(entry.getKey(), new String(value, StandardCharsets.UTF_8));
    }
    return data;
  }
}

package dev.slipway.kubernetes.internal.call.credential;

import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.text.ClassNames;
import dev.slipway.core.internal.user.IssuerSettings;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ConfigFile;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.PlannedSetting;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Derives the settings with which an application connects from the credentials in its user's
 * Secret.
 */
final class ClientProperties {
  private static final String BOOTSTRAP = "bootstrap.servers";
  private static final String PROTOCOL = "security.protocol";
  private static final String MECHANISM = "sasl.mechanism";
  private static final String SUFFIX = ".properties";
  private static final String DEFAULT_FILE = "client" + SUFFIX;
  private static final String OAUTH = ClassNames.kafka("common.security.oauthbearer.");

  /** The length up to which each file has the trusted certificates. A Secret holds 1 MiB. */
  private static final int MAX_TRUST_LENGTH = 32 * 1024;

  private final ClusterPlan plan;
  private final List<ListenerPlan> listeners;
  private final BootstrapServers servers;
  private final boolean isPreview;

  /**
   * Creates the settings of a cluster.
   *
   * @param isPreview whether to include the listeners that get their addresses during the
   *     deployment
   */
  ClientProperties(KubernetesClient client, ClusterPlan plan, boolean isPreview) {
    this.plan = plan;
    this.listeners = plan.listeners().stream().filter(listener -> !listener.forwarded()).toList();
    this.servers = new BootstrapServers(client, plan);
    this.isPreview = isPreview;
  }

  /**
   * Returns a file for each listener that accepts a user, and the single settings of the first one.
   *
   * @param credentials the other keys that the Secret is to have
   * @param before the present keys of the Secret
   */
  Map<String, String> of(
      UserPlan user, Map<String, String> credentials, Map<String, String> before) {
    Map<String, String> keys = new HashMap<>();
    for (ListenerPlan listener : listeners) {
      Optional<String> address =
          IssuerSettings.identifies(plan, user, listener)
              ? address(listener, before)
              : Optional.empty();
      if (address.isEmpty()) {
        continue;
      }
      Map<String, String> settings = settings(user, listener.security(), credentials);
      settings.put(BOOTSTRAP, address.get());
      String file =
          new ConfigFile(
                  listener.name() + SUFFIX,
                  settings.entrySet().stream()
                      .map(setting ->
                          new PlannedSetting(
                              setting.getKey(),
                              setting.getValue(),
                              PlannedSetting.Origin.TOPOLOGY,
                              ""))
                      .toList())
              .render();
      if (keys.isEmpty()) {
        settings.keySet().retainAll(Set.of(BOOTSTRAP, PROTOCOL, MECHANISM, CredentialStore.JAAS));
        keys.putAll(settings);
        keys.put(DEFAULT_FILE, file);
      }
      keys.put(listener.name() + SUFFIX, file);
    }
    if (credentials.containsKey(CredentialStore.PASSWORD)) {
      keys.put("username", user.name());
    }
    return keys;
  }

  /**
   * Returns the address of a listener. The stored one stays while it is unknown, such as when a pod
   * is pending.
   */
  private Optional<String> address(ListenerPlan listener, Map<String, String> before) {
    return servers
        .of(listener)
        .or(() ->
            before
                .getOrDefault(listener.name() + SUFFIX, "")
                .lines()
                .filter(line ->
                    line.startsWith(BOOTSTRAP + "=")
                        && !(isPreview && servers.awaitsService(listener)))
                .map(line -> line.substring(BOOTSTRAP.length() + 1))
                .findFirst())
        .or(() -> isPreview ? Optional.of("unknown") : Optional.empty());
  }

  private static Map<String, String> settings(
      UserPlan user, ListenerSecurity security, Map<String, String> credentials) {
    Predicate<Authentication> uses =
        way -> user.authentications().contains(way) && security.accepts(way);
    Map<String, String> settings = new TreeMap<>(Map.of(PROTOCOL, security.protocol()));
    if (security.encrypts()) {
      String trust = credentials.getOrDefault(Credentials.CLIENT_TRUST, "");
      settings.put("ssl.truststore.type", "PEM");
      if (trust.length() <= MAX_TRUST_LENGTH) {
        settings.put("ssl.truststore.certificates", trust);
      } else {
        settings.put("ssl.truststore.location", "/etc/kafka/" + Credentials.CLIENT_TRUST);
      }
    }
    if (uses.test(Authentication.MUTUAL_TLS)) {
      settings.put("ssl.keystore.type", "PEM");
      settings.put("ssl.keystore.key", credentials.getOrDefault(CredentialStore.KEY, ""));
      settings.put(
          "ssl.keystore.certificate.chain",
          credentials.getOrDefault(CredentialStore.CERTIFICATE, ""));
    } else if (uses.test(Authentication.SCRAM_SHA_512)) {
      settings.put(MECHANISM, "SCRAM-SHA-512");
      Optional.ofNullable(credentials.get(CredentialStore.JAAS))
          .ifPresent(login -> settings.put(CredentialStore.JAAS, login));
    } else if (uses.test(Authentication.OAUTH)) {
      settings.put(MECHANISM, "OAUTHBEARER");
      settings.put("sasl.login.callback.handler.class", OAUTH + "OAuthBearerLoginCallbackHandler");
    } else if (uses.test(Authentication.SERVICE_ACCOUNT_TOKEN)) {
      settings.put(MECHANISM, "OAUTHBEARER");
      settings.put(CredentialStore.JAAS, OAUTH + "OAuthBearerLoginModule required;");
      settings.put("sasl.login.callback.handler.class", OAUTH + "OAuthBearerLoginCallbackHandler");
      settings.put("sasl.oauthbearer.token.endpoint.url", "file:/var/run/kafka/token");
    }
    return settings;
  }
}

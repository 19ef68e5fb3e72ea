package dev.slipway.core.planning.internal.setting;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.identity.Issuer;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.internal.text.ClassNames;
import dev.slipway.core.internal.user.IssuerSettings;
import dev.slipway.core.internal.user.ProviderTokens;
import dev.slipway.core.internal.user.TrustStores;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.OAuthSpec;
import dev.slipway.core.model.SaslUser;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerPlan.Audience;
import dev.slipway.core.planning.internal.input.ListenerProtocols;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.SecurityStage;
import dev.slipway.core.planning.internal.user.UnqualifiedIssuers;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings with which brokers and controllers use TLS, and authenticate and authorize clients.
 */
public final class SecuritySettings {
  private static final String TLS = "listeners use TLS";
  private static final String USERS = "clients authenticate";
  private static final String TOKENS = "clients authenticate with tokens";
  private static final String RENEWAL = "certificates are replaced without a restart";
  private static final String PERMISSIONS = "users have the permissions of the specification";
  private static final String OAUTH = ClassNames.kafka("common.security.oauthbearer.");
  private static final String OF_LISTENER = "(listener\\.name\\.[^.]+\\.)?";

  private static final Pattern OF_AUTHENTICATION =
      Pattern.compile(
          OF_LISTENER
              + "(([^.]+\\.)?sasl\\..*|ssl\\.client\\.auth|ssl\\.principal\\..*|principal\\.builder\\.class)");
  private static final Pattern OF_CERTIFICATES =
      Pattern.compile(OF_LISTENER + "ssl\\.(key|trust|engine\\.).*");
  private static final Pattern OF_PERMISSIONS =
      Pattern.compile(OF_LISTENER + "(authorizer\\.class\\.name|super\\.users)");
  private static final Pattern OF_ZOOKEEPER =
      Pattern.compile("zookeeper\\.(clientCnxnSocket|ssl\\.(client|key|trust).*)");

  private SecuritySettings() {}

  /** Returns the reason for the security protocols of the listeners. */
  public static String reason(PlanningContext inputs) {
    if (inputs.security().isPresent()) {
      return "the cluster is secured";
    }
    if (inputs.hasSaslInSettings()) {
      return "the broker settings configure SASL";
    }
    return inputs.sasl().isPresent() ? SaslSettings.REASON : "all listeners are PLAINTEXT";
  }

  /**
   * Adds the settings of a secured cluster.
   *
   * @param listeners the listeners of a broker; empty for a controller
   */
  public static void add(ConfigBuilder node, PlanningContext inputs, List<ListenerPlan> listeners) {
    if (inputs.security().isEmpty()) {
      return;
    }
    MutualTls tls = new ListenerProtocols(inputs).mutualTls();
    String withoutTls =
        SecurityStage.of(inputs).requiresTls()
            ? ""
            : Stream.concat(
                    Stream.of(UserPlan.ANONYMOUS),
                    inputs.sasl().stream()
                        .flatMap(sasl -> new SaslUsers(sasl).all().stream())
                        .map(SaslUser::name))
                .distinct()
                .map(user -> ";User:" + user)
                .collect(Collectors.joining());
    node.topology("ssl.keystore.type", "PEM", TLS)
        .topology("ssl.keystore.location", tls.certificate(MutualTls.NODES), TLS)
        .topology("ssl.truststore.type", "PEM", TLS)
        .topology("ssl.truststore.location", tls.folder() + "/" + SecurityPlan.ALL_CAS, TLS)
        .topology("ssl.allow.dn.changes", true, RENEWAL)
        .topology("ssl.allow.san.changes", true, RENEWAL)
        .topology("ssl.client.auth", "required", USERS)
        .topology("ssl.principal.mapping.rules", "RULE:^CN=([^,]+)$/$1/", USERS)
        .topology(
            "authorizer.class.name",
            inputs.controllers() > 0
                ? ClassNames.kafka("metadata.authorizer.StandardAuthorizer")
                : "kafka.security.authorizer.AclAuthorizer",
            PERMISSIONS)
        .topology(
            "super.users",
            "User:" + MutualTls.ADMIN + ";User:" + MutualTls.NODES + withoutTls,
            PERMISSIONS);
    listeners.stream()
        .filter(listener -> listener.audience() != Audience.BROKERS)
        .forEach(listener -> {
          addListener(node, inputs, listener, tls.folder());
          if (listener.security() instanceof ListenerProtocol.OAuth) {
            inputs
                .security()
                .get()
                .listener(listener.name())
                .oauth()
                .ifPresent(provider -> addProvider(node, inputs, listener, provider));
          }
        });
    if (listeners.stream()
        .anyMatch(listener -> listener.security().accepts(Authentication.SERVICE_ACCOUNT_TOKEN))) {
      addTokens(node, inputs, tls.folder());
    }
  }

  private static void addListener(
      ConfigBuilder broker, PlanningContext inputs, ListenerPlan listener, String folder) {
    String prefix = SecurityPlan.prefix(listener);
    if (listener.security().encrypts()) {
      broker.topology(
          prefix + "ssl.keystore.location",
          folder + "/" + SecurityPlan.keyStore(listener),
          RENEWAL);
    }
    if (listener.security() instanceof ListenerProtocol.Tls) {
      broker.topology(prefix + "ssl.client.auth", "requested", "clients need no certificate");
    }
    if (listener.security() instanceof ListenerProtocol.ExternalTls) {
      broker
          .topology(
              prefix + "ssl.truststore.location",
              folder + "/" + TrustStores.of(listener),
              "clients have certificates of another CA")
          .topology(
              prefix + IssuerSettings.MAPPING,
              qualifier(inputs, listener)
                  .map(start -> "RULE:^(.*)$/" + start + "$1/")
                  .orElse(IssuerSettings.WHOLE_SUBJECT),
              "no subject is the name of a node or of Slipway");
    }
    if (listener.security().accepts(Authentication.SCRAM_SHA_512)) {
      boolean hasProvider = listener.security().accepts(Authentication.OAUTH);
      boolean hasTokens =
          hasProvider || listener.security().accepts(Authentication.SERVICE_ACCOUNT_TOKEN);
      broker
          .topology(prefix + "ssl.client.auth", "none", "clients need no certificate")
          .topology(
              prefix + "sasl.enabled.mechanisms",
              hasTokens ? "OAUTHBEARER,SCRAM-SHA-512" : "SCRAM-SHA-512",
              USERS)
          .topology(
              prefix + "scram-sha-512.sasl.jaas.config",
              ClassNames.kafka("common.security.scram.ScramLoginModule required;"),
              USERS);
      if (hasTokens) {
        broker.topology(
            prefix + "oauthbearer.sasl.jaas.config",
            OAUTH + "OAuthBearerLoginModule required;",
            TOKENS);
      }
      if (hasTokens && !hasProvider) {
        // A pod gets Slipway's handler by its arguments, together with the jar that has it. Files
        // also reach the pods of an earlier template.
        broker.topology(
            prefix + IssuerSettings.HANDLER,
            inputs.facts() instanceof LoopbackFacts
                ? ProviderTokens.originalHandler(ProviderTokens.SERVICE_ACCOUNT_HANDLER)
                : OAUTH + "OAuthBearerValidatorCallbackHandler",
            TOKENS);
      }
    }
  }

  /** Returns the beginning of a listener's principals, if they contain their issuer. */
  private static Optional<String> qualifier(PlanningContext inputs, ListenerPlan listener) {
    return Issuer.of(inputs.security().orElseThrow().listener(listener.name()))
        .filter(issuer -> !new UnqualifiedIssuers(inputs).planned(issuer.kind()).contains(issuer))
        .map(Issuer::qualifier);
  }

  private static void addProvider(
      ConfigBuilder broker, PlanningContext inputs, ListenerPlan listener, OAuthSpec provider) {
    ListenerProtocols protocols = new ListenerProtocols(inputs);
    String folder = protocols.mutualTls().folder();
    String prefix = SecurityPlan.prefix(listener);
    boolean isEmbedded = inputs.facts() instanceof LoopbackFacts;
    String handler =
        qualifier(inputs, listener).isPresent()
            ? ProviderTokens.QUALIFYING_HANDLER
            : ProviderTokens.HANDLER;
    broker
        .topology(
            prefix + IssuerSettings.HANDLER,
            isEmbedded ? ProviderTokens.originalHandler(handler) : ProviderTokens.PACKAGE + handler,
            "no token has the name of a node or of Slipway")
        .topology(
            prefix + "sasl.oauthbearer.jwks.endpoint.url",
            protocols.replaces(provider) ? ownKeys(folder) : provider.signingKeys(),
            TOKENS)
        .topology(prefix + ProviderTokens.ISSUER, provider.issuer(), TOKENS)
        .topology(
            prefix + "sasl.oauthbearer.expected.audience",
            provider.audience()
                + (provider.allowMissingAudience() ? "," + ProviderTokens.NO_AUDIENCE : ""),
            "tokens for other programs are refused")
        .topology(prefix + "sasl.oauthbearer.sub.claim.name", provider.userClaim(), TOKENS);
    if (provider.ca().isPresent() && !isEmbedded) {
      broker.topology(
          prefix + "ssl.truststore.location",
          folder + "/" + TrustStores.of(listener),
          "the identity provider has a certificate of this CA");
    }
  }

  private static String ownKeys(String folder) {
    return "file:"
        + folder.replace('\\', '/').replaceFirst("^/?", "/")
        + "/"
        + SecurityPlan.TOKEN_KEYS;
  }

  private static void addTokens(ConfigBuilder broker, PlanningContext inputs, String folder) {
    broker
        .topology(
            "sasl.oauthbearer.jwks.endpoint.url",
            new ListenerProtocols(inputs).signingKeys().orElseGet(() -> ownKeys(folder)),
            TOKENS)
        .topology(
            "sasl.oauthbearer.jwt.validator.class",
            OAUTH + "BrokerJwtValidator",
            "signatures of tokens are verified")
        .topology(
            "sasl.oauthbearer.expected.audience",
            SecurityPlan.audience(inputs.spec()),
            "tokens for other programs are refused");
    if (inputs.facts() instanceof KubernetesFacts kubernetes) {
      kubernetes
          .tokenIssuer()
          .ifPresent(issuer -> broker.topology(ProviderTokens.ISSUER, issuer, TOKENS));
    } else if (new ListenerProtocols(inputs).signingKeys().isEmpty()) {
      broker.topology(ProviderTokens.ISSUER, ProviderTokens.EMBEDDED_ISSUER, TOKENS);
    }
  }

  /**
   * Returns the alternative to a setting that is reserved in a secured cluster; empty if it isn't
   * reserved.
   */
  public static Optional<String> instead(String key) {
    if (OF_AUTHENTICATION.matcher(key).matches()) {
      return Optional.of("use " + Option.LISTENER + " in " + Option.SECURED);
    }
    if (OF_CERTIFICATES.matcher(key).matches()) {
      return Optional.of(
          "remove the setting, or use "
              + Option.CERTIFICATE
              + " or "
              + Option.ISSUER
              + " of a listener in "
              + Option.SECURED);
    }
    if (OF_PERMISSIONS.matcher(key).matches()) {
      return Optional.of("use " + Option.USER + " in " + Option.SECURED);
    }
    return OF_ZOOKEEPER.matcher(key).matches()
        ? Optional.of(ZooKeeperTlsSettings.insteadOfSettings())
        : Optional.empty();
  }
}

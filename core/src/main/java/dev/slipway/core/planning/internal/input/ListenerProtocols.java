package dev.slipway.core.planning.internal.input;

import dev.slipway.core.facts.Feature;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.internal.user.ProviderTokens;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.OAuthSpec;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ListenerSecurity;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Chooses the security protocol of each listener. */
public record ListenerProtocols(PlanningContext inputs) {
  /** The name of the listener for clients inside the cluster. */
  public static final String CLIENT = "client";

  /** The first version that reads tokens and keys again when their files change. */
  private static final Version FIRST_WITH_TOKENS = new Version(4, 1, 0);

  /** Returns the protocol with which nodes authenticate, with the folder of all certificates. */
  public MutualTls mutualTls() {
    return new MutualTls(
        inputs.facts() instanceof LoopbackFacts local
            ? local.folder() + "/tls"
            : "/etc/slipway-tls");
  }

  /** Returns the protocol of the regular listener between brokers. */
  public ListenerSecurity ofBrokers() {
    return ofNodes(sasl -> sasl.interBrokerUser().isPresent());
  }

  /** Returns the protocol of the regular listener of controllers. */
  public ListenerSecurity ofControllers() {
    return ofNodes(sasl -> sasl.controllerUser().isPresent());
  }

  private ListenerSecurity ofNodes(Predicate<SaslSpec> hasSasl) {
    return SecurityStage.of(inputs).requiresTls() ? mutualTls() : withoutTls(hasSasl);
  }

  private ListenerSecurity withoutTls(Predicate<SaslSpec> hasSasl) {
    return inputs.sasl().filter(hasSasl).isPresent()
        ? new ListenerProtocol.GivenSasl()
        : new ListenerProtocol.Plaintext();
  }

  /** Returns the protocol of a listener for clients. */
  public ListenerSecurity of(String name) {
    if (name.equals(CLIENT) && inputs.hasSaslInSettings()) {
      return new ListenerProtocol.GivenSasl();
    }
    if (inputs.security().isEmpty()) {
      return withoutTls(sasl -> new SaslUsers(sasl).listeners().contains(name));
    }
    ListenerSecuritySpec listener = inputs.security().get().listener(name);
    boolean inMesh = name.equals(CLIENT) && inputs.mesh().isPresent();
    boolean tls =
        listener.plaintext().isEmpty()
            && (!inMesh
                || inputs.security().get().allowAnonymous()
                || specified(listener).isPresent()
                || certificateSources(listener) > 0);
    return switch (specified(listener).orElseGet(() -> byDefault(listener, inMesh))) {
      case MUTUAL_TLS -> mutualTls();
      case SCRAM_SHA_512 -> new ListenerProtocol.Sasl(tls, false);
      case SERVICE_ACCOUNT_TOKEN -> new ListenerProtocol.Sasl(tls, true);
      case NONE -> tls ? new ListenerProtocol.Tls() : new ListenerProtocol.Plaintext();
      case EXTERNAL_TLS -> new ListenerProtocol.ExternalTls();
      case OAUTH -> new ListenerProtocol.OAuth(tls);
    };
  }

  /** Returns the authentication that the options of a listener choose. */
  public static Optional<Authentication> specified(ListenerSecuritySpec listener) {
    return listener
        .authentication()
        .or(() -> listener.clientCa().map(secret -> Authentication.EXTERNAL_TLS))
        .or(() -> listener.oauth().map(provider -> Authentication.OAUTH));
  }

  /** Checks whether the cluster signs tokens itself, in place of an identity provider. */
  public boolean replaces(OAuthSpec provider) {
    return inputs.facts() instanceof LoopbackFacts && !ProviderTokens.isLocal(provider);
  }

  private Authentication byDefault(ListenerSecuritySpec listener, boolean inMesh) {
    if (listener.plaintext().isPresent() || inputs.security().orElseThrow().allowAnonymous()) {
      return Authentication.NONE;
    }
    if (listener.name().equals(CLIENT) && hasServiceAccounts() && supportsTokens()) {
      return Authentication.SERVICE_ACCOUNT_TOKEN;
    }
    return inMesh ? Authentication.SCRAM_SHA_512 : Authentication.MUTUAL_TLS;
  }

  private boolean hasServiceAccounts() {
    List<UserSpec> users = inputs.security().orElseThrow().users();
    // Users with passwords need allow(...) to pass a mesh, which must not give them all topics.
    boolean onlyForMesh = inputs.mesh().isPresent() && !users.isEmpty();
    return (!inputs.spec().clients().isEmpty()
            && !inputs.facts().ignored().contains(Feature.CLIENTS)
            && !onlyForMesh)
        || users.stream().anyMatch(user -> user.serviceAccount().isPresent());
  }

  public boolean supportsTokens() {
    return Version.of(inputs.spec().kafka().version())
        .filter(version -> version.compareTo(FIRST_WITH_TOKENS) >= 0)
        .isPresent();
  }

  /** Returns the names of all listeners for clients. */
  public List<String> names() {
    return Stream.concat(
            Stream.of(CLIENT), inputs.spec().listeners().stream().map(ListenerSpec::name))
        .toList();
  }

  /** Returns the URL of the issuer's keys; empty if brokers read them from a file. */
  public Optional<String> signingKeys() {
    return inputs
        .security()
        .flatMap(SecuritySpec::signingKeys)
        .filter(url ->
            !(inputs.facts() instanceof LoopbackFacts) || url.startsWith("http://localhost"));
  }

  public boolean acceptTokens() {
    return names().stream()
        .anyMatch(name -> of(name).accepts(Authentication.SERVICE_ACCOUNT_TOKEN));
  }

  /**
   * Returns how many sources other than the cluster's CA are specified for a listener's
   * certificate.
   */
  public static long certificateSources(ListenerSecuritySpec listener) {
    return Stream.of(listener.certificate(), listener.issuer(), listener.clusterIssuer())
        .filter(Optional::isPresent)
        .count();
  }
}

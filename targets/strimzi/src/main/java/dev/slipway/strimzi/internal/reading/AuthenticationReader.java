package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.OAuthSpec;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the {@code authentication} of a listener.
 *
 * @param kafka the resource of the cluster
 */
record AuthenticationReader(ResourceField kafka, ResourceField authentication) {
  private static final Pattern JAAS_OPTION = Pattern.compile("([\\w.]++)\\s*+=\\s*+\"([^\"]*+)\"");
  private static final String DEFAULT_AUD = "kafka";

  void read(ListenerSecuritySpec.Builder listener) {
    ResourceField type = authentication.get("type");
    Optional<OAuthSpec> provider =
        type.is("oauth") ? provider() : type.is("custom") ? customProvider() : Optional.empty();
    Optional<String> ca =
        type.is("tls") ? ownClientsCa() : type.is("custom") ? customCa() : Optional.empty();
    if (!authentication.exists()) {
      listener.authentication(Authentication.NONE);
    } else if (provider.isPresent()) {
      type.skip();
      listener.oauth(provider.get());
    } else if (ca.isPresent()) {
      type.skip();
      listener.clientCa(ca.get());
    } else {
      Optional<Authentication> known = UserReader.authentication(type);
      if (known.isEmpty()) {
        type.omit(
            "the listener accepts passwords instead; a specification needs an issuer with the address of its keys, or a CA in a Secret");
      }
      listener.authentication(known.orElse(Authentication.SCRAM_SHA_512));
    }
  }

  private Optional<String> ownClientsCa() {
    return Optional.of(ResourceSelection.name(kafka) + "-clients-ca-cert")
        .filter(secret ->
            kafka.get("spec", "clientsCa", "generateCertificateAuthority").consume("false"));
  }

  private Optional<OAuthSpec> provider() {
    Optional<String> issuer = authentication.get("validIssuerUri").as(text -> text);
    Optional<String> keys = authentication.get("jwksEndpointUri").as(text -> text);
    if (issuer.isEmpty() || keys.isEmpty()) {
      return Optional.empty();
    }
    OAuthSpec.Builder provider = OAuthSpec.builder().issuer(issuer.get()).signingKeys(keys.get());
    Stream.of("checkIssuer", "accessTokenIsJwt", "enableOauthBearer")
        .forEach(option -> authentication.get(option).consume("true"));
    authentication.get("checkAudience").skip();
    authentication.get("userNameClaim").text().ifPresent(provider::userClaim);
    for (ResourceField ca :
        authentication.get("tlsTrustedCertificates").items().stream().limit(1).toList()) {
      provider.ca(ca.get("secretName").required());
      ResourceField key = ca.get("certificate").or(ca.get("pattern"));
      if (!key.consume("ca.crt")) {
        key.omit("Slipway reads the CA from the key ca.crt of this Secret");
      }
    }
    return Optional.of(
        provider
            .audience(
                audience(
                    authentication.get("clientId").text(),
                    authentication.get("checkAudience").is("true")))
            .build());
  }

  private String audience(Optional<String> clientId, boolean isChecked) {
    String audience = clientId.orElse(DEFAULT_AUD);
    if (!isChecked || clientId.isEmpty()) {
      authentication
          .get("type")
          .omit(
              "the listener checks no audience, but Slipway requires one; tokens must have the audience "
                  + PrintableText.of(audience));
    }
    return audience;
  }

  /** Reads the options of Strimzi's own login module. */
  private Optional<OAuthSpec> customProvider() {
    ResourceField settings = authentication.get("listenerConfig");
    ResourceField login = settings.get("oauthbearer.sasl.jaas.config");
    Map<String, String> options = new TreeMap<>();
    JAAS_OPTION
        .matcher(login.peek().orElse(""))
        .results()
        .forEach(option -> options.put(option.group(1), option.group(2)));
    String issuer = options.remove("oauth.valid.issuer.uri");
    String keys = options.remove("oauth.jwks.endpoint.uri");
    if (issuer == null || keys == null || (issuer + keys).contains("${")) {
      return Optional.empty();
    }
    OAuthSpec.Builder provider = OAuthSpec.builder().issuer(issuer).signingKeys(keys);
    Optional.ofNullable(options.remove("oauth.username.claim")).ifPresent(provider::userClaim);
    Optional<String> ca =
        Optional.ofNullable(options.get("oauth.ssl.truststore.location")).flatMap(this::mountedCa);
    ca.ifPresent(provider::ca);
    provider.audience(
        audience(
            Optional.ofNullable(options.remove("oauth.client.id")),
            "true".equals(options.remove("oauth.check.audience"))));
    options
        .keySet()
        .removeIf(name ->
            name.startsWith("unsecuredLogin")
                || (ca.isPresent() && name.startsWith("oauth.ssl.truststore.")));
    if (options.isEmpty()) {
      login.skip();
    } else {
      login.omit(
          "these options are not copied to the specification: "
              + String.join(", ", options.keySet()));
    }
    authentication.get("sasl").consume("true");
    settings.get("sasl.enabled.mechanisms").consume("OAUTHBEARER");
    settings
        .get("oauthbearer.sasl.server.callback.handler.class")
        .consume("io.strimzi.kafka.oauth.server.JaasServerOauthValidatorCallbackHandler");
    settings
        .get("principal.builder.class")
        .consume("io.strimzi.kafka.oauth.server.OAuthKafkaPrincipalBuilder");
    return Optional.of(provider.build());
  }

  private Optional<String> customCa() {
    ResourceField settings = authentication.get("listenerConfig");
    Optional<String> ca =
        settings
            .get("ssl.truststore.location")
            .peek()
            .filter(file -> settings.get("ssl.client.auth").is("required"))
            .flatMap(this::mountedCa);
    if (ca.isPresent()) {
      Stream.of("ssl.client.auth", "ssl.truststore.location", "ssl.truststore.type")
          .forEach(key -> settings.get(key).skip());
      authentication.get("sasl").consume("false");
    }
    return ca;
  }

  /** Returns the Secret that brokers mount with a file, if that is its key {@code ca.crt}. */
  private Optional<String> mountedCa(String file) {
    ResourceField template = kafka.get("spec", "kafka", "template");
    for (ResourceField mount : template.get("kafkaContainer", "volumeMounts").items()) {
      if (file.equals(mount.get("mountPath").peek().orElse("") + "/ca.crt")) {
        return template.get("pod", "volumes").items().stream()
            .filter(volume -> volume.get("name").hasContentOf(mount.get("name")))
            .flatMap(volume -> volume.get("secret", "secretName").peek().stream())
            .findFirst();
      }
    }
    return Optional.empty();
  }
}

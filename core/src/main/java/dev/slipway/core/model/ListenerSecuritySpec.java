package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import dev.slipway.core.internal.text.PrintableText;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/** The encryption and authentication of one listener of a secured cluster. */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableListenerSecuritySpec.class)
@JsonPropertyOrder("name")
public abstract class ListenerSecuritySpec {
  ListenerSecuritySpec() {}

  /** The name of the listener: {@code client}, or that of a {@link ListenerSpec}. */
  @Format(TextFormat.LISTENER_NAME) public abstract String name();

  /**
   * The way in which clients authenticate. If unspecified, by certificates, and not at all with
   * {@link #plaintext()} or {@link SecuritySpec#allowAnonymous()}. {@link #clientCa()} and {@link
   * #oauth()} choose their own authentication. The listener {@code client} uses tokens if the
   * specification has service accounts and Kafka 4.1 or later, and otherwise passwords in a mesh.
   */
  public abstract Optional<Authentication> authentication();

  /**
   * The reason why the listener doesn't use TLS. If unspecified, it uses TLS. Only the listener
   * {@code client} in a mesh leaves the encryption to the mesh, unless its authentication or
   * certificate is specified.
   *
   * <p>To choose the authentication and still leave the encryption to the mesh, set both
   * attributes. In a mesh, if the specification has users and none has a ServiceAccount, the
   * listener {@code client} accepts only passwords. {@code allow(...)} then lets pods through the
   * mesh, but grants nothing in Kafka.
   */
  @Format(TextFormat.FREE_TEXT) public abstract Optional<String> plaintext();

  /**
   * The name of a Secret in the brokers' namespace with the certificate of the listener, in the
   * keys {@code tls.crt}, {@code tls.key} and {@code ca.crt}. If unspecified, none is given.
   */
  @Format(TextFormat.OBJECT_NAME) public abstract Optional<String> certificate();

  /**
   * The name of the cert-manager Issuer that issues the certificate of the listener. If
   * unspecified, none.
   */
  @Format(TextFormat.OBJECT_NAME) public abstract Optional<String> issuer();

  /**
   * The name of the cert-manager ClusterIssuer that issues the certificate of the listener. If
   * unspecified, none.
   */
  @Format(TextFormat.OBJECT_NAME) public abstract Optional<String> clusterIssuer();

  /**
   * Further DNS names and IP addresses for the certificate, such as your own bootstrap address. If
   * unspecified, it has those that brokers advertise.
   */
  @Format(TextFormat.HOST) public abstract List<String> hosts();

  /**
   * The name of a Secret in the brokers' namespace, whose key {@code ca.crt} has the CAs that issue
   * the certificates of clients, at most 32. If unspecified, the cluster's own CA issues them.
   *
   * <p>The principal is the whole subject, as in {@code User:CN=billing,O=Acme}. So no certificate
   * can stand for a node, for Slipway, or for a user with other credentials. The listener refuses
   * the certificates that Slipway issues to users. It checks no revocation lists.
   *
   * <p>In place of these CAs, an embedded cluster creates one, which issues a certificate for each
   * {@link UserSpec#subject()}.
   */
  @Format(TextFormat.OBJECT_NAME) public abstract Optional<String> clientCa();

  /**
   * The choice to trust only the first certificate in the key {@code tls.crt} of the Secret {@link
   * #clientCa()}. In cert-manager's Secret of an intermediate CA, {@code ca.crt} is the root, which
   * also admits the clients of all other CAs below it. If unspecified, {@code ca.crt} is trusted.
   */
  @Value.Default
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean issuingCaOnly() {
    return false;
  }

  /** The identity provider whose tokens the listener accepts. If unspecified, none. */
  public abstract Optional<OAuthSpec> oauth();

  @Value.Check
  ListenerSecuritySpec check() {
    Require.text("listener name", name());
    plaintext().ifPresent(reason -> Require.text("reason for plaintext", reason));
    return Normalizer.normalize(this, ImmutableListenerSecuritySpec.builder());
  }

  /** Returns a new builder of a listener's security. */
  public static Builder builder() {
    return ImmutableListenerSecuritySpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Hosts are added.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("ListenerSecuritySpec")
        .value("name", name())
        .optional("authentication", authentication())
        .optional("plaintext", plaintext().map(PrintableText::of))
        .optional("certificate", certificate())
        .optional("issuer", issuer())
        .optional("clusterIssuer", clusterIssuer())
        .list("hosts", hosts())
        .optional("clientCa", clientCa())
        .unless(false, "issuingCaOnly", issuingCaOnly())
        .optional("oauth", oauth())
        .toString();
  }

  /** Builds {@link ListenerSecuritySpec}. */
  public interface Builder {
    /** Sets {@link ListenerSecuritySpec#name()}. */
    Builder name(String name);

    /** Sets {@link ListenerSecuritySpec#authentication()}. */
    Builder authentication(Authentication authentication);

    /** Sets {@link ListenerSecuritySpec#plaintext()}. */
    Builder plaintext(String reason);

    /** Sets {@link ListenerSecuritySpec#certificate()}. */
    Builder certificate(String secretName);

    /** Sets {@link ListenerSecuritySpec#issuer()}. */
    Builder issuer(String name);

    /** Sets {@link ListenerSecuritySpec#clusterIssuer()}. */
    Builder clusterIssuer(String name);

    /** Adds an element to {@link ListenerSecuritySpec#hosts()}. */
    Builder host(String host);

    /** Sets {@link ListenerSecuritySpec#clientCa()}. */
    Builder clientCa(String secretName);

    /** Sets {@link ListenerSecuritySpec#issuingCaOnly()}. */
    Builder issuingCaOnly(boolean only);

    /** Sets {@link ListenerSecuritySpec#oauth()}. */
    Builder oauth(OAuthSpec provider);

    /** Sets {@link ListenerSecuritySpec#oauth()}. */
    default Builder oauth(Consumer<? super OAuthSpec.Builder> described) {
      OAuthSpec.Builder provider = OAuthSpec.builder();
      described.accept(provider);
      return oauth(provider.build());
    }

    /** Builds the value. */
    @CheckReturnValue
    ListenerSecuritySpec build();
  }
}

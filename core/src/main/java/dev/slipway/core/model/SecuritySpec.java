package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import dev.slipway.core.internal.text.InvalidValueException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * The security of a cluster. By default, all listeners use TLS, clients authenticate with
 * certificates, and Kafka denies each user what it isn't permitted.
 *
 * <p>The cluster's certificate authority uses EC keys (P-256), so {@code ssl.cipher.suites} needs a
 * suite for ECDSA or for TLS 1.3. The common name of a certificate from cert-manager is its first
 * DNS name; {@link ListenerSecuritySpec#hosts()} come first.
 *
 * <p>If brokers advertise the Kubernetes node that they run on, their certificate has the addresses
 * of all Kubernetes nodes that match their placement. More than about 4,500 IPv4 or 1,500 IPv6
 * addresses are refused, since Java clients would reject the certificate.
 *
 * <p>Nodes and Slipway are super users, so no ACL can lock them out. ACLs of {@code User:ANONYMOUS}
 * are deleted, except those of {@link #allowAnonymous()} or of a user with {@link
 * Authentication#NONE}. ZooKeeper refuses users' certificates, but responds to status commands such
 * as {@code srvr} in plaintext. Host name verification stays on.
 *
 * <p>An embedded cluster uses its own certificate authority for all listeners, issues new
 * credentials at each start, and signs tokens itself. Only the user of the operating system can
 * read its folder {@code tls}; on Windows, access depends on the folder of {@code dataIn(...)}.
 *
 * <p>In every cluster, secured or not, a setting is treated as a secret if its name ends with
 * {@code token}, {@code account.key}, {@code encryption.key}, {@code connection.string}, {@code
 * user.info} or {@code passphrase}, or contains {@code password}, {@code passwd}, {@code secret},
 * {@code credential}, {@code jaas}, {@code privatekey}, {@code private.key}, {@code master.key},
 * {@code keystore.key}, {@code keystore.certificate.chain}, {@code truststore.certificates}, {@code
 * apikey}, {@code api.key}, {@code api_key} or {@code api-key}, in upper or lower case. These names
 * cover all settings of Kafka's type PASSWORD. On Kubernetes, such settings are in a Secret that is
 * named like the StatefulSet.
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableSecuritySpec.class)
public abstract class SecuritySpec {
  /** The number of stages between a plaintext cluster and a secured one. */
  public static final int MIGRATION_STAGES = 4;

  SecuritySpec() {}

  /** The users that can connect. If unspecified, none but Slipway itself. */
  public abstract List<UserSpec> users();

  /** The ACLs of every user, whose principal is {@code User:*}. If unspecified, none. */
  public abstract List<AclSpec> acls();

  /**
   * The choice to let {@link #acls()} also allow clients that aren't among {@link #users()}:
   * anonymous clients, and every account of an identity provider or a CA. If unspecified, such an
   * ACL is refused beside a listener that admits these clients.
   */
  @Value.Default
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean allowUnlistedUsers() {
    return false;
  }

  /**
   * The default quotas, and those of client ids and addresses. If unspecified, only those of {@link
   * #users()}.
   */
  public abstract List<QuotaSpec> quotas();

  /** The listeners that differ from the default. If unspecified, none. */
  public abstract List<ListenerSecuritySpec> listeners();

  /**
   * The choice to let clients without credentials do everything. Listeners then only encrypt,
   * unless their authentication is specified. The user {@code anonymous} stands for these clients.
   * If unspecified, {@code false}.
   *
   * <p>Nodes still authenticate each other. A client that presents the certificate of a user has
   * only that user's permissions.
   */
  @Value.Default
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean allowAnonymous() {
    return false;
  }

  /**
   * The choice to delete the ACLs, passwords and quotas of all users that aren't specified. If
   * unspecified, those that others have created are kept.
   *
   * <p>In a deployment after {@code delete()}, the old users count as created by others.
   */
  @Value.Default
  public boolean deleteOtherUsers() {
    return false;
  }

  /**
   * The generation of the certificate authority (CA) that issues the certificates. Each generation
   * has its own keys. If unspecified, 1.
   */
  @Value.Default
  public int caGeneration() {
    return 1;
  }

  /**
   * A second generation of the CA that nodes and clients trust while the CA is replaced. If
   * unspecified, 0: none.
   */
  @Value.Default
  public int trustedCaGeneration() {
    return 0;
  }

  /**
   * The URL at which the issuer of ServiceAccount tokens publishes its keys, which is its {@code
   * jwks_uri}. Brokers then read new keys by themselves. An embedded cluster uses only a URL of
   * {@code localhost}. If unspecified, brokers have a copy of the keys from the last deployment.
   */
  @Format(TextFormat.URL) public abstract Optional<String> signingKeys();

  /**
   * The stage of a running cluster on Kubernetes between plaintext and secured, from 1 to {@value
   * #MIGRATION_STAGES}. A deployment sets it in the stored specification, so that the next one can
   * continue after an interruption. It is ignored in a specification that you deploy. If
   * unspecified, 0: the cluster is completely secured.
   */
  @Value.Default
  public int migrationStage() {
    return 0;
  }

  /**
   * Returns the security of a listener, which has no attributes if it isn't among {@link
   * #listeners()}.
   */
  public ListenerSecuritySpec listener(String name) {
    return listeners().stream()
        .filter(listener -> listener.name().equals(name))
        .findFirst()
        .orElseGet(() -> ListenerSecuritySpec.builder().name(name).build());
  }

  @Value.Check
  SecuritySpec check() {
    Require.atLeast(1, "caGeneration", caGeneration());
    Require.atLeast(0, "trustedCaGeneration", trustedCaGeneration());
    if (migrationStage() < 0 || migrationStage() > MIGRATION_STAGES) {
      throw new InvalidValueException("migrationStage", migrationStage(), "0-" + MIGRATION_STAGES);
    }
    return Normalizer.normalize(this, ImmutableSecuritySpec.builder());
  }

  /** Returns a new builder of a cluster's security. */
  public static Builder builder() {
    return ImmutableSecuritySpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Users and listeners are added. A
   * user replaces an existing one with the same name.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("SecuritySpec")
        .list("users", users())
        .list("acls", acls())
        .unless(false, "allowUnlistedUsers", allowUnlistedUsers())
        .list("quotas", quotas())
        .list("listeners", listeners())
        .unless(false, "allowAnonymous", allowAnonymous())
        .unless(false, "deleteOtherUsers", deleteOtherUsers())
        .unless(1, "caGeneration", caGeneration())
        .unless(0, "trustedCaGeneration", trustedCaGeneration())
        .optional("signingKeys", signingKeys())
        .unless(0, "migrationStage", migrationStage())
        .toString();
  }

  /** Builds {@link SecuritySpec}. */
  public interface Builder {
    /** Adds an element to {@link SecuritySpec#users()}. */
    Builder user(UserSpec user);

    /**
     * Adds an element to {@link SecuritySpec#users()}. In a copy, it replaces a user of that name
     * with all its permissions; {@link ClusterSpec#editUser} keeps them.
     */
    default Builder user(String name, Consumer<? super UserSpec.Builder> described) {
      UserSpec.Builder user = UserSpec.builder().name(name);
      described.accept(user);
      return user(user.build());
    }

    /** Adds an element to {@link SecuritySpec#acls()}. */
    Builder acl(AclSpec acl);

    /** Adds an element to {@link SecuritySpec#acls()}. */
    default Builder acl(Consumer<? super AclSpec.Builder> described) {
      AclSpec.Builder acl = AclSpec.builder();
      described.accept(acl);
      return acl(acl.build());
    }

    /** Adds an element to {@link SecuritySpec#quotas()}. */
    Builder quota(QuotaSpec quota);

    /** Adds an element to {@link SecuritySpec#quotas()}. */
    default Builder quota(Consumer<? super QuotaSpec.Builder> described) {
      QuotaSpec.Builder quota = QuotaSpec.builder();
      described.accept(quota);
      return quota(quota.build());
    }

    /**
     * Adds an element to {@link SecuritySpec#listeners()}. In a copy, it replaces a listener of
     * that name with all its options.
     */
    Builder listener(ListenerSecuritySpec listener);

    /**
     * Adds an element to {@link SecuritySpec#listeners()}. In a copy and in the DSL, a listener of
     * that name keeps the options that the function doesn't set. A new authentication replaces its
     * CA or identity provider, and a new source of its certificate replaces the former source.
     */
    default Builder listener(
        String name, Consumer<? super ListenerSecuritySpec.Builder> described) {
      ListenerSecuritySpec.Builder listener = ListenerSecuritySpec.builder().name(name);
      described.accept(listener);
      return listener(listener.build());
    }

    /** Adds a listener with this authentication to {@link SecuritySpec#listeners()}. */
    default Builder listener(String name, Authentication authentication) {
      return listener(name, listener -> listener.authentication(authentication));
    }

    /** Adds a listener without TLS and authentication to {@link SecuritySpec#listeners()}. */
    default Builder plaintext(String listenerName, String reason) {
      return listener(listenerName, listener -> listener.plaintext(reason));
    }

    /** Sets {@link SecuritySpec#allowUnlistedUsers()}. */
    Builder allowUnlistedUsers(boolean allow);

    /** Sets {@link SecuritySpec#allowAnonymous()}. */
    Builder allowAnonymous(boolean allow);

    /** Sets {@link SecuritySpec#deleteOtherUsers()}. */
    Builder deleteOtherUsers(boolean delete);

    /** Sets {@link SecuritySpec#caGeneration()}. */
    Builder caGeneration(int generation);

    /** Sets {@link SecuritySpec#trustedCaGeneration()}. */
    Builder trustedCaGeneration(int generation);

    /** Sets {@link SecuritySpec#signingKeys()}. */
    Builder signingKeys(String url);

    /** Sets {@link SecuritySpec#migrationStage()}. */
    Builder migrationStage(int stage);

    /** Builds the value. */
    @CheckReturnValue
    SecuritySpec build();
  }
}

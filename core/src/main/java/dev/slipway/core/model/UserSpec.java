package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * A user of a secured cluster, with its permissions. Kafka denies everything else.
 *
 * <p>Names of topics, consumer groups and transactional ids can end with {@code *}, which stands
 * for all names that begin in the same way.
 *
 * <p>Kafka doesn't return passwords. So a deployment or a diff tests a password by logging in, but
 * only if the password has changed in its Secret, or if Kafka's credential doesn't have Slipway's
 * 4,097 SCRAM iterations.
 *
 * <p>If a password was changed with Kafka's tools, a diff reports the change, and a deployment
 * restores the password from the user's Secret.
 *
 * <p>On Kubernetes, the file {@code client.properties} in the user's Secret is for the listener
 * {@code client}, or else for the first listener that accepts the user. If an exposure has no
 * bootstrap address, its file lists the first three brokers. If a broker's address changes because
 * its pod moves, the next deployment or maintenance updates the files. If {@code ca.crt} is larger
 * than 32 KiB, the files refer to {@code /etc/kafka/ca.crt} instead of containing it. The Strimzi
 * operator writes Secrets of its own, without these files.
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableUserSpec.class)
@JsonPropertyOrder("name")
public abstract class UserSpec {
  UserSpec() {}

  /**
   * The name of the user. Kafka's principal is {@code User:<name>} if it has a certificate or a
   * password.
   *
   * <p>The name has up to 64 letters, digits, dots, hyphens, underscores and at signs. In the name
   * of the user's Secret, a name that isn't a DNS subdomain is converted and gets a hash.
   */
  @Format(TextFormat.USER_NAME) public abstract String name();

  /**
   * The topics to which the user may write. It may also create them. If unspecified, none.
   *
   * @see <a href="https://kafka.apache.org/39/documentation.html#operations_in_kafka">Kafka:
   *     operations</a>
   */
  @Format(TextFormat.TOPIC_PATTERN) public abstract List<String> produces();

  /** The topics that the user may read. If unspecified, none. */
  @Format(TextFormat.TOPIC_PATTERN) public abstract List<String> consumes();

  /** The consumer groups that the user may join. If unspecified, none. */
  @Format(TextFormat.ID_PATTERN) public abstract List<String> groups();

  /** The transactional ids that the user may use. If unspecified, none. */
  @Format(TextFormat.ID_PATTERN) public abstract List<String> transactionalIds();

  /**
   * The {@code application.id} of each Kafka Streams application that runs as the user. It may do
   * everything with the group of that name, and with the topics and transactional ids that begin
   * with the name and a hyphen. If unspecified, none.
   */
  @Format(TextFormat.APPLICATION_ID) public abstract List<String> streamsApplications();

  /**
   * Further ACLs of the user. If unspecified, none.
   *
   * <p>To change a topic, Spring's {@code KafkaAdmin} needs {@code ALTER} and {@code ALTER_CONFIGS}
   * besides {@code DESCRIBE_CONFIGS}.
   */
  public abstract List<AclSpec> acls();

  /** The permission to do everything. If unspecified, the user has only the others. */
  @Value.Default
  public boolean admin() {
    return false;
  }

  /**
   * The way in which the user authenticates. If unspecified, by the token of its {@link
   * #serviceAccount()}, by the certificate of its {@link #subject()}, or else by a certificate and
   * a password, as far as the listeners accept them.
   */
  public abstract Optional<Authentication> authentication();

  /**
   * The name by which a CA or an identity provider knows the user. Slipway issues no credentials
   * for such a user. If unspecified, a user with {@link Authentication#OAUTH} is known by its name.
   *
   * <p>By default it is the subject of a certificate in the form of RFC 2253, such as {@code
   * CN=billing,O=Acme}. {@code openssl x509 -noout -subject -nameopt RFC2253} prints it. With
   * {@link Authentication#OAUTH}, it is the value of the token's {@link OAuthSpec#userClaim()}.
   */
  @Format(TextFormat.IDENTITY) public abstract Optional<String> subject();

  /**
   * The identity provider or the CA that knows the user: the {@link OAuthSpec#issuer()} or the
   * {@link ListenerSecuritySpec#clientCa()} of a listener. If unspecified, the first provider or
   * the first CA in {@link SecuritySpec#listeners()}.
   *
   * <p>The principals of each further provider or CA contain it, as in {@code
   * User:oidc@https://login.example.org#billing} and {@code User:ca@partner-ca#CN=billing}.
   */
  @Format(TextFormat.IDENTITY) public abstract Optional<String> issuer();

  /** The ServiceAccount whose tokens identify the user. If unspecified, none. */
  public abstract Optional<ServiceAccount> serviceAccount();

  /**
   * The name of a Secret in the brokers' namespace that has the user's password. If unspecified,
   * and in an embedded cluster, the password is random.
   */
  @Format(TextFormat.OBJECT_NAME) public abstract Optional<String> passwordSecret();

  /** The key of the password in {@link #passwordSecret()}. If unspecified, {@code password}. */
  @Format(TextFormat.SECRET_KEY) public abstract Optional<String> passwordKey();

  /**
   * The amount that the user may write to each broker in a second. If unspecified, there is no
   * limit.
   */
  public abstract Optional<DataSize> producerByteRate();

  /**
   * The amount that the user may read from each broker in a second. If unspecified, there is no
   * limit.
   */
  public abstract Optional<DataSize> consumerByteRate();

  /**
   * The time that each broker may spend on the user's requests, in percent of one thread. If
   * unspecified, there is no limit.
   */
  public abstract OptionalInt requestPercentage();

  @Value.Check
  UserSpec check() {
    Require.text("user name", name());
    requestPercentage().ifPresent(percent -> Require.atLeast(1, "requestPercentage", percent));
    return Normalizer.normalize(this, ImmutableUserSpec.builder());
  }

  /** Returns a new builder of a user. */
  public static Builder builder() {
    return ImmutableUserSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Elements of lists are added.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("UserSpec")
        .value("name", name())
        .list("produces", produces())
        .list("consumes", consumes())
        .list("groups", groups())
        .list("transactionalIds", transactionalIds())
        .list("streamsApplications", streamsApplications())
        .list("acls", acls())
        .unless(false, "admin", admin())
        .optional("authentication", authentication())
        .optional("subject", subject())
        .optional("issuer", issuer())
        .optional("serviceAccount", serviceAccount())
        .optional("passwordSecret", passwordSecret())
        .optional("passwordKey", passwordKey())
        .optional("producerByteRate", producerByteRate())
        .optional("consumerByteRate", consumerByteRate())
        .unless(0, "requestPercentage", requestPercentage().orElse(0))
        .toString();
  }

  /** Builds {@link UserSpec}. */
  public interface Builder {
    /** Sets {@link UserSpec#name()}. */
    Builder name(String name);

    /** Adds an element to {@link UserSpec#produces()}. */
    Builder produce(String topic);

    /**
     * Lets the user write to a topic. Unlike {@link #produce}, it doesn't let the user create the
     * topic. It adds an element to {@link UserSpec#acls()} that allows {@code WRITE}.
     *
     * @param topic a name, or with a final {@code *} the beginning of names
     */
    default Builder write(String topic) {
      return acl(AclSpec.builder().topic(topic).allow(AclSpec.Operation.WRITE).build());
    }

    /** Adds an element to {@link UserSpec#consumes()}. */
    Builder consume(String topic);

    /** Adds an element to {@link UserSpec#groups()}. */
    Builder group(String group);

    /** Adds an element to {@link UserSpec#transactionalIds()}. */
    Builder transactionalId(String id);

    /** Adds an element to {@link UserSpec#streamsApplications()}. */
    Builder streamsApplication(String applicationId);

    /** Adds an element to {@link UserSpec#acls()}. */
    Builder acl(AclSpec acl);

    /** Adds an element to {@link UserSpec#acls()}. */
    default Builder acl(Consumer<? super AclSpec.Builder> described) {
      AclSpec.Builder acl = AclSpec.builder();
      described.accept(acl);
      return acl(acl.build());
    }

    /** Sets {@link UserSpec#admin()}. */
    Builder admin(boolean admin);

    /** Sets {@link UserSpec#authentication()}. */
    Builder authentication(Authentication authentication);

    /** Sets {@link UserSpec#subject()}. */
    Builder subject(String subject);

    /** Sets {@link UserSpec#issuer()}. */
    Builder issuer(String issuer);

    /** Sets {@link UserSpec#serviceAccount()}. */
    Builder serviceAccount(ServiceAccount account);

    /** Sets {@link UserSpec#passwordSecret()}. */
    Builder passwordSecret(String secretName);

    /** Sets {@link UserSpec#passwordKey()}. */
    Builder passwordKey(String key);

    /** Sets {@link UserSpec#producerByteRate()}. */
    Builder producerByteRate(DataSize perSecond);

    /** Sets {@link UserSpec#consumerByteRate()}. */
    Builder consumerByteRate(DataSize perSecond);

    /** Sets {@link UserSpec#requestPercentage()}. */
    Builder requestPercentage(int percent);

    /** Builds the value. */
    @CheckReturnValue
    UserSpec build();
  }
}

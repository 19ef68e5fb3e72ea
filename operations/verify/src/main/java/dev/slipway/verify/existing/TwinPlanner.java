package dev.slipway.verify.existing;

import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.MetadataQuorum;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.planning.internal.input.ListenerProtocols;
import dev.slipway.core.problem.Omission;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.verify.internal.existing.Omissions;
import dev.slipway.verify.internal.existing.SettingImpacts;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reduces a specification to one that runs on one computer. An instance is for one run. */
final class TwinPlanner {
  private static final String MINIMUM = "min.insync.replicas";
  private static final String REPLICAS = "default.replication.factor";

  /**
   * The settings with a minimum of in-sync replicas, and those with the replicas that it is for.
   */
  private static final Map<String, List<String>> MINIMUMS =
      Map.of(
          MINIMUM,
          List.of(REPLICAS, "offsets.topic.replication.factor"),
          "transaction.state.log.min.isr",
          List.of("transaction.state.log.replication.factor"),
          "share.coordinator.state.topic.min.isr",
          List.of("share.coordinator.state.topic.replication.factor"));

  /** The number of replicas and ACLs up to which the default heap is enough. */
  private static final int SMALL = 1_000;

  private static final int MAX_NAME_LENGTH = 30;

  /** The authentications for which a twin has passwords. */
  private static final Set<Authentication> WITH_SASL =
      Set.of(
          Authentication.SCRAM_SHA_512, Authentication.OAUTH, Authentication.SERVICE_ACCOUNT_TOKEN);

  private final ClusterSpec original;
  private final int brokers;
  private final String version;
  private final Omissions omissions = new Omissions();

  TwinPlanner(ClusterSpec original, int maxBrokers, String version) {
    this.original = original;
    this.brokers = Math.min(maxBrokers, original.kafka().brokers());
    this.version = version;
  }

  /** Returns what {@link #spec()} has left out or reduced. */
  List<String> omissions() {
    return omissions.ranked().stream().map(Omission::text).toList();
  }

  ClusterSpec spec() {
    ClusterSpec.Builder twin = ClusterSpec.builder().name(name()).quorum(quorum()).kafka(kafka());
    original.security().ifPresent(security -> secure(twin, security));
    original
        .kafka()
        .sasl()
        .ifPresent(
            sasl -> omissions.add(Impact.ACCESS, "SASL with existing passwords is left out"));
    KafkaSpec kafka = original.kafka();
    Map.of(
            "mesh", original.mesh().isPresent(),
            "external listeners", !original.listeners().isEmpty(),
            "monitoring", original.monitoring().isPresent() || kafka.jmx().isPresent(),
            "allowed ServiceAccounts", !original.clients().isEmpty(),
            "image", kafka.image().isPresent(),
            "volumes", kafka.storage() instanceof StorageSpec.Persistent,
            "resources", !kafka.resources().equals(ResourcesSpec.unspecified()),
            "placement", !kafka.placement().equals(PlacementSpec.unspecified()),
            "options of pods", !kafka.pod().equals(PodSpec.unspecified()),
            "ids and layout", !kafka.layout().equals(LayoutSpec.unspecified()))
        .forEach((part, isSpecified) -> {
          if (isSpecified) {
            omissions.note(Impact.OTHER, "left out", part);
          }
        });
    if (!original.patches().isEmpty()) {
      omissions.note(Impact.OTHER, "left out", "patches");
    }
    Set<String> noticed =
        new LinkedHashSet<>(original.origin().map(OriginSpec::omissions).orElse(List.of()));
    omissions.ofClients().forEach(omission -> noticed.add(omission.text()));
    OriginSpec.Builder origin = OriginSpec.builder();
    noticed.forEach(origin::omission);
    return (noticed.isEmpty() ? twin : twin.origin(origin.build())).build();
  }

  private String name() {
    String name = original.name().replace('.', '-').replaceFirst("^(?=\\d)", "kafka-");
    return name.substring(0, Math.min(MAX_NAME_LENGTH, name.length())).replaceFirst("-+$", "");
  }

  /** Returns one node for the metadata, so that tests can stop any broker. */
  private MetadataQuorum quorum() {
    boolean usesKraft =
        original.quorum() instanceof KraftSpec || original.quorum() instanceof CombinedKraft;
    if (!usesKraft && !Version.isSinceFour(version)) {
      omissions.note(Impact.AVAILABILITY, "the quorum is one ZooKeeper server");
      return ZooKeeperSpec.builder().servers(1).storage(StorageSpec.ephemeral()).build();
    }
    omissions.note(Impact.AVAILABILITY, "the quorum is one controller");
    return KraftSpec.builder().controllers(1).storage(StorageSpec.ephemeral()).build();
  }

  private KafkaSpec kafka() {
    KafkaSpec kafka = original.kafka();
    if (brokers < kafka.brokers()) {
      omissions.note(
          Impact.AVAILABILITY,
          Quantities.count(brokers, "broker runs", "brokers run")
              + " in place of "
              + kafka.brokers());
    }
    if (!version.equals(kafka.version())) {
      omissions.note(Impact.OTHER, "Kafka " + version + " runs in place of " + kafka.version());
    }
    Map<String, String> settings = settings(kafka.settings());
    List<TopicSpec> topics = kafka.topics().stream().map(topic -> topic(topic, settings)).toList();
    KafkaSpec.Builder twin =
        KafkaSpec.builder()
            .brokers(brokers)
            .version(version)
            .settings(settings)
            .storage(StorageSpec.ephemeral());
    topics.forEach(twin::topic);
    kafka.rackLabel().ifPresent(twin::rackLabel);
    long size =
        topics.stream().mapToLong(TopicSpec::partitions).sum()
            + original.security().map(security -> AclPlan.of(security).size() / 10).orElse(0);
    if (size > SMALL) {
      // Each broker has the metadata of all partitions, and may have a replica of each.
      twin.resources(resources -> resources.heap(DataSize.mebibytes(256 + size / 16)));
    }
    return twin.build();
  }

  private Map<String, String> settings(Map<String, String> specified) {
    Map<String, String> settings =
        portable(
            specified,
            SettingsCatalog.kafkaBroker(version),
            key -> SettingScope.of(key) == SettingScope.PORTABLE,
            "settings of brokers");
    settings.replaceAll((key, value) ->
        key.endsWith("replication.factor")
            ? Integer.toString(reduce(number(value), brokers, "replication factors", key))
            : value);
    if (replicas(settings, REPLICAS) > 2) {
      // The original has Slipway's default, which a temporary cluster lacks.
      settings.putIfAbsent(MINIMUM, "2");
    }
    MINIMUMS.forEach((minimum, factors) -> {
      // Kafka ignores the minimum for partitions with one replica.
      int max =
          maxInSync(
              factors.stream()
                  .mapToInt(factor -> replicas(settings, factor))
                  .filter(replicas -> replicas > 1)
                  .min()
                  .orElse(brokers));
      settings.computeIfPresent(
          minimum,
          (key, value) ->
              Integer.toString(reduce(number(value), max, "minimums of in-sync replicas", key)));
    });
    return settings;
  }

  /**
   * Returns a replication factor of the brokers: the specified one, or else the default of Slipway.
   */
  private int replicas(Map<String, String> settings, String factor) {
    return settings.containsKey(factor) ? number(settings.get(factor)) : Math.min(3, brokers);
  }

  /** Returns the largest minimum with which one broker can stop, which a plan requires. */
  private static int maxInSync(int replicas) {
    return Math.max(1, replicas - 1);
  }

  private TopicSpec topic(TopicSpec topic, Map<String, String> ofBrokers) {
    TopicSpec.Builder twin = TopicSpec.builder().name(topic.name()).partitions(topic.partitions());
    int replicas =
        reduce(
            topic.replicas().orElseGet(() -> replicas(ofBrokers, REPLICAS)),
            brokers,
            "replicas of topics",
            topic.name());
    topic.replicas().ifPresent(specified -> twin.replicas(replicas));
    Map<String, String> settings =
        portable(
            topic.settings(),
            SettingsCatalog.kafkaTopic(version),
            key -> !key.matches("(remote|local)\\..*|.*\\.throttled\\..*"),
            "settings of topics");
    // Without a setting, the minimum of the brokers follows their replication factor.
    int minimum =
        number(
            settings.getOrDefault(
                MINIMUM,
                ofBrokers.getOrDefault(
                    MINIMUM,
                    Integer.toString(maxInSync(Math.min(3, replicas(ofBrokers, REPLICAS)))))));
    if (replicas > 1 && minimum > maxInSync(replicas)) {
      settings.put(
          MINIMUM,
          Integer.toString(
              reduce(minimum, maxInSync(replicas), "minimums of in-sync replicas", topic.name())));
    }
    return twin.settings(settings).build();
  }

  private int reduce(int number, int max, String what, String name) {
    if (number > max) {
      omissions.note(Impact.AVAILABILITY, what + " are reduced", name);
    }
    return Math.min(number, max);
  }

  private static int number(String value) {
    return Integer.parseInt(value.strip());
  }

  private Map<String, String> portable(
      Map<String, String> settings,
      SettingsCatalog catalog,
      Predicate<String> isPortable,
      String what) {
    Map<String, String> portable = new TreeMap<>();
    settings.forEach((key, value) -> {
      if (!isPortable.test(key) || Secrets.isSecret(key) || value.contains("${")) {
        if (value.contains("${")
            || key.matches("authorizer\\..*|super\\.users|.*\\.policy\\.class\\.name")) {
          omissions.add(
              Impact.ACCESS, what + " with variables, policies or an authorizer are left out", key);
        } else {
          omissions.note(
              Impact.OTHER, what + " that depend on their environment are left out", key);
        }
      } else if (catalog.find(key).isEmpty() || catalog.rejectionOf(key, value).isPresent()) {
        omissions.add(
            SettingImpacts.of(key),
            what + " that Kafka " + version + " doesn't accept are left out",
            key);
      } else {
        portable.put(key, value);
      }
    });
    return portable;
  }

  /** Returns the security with the user that {@code allowAnonymous} implies. */
  private static SecuritySpec explicit(SecuritySpec security) {
    if (!security.allowAnonymous()) {
      return security;
    }
    return security.toBuilder()
        .allowAnonymous(false)
        .user("anonymous", user -> user.authentication(Authentication.NONE).admin(true))
        .build();
  }

  private void secure(ClusterSpec.Builder cluster, SecuritySpec specified) {
    SecuritySpec security = explicit(specified);
    List<UserSpec> anonymous = security.users().stream().filter(TwinPlanner::isAnonymous).toList();
    boolean hasUsers = anonymous.size() < security.users().size();
    boolean allowsEveryone = SharedPermissions.isOpen(original);
    boolean servesAnonymous =
        !anonymous.isEmpty()
            || (allowsEveryone
                && security.listeners().stream().anyMatch(TwinPlanner::admitsAnonymous));
    if (!hasUsers
        && servesAnonymous
        && anonymous.stream().allMatch(TwinPlanner::isUnrestricted)
        && security.acls().stream().allMatch(TwinPlanner::allowsAll)
        && security.quotas().isEmpty()) {
      omissions.note(
          Impact.OTHER,
          "the twin isn't secured, since its only user is an anonymous administrator");
      return;
    }
    SecuritySpec.Builder twin = SecuritySpec.builder();
    security.users().forEach(user -> twin.user(user(user)));
    security.acls().forEach(twin::acl);
    security.quotas().forEach(twin::quota);
    ListenerSecuritySpec client = security.listener("client");
    // The original gives these ACLs to its anonymous clients too. A twin has no other unlisted
    // user.
    twin.allowUnlistedUsers(
        (isOpen(client) || servesAnonymous)
            && security.acls().stream().anyMatch(acl -> !acl.allows().isEmpty()));
    if (isOpen(client)
        || (servesAnonymous && security.listeners().stream().anyMatch(TwinPlanner::isOpen))) {
      UserListener.openClient(cluster, twin, hasUsers, omissions);
    } else if (servesAnonymous) {
      twin.listener("client", Authentication.NONE);
    } else if (ListenerProtocols.specified(client).filter(WITH_SASL::contains).isPresent()) {
      twin.listener(
          "client",
          listener ->
              client
                  .plaintext()
                  .ifPresent(listener.authentication(Authentication.SCRAM_SHA_512)::plaintext));
    }
    if (allowsEveryone && security.users().stream().anyMatch(UserSpec::admin)) {
      omissions.add(
          Impact.ACCESS, "no resource is open to everyone, since administrators have ACLs for all");
    }
    omissions.note(Impact.OTHER, "users have new passwords or certificates, for one listener");
    cluster.security(twin.build());
  }

  /** Checks for an ACL that stands for a missing authorizer. */
  private static boolean allowsAll(AclSpec acl) {
    return acl.name().equals("*")
        && acl.allows().contains(AclSpec.Operation.ALL)
        && acl.denies().isEmpty();
  }

  private static boolean isOpen(ListenerSecuritySpec listener) {
    return listener.plaintext().isPresent()
        && ListenerProtocols.specified(listener).orElse(Authentication.NONE) == Authentication.NONE;
  }

  private static boolean admitsAnonymous(ListenerSecuritySpec listener) {
    return isOpen(listener) || listener.authentication().equals(Optional.of(Authentication.NONE));
  }

  private static boolean isUnrestricted(UserSpec user) {
    return user.equals(
        UserSpec.builder()
            .name(user.name())
            .authentication(Authentication.NONE)
            .admin(true)
            .build());
  }

  private static boolean isAnonymous(UserSpec user) {
    return user.authentication().equals(Optional.of(Authentication.NONE));
  }

  /** Returns a user with the same permissions, which authenticates as the listener requires. */
  private static UserSpec user(UserSpec user) {
    UserSpec.Builder twin = UserSpec.builder().name(user.name()).admin(user.admin());
    user.produces().forEach(twin::produce);
    user.consumes().forEach(twin::consume);
    user.groups().forEach(twin::group);
    user.transactionalIds().forEach(twin::transactionalId);
    user.streamsApplications().forEach(twin::streamsApplication);
    user.acls().forEach(twin::acl);
    user.producerByteRate().ifPresent(twin::producerByteRate);
    user.consumerByteRate().ifPresent(twin::consumerByteRate);
    user.requestPercentage().ifPresent(twin::requestPercentage);
    return (isAnonymous(user) ? twin.authentication(Authentication.NONE) : twin).build();
  }
}

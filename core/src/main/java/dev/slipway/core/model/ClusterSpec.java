package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.immutables.value.Value;

/**
 * The specification of a Kafka cluster, with its ZooKeeper servers or controllers.
 *
 * <p>It can be a field of a custom resource. Mappers of Jackson 2 and 3 read and write it like the
 * property {@code spec} of a {@link dev.slipway.core.json.SpecJson} document, <strong>with secret
 * settings and environment variables in plain text</strong>.
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableClusterSpec.class, converter = SpecConverter.class)
@JsonPropertyOrder({
  "name",
  "namespaces",
  "quorum",
  "kafka",
  "mesh",
  "listeners",
  "security",
  "monitoring"
})
public abstract class ClusterSpec {
  /** The default name. */
  public static final String DEFAULT_NAME = "kafka";

  ClusterSpec() {}

  /**
   * The name of the cluster, a DNS label. The names of all created objects begin with it. If
   * unspecified, {@value #DEFAULT_NAME}.
   */
  @Value.Default
  @Format(TextFormat.CLUSTER_NAME) public String name() {
    return DEFAULT_NAME;
  }

  /** The quorum that stores the metadata: ZooKeeper servers or KRaft controllers. */
  public abstract MetadataQuorum quorum();

  /**
   * The state of a migration from ZooKeeper to KRaft, which deployments store. A deployment of a
   * specification with this attribute migrates until that phase. If unspecified, none.
   */
  public abstract Optional<MigrationSpec> migration();

  /** The brokers. */
  public abstract KafkaSpec kafka();

  /** The service mesh that carries the cluster's traffic. If unspecified, none. */
  public abstract Optional<MeshSpec> mesh();

  /**
   * The listeners besides {@code client}, for pods or for external clients. If unspecified, none.
   */
  public abstract List<ListenerSpec> listeners();

  /**
   * The encryption of the listeners, and the users with their permissions. If unspecified,
   * listeners use plaintext and everybody may do everything.
   */
  public abstract Optional<SecuritySpec> security();

  /** The metrics that are collected, and the programs that collect them. If unspecified, none. */
  public abstract Optional<MonitoringSpec> monitoring();

  /** The NetworkPolicies that restrict connections to the pods. If unspecified, none. */
  public abstract Optional<NetworkPolicySpec> networkPolicies();

  /**
   * The namespaces of the servers and brokers. If unspecified, one namespace with the cluster's
   * name.
   */
  @Value.Default
  public NamespacesSpec namespaces() {
    return NamespacesSpec.single(name());
  }

  /**
   * The service accounts of clients inside the mesh that may connect to the brokers. If
   * unspecified, none.
   */
  public abstract List<ServiceAccount> clients();

  /** The labels that are added to every Kubernetes object. If unspecified, none. */
  @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.LABEL_VALUE) public abstract Map<String, String> labels();

  /** The annotations that are added to every Kubernetes object. If unspecified, none. */
  @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.FREE_TEXT) public abstract Map<String, String> annotations();

  /**
   * The JSON Patches of Kubernetes objects, which are applied in their order. Embedded clusters
   * skip them. If unspecified, none.
   */
  public abstract List<PatchSpec> patches();

  /** The differences to the cluster or the files from which this specification was read. */
  public abstract Optional<OriginSpec> origin();

  @Value.Check
  ClusterSpec check() {
    Require.text("cluster name", name());
    return Normalizer.normalize(this, ImmutableClusterSpec.builder());
  }

  /** Reads a value for Jackson 3, which ignores the {@code JsonDeserialize} of Jackson 2. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  static ClusterSpec decode(Object tree) {
    return new SpecConverter().convert(tree);
  }

  @JsonValue
  final Object encode() {
    return SpecConverter.encode(this);
  }

  /** Returns a new builder of a cluster. */
  public static Builder builder() {
    return ImmutableClusterSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Elements of lists and entries of maps are added; they replace existing ones
   * with the same name or key. A patch replaces the existing patches of its object.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  /**
   * Returns a copy of this specification in other namespaces, with further labels and annotations.
   *
   * @param namespaces the namespaces that replace those of this specification
   * @param labels the labels to add; a label with the same key is replaced
   * @param annotations the annotations to add; an annotation with the same key is replaced
   */
  @CheckReturnValue
  public ClusterSpec movedTo(
      NamespacesSpec namespaces, Map<String, String> labels, Map<String, String> annotations) {
    Builder moved = toBuilder().namespaces(namespaces);
    labels.forEach(moved::label);
    annotations.forEach(moved::annotation);
    return moved.build();
  }

  /**
   * Returns a copy in which one topic is changed. Its other options stay. A topic that is missing
   * is added.
   *
   * @throws IllegalArgumentException if a value is wrong, or the change sets another name
   */
  @CheckReturnValue
  public ClusterSpec editTopic(String name, Consumer<? super TopicSpec.Builder> change) {
    return ElementEdits.editTopic(this, name, change);
  }

  /** Returns a copy without a topic, if it has one of this name. The topic stays in Kafka. */
  @CheckReturnValue
  public ClusterSpec withoutTopic(String name) {
    return ElementEdits.withoutTopic(this, name);
  }

  /**
   * Returns a copy in which one user is changed. Its other options and permissions stay, and no
   * permission is added twice. A user that is missing is added.
   *
   * @throws IllegalArgumentException if the cluster isn't secured, a value is wrong, or the change
   *     sets another name
   */
  @CheckReturnValue
  public ClusterSpec editUser(String name, Consumer<? super UserSpec.Builder> change) {
    return ElementEdits.editUser(this, name, change);
  }

  /**
   * Returns a copy without a user, if it has one of this name. Deploying the copy deletes the
   * user's permissions and its Secret. DENY ACLs that were added by hand stay.
   */
  @CheckReturnValue
  public ClusterSpec withoutUser(String name) {
    return ElementEdits.withoutUser(this, name);
  }

  /**
   * Returns a copy without the patches of an object. Deploying the copy restores the patched
   * fields.
   */
  @CheckReturnValue
  public ClusterSpec withoutPatch(String kind, String name) {
    return ElementEdits.withoutPatch(this, kind, name);
  }

  @Override
  public String toString() {
    return SpecPrinter.of("ClusterSpec")
        .value("name", name())
        .value("quorum", quorum())
        .optional("migration", migration())
        .value("kafka", kafka())
        .optional("mesh", mesh())
        .list("listeners", listeners())
        .optional("security", security())
        .optional("monitoring", monitoring())
        .optional("networkPolicies", networkPolicies())
        .unless(NamespacesSpec.single(name()), "namespaces", namespaces())
        .list("clients", clients())
        .map("labels", labels())
        .map("annotations", annotations())
        .list("patches", patches())
        .optional("origin", origin())
        .toString();
  }

  /** Builds {@link ClusterSpec}. */
  public interface Builder {
    /** Sets {@link ClusterSpec#name()}. */
    Builder name(String name);

    /** Sets {@link ClusterSpec#quorum()}. */
    Builder quorum(MetadataQuorum quorum);

    /** Sets {@link ClusterSpec#migration()}. */
    Builder migration(MigrationSpec migration);

    /** Sets {@link ClusterSpec#quorum()} to new ZooKeeper servers. */
    default Builder zookeeper(Consumer<? super ZooKeeperSpec.Builder> described) {
      ZooKeeperSpec.Builder zookeeper = ZooKeeperSpec.builder();
      described.accept(zookeeper);
      return quorum(zookeeper.build());
    }

    /** Sets {@link ClusterSpec#quorum()} to new KRaft controllers that aren't brokers. */
    default Builder kraft(Consumer<? super KraftSpec.Builder> described) {
      KraftSpec.Builder kraft = KraftSpec.builder();
      described.accept(kraft);
      return quorum(kraft.build());
    }

    /** Sets {@link ClusterSpec#kafka()}. */
    Builder kafka(KafkaSpec kafka);

    /** Sets {@link ClusterSpec#kafka()}. */
    default Builder kafka(Consumer<? super KafkaSpec.Builder> described) {
      KafkaSpec.Builder kafka = KafkaSpec.builder();
      described.accept(kafka);
      return kafka(kafka.build());
    }

    /** Sets {@link ClusterSpec#mesh()}. */
    Builder mesh(MeshSpec mesh);

    /** Adds an element to {@link ClusterSpec#listeners()}. */
    Builder listener(ListenerSpec listener);

    /** Sets {@link ClusterSpec#security()}. */
    Builder security(SecuritySpec security);

    /** Sets {@link ClusterSpec#security()}. */
    default Builder security(Consumer<? super SecuritySpec.Builder> described) {
      SecuritySpec.Builder security = SecuritySpec.builder();
      described.accept(security);
      return security(security.build());
    }

    /** Sets {@link ClusterSpec#monitoring()}. */
    Builder monitoring(MonitoringSpec monitoring);

    /** Sets {@link ClusterSpec#monitoring()}. */
    default Builder monitoring(Consumer<? super MonitoringSpec.Builder> described) {
      MonitoringSpec.Builder monitoring = MonitoringSpec.builder();
      described.accept(monitoring);
      return monitoring(monitoring.build());
    }

    /** Sets {@link ClusterSpec#networkPolicies()}. */
    Builder networkPolicies(NetworkPolicySpec policies);

    /** Sets {@link ClusterSpec#networkPolicies()}. */
    default Builder networkPolicies(Consumer<? super NetworkPolicySpec.Builder> described) {
      NetworkPolicySpec.Builder policies = NetworkPolicySpec.builder();
      described.accept(policies);
      return networkPolicies(policies.build());
    }

    /** Sets {@link ClusterSpec#namespaces()}. */
    Builder namespaces(NamespacesSpec namespaces);

    /** Adds an element to {@link ClusterSpec#clients()}. */
    Builder client(ServiceAccount client);

    /** Adds an entry to {@link ClusterSpec#labels()}. */
    Builder label(String key, String value);

    /** Adds an entry to {@link ClusterSpec#annotations()}. */
    Builder annotation(String key, String value);

    /** Adds an element to {@link ClusterSpec#patches()}. */
    Builder patch(PatchSpec patch);

    /** Adds an element to {@link ClusterSpec#patches()}. */
    default Builder patch(String kind, String name, PatchOperation... operations) {
      return patch(new PatchSpec(kind, name, List.of(operations)));
    }

    /** Sets {@link ClusterSpec#origin()}. */
    Builder origin(OriginSpec origin);

    /** Builds the value. */
    @CheckReturnValue
    ClusterSpec build();
  }
}

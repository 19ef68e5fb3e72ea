package dev.slipway.kubernetes.internal.change.detail;

import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/** The part of a cluster that a change concerns. */
public sealed interface ChangeSubject {
  /** Returns the name as it is printed. */
  String text();

  /** Returns the kind. Of many changes of one kind, a diff may print only the first ones. */
  String group();

  /** Returns the Kubernetes object; empty if the subject isn't a single one. */
  default Optional<ResourceRef> resource() {
    return Optional.empty();
  }

  /** Checks whether the subject consists of topics in Kafka. */
  default boolean isTopic() {
    return false;
  }

  static ChangeSubject of(HasMetadata object) {
    return new Resource(ResourceRef.of(object));
  }

  static ChangeSubject topic(String name) {
    return new InKafka(new Subject.Topic(name));
  }

  static ChangeSubject node(ClusterPlan plan, NodeRole role, String pod) {
    return new Node(
        ResourceRef.pod(plan.workload(role).orElseThrow().identity().namespace(), pod), role);
  }

  /** A subject that is one Kubernetes object. It is printed without its namespace by default. */
  sealed interface OfObject extends ChangeSubject {
    ResourceRef object();

    @Override
    default String text() {
      return object().kind() + " " + object().name();
    }

    @Override
    default String group() {
      return object().kind();
    }

    @Override
    default Optional<ResourceRef> resource() {
      return Optional.of(object());
    }
  }

  /** A Kubernetes object. */
  record Resource(ResourceRef object) implements OfObject {
    @Override
    public String text() {
      return object.toString();
    }
  }

  /** A Kubernetes object of a cluster that has only one namespace, which isn't printed. */
  record LocalResource(ResourceRef object) implements OfObject {}

  /** The pod of a broker, a controller or a ZooKeeper server. */
  record Node(ResourceRef object, NodeRole role) implements OfObject {}

  /** A topic, an ACL, a password, or the quotas of an entity. */
  record InKafka(Subject subject) implements ChangeSubject {
    @Override
    public String text() {
      if (subject instanceof Subject.Acl entry) {
        return "ACL of " + entry.acl().user();
      }
      return isTopic() ? "Topic " + subject.name() : subject.name();
    }

    @Override
    public String group() {
      return isTopic() ? "Topic" : subject instanceof Subject.Acl ? "ACL" : "User";
    }

    @Override
    public boolean isTopic() {
      return subject instanceof Subject.Topic;
    }
  }

  /** Any other subject, such as a listener of one broker. */
  record Named(String group, String text) implements ChangeSubject {}

  /** A part of a cluster that consists of several objects or topics. */
  enum Part implements ChangeSubject {
    NODES("all nodes"),
    BROKERS("all brokers"),
    MIGRATING_BROKERS("brokers with settings of the migration"),
    BROKER_CLAIMS("the claims of the brokers and their template"),
    CONTROLLERS("all controllers"),
    NEW_CONTROLLERS("controllers"),
    CONTROLLERS_AND_VOLUMES("controllers and their volumes"),
    ZOOKEEPER("ZooKeeper"),
    SECURITY("TLS, authentication and permissions"),
    FEATURES("metadata.version and other features"),
    THROTTLE("Replication throttle"),
    VOLUMES("Volumes"),
    LABELS("Labels and annotations"),
    MESH("Service mesh"),
    RACKS("Racks of Kubernetes nodes"),
    TOPICS_OF_CLIENTS("Topic created by any client");

    private final String text;

    Part(String text) {
      this.text = text;
    }

    @Override
    public String text() {
      return text;
    }

    @Override
    public String group() {
      return name();
    }

    @Override
    public boolean isTopic() {
      return this == TOPICS_OF_CLIENTS;
    }
  }
}

package dev.slipway.kubernetes.spi;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.manifest.ServerVersion;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.util.Map;
import java.util.TreeMap;

/**
 * The input of a renderer: the plan, the version of the API server, and the names, labels and
 * annotations of objects. Returned maps are sorted copies that callers may modify.
 *
 * @param plan the plan
 * @param version the version of the API server
 */
public record RenderContext(ClusterPlan plan, ServerVersion version) {
  private static final String KAFKA = NodeRole.BROKER.program();

  /** Returns the namespace of the nodes of one kind. */
  public String namespace(NodeRole role) {
    return workload(role).identity().namespace();
  }

  /** Returns the labels of an object that belongs to the nodes of one kind. */
  public Map<String, String> labels(NodeRole role) {
    Map<String, String> labels = labels(program(role), role.word(), plan.versionOf(workload(role)));
    labels.putAll(workload(role).spec().layout().selectorLabels());
    return labels;
  }

  private static String program(NodeRole role) {
    return role == NodeRole.ZOOKEEPER ? role.program() : KAFKA;
  }

  /** Returns the labels of an object that belongs to the cluster as a whole. */
  public Map<String, String> labels() {
    return labels(KAFKA, "cluster", plan.spec().kafka().version());
  }

  /** Returns the labels by which the pods of one kind are selected; they never change. */
  public Map<String, String> selector(NodeRole role) {
    Map<String, String> specified = NodeLayout.of(plan.spec(), role).selectorLabels();
    return specified.isEmpty() ? selector(role.word()) : new TreeMap<>(specified);
  }

  private Map<String, String> selector(String component) {
    Map<String, String> selector = new TreeMap<>();
    selector.put(Labels.CLUSTER, plan.name());
    selector.put(Labels.COMPONENT, component);
    return selector;
  }

  /** Returns the annotations that every object has. */
  public Map<String, String> annotations() {
    return new TreeMap<>(plan.spec().annotations());
  }

  /** Returns the name, namespace, labels and annotations of an object of the nodes of one kind. */
  public ObjectMeta metadata(NodeRole role, String name) {
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(namespace(role))
        .withLabels(labels(role))
        .withAnnotations(annotations())
        .build();
  }

  /**
   * Returns the metadata of a route to a listener. A deployment waits until such an object is
   * {@linkplain ExposureRenderer#whyNotAccepted accepted}.
   */
  public ObjectMeta routeMetadata(ListenerPlan listener, String name) {
    return new ObjectMetaBuilder(metadata(NodeRole.BROKER, name))
        .addToLabels(InternalLabels.ROUTE_OF, listener.name())
        .build();
  }

  /** Returns the name of the workload of a member of the cluster. */
  public String name(Party.Member member) {
    return member instanceof Party.Nodes nodes
        ? workload(nodes.role()).name()
        : companion(member).name();
  }

  /**
   * Returns the labels by which the pods of a member of the cluster are selected; they never
   * change.
   */
  public Map<String, String> selector(Party.Member member) {
    return member instanceof Party.Nodes nodes
        ? selector(nodes.role())
        : selector(((Party.Companion) member).role().word());
  }

  /**
   * Returns the name, namespace, labels and annotations of an object that belongs to a member of
   * the cluster.
   */
  public ObjectMeta metadata(Party.Member member, String name) {
    if (member instanceof Party.Nodes nodes) {
      return metadata(nodes.role(), name);
    }
    CompanionPlan companion = companion(member);
    String word = companion.role().word();
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(member.identity().namespace())
        .withLabels(labels(word, word, companion.version()))
        .withAnnotations(annotations())
        .build();
  }

  private CompanionPlan companion(Party.Member member) {
    return plan.companions().stream()
        .filter(companion -> companion.party().equals(member))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "A plug-in refers to the workload "
                    + member
                    + ", which the plan of this Kafka cluster doesn't have.\n  fix: pass a member of plan() to RenderContext"));
  }

  /**
   * Returns the labels by which Slipway finds the Services that it created in namespaces of
   * clients.
   */
  public Map<String, String> aliasSelector() {
    Map<String, String> selector = new TreeMap<>();
    selector.put(InternalLabels.ALIAS_OF, plan.name());
    selector.put(InternalLabels.ALIAS_HOME, namespace(NodeRole.BROKER));
    return selector;
  }

  /**
   * Returns the name, namespace, labels and annotations of a Service that gives brokers a DNS name
   * in a namespace of clients.
   *
   * @param namespace the {@linkplain dev.slipway.core.model.ExposureNeeds#clientNamespace()
   *     namespace of clients} of an exposure
   */
  public ObjectMeta aliasMetadata(String namespace, String name) {
    Map<String, String> labels = labels(NodeRole.BROKER);
    labels.remove(Labels.CLUSTER);
    labels.putAll(aliasSelector());
    return new ObjectMetaBuilder()
        .withName(name)
        .withNamespace(namespace)
        .withLabels(labels)
        .withAnnotations(annotations())
        .build();
  }

  /**
   * Returns the labels of an object. The user's labels override descriptive labels, but never those
   * by which objects are selected.
   */
  private Map<String, String> labels(String program, String component, String programVersion) {
    Map<String, String> labels = new TreeMap<>();
    labels.put(Labels.NAME, program);
    labels.put(InternalLabels.PART_OF, plan.name());
    labels.put(InternalLabels.VERSION, programVersion);
    labels.putAll(plan.spec().labels());
    labels.put(InternalLabels.INSTANCE, plan.name());
    labels.put(Labels.COMPONENT, component);
    labels.put(InternalLabels.MANAGED_BY, InternalLabels.SLIPWAY);
    labels.put(Labels.CLUSTER, plan.name());
    return labels;
  }

  private WorkloadPlan workload(NodeRole role) {
    return plan.workload(role)
        .orElseThrow(
            () -> new IllegalArgumentException("The cluster has no " + role.word() + " nodes."));
  }
}

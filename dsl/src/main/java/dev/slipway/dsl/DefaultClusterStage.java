package dev.slipway.dsl;

import dev.slipway.core.internal.copy.MigrationCopies;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.model.MetadataQuorum;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.core.model.PatchOperation;
import dev.slipway.core.model.PatchSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.Target;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The implementation of all stages that can be built. It keeps the calls in their order and the
 * specification that they result in.
 */
final class DefaultClusterStage implements VariedSentence {
  private final Supplier<ClusterSpec.Builder> beginning;
  private final List<Call> calls;
  private final ClusterSpec spec;

  private DefaultClusterStage(Supplier<ClusterSpec.Builder> beginning, List<Call> calls) {
    ClusterSpec.Builder builder = beginning.get();
    calls.forEach(call -> call.effect().accept(builder));
    this.beginning = beginning;
    this.calls = calls;
    this.spec = builder.build();
  }

  static MeshlessSentence of(String name, MetadataQuorum quorum, KafkaSpec kafka) {
    return new DefaultClusterStage(
        ClusterSpec::builder,
        List.of(
            Call.once("name", name, builder -> builder.name(name)),
            Call.once("quorum", quorum, builder -> builder.quorum(quorum)),
            Call.once("kafka", kafka, builder -> builder.kafka(kafka))));
  }

  static VariedSentence of(ClusterSpec spec) {
    return new DefaultClusterStage(spec::toBuilder, List.of());
  }

  @Override
  public VariedSentence named(String name) {
    return with(Call.once("name", name, builder -> builder.name(name)));
  }

  @Override
  public VariedSentence zookeeper(Consumer<? super ZooKeeperSpec.Builder> described) {
    ZooKeeperSpec.Builder varied =
        spec.quorum() instanceof ZooKeeperSpec there ? there.toBuilder() : ZooKeeperSpec.builder();
    described.accept(varied);
    ZooKeeperSpec zookeeper = varied.build();
    return with(Call.once("quorum", zookeeper, builder -> builder.quorum(zookeeper)));
  }

  @Override
  public VariedSentence kraft(Consumer<? super KraftSpec.Builder> described) {
    KraftSpec.Builder varied =
        Migrations.controllersOf(spec).map(KraftSpec::toBuilder).orElseGet(KraftSpec::builder);
    described.accept(varied);
    KraftSpec kraft = varied.build();
    DefaultClusterStage next = with(Call.once("quorum", kraft, builder -> builder.quorum(kraft)));
    return new DefaultClusterStage(
        () -> MigrationCopies.withKraft(beginning.get().build(), kraft).toBuilder(), next.calls);
  }

  @Override
  public VariedSentence kafka(Consumer<? super KafkaSpec.Builder> described) {
    KafkaSpec.Builder varied = spec.kafka().toBuilder();
    described.accept(varied);
    KafkaSpec kafka = varied.build();
    return with(Call.once("kafka", kafka, builder -> builder.kafka(kafka)));
  }

  @Override
  public Sentence mesh(MeshSpec mesh) {
    return with(Call.once("mesh", mesh, builder -> builder.mesh(mesh)));
  }

  @Override
  public MeshlessSentence expose(ExposureSpec exposure) {
    return listener(listener -> listener.exposure(exposure));
  }

  @Override
  public MeshlessSentence expose(String listenerName, ExposureSpec exposure) {
    return listener(listener -> listener.name(listenerName).exposure(exposure));
  }

  @Override
  public MeshlessSentence listener(Consumer<? super ListenerSpec.Builder> described) {
    ListenerSpec.Builder listening = ListenerSpec.builder();
    described.accept(listening);
    ListenerSpec listener = listening.build();
    return with(Call.again("listener", listener, builder -> builder.listener(listener)));
  }

  @Override
  public MeshlessSentence allow(ServiceAccount... clients) {
    return with(Stream.of(clients).map(DefaultClusterStage::client).toArray(Call[]::new));
  }

  @Override
  public MeshlessSentence secured() {
    return secured(security -> {});
  }

  @Override
  public MeshlessSentence secured(Consumer<? super SecuritySpec.Builder> described) {
    SecuritySpec.Builder varied =
        spec
            .security()
            .map(security -> security.toBuilder().allowAnonymous(false))
            .orElseGet(SecuritySpec::builder)
            .build()
            .toBuilder();
    described.accept(varied);
    SecuritySpec security = varied.build();
    return with(Call.once("security", security, builder -> builder.security(security)));
  }

  @Override
  public MeshlessSentence monitoring(Consumer<? super MonitoringSpec.Builder> described) {
    MonitoringSpec.Builder varied =
        spec.monitoring().map(MonitoringSpec::toBuilder).orElseGet(MonitoringSpec::builder);
    described.accept(varied);
    MonitoringSpec monitoring = varied.build();
    return with(Call.once("monitoring", monitoring, builder -> builder.monitoring(monitoring)));
  }

  @Override
  public MeshlessSentence networkPolicies() {
    return networkPolicies(policies -> {});
  }

  @Override
  public MeshlessSentence networkPolicies(Consumer<? super NetworkPolicySpec.Builder> described) {
    NetworkPolicySpec.Builder varied =
        spec.networkPolicies()
            .map(NetworkPolicySpec::toBuilder)
            .orElseGet(NetworkPolicySpec::builder);
    described.accept(varied);
    NetworkPolicySpec policies = varied.build();
    return with(
        Call.once("networkPolicies", policies, builder -> builder.networkPolicies(policies)));
  }

  @Override
  public MeshlessSentence inNamespace(String namespace) {
    return in(NamespacesSpec.single(namespace));
  }

  @Override
  public MeshlessSentence inNamespaces(String zookeeper, String kafka) {
    return in(NamespacesSpec.of(zookeeper, kafka));
  }

  @Override
  public MeshlessSentence inExistingNamespace(String namespace) {
    return in(NamespacesSpec.existing(namespace, namespace));
  }

  @Override
  public MeshlessSentence inExistingNamespaces(String zookeeper, String kafka) {
    return in(NamespacesSpec.existing(zookeeper, kafka));
  }

  @Override
  public MeshlessSentence label(String key, String value) {
    return with(Call.once("label " + key, value, builder -> builder.label(key, value)));
  }

  @Override
  public MeshlessSentence annotation(String key, String value) {
    return with(Call.once("annotation " + key, value, builder -> builder.annotation(key, value)));
  }

  @Override
  public MeshlessSentence patch(String kind, String name, PatchOperation... operations) {
    PatchSpec patch = new PatchSpec(kind, name, List.of(operations));
    return with(Call.again("patch", patch, builder -> builder.patch(patch)));
  }

  @Override
  public ClusterSpec build() {
    return spec;
  }

  @Override
  public <D extends Deployment> D deployTo(Target<D> target) {
    return target.deploy(spec);
  }

  /** Returns the specification as text. */
  @Override
  public String toString() {
    return spec.toString();
  }

  private MeshlessSentence in(NamespacesSpec namespaces) {
    return with(Call.once("namespaces", namespaces, builder -> builder.namespaces(namespaces)));
  }

  private static Call client(ServiceAccount client) {
    return Call.again("client", client, builder -> builder.client(client));
  }

  private DefaultClusterStage with(Call... more) {
    for (Call call : more) {
      calls.forEach(call::refuseAfter);
    }
    return new DefaultClusterStage(
        beginning, Stream.concat(calls.stream(), Stream.of(more)).toList());
  }

  /**
   * One call on a stage.
   *
   * @param what the name of the part that is set, such as {@code mesh}
   * @param value the new value, for messages
   * @param single whether this part can be set only once
   * @param effect applies the call to a builder
   */
  private record Call(
      String what, Object value, boolean single, Consumer<ClusterSpec.Builder> effect) {
    static Call once(String what, Object value, Consumer<ClusterSpec.Builder> effect) {
      return new Call(what, value, true, effect);
    }

    static Call again(String what, Object value, Consumer<ClusterSpec.Builder> effect) {
      return new Call(what, value, false, effect);
    }

    void refuseAfter(Call earlier) {
      if (single && what.equals(earlier.what)) {
        throw new IllegalStateException(
            what
                + " is set twice, first to "
                + earlier.value
                + " and then to "
                + value
                + ".\n  fix: remove one of the two calls");
      }
    }
  }
}

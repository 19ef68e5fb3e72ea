package dev.slipway.dsl;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.core.model.PatchOperation;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.ServiceAccount;
import java.util.function.Consumer;

/** A complete cluster description without a service mesh, which can still be added. */
@CheckReturnValue
public interface MeshlessSentence extends Sentence {
  /**
   * Sends the traffic inside the cluster through this service mesh. If unspecified, no mesh is
   * used. The documentation of each mesh describes its cost.
   */
  Sentence mesh(MeshSpec mesh);

  @Override
  MeshlessSentence expose(ExposureSpec exposure);

  @Override
  MeshlessSentence expose(String listenerName, ExposureSpec exposure);

  @Override
  MeshlessSentence listener(Consumer<? super ListenerSpec.Builder> described);

  @Override
  default MeshlessSentence listener(String name, int port) {
    return (MeshlessSentence) Sentence.super.listener(name, port);
  }

  @Override
  default MeshlessSentence encrypted() {
    return (MeshlessSentence) Sentence.super.encrypted();
  }

  @Override
  default MeshlessSentence encrypted(Consumer<? super SecuritySpec.Builder> described) {
    return (MeshlessSentence) Sentence.super.encrypted(described);
  }

  @Override
  MeshlessSentence allow(ServiceAccount... clients);

  @Override
  MeshlessSentence secured();

  @Override
  MeshlessSentence secured(Consumer<? super SecuritySpec.Builder> described);

  @Override
  MeshlessSentence monitoring(Consumer<? super MonitoringSpec.Builder> described);

  @Override
  MeshlessSentence networkPolicies();

  @Override
  MeshlessSentence networkPolicies(Consumer<? super NetworkPolicySpec.Builder> described);

  @Override
  MeshlessSentence inNamespace(String namespace);

  @Override
  MeshlessSentence inNamespaces(String zookeeper, String kafka);

  @Override
  MeshlessSentence inExistingNamespace(String namespace);

  @Override
  MeshlessSentence inExistingNamespaces(String zookeeper, String kafka);

  @Override
  MeshlessSentence label(String key, String value);

  @Override
  MeshlessSentence annotation(String key, String value);

  @Override
  MeshlessSentence patch(String kind, String name, PatchOperation... operations);
}

package dev.slipway.exposure.internal.kind;

import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.exposure.internal.NodePortRenderer;
import java.util.Optional;

/** Registers the JSON name and the renderer of {@link NodePortPerBroker}. */
public final class NodePortPerBrokerKind extends ExposureKind {
  /** Creates a provider; called by {@link java.util.ServiceLoader}. */
  public NodePortPerBrokerKind() {
    super(NodePortPerBroker.KIND, NodePortPerBroker.class);
  }

  @Override
  public Optional<Object> exposureRenderer() {
    return Optional.of(new NodePortRenderer());
  }
}

package consumer;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.strimzi.StrimziApi;
import dev.slipway.strimzi.StrimziResources;
import dev.slipway.verify.existing.Twin;
import org.junit.jupiter.api.Test;

class StrimziTest {
  @Test
  void readsWhatItRenders() {
    ClusterSpec spec = cluster("orders").kraft(3).kafka(5).expose(nodePortPerBroker()).build();

    String yaml = StrimziResources.manifests(spec, StrimziApi.V1).toYaml();

    assertEquals(3, Twin.of(StrimziResources.parse(yaml).spec()).spec().kafka().brokers());
  }
}

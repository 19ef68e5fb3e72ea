package dev.slipway.kubernetes.internal.call.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ExposedPortAddressesTest {
  @Test
  void returnsAddressOfProxyInsteadOfService() throws IOException {
    ExposureNeeds needs =
        new ExposureNeeds.PortRouting(new HostSource.OneForAll("proxy.example.com"), 9400);
    EntrancePlan port =
        new EntrancePlan(
            "outside",
            new Party.Nodes(NodeRole.ZOOKEEPER, new ServiceAccount("zookeeper", "orders")),
            new Proxied("proxied", needs),
            needs,
            List.of(
                new EntrancePlan.Gate(
                    "zookeeper-0",
                    Optional.of("zookeeper-0-outside"),
                    2181,
                    OptionalInt.of(9400))));
    Config unused = new ConfigBuilder(Config.empty()).withMasterUrl("http://127.0.0.1:1").build();

    try (KubernetesClient client = new KubernetesClientBuilder().withConfig(unused).build()) {
      assertThat(new ExposedPortAddresses(client, port, "cluster.local", 0).read())
          .containsExactly(new Endpoint("proxy.example.com", 9400));
    }
  }

  private record Proxied(String kind, ExposureNeeds needs) implements ExposureSpec {}
}

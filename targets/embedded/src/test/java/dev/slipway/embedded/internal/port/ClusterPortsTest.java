package dev.slipway.embedded.internal.port;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.NodeAddressType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Tests that random and fixed ports of the same cluster don't conflict. */
class ClusterPortsTest {
  private static final int FIXED_PORT = 40_000;

  @Test
  void excludesFixedPortsFromRandomPorts() {
    SequentialPortHolder holder = new SequentialPortHolder();
    try (PortReservations ports = new PortReservations(holder)) {
      ClusterPorts cluster = new ClusterPorts(spec(), ports);

      List<Integer> chosen = cluster.choose();
      cluster.reserveNamed();

      assertThat(chosen)
          .isNotEmpty()
          .doesNotContain(FIXED_PORT, FIXED_PORT + 1)
          .doesNotHaveDuplicates();
      assertThat(holder.ports).contains(FIXED_PORT, FIXED_PORT + 1).doesNotHaveDuplicates();
    }
  }

  private static ClusterSpec spec() {
    return ClusterSpec.builder()
        .zookeeper(zookeeper -> zookeeper.servers(1))
        .kafka(kafka -> kafka.brokers(2))
        .listener(ListenerSpec.of(new FixedNodePorts()))
        .build();
  }

  /** Reserves consecutive ports, beginning just below the fixed ones. */
  private static final class SequentialPortHolder implements PortReservations.Holding {
    private final List<Integer> ports = new ArrayList<>();
    private int next = FIXED_PORT - 2;

    @Override
    public PortReservations.HeldPort any() {
      return hold(next++);
    }

    @Override
    public PortReservations.HeldPort exactly(int port) throws IOException {
      if (ports.contains(port)) {
        throw new PortTakenException(port, "somebody", new IOException("in use"));
      }
      return hold(port);
    }

    private PortReservations.HeldPort hold(int port) {
      ports.add(port);
      return new PortReservations.HeldPort(port, () -> {});
    }
  }

  private record FixedNodePorts() implements ExposureSpec {
    @Override
    public String kind() {
      return "from-named";
    }

    @Override
    public ExposureNeeds needs() {
      return new ExposureNeeds.PortOnEveryMachine(
          OptionalInt.of(FIXED_PORT), new HostSource.OfNodes(NodeAddressType.INTERNAL_IP));
    }
  }
}

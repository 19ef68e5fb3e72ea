package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.OtherJvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** A user's program that launches a cluster, for tests that end it in different ways. */
final class Program {

  /** The states of the program after it has printed the addresses of the brokers. */
  enum State {
    /** The cluster runs, and the program waits. */
    UP,
    /** The cluster runs with one paused node, and the program waits. */
    PAUSED,
    /** The cluster runs, and the main method returns without closing it. */
    ENDING,
    /** The cluster runs, and the program exits without closing it. */
    EXITING,
    /** The cluster is closed. */
    CLOSED
  }

  private Program() {}

  /** Starts the program with a folder for temporary files. */
  static OtherJvm start(Path temp, Object... arguments) throws IOException {
    return OtherJvm.of(Program.class, List.of("-Djava.io.tmpdir=" + temp), arguments);
  }

  static ClusterSpec spec(int base) {
    return cluster("program")
        // A killed broker's session expires after four seconds instead of six.
        .zookeeper(zookeeper -> zookeeper.servers(1).setting("tickTime", "1000"))
        .kafka(
            kafka -> kafka.brokers(1).setting("zookeeper.session.timeout.ms", "4000").topic("kept"))
        .expose(nodePortPerBroker().from(base))
        .build();
  }

  /**
   * Launches a cluster.
   *
   * @param args the layout, the state, the port of the broker, and optionally the data folder. The
   *     default is a temporary one.
   */
  public static void main(String[] args) throws Exception {
    EmbeddedTarget target = Layout.valueOf(args[0]).target();
    State state = State.valueOf(args[1]);
    if (args.length > 3) {
      target = target.dataIn(Path.of(args[3]));
    }
    EmbeddedDeployment kafka = target.deploy(spec(Integer.parseInt(args[2])));
    if (state == State.PAUSED) {
      kafka.broker(0).pause();
    }
    if (state == State.CLOSED) {
      kafka.close();
    }
    System.out.println(kafka.bootstrapServers() + "," + kafka.zookeeperConnect());
    if (state == State.EXITING) {
      System.exit(7);
    }
    if (state == State.UP || state == State.PAUSED) {
      new CountDownLatch(1).await();
    }
  }
}

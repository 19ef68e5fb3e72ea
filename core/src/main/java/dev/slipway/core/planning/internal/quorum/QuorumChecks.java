package dev.slipway.core.planning.internal.quorum;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.planning.internal.input.ConnectString;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.regex.Pattern;

/** Checks the size of a quorum, the cluster id, and the connect string of ZooKeeper. */
public final class QuorumChecks {
  /** The largest quorum that gets no warning. */
  static final int MANY = 7;

  /**
   * The form of a UUID in Kafka: 16 bytes in Base64, so the last character has only four
   * significant bits.
   */
  private static final Pattern CLUSTER_ID = Pattern.compile("[A-Za-z0-9_-]{21}[AQgw]");

  /** Ids that Kafka 3.9 stores. It writes other characters in UTF-8, but reads them as Latin-1. */
  private static final Pattern ANY_CLUSTER_ID = Pattern.compile("[ -~]{1,255}");

  private QuorumChecks() {}

  /** Checks the number and the placement of ZooKeeper servers. */
  public static void servers(NodeSpec nodes, ProblemList problems) {
    String place = "zookeeper.servers";
    if (nodes.count() > ZooKeeperSpec.MOST_SERVERS) {
      String most = ZooKeeperSpec.MOST_SERVERS + ", the largest id of a server";
      tooMany(place, nodes.count(), most, "use 3 or 5", problems);
    } else {
      members(place, "servers", nodes, problems);
    }
  }

  /**
   * Checks the number and the placement of KRaft controllers.
   *
   * @param place the location of their number in the specification
   */
  public static void controllers(String place, NodeSpec nodes, ProblemList problems) {
    if (nodes.count() > KraftSpec.MOST_CONTROLLERS) {
      String most = KraftSpec.MOST_CONTROLLERS + " controllers, far more than any cluster needs";
      tooMany(place, nodes.count(), most, "use kraft(3) or kraft(5)", problems);
    } else {
      members(place, "controllers", nodes, problems);
    }
  }

  private static void tooMany(
      String place, int count, String most, String fix, ProblemList problems) {
    problems.error(ProblemCode.SERVERS_TOO_MANY, place, count, "<= " + most, fix);
  }

  private static void members(String place, String members, NodeSpec nodes, ProblemList problems) {
    int count = nodes.count();
    if (count % 2 == 0) {
      problems.warning(
          ProblemCode.SERVERS_EVEN,
          place,
          count,
          "an odd number: "
              + count
              + " "
              + members
              + " survive the loss of "
              + (count - 1) / 2
              + ", as "
              + (count - 1)
              + " would",
          "use " + (count + 1) + (count > 2 ? " or " + (count - 1) : ""));
    }
    if (count > MANY) {
      problems.warning(
          ProblemCode.SERVERS_MANY,
          place,
          count,
          "<= " + MANY + ": every write waits for more than half of them",
          "use 3 or 5");
    }
    // A quorum that survives the loss of a member should also survive that of a Kubernetes node.
    if (count > 2 && nodes.placement().antiAffinity() == AntiAffinity.NONE) {
      problems.warning(
          ProblemCode.QUORUM_SHARES_NODE,
          place.replaceFirst("\\..*", ".placement.antiAffinity"),
          AntiAffinity.NONE,
          "separate Kubernetes nodes if there are enough: the loss of one may stop all "
              + count
              + " members of the quorum",
          "leave it out: members then share a Kubernetes node only if there are too few");
    }
  }

  /** Checks the form of a cluster id, with which the data folders of nodes are formatted. */
  static void clusterId(String id, String version, ProblemList problems) {
    boolean takesText =
        BrokerProtocol.of(version)
            .filter(own -> own.compareTo(new BrokerProtocol(3, 9)) < 0)
            .isEmpty();
    if (!(takesText ? ANY_CLUSTER_ID : CLUSTER_ID).matcher(id).matches()) {
      problems.error(
          ProblemCode.CLUSTER_ID_INVALID,
          "facts.clusterId",
          id,
          (takesText ? "1 to 255 printable ASCII characters" : "16 bytes in URL-safe Base64")
              + ", the same in every plan of this cluster",
          "set KubernetesFacts.clusterId(...) to the output of kafka-storage.sh random-uuid");
    }
  }

  static void connect(String connect, ProblemList problems) {
    if (connect.indexOf('/') >= 0) {
      problems.error(
          ProblemCode.CONNECT_STRING_INVALID,
          "zookeeper.connect",
          connect,
          "host:port of each server, without a chroot",
          "set the chroot as the second argument of existing(...)");
      return;
    }
    ConnectString.parse(
        connect,
        new ConnectString.Wrong() {
          @Override
          public void part(String part) {
            problems.error(
                ProblemCode.CONNECT_STRING_INVALID,
                "zookeeper.connect",
                part,
                "host:port, such as zk-0.zk:2181",
                "use host:port for every server, separated by single commas");
          }

          @Override
          public void twice(String part) {
            problems.error(
                ProblemCode.CONNECT_STRING_INVALID,
                "zookeeper.connect",
                part,
                "every server once",
                "remove the duplicate");
          }
        });
  }
}

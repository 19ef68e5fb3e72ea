package dev.slipway.core.planning.internal.quorum;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.text.PrintableText;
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
  public static void checkServers(NodeSpec nodes, ProblemList problems) {
    String place = "zookeeper.servers";
    if (nodes.count() > ZooKeeperSpec.MOST_SERVERS) {
      String max = ZooKeeperSpec.MOST_SERVERS + ", the largest id of a server";
      reportTooMany(place, nodes.count(), max, "use 3 or 5", problems);
    } else {
      checkMembers(place, "servers", nodes, problems);
    }
  }

  /**
   * Checks the number and the placement of KRaft controllers.
   *
   * @param place the location of their number in the specification
   */
  public static void checkControllers(String place, NodeSpec nodes, ProblemList problems) {
    if (nodes.count() > KraftSpec.MOST_CONTROLLERS) {
      String max = KraftSpec.MOST_CONTROLLERS + " controllers, far more than any cluster needs";
      reportTooMany(
          place,
          nodes.count(),
          max,
          "use " + Option.KRAFT.with(3) + " or " + Option.KRAFT.with(5),
          problems);
    } else {
      checkMembers(place, "controllers", nodes, problems);
    }
  }

  private static void reportTooMany(
      String place, int count, String max, String fix, ProblemList problems) {
    problems.error(ProblemCode.SERVERS_TOO_MANY, place, count, "<= " + max, fix);
  }

  private static void checkMembers(
      String place, String members, NodeSpec nodes, ProblemList problems) {
    int count = nodes.count();
    if (count % 2 == 0) {
      problems.warning(
          ProblemCode.SERVERS_EVEN,
          place,
          count,
          "A quorum of "
              + count
              + " "
              + members
              + " tolerates no more failures than a quorum of "
              + (count - 1)
              + ".",
          "use " + (count + 1) + (count > 2 ? " or " + (count - 1) : ""));
    }
    if (count > MANY) {
      problems.warning(
          ProblemCode.SERVERS_MANY,
          place,
          count,
          "A quorum of "
              + count
              + " "
              + members
              + " is slow, since every write waits for more than half of them.",
          "use 3 or 5");
    }
    // A quorum that survives the loss of a member should also survive that of a Kubernetes node.
    if (count > 2 && nodes.placement().antiAffinity() == AntiAffinity.NONE) {
      problems.warning(
          ProblemCode.QUORUM_SHARES_NODE,
          place.replaceFirst("\\..*", ".placement.antiAffinity"),
          AntiAffinity.NONE,
          "With NONE, all "
              + count
              + " "
              + members
              + " may run on one Kubernetes node, whose loss stops the quorum.",
          "remove "
              + Option.ANTI_AFFINITY
              + ", so that the "
              + members
              + " share a Kubernetes node only if there are too few nodes");
    }
  }

  /** Checks the form of a cluster id, with which the data folders of nodes are formatted. */
  static void checkClusterId(String id, String version, ProblemList problems) {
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
          "set "
              + Operation.CLUSTER_ID
              + " to the id of the existing cluster, or"
              + " for a new cluster to the output of kafka-storage.sh random-uuid");
    }
  }

  static void checkConnectString(String connect, ProblemList problems) {
    if (connect.indexOf('/') >= 0) {
      problems.error(
          ProblemCode.CONNECT_STRING_INVALID,
          "zookeeper.connect",
          connect,
          "host:port of each server, without a chroot",
          "set the chroot as the second argument of " + Option.EXISTING);
      return;
    }
    ConnectString.parse(
        connect,
        new ConnectString.Wrong() {
          @Override
          public void reportInvalid(String part) {
            problems.error(
                ProblemCode.CONNECT_STRING_INVALID,
                "zookeeper.connect",
                part,
                "host:port, such as zk-0.zk:2181",
                "use host:port for every server, separated by single commas");
          }

          @Override
          public void reportDuplicate(String part) {
            problems.error(
                ProblemCode.CONNECT_STRING_INVALID,
                "zookeeper.connect",
                part,
                "The server " + PrintableText.of(part.strip()) + " is listed twice.",
                "remove the duplicate");
          }
        });
  }
}

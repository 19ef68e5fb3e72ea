package dev.slipway.junit5.internal.sharing;

import dev.slipway.core.target.Deployment;

/**
 * Decides whether the topics of a finished test are deleted. A broker on Windows stops when a topic
 * is deleted, since it renames a folder with open files.
 *
 * @see <a href="https://issues.apache.org/jira/browse/KAFKA-1194">KAFKA-1194</a>
 */
public final class TopicDeletion {
  private TopicDeletion() {}

  /** Checks whether the brokers of a cluster survive the deletion of a topic. */
  public static boolean isSafeIn(Deployment cluster) {
    return isSafe(System.getProperty("os.name", ""), cluster.plan().target());
  }

  static boolean isSafe(String system, String target) {
    return !(system.startsWith("Windows") && target.equals("embedded"));
  }
}

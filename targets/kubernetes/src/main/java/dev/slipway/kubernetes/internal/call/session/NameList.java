package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.plan.NodeRole;
import java.util.Collection;
import java.util.List;

/** Lists the names or ids of a cluster's parts in a message. */
public final class NameList {
  private static final int MAX_NAMES = 30;

  private NameList() {}

  public static String of(Collection<?> names) {
    return ShortList.of(List.copyOf(names), MAX_NAMES);
  }

  /** Returns {@code broker 3} or {@code brokers 3, 4}. */
  public static String of(String noun, Collection<?> names) {
    return noun + (names.size() == 1 ? " " : "s ") + of(names);
  }

  public static String noun(NodeRole role) {
    return role == NodeRole.ZOOKEEPER ? "ZooKeeper server" : role.word();
  }
}

package dev.slipway.node.internal.admin;

import dev.slipway.verify.internal.request.KafkaRequests;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;

/**
 * Lists the groups of a cluster, including those of Kafka Streams (KIP-1071) and Kafka Connect. The
 * method for them exists since Kafka 4, so it is called by reflection. Clients of Kafka 3.9 list
 * consumer groups only.
 */
final class GroupLister {
  /** The types that Kafka 3.9 does not have. */
  static final String SHARE = "Share";

  static final String STREAMS = "Streams";

  private GroupLister() {}

  /** Returns the ids of all groups with their types, as {@link GroupType} prints them. */
  static Map<String, String> list(KafkaRequests kafka) throws Exception {
    Method all;
    try {
      all = Admin.class.getMethod("listGroups");
    } catch (NoSuchMethodException before4) {
      all = Admin.class.getMethod("listConsumerGroups");
    }
    return groups(kafka, all.getReturnType().getMethod("all").invoke(all.invoke(kafka.admin())));
  }

  private static Map<String, String> groups(KafkaRequests kafka, Object future) throws Exception {
    Map<String, String> groups = new TreeMap<>();
    for (Object group : (Collection<?>) kafka.await((KafkaFuture<?>) future)) {
      Class<?> listing = group.getClass();
      Optional<?> type = type(group);
      groups.put(
          (String) listing.getMethod("groupId").invoke(group),
          type.map(Object::toString).orElse(""));
    }
    return groups;
  }

  private static Optional<?> type(Object group) throws ReflectiveOperationException {
    try {
      return (Optional<?>) group.getClass().getMethod("type").invoke(group);
    } catch (NoSuchMethodException before38) {
      return Optional.empty();
    }
  }
}

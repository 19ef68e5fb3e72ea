package dev.slipway.it.simulation;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;

/**
 * A part of a request, as the API server or the model of Kafka receives it.
 *
 * @param request the HTTP method, or the method of the admin client
 * @param resource the plural of a kind in Kubernetes, or {@code topic}, {@code broker}, {@code
 *     user} or {@code cluster}
 * @param name the name of the object; empty if the request creates it, or concerns all brokers
 * @param detail the field manager, or the setting
 * @param deletesSetting whether the setting or the password is deleted
 */
record Write(String request, String resource, String name, String detail, boolean deletesSetting) {

  Write(String request, String resource, String name, String detail) {
    this(request, resource, name, detail, false);
  }

  /** Returns the parts of a call of the admin client. */
  static List<Write> inKafka(String method, Object first) {
    Stream<?> items =
        first instanceof Map<?, ?> map
            ? map.entrySet().stream()
            : first instanceof TopicCollection.TopicNameCollection topics
                ? topics.topicNames().stream()
                : first instanceof Collection<?> all ? all.stream() : Stream.of(first);
    return items.flatMap(item -> parts(method, item)).distinct().toList();
  }

  private static Stream<Write> parts(String method, Object item) {
    Object key = item instanceof Map.Entry<?, ?> entry ? entry.getKey() : item;
    if (key instanceof ConfigResource config) {
      String resource = config.type() == ConfigResource.Type.TOPIC ? "topic" : "broker";
      return ((Collection<?>) ((Map.Entry<?, ?>) item).getValue())
          .stream()
              .map(AlterConfigOp.class::cast)
              .map(change ->
                  new Write(
                      method,
                      resource,
                      config.name(),
                      change.configEntry().name(),
                      change.opType() == AlterConfigOp.OpType.DELETE));
    }
    return Stream.of(
        switch (method) {
          case "createTopics" -> new Write(method, "topic", ((NewTopic) key).name(), "");
          case "deleteTopics" -> new Write(method, "topic", (String) key, "");
          case "createPartitions" -> new Write(method, "topic", (String) key, "partitions");
          case "alterPartitionReassignments" ->
              new Write(method, "topic", ((TopicPartition) key).topic(), "replicas");
          case "createAcls" -> ofUser(method, ((AclBinding) key).entry().principal());
          case "deleteAcls" -> ofUser(method, ((AclBindingFilter) key).entryFilter().principal());
          case "alterUserScramCredentials" ->
              new Write(
                  method,
                  "user",
                  ((UserScramCredentialAlteration) key).user(),
                  "",
                  key instanceof UserScramCredentialDeletion);
          case "alterClientQuotas" ->
              ofUser(
                  method,
                  ((ClientQuotaAlteration) key).entity().entries().getOrDefault("user", ""));
          default -> new Write(method, "cluster", "", String.valueOf(key));
        });
  }

  private static Write ofUser(String method, String principal) {
    return new Write(method, "user", principal.replace("User:", ""), "");
  }

  boolean isOfTakeover() {
    return resource.equals("configmaps") && name.endsWith("-takeover");
  }

  /** Checks for the annotations and files from which the next call continues this one. */
  boolean isNote() {
    return resource.matches("configmaps|secrets|persistentvolumeclaims")
        && request.equals("PATCH")
        && detail.equals("slipway-notes");
  }

  boolean isOfThrottle() {
    return detail.contains(".replication.throttled.");
  }

  boolean isOfLease() {
    return resource.equals("leases");
  }

  /** Checks for the Service that the API server has to refuse, with the range of its NodePorts. */
  boolean isRequestForPortRange() {
    return request.equals("POST") && resource.equals("services") && detail.isEmpty();
  }

  /** Checks for the creation or change of a namespace, which precedes the Lease that is in it. */
  boolean precedesLease() {
    return resource.equals("namespaces") && !request.equals("DELETE");
  }

  @Override
  public String toString() {
    return String.join(" ", request, resource, name, detail).strip();
  }
}

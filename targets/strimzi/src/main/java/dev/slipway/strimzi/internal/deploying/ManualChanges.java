package dev.slipway.strimzi.internal.deploying;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.strimzi.internal.resource.Json;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The difference of a deployment that leaves raised retentions and added deny rules in the
 * resources, unless its caller has changed them.
 */
final class ManualChanges {
  private final DeploymentRequest request;
  private final ResourceDifference specified;
  private final Map<String, ConfigChange> configs = new LinkedHashMap<>();
  private final Map<String, AclChange> users = new LinkedHashMap<>();
  private final ConfigChange brokers;
  private final ResourceDifference difference;

  /**
   * Compares the resources.
   *
   * @param adopted the topics in Kafka that get their first {@code KafkaTopic}, as far as known
   */
  ManualChanges(
      DeploymentRequest request, ResourceDifference specified, Collection<TopicSpec> adopted) {
    this.request = request;
    this.specified = specified;
    Resource kafka = specified.rendered(Kind.KAFKA).get(0);
    brokers = ConfigChange.of(specified.existing(kafka).orElse(kafka), kafka, Map.of(), request);
    configs.put(kafka.toString(), brokers);
    Map<String, String> inherited = brokers.after();
    Map<String, TopicSpec> inKafka =
        adopted.stream().collect(Collectors.toMap(TopicSpec::name, topic -> topic));
    for (Resource topic : specified.rendered(Kind.TOPIC)) {
      Optional.ofNullable(inKafka.get(topic.topicName()))
          .map(existing -> asResource(existing, topic))
          .or(() -> specified.existing(topic))
          .map(present -> ConfigChange.of(present, topic, inherited, request))
          .ifPresent(change -> configs.put(topic.toString(), change));
    }
    for (Resource user : specified.rendered(Kind.USER)) {
      specified
          .existing(user)
          .ifPresent(present -> users.put(user.toString(), AclChange.of(present, user, request)));
    }
    if (specified.plan().spec().security().isPresent()) {
      for (Resource user : specified.obsolete(Kind.USER)) {
        AclChange.ofRemoved(user, request).ifPresent(rest -> users.put(user.toString(), rest));
      }
    }
    Map<String, Resource> desired = new LinkedHashMap<>();
    specified.rendered().forEach(resource -> desired.put(resource.toString(), resource));
    configs.forEach((name, change) -> desired.put(name, change.desired()));
    users.forEach((name, change) -> desired.put(name, change.desired()));
    Set<String> losingFields =
        Stream.concat(
                configs.values().stream()
                    .filter(ConfigChange::removesForeign)
                    .map(ConfigChange::desired),
                users.values().stream().filter(AclChange::removesDenials).map(AclChange::desired))
            .map(Resource::toString)
            .collect(Collectors.toSet());
    difference = specified.withResources(new ArrayList<>(desired.values()), losingFields);
  }

  /** Returns the resource that describes a topic as it is in Kafka. */
  private static Resource asResource(TopicSpec topic, Resource rendered) {
    ObjectNode json = rendered.json().deepCopy();
    json.set(
        "spec",
        Json.object("topicName", topic.name())
            .put("partitions", topic.partitions())
            .put("config", topic.settings())
            .node());
    return new Resource(Kind.TOPIC, json);
  }

  /** Returns the comparison with the settings that Kafka has for some topics. */
  ManualChanges withAdopted(Collection<TopicSpec> adopted) {
    return new ManualChanges(request, specified, adopted);
  }

  /** Returns the comparison with the present resources of a kind. */
  ManualChanges withCurrent(Kind kind, ResourceClient client) {
    return new ManualChanges(
        request, specified.withObserved(specified.observed().withCurrent(kind, client)), List.of());
  }

  DeploymentRequest request() {
    return request;
  }

  ResourceDifference difference() {
    return difference;
  }

  ConfigChange brokers() {
    return brokers;
  }

  /** Returns the changes of the specified topics that exist. */
  List<ConfigChange> topics() {
    return configs.values().stream()
        .filter(change -> change.desired().kind() == Kind.TOPIC)
        .toList();
  }

  /** Returns the change of the brokers, and then those of the topics. */
  Stream<ConfigChange> configs() {
    return configs.values().stream();
  }

  /**
   * Checks that a resource can be applied. Fields that the caller has asked to replace are no
   * conflict.
   */
  Resource dryRun(Resource resource, ResourceClient client, boolean force) {
    return client.apply(withoutTaken(resource).orElse(resource), force, true);
  }

  /** Applies a resource that has passed its {@link #dryRun}. */
  Resource apply(Resource resource, ResourceClient client, boolean force) {
    ConfigChange change = configs.get(resource.toString());
    if (change != null && change.removesForeign()) {
      client.replaceRetentions(resource, change.after());
    }
    return client.apply(resource, force || withoutTaken(resource).isPresent(), false);
  }

  /** Returns a resource with the present values of the fields that it takes from others, if any. */
  private Optional<Resource> withoutTaken(Resource resource) {
    return Optional.ofNullable(configs.get(resource.toString()))
        .filter(change -> !change.taken().isEmpty())
        .map(change -> change.withoutTaken(resource))
        .or(() ->
            Optional.ofNullable(users.get(resource.toString()))
                .filter(AclChange::takesOver)
                .map(change -> change.withoutTaken(resource)));
  }
}

package dev.slipway.strimzi.internal.reading;

import static dev.slipway.strimzi.internal.resource.Json.object;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import dev.slipway.strimzi.internal.resource.Json;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The resources of one cluster, among those of files or of a namespace.
 *
 * @param parts its pools, topics and users
 * @param listed all resources whose omissions concern the cluster
 */
record ResourceSelection(
    ResourceField kafka, List<ResourceField> parts, List<ResourceField> listed) {

  private static final int MAX_NAMES = 10;
  private static final int ASSUMED_BROKERS = 3;

  /**
   * Selects the cluster with a name, or the only one.
   *
   * @param source the files, or the empty text
   * @throws IllegalArgumentException with the place, if the resources describe no single cluster
   */
  static ResourceSelection of(List<ResourceField> resources, Optional<String> name, String source) {
    List<ResourceField> all =
        resources.stream()
            .filter(
                resource -> resource.get("apiVersion").peek().orElse("").contains("strimzi.io/"))
            .toList();
    List<ResourceField> clusters =
        all.stream().filter(resource -> is(resource, Kind.KAFKA)).toList();
    List<ResourceField> found =
        withoutCopies(
            clusters.stream()
                .filter(kafka -> name.stream().allMatch(name(kafka)::equals))
                .toList());
    if (found.size() > 1) {
      List<String> names = found.stream().map(ResourceSelection::name).toList();
      throw found
          .get(1)
          .get("metadata", "name")
          .invalid(
              Set.copyOf(names).size() == names.size()
                  ? "one Kafka resource; choose one of "
                      + ShortList.of(names, MAX_NAMES)
                      + " by "
                      + Operation.CHOOSE_CLUSTER
                  : "one Kafka resource of this name, but they are in "
                      + ShortList.of(found.stream().map(ResourceField::line).toList(), MAX_NAMES)
                      + "; pass a list with one of these files, and the paths of its topics and users");
    }
    if (found.size() == 1) {
      return select(found.get(0), all, false);
    }
    List<ResourceField> parts =
        all.stream()
            .filter(ResourceSelection::isPart)
            .filter(part -> name.stream().allMatch(label(part)::is))
            .toList();
    if (parts.isEmpty()) {
      throw new IllegalArgumentException(
          (source.isEmpty() ? "" : source + ": ")
              + "Found no Kafka resource"
              + name.map(" with the name "::concat).orElse("")
              + ", and no topics or users of the API group kafka.strimzi.io."
              + (clusters.isEmpty()
                  ? ""
                  : " The Kafka resources are "
                      + ShortList.of(
                          clusters.stream().map(ResourceSelection::name).toList(), MAX_NAMES)
                      + ".")
              + all.stream()
                  .filter(UnreadFile::is)
                  .limit(MAX_NAMES)
                  .map(file -> "\n  - " + file.omissions().get(0))
                  .collect(Collectors.joining()));
    }
    List<ResourceField> withAssumed = new ArrayList<>(assumed(parts));
    withAssumed.addAll(all);
    return select(
        withAssumed.get(0), withAssumed, parts.stream().noneMatch(part -> label(part).exists()));
  }

  private static ResourceSelection select(
      ResourceField kafka, List<ResourceField> all, boolean lacksAllLabels) {
    List<ResourceField> parts = new ArrayList<>();
    List<ResourceField> listed = new ArrayList<>();
    Set<String> clusters =
        all.stream()
            .filter(resource -> is(resource, Kind.KAFKA))
            .flatMap(resource -> resource.get("metadata", "name").peek().stream())
            .collect(Collectors.toSet());
    for (ResourceField resource : all) {
      if (is(resource, Kind.KAFKA)
          ? !resource.equals(kafka)
          : isPart(resource)
              && label(resource).exists()
              && !label(resource).is(name(kafka))
              && clusters.contains(label(resource).required())) {
        continue;
      }
      listed.add(resource);
      if (!isPart(resource)) {
        if (!resource.equals(kafka) && !UnreadFile.is(resource)) {
          resource.omit("a specification can't express this kind of resource");
        }
      } else if (!label(resource).exists() && !lacksAllLabels) {
        resource.omit("the operator ignores it, since it lacks the label " + Resource.CLUSTER);
      } else if (label(resource).exists() && !label(resource).is(name(kafka))) {
        resource.omit(
            "its label "
                + Resource.CLUSTER
                + " names another cluster, "
                + PrintableText.of(label(resource).required()));
      } else {
        wrongNamespace(resource, kafka).ifPresentOrElse(resource::omit, () -> parts.add(resource));
      }
    }
    for (Kind kind : List.of(Kind.TOPIC, Kind.USER)) {
      ResourceField watched = watchedNamespace(kafka, kind);
      if (!watched.hasContentOf(kafka.get("metadata", "namespace"))
          && parts.stream().noneMatch(part -> is(part, kind))) {
        watched.omit("no " + kind.word() + " of this namespace was read");
      } else if (!watched.hasPlaceholder()) {
        watched.skip();
      }
    }
    for (Kind kind : List.of(Kind.POOL, Kind.TOPIC, Kind.USER)) {
      requireOneNamespace(parts.stream().filter(part -> is(part, kind)).toList());
    }
    List<ResourceField> distinct = withoutCopies(parts);
    Map<List<String>, ResourceField> byName = new HashMap<>();
    for (ResourceField part : distinct) {
      ResourceField first =
          byName.putIfAbsent(List.of(part.get("kind").required(), name(part)), part);
      if (first != null) {
        throw part.get("metadata", "name")
            .invalid(
                "one resource of this name, but another one is in "
                    + first.line()
                    + "; pass a list with the files of one variant");
      }
    }
    return new ResourceSelection(kafka, distinct, listed);
  }

  /** Refuses resources of several environments, since an operator watches one namespace. */
  private static void requireOneNamespace(List<ResourceField> ofOneKind) {
    List<String> namespaces = namespaces(ofOneKind);
    if (namespaces.size() > 1) {
      throw ofOneKind.stream()
          .map(part -> part.get("metadata", "namespace"))
          .filter(namespace -> namespace.is(namespaces.get(1)))
          .findFirst()
          .orElseThrow()
          .invalid(
              "one namespace for one cluster, but its resources are in "
                  + ShortList.of(namespaces, MAX_NAMES)
                  + "; pass a list with the files of one of them");
    }
  }

  /** Returns the namespaces that resources name, without variables. */
  private static List<String> namespaces(List<ResourceField> resources) {
    return resources.stream()
        .map(resource -> resource.get("metadata", "namespace"))
        .filter(namespace -> !namespace.hasPlaceholder())
        .flatMap(namespace -> namespace.peek().stream())
        .distinct()
        .toList();
  }

  /** Returns the reason if the operator doesn't watch the namespace of a resource. */
  private static Optional<String> wrongNamespace(ResourceField part, ResourceField kafka) {
    ResourceField namespace = part.get("metadata", "namespace");
    if (!namespace.exists()) {
      return Optional.empty();
    }
    ResourceField watched = watchedNamespace(kafka, is(part, Kind.TOPIC) ? Kind.TOPIC : Kind.USER);
    if (!is(part, Kind.POOL) && !watched.peek().orElse("").isEmpty()) {
      if (watched.consume(namespace.required())) {
        return Optional.empty();
      }
      if (!watched.hasPlaceholder() && !namespace.hasPlaceholder()) {
        return Optional.of(
            "the operator ignores it, since its watchedNamespace is "
                + PrintableText.of(watched.required()));
      }
    }
    return kafka
        .get("metadata", "namespace")
        .peek()
        .filter(own -> !namespace.is(own))
        .map(own -> "it is in another namespace than its cluster");
  }

  private static ResourceField watchedNamespace(ResourceField kafka, Kind kind) {
    return kafka.get(
        "spec",
        "entityOperator",
        kind == Kind.TOPIC ? "topicOperator" : "userOperator",
        "watchedNamespace");
  }

  /**
   * Removes resources that repeat the name and the content of an earlier one, as in a build folder.
   */
  private static List<ResourceField> withoutCopies(List<ResourceField> resources) {
    Map<List<String>, ResourceField> first = new HashMap<>();
    List<ResourceField> distinct = new ArrayList<>();
    for (ResourceField resource : resources) {
      ResourceField earlier =
          first.putIfAbsent(List.of(resource.get("kind").required(), name(resource)), resource);
      if (earlier != null
          && earlier.get("spec").hasContentOf(resource.get("spec"))
          && namespaces(List.of(earlier, resource)).size() < 2) {
        resource.skip();
      } else {
        distinct.add(resource);
      }
    }
    return distinct;
  }

  /** Returns a Kafka resource, and its pool if there is none, for topics and users without one. */
  private static List<ResourceField> assumed(List<ResourceField> parts) {
    List<ResourceField> labels =
        parts.stream().map(ResourceSelection::label).filter(ResourceField::exists).toList();
    List<String> names = labels.stream().map(ResourceField::required).distinct().toList();
    if (names.size() > 1) {
      throw labels.stream()
          .filter(label -> label.is(names.get(1)))
          .findFirst()
          .orElseThrow()
          .invalid(
              "one cluster; choose one of "
                  + ShortList.of(names, MAX_NAMES)
                  + " by "
                  + Operation.CHOOSE_CLUSTER);
    }
    labels.stream().limit(1).forEach(ResourceSelection::requireText);
    String name = names.isEmpty() ? ClusterSpec.DEFAULT_NAME : names.get(0);
    List<ResourceField> users = parts.stream().filter(part -> is(part, Kind.USER)).toList();
    boolean hasPasswords =
        users.stream()
            .anyMatch(user -> user.get("spec", "authentication", "type").is("scram-sha-512"));
    boolean hasCertificates =
        users.stream()
            .anyMatch(user -> !user.get("spec", "authentication", "type").is("scram-sha-512"));
    Json client = listener("client", 9092, !users.isEmpty());
    if (!users.isEmpty()) {
      client.put("authentication", object("type", hasPasswords ? "scram-sha-512" : "tls"));
    }
    List<Json> listeners = new ArrayList<>(List.of(client));
    if (hasPasswords && hasCertificates) {
      listeners.add(
          listener("certificates", 9094, true).put("authentication", object("type", "tls")));
    }
    boolean authorizes =
        users.stream().anyMatch(user -> user.get("spec", "authorization").exists());
    Json spec =
        object("listeners", listeners).putIf(authorizes, "authorization", object("type", "simple"));
    ResourceField kafka =
        resource(Kind.KAFKA, object("name", name), object("kafka", spec), parts.get(0));
    kafka
        .get("kind")
        .omit("there is no such resource, so a cluster with Kafka's default settings is assumed");
    if (parts.stream().anyMatch(part -> is(part, Kind.POOL))) {
      return List.of(kafka);
    }
    int brokers =
        parts.stream()
            .flatMap(part -> part.get("spec", "replicas").number(1).stream())
            .reduce(ASSUMED_BROKERS, Math::max);
    Json metadata = object("name", "all").put("labels", Map.of(Resource.CLUSTER, name));
    Json pool = object("replicas", brokers).put("roles", List.of("controller", "broker"));
    return List.of(kafka, resource(Kind.POOL, metadata, pool, parts.get(0)));
  }

  private static Json listener(String name, int port, boolean hasTls) {
    return object("name", name).put("port", port).put("type", "internal").put("tls", hasTls);
  }

  /** Returns a resource with the API version and the line of another one. */
  private static ResourceField resource(Kind kind, Json metadata, Json spec, ResourceField other) {
    boolean isV1 = other.get("apiVersion").is(kind.apiVersion(ApiVersion.V1));
    Json resource =
        object("apiVersion", kind.apiVersion(isV1 ? ApiVersion.V1 : ApiVersion.V1BETA2))
            .put("kind", kind.word())
            .put("metadata", metadata)
            .put("spec", spec);
    return ResourceField.root(resource.node(), node -> other.line());
  }

  static boolean is(ResourceField resource, Kind kind) {
    return resource.get("kind").is(kind.word());
  }

  private static boolean isPart(ResourceField resource) {
    return Stream.of(Kind.POOL, Kind.TOPIC, Kind.USER).anyMatch(kind -> is(resource, kind));
  }

  static String name(ResourceField resource) {
    return requireText(resource.get("metadata", "name"));
  }

  /** Returns a value, and refuses a variable in its place. */
  static String requireText(ResourceField field) {
    if (field.hasPlaceholder()) {
      throw field.invalid("a name");
    }
    return field.required();
  }

  private static ResourceField label(ResourceField resource) {
    return resource.get("metadata", "labels", Resource.CLUSTER);
  }

  List<ResourceField> all(Kind kind) {
    return parts.stream().filter(part -> is(part, kind)).toList();
  }
}

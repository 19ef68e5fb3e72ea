package dev.slipway.junit5;

import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.internal.sharing.SharedCluster;
import dev.slipway.junit5.internal.sharing.TopicDeletion;
import dev.slipway.testkit.internal.ClusterServers;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;

/**
 * The clients and topics that were injected into one test or one class. Closing the JUnit store
 * closes the clients, the last one first, and then deletes the topics. In the opposite order, a
 * client that still sends records could create a topic again.
 */
@SuppressWarnings("deprecation") // Before JUnit 5.13 a store closes values of this interface only.
final class InjectedResources implements ExtensionContext.Store.CloseableResource, AutoCloseable {
  private static final int LONGEST = 120;

  private final SharedCluster cluster;
  private final String name;
  private final List<WithSerde> serdes;
  private final boolean outlived;
  private final Map<String, Given> topics = new HashMap<>();
  private final Deque<Runnable> closing = new ArrayDeque<>();
  private final Deque<Runnable> deletions = new ArrayDeque<>();
  private int clients;
  private boolean reported;

  private InjectedResources(
      SharedCluster cluster, String name, List<WithSerde> serdes, boolean outlived) {
    this.cluster = cluster;
    this.name = name;
    this.serdes = serdes;
    this.outlived = outlived;
  }

  /**
   * Creates an object without resources.
   *
   * @param outlived whether the cluster continues to run afterwards
   */
  static InjectedResources of(ExtensionContext context, SharedCluster cluster, boolean outlived) {
    String test =
        context.getTestClass().map(Class::getSimpleName).orElse("")
            + context.getTestMethod().map(method -> "-" + method.getName()).orElse("");
    String legal = test.replaceAll("[^A-Za-z0-9-]", "-");
    return new InjectedResources(
        cluster,
        legal.substring(0, Math.min(legal.length(), LONGEST))
            + "-"
            + UUID.randomUUID().toString().substring(0, 8),
        AnnotationLookup.all(context, WithSerde.class),
        outlived);
  }

  Deployment deployment() {
    return cluster.deployment();
  }

  /** Returns the value for an injection point, and creates it if needed. */
  Object given(InjectionPoint wanted) {
    if (wanted.clientSettings().isPresent() && !wanted.isClient()) {
      throw new ParameterResolutionException(
          wanted.element()
              + ": @ClientSettings on "
              + wanted.raw().getSimpleName()
              + " (expected: on a client or a TestTopic)\n  fix: leave it out; @TopicShape(settings = ...) configures a topic");
    }
    if (wanted.user().isPresent() && !wanted.isClient() && wanted.raw() != Topic.class) {
      throw new ParameterResolutionException(
          wanted.element()
              + ": @As on "
              + wanted.raw().getSimpleName()
              + " (expected: on a client or a topic)\n  fix: inject the Deployment without it, and call clientSettingsAs(\""
              + wanted.user().get()
              + "\")");
    }
    Deployment deployment = deployment();
    Class<?> raw = wanted.raw();
    if (wanted.isAddress()) {
      return wanted
          .listener()
          .map(
              listener ->
                  listener.isEmpty()
                      ? deployment.bootstrapServers()
                      : deployment.bootstrapServers(listener))
          .orElseGet(deployment::zookeeperConnect);
    }
    if (wanted.isServer()) {
      return ClusterServers.of(deployment).stream()
          .filter(raw::isInstance)
          .findFirst()
          .orElseThrow(
              () ->
                  new ParameterResolutionException(
                      wanted.element()
                          + ": no "
                          + raw.getSimpleName()
                          + " runs beside the cluster\n  fix: add services = "
                          + raw.getSimpleName()
                          + ".class to the annotation, or with("
                          + raw.getSimpleName()
                          + ".service()) to the ClusterExtension"));
    }
    if (raw == Topic.class) {
      return topic(wanted);
    }
    if (Deployment.class.isAssignableFrom(raw)) {
      if (!raw.isInstance(deployment)) {
        throw new ParameterResolutionException(
            wanted.element()
                + ": "
                + raw.getSimpleName()
                + " (expected: Deployment, or "
                + deployment.getClass().getSimpleName()
                + " of this target)");
      }
      return deployment;
    }
    return client(wanted);
  }

  /** Returns a topic, which the user of the injection point may use. */
  private synchronized Topic topic(InjectionPoint wanted) {
    Topic topic = topic(wanted.shape());
    wanted
        .user()
        .ifPresent(
            user ->
                closing.addLast(new TopicAdmin(cluster.admin()).grant(topic, user, deployment())));
    return topic;
  }

  /** Returns the topic with the shape's label, and creates it if it does not exist. */
  private synchronized Topic topic(Optional<TopicShape> shape) {
    String label = shape.map(TopicShape::label).orElse("");
    Given given = topics.get(label);
    if (given == null) {
      given = new Given(shape, create(label, shape));
      topics.put(label, given);
    } else if (shape.isPresent() && !shape.equals(given.shape)) {
      throw new ParameterResolutionException(
          "topic '"
              + label
              + "': "
              + shape.get()
              + " after "
              + given.shape.map(TopicShape::toString).orElse("no shape")
              + " (expected: the same, or another label)");
    }
    return given.topic;
  }

  private Topic create(String label, Optional<TopicShape> shape) {
    TopicAdmin admin = new TopicAdmin(cluster.admin());
    Topic topic = admin.create(label.isEmpty() ? name : label + "-" + name, shape);
    if (outlived && TopicDeletion.isSafeIn(deployment())) {
      deletions.push(() -> admin.delete(topic.name()));
    }
    return topic;
  }

  private synchronized Object client(InjectionPoint wanted) {
    clients++;
    String id = name + "-" + clients;
    Deployment deployment = deployment();
    ClientFactory factory =
        wanted
            .user()
            .map(
                user ->
                    new ClientFactory(
                        ClusterServers.withSettings(deployment, deployment.clientSettingsAs(user)),
                        id,
                        group(user, id),
                        serdes))
            .orElseGet(
                () ->
                    new ClientFactory(
                        ClusterServers.withSettings(deployment, deployment.clientSettings()),
                        id,
                        id,
                        serdes));
    ClientFactory.Client client =
        wanted.isTestTopic() ? factory.topic(wanted, topic(wanted)) : factory.make(wanted);
    closing.push(client.closing());
    return client.client();
  }

  /**
   * Returns a group that the user may join, if possible one that no other consumer has. If the user
   * may join none, it is the client's own.
   */
  private String group(String user, String client) {
    return deployment().plan().spec().security().stream()
        .flatMap(security -> security.users().stream())
        .filter(specified -> specified.name().equals(user))
        .flatMap(specified -> specified.groups().stream())
        .min(Comparator.comparing(group -> !group.endsWith("*")))
        .map(group -> group.endsWith("*") ? group.substring(0, group.length() - 1) + client : group)
        .orElse(client);
  }

  /**
   * Registers an action that runs at closing, before earlier registered actions and open clients
   * are closed.
   */
  synchronized void whenClosed(Runnable action) {
    closing.push(action);
  }

  /** Returns true on the first call only, so that a failure is reported once. */
  synchronized boolean reportOnce() {
    boolean first = !reported;
    reported = true;
    return first;
  }

  synchronized void keepTopics() {
    deletions.clear();
  }

  @Override
  public synchronized void close() {
    RuntimeException failure = null;
    for (Deque<Runnable> actions : List.of(closing, deletions)) {
      while (!actions.isEmpty()) {
        try {
          actions.pop().run();
        } catch (RuntimeException e) {
          failure = first(failure, e);
        }
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private static RuntimeException first(@Nullable RuntimeException first, RuntimeException next) {
    if (first == null) {
      return next;
    }
    first.addSuppressed(next);
    return first;
  }

  private record Given(Optional<TopicShape> shape, Topic topic) {}
}

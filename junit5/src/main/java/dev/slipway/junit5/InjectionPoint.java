package dev.slipway.junit5;

import dev.slipway.core.target.Deployment;
import dev.slipway.testkit.service.ClusterService;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * A parameter or field to inject.
 *
 * @param raw its class
 * @param type its generic type, with the types of keys and values
 * @param element the element that has its annotations
 */
record InjectionPoint(Class<?> raw, Type type, AnnotatedElement element) {
  /**
   * The names of the client classes. They are strings, so that tests without Kafka clients on the
   * class path can use the other features.
   */
  private static final Set<String> CLIENTS =
      Set.of(
          "dev.slipway.testkit.TestClient",
          "dev.slipway.testkit.TestTopic",
          "org.apache.kafka.clients.admin.Admin",
          "org.apache.kafka.clients.admin.AdminClient",
          "org.apache.kafka.clients.admin.KafkaAdminClient",
          "org.apache.kafka.clients.producer.Producer",
          "org.apache.kafka.clients.producer.KafkaProducer",
          "org.apache.kafka.clients.consumer.Consumer",
          "org.apache.kafka.clients.consumer.KafkaConsumer");

  private static final List<Class<? extends Annotation>> ANNOTATIONS =
      List.of(
          FromCluster.class,
          As.class,
          Bootstrap.class,
          ZooKeeperConnect.class,
          TopicShape.class,
          ClientSettings.class);

  static InjectionPoint of(Field field) {
    return new InjectionPoint(field.getType(), field.getGenericType(), field);
  }

  static InjectionPoint of(ParameterContext context) {
    Type type = context.getParameter().getParameterizedType();
    Type[] generic = context.getDeclaringExecutable().getGenericParameterTypes();
    int hidden = context.getDeclaringExecutable().getParameterCount() - generic.length;
    if (type instanceof Class<?> && context.getIndex() >= hidden) {
      // The constructor of an inner class has a parameter that its signature does not have.
      type = generic[context.getIndex() - hidden];
    }
    return new InjectionPoint(context.getParameter().getType(), type, context.getParameter());
  }

  /** Checks whether a field or parameter has an annotation that marks it for injection. */
  static boolean isAnnotated(AnnotatedElement field) {
    return ANNOTATIONS.stream().anyMatch(mark -> AnnotationSupport.isAnnotated(field, mark));
  }

  /** Checks whether a cluster with this name can provide the value. */
  boolean isFrom(String cluster) {
    boolean known =
        isAddress()
            ? find(Bootstrap.class).isPresent() || find(ZooKeeperConnect.class).isPresent()
            : raw == Topic.class
                || isServer()
                || Deployment.class.isAssignableFrom(raw)
                || isClient();
    // A value with @As is refused when it is injected, unless it is a client.
    return (known || user().isPresent())
        && find(FromCluster.class)
            .map(FromCluster::value)
            .filter(name -> !name.isEmpty())
            .map(cluster::equals)
            .orElse(true);
  }

  boolean isServer() {
    return ClusterService.Server.class.isAssignableFrom(raw);
  }

  boolean isTestTopic() {
    return raw.getName().equals("dev.slipway.testkit.TestTopic");
  }

  boolean isClient() {
    return CLIENTS.contains(raw.getName());
  }

  /**
   * Checks whether the value is closed after its test or class. This applies to clients and topics.
   */
  boolean isClosed() {
    return !isAddress() && !isServer() && !Deployment.class.isAssignableFrom(raw);
  }

  /**
   * Checks whether the value is an address: of brokers, see {@link #listener()}, or of ZooKeeper.
   */
  boolean isAddress() {
    return raw == String.class;
  }

  /**
   * Returns the name of the requested listener. An empty name selects the first reachable listener;
   * an empty result means that no broker address is requested.
   */
  Optional<String> listener() {
    return find(Bootstrap.class).map(Bootstrap::value);
  }

  Optional<TopicShape> shape() {
    return find(TopicShape.class);
  }

  Optional<String[]> clientSettings() {
    return find(ClientSettings.class).map(ClientSettings::value);
  }

  /** Returns the user of a client; empty for a client that may do everything. */
  Optional<String> user() {
    return find(As.class).map(As::value);
  }

  /** Returns the type argument for keys (index 0) or values (index 1). */
  Type argument(int index) {
    if (type instanceof ParameterizedType parameterized) {
      return parameterized.getActualTypeArguments()[index];
    }
    throw new ParameterResolutionException(
        element
            + ": "
            + raw.getSimpleName()
            + " without types (expected: "
            + raw.getSimpleName()
            + "<K, V>)");
  }

  private <A extends Annotation> Optional<A> find(Class<A> annotation) {
    return AnnotationSupport.findAnnotation(element, annotation);
  }
}

package dev.slipway.spring;

import dev.slipway.core.configuration.Configuration;
import dev.slipway.core.configuration.ConfigurationProperty;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.TestTarget;
import dev.slipway.testkit.internal.ClusterServers;
import dev.slipway.testkit.internal.JvmClusters;
import dev.slipway.testkit.internal.KeyValues;
import dev.slipway.testkit.service.ClusterService;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.TestContextAnnotationUtils;

/**
 * The cluster of an application. Test classes with equal ones can share an application context.
 *
 * @param user the user of the application; empty if it may do everything
 */
record ApplicationCluster(
    ClusterSpec spec, Optional<String> user, List<ClusterService<?>> services) {
  static ApplicationCluster of(SlipwayKafka annotation) {
    ApplicationCluster cluster =
        new ApplicationCluster(
            specOf(annotation),
            Optional.of(annotation.user().strip()).filter(name -> !name.isEmpty()),
            ClusterServers.named(annotation.services()));
    List<String> users =
        cluster.spec().security().stream()
            .flatMap(security -> security.users().stream())
            .map(UserSpec::name)
            .toList();
    if (cluster.user().filter(name -> !users.contains(name)).isPresent()) {
      throw new IllegalArgumentException(
          "@SlipwayKafka: user "
              + annotation.user()
              + " (expected: one of "
              + users
              + ")\n  fix: set spec to a cluster that is secured(...) with this user, or leave out user");
    }
    return cluster;
  }

  static Optional<ApplicationCluster> ofTest(Class<?> testClass) {
    return Optional.ofNullable(
            TestContextAnnotationUtils.findMergedAnnotation(testClass, SlipwayKafka.class))
        .map(ApplicationCluster::of);
  }

  private static ClusterSpec specOf(SlipwayKafka annotation) {
    ClusterSpec described =
        ClusterSpec.builder()
            .quorum(new CombinedKraft())
            .kafka(
                kafka -> {
                  kafka.brokers(annotation.brokers()).version(annotation.kafkaVersion());
                  KeyValues.of(annotation.brokerSettings()).forEach(kafka::setting);
                  for (String topic : annotation.topics()) {
                    kafka.topic(topic, shape -> shape.partitions(annotation.partitions()));
                  }
                })
            .build();
    if (annotation.spec().length == 0) {
      return described;
    }
    if (annotation.spec().length > 1
        || annotation.partitions() != 1
        || !described.kafka().equals(KafkaSpec.builder().brokers(1).build())) {
      throw new IllegalArgumentException(
          "@SlipwayKafka: spec "
              + List.of(annotation.spec())
              + " beside other options of the cluster (expected: one class, and only user beside it)\n  fix: move the options into the specification");
    }
    return BeanUtils.instantiateClass(annotation.spec()[0]).get();
  }

  /** Starts the cluster unless it runs, and registers its properties and beans. */
  void configure(
      ConfigurableEnvironment environment,
      SingletonBeanRegistry beans,
      @Nullable ClassLoader loader) {
    String bean = "slipwayDeployment";
    Deployment cluster = JvmClusters.of(new TestTarget.Request(spec, false, false), services);
    if (beans.containsSingleton(bean)) {
      if (!cluster.equals(beans.getSingleton(bean))) {
        throw new IllegalArgumentException(
            "@SlipwayKafka: two different clusters in one application (expected: one)\n  fix: remove the annotation from the test class or from the configuration class");
      }
      return;
    }
    if (Configuration.ofProcess().value(ConfigurationProperty.PAGE)) {
      cluster.page().enableFaults();
    }
    Map<String, Object> settings =
        ClusterServers.withSettings(
            cluster, user.map(cluster::clientSettingsAs).orElseGet(cluster::clientSettings));
    environment
        .getPropertySources()
        .addFirst(new MapPropertySource("slipway", BootConnection.properties(settings)));
    beans.registerSingleton(bean, cluster);
    ClusterServers.of(cluster)
        .forEach(
            server ->
                beans.registerSingleton("slipway" + server.getClass().getSimpleName(), server));
    BootConnection.details(settings, loader)
        .ifPresent(details -> beans.registerSingleton("slipwayKafkaConnectionDetails", details));
  }
}

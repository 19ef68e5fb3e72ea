package dev.slipway.spring;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.testkit.service.ClusterService;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.context.annotation.Import;

/**
 * Starts a cluster, and connects an application of Spring Boot to it. Put it on a class with
 * {@code @SpringBootTest}, or on a configuration class for {@code spring-boot:test-run}.
 *
 * <p>The application gets a bean {@code KafkaConnectionDetails}, the properties {@code
 * spring.kafka.*} of the connection, and the {@link Deployment} as a bean. Tests get clients and
 * topics as with {@link dev.slipway.junit5.SlipwayCluster}.
 *
 * <p>Equal clusters are {@linkplain dev.slipway.testkit.SharedClusters shared by the JVM}, so they
 * outlive all cached application contexts.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith(SpringClusterExtension.class)
@Import(ClusterRegistrar.class)
public @interface SlipwayKafka {
  /** The names of topics that exist when the application starts. If unspecified, none. */
  String[] topics() default {};

  /** The number of partitions of each of the {@link #topics()}. If unspecified, 1. */
  int partitions() default 1;

  /** The number of brokers, which use KRaft. If unspecified, 1. */
  int brokers() default 1;

  /**
   * The version of Kafka. An embedded cluster needs its server artifact. If unspecified, {@value
   * KafkaSpec#DEFAULT_VERSION}.
   */
  String kafkaVersion() default KafkaSpec.DEFAULT_VERSION;

  /** Broker settings, each as {@code key=value}. If unspecified, none. */
  String[] brokerSettings() default {};

  /**
   * A class that provides the whole specification, such as that of a secured cluster. It needs a
   * constructor without parameters. Of the other attributes, only {@link #user()} and {@link
   * #services()} can be set then. If unspecified, the other attributes describe the cluster.
   */
  Class<? extends Supplier<ClusterSpec>>[] spec() default {};

  /**
   * The user as which the application connects to a secured cluster. If unspecified, it may do
   * everything.
   */
  String user() default "";

  /**
   * The servers that run beside the cluster, such as {@code KafkaConnect.class} or {@code
   * SchemaRegistry.class}. If unspecified, none.
   */
  Class<? extends ClusterService.Server>[] services() default {};
}

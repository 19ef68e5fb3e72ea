package dev.slipway.junit5;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.testkit.service.ClusterService;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Provides the tests of a class, or a single test, with a running cluster. It can be used as a
 * meta-annotation on your own annotations.
 *
 * <p>The setting {@code slipway.target}, for example as a system property, selects the target. If
 * unspecified, it is {@code embedded}. {@link ClusterExtension} offers further options.
 *
 * <p>Cost: the first test of an embedded cluster waits a few seconds for it, and twice as long with
 * a process for each node.
 */
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith(SlipwayClusterExtension.class)
@ResourceLock(providers = ClusterLocksProvider.class)
public @interface SlipwayCluster {
  /** The cluster's name, a DNS label. If unspecified, {@value ClusterSpec#DEFAULT_NAME}. */
  String name() default ClusterSpec.DEFAULT_NAME;

  /**
   * The number of ZooKeeper servers. With 0 the brokers manage the metadata themselves in KRaft
   * mode. If unspecified, 1, and none from Kafka 4 on.
   */
  int zookeeper() default 1;

  /** The number of brokers. If unspecified, 1. */
  int brokers() default 1;

  /**
   * The version of Kafka. An embedded cluster runs this version if its server artifact is on the
   * class path. If unspecified, {@value KafkaSpec#DEFAULT_VERSION}.
   */
  String kafkaVersion() default KafkaSpec.DEFAULT_VERSION;

  /** The names of topics that exist when the cluster is ready. If unspecified, none. */
  String[] topics() default {};

  /** The number of partitions of each of the {@link #topics()}. If unspecified, 1. */
  int partitions() default 1;

  /** Broker settings, each as {@code key=value}. If unspecified, none. */
  String[] brokerSettings() default {};

  /** The scope in which tests share the cluster. If unspecified, {@link Sharing#SESSION}. */
  Sharing sharing() default Sharing.SESSION;

  /**
   * Runs each node in its own process if true, so that tests can kill and pause single nodes. If
   * unspecified, nodes can share a process; an embedded cluster then starts faster and takes less
   * memory.
   */
  boolean oneProcessPerNode() default false;

  /**
   * Keeps the cluster's files if a test fails: for an embedded cluster its configuration, logs and
   * data. If unspecified, the setting {@code slipway.keep-on-failure} applies, and by default
   * nothing is kept.
   */
  boolean keepOnFailure() default false;

  /**
   * Keeps the cluster running for the next test run, see {@link ClusterExtension#reused()}. If
   * unspecified, the setting {@code slipway.reuse} applies, and by default the cluster ends with
   * this run.
   */
  boolean reused() default false;

  /**
   * Serves a web page for the cluster, see {@link ClusterExtension#page()}. If unspecified, the
   * setting {@code slipway.page} applies, and by default there is none.
   */
  boolean page() default false;

  /**
   * Lets tests cut and delay the connections of clients, see {@link
   * ClusterExtension#networkFaults()}. If unspecified, clients connect directly.
   */
  boolean networkFaults() default false;

  /**
   * The servers that run beside the cluster, such as {@code KafkaConnect.class} or {@code
   * SchemaRegistry.class}. If unspecified, none.
   */
  Class<? extends ClusterService.Server>[] services() default {};
}

package dev.slipway.dsl;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import java.util.function.Consumer;

/**
 * A description that changes an existing cluster specification. New values replace the existing
 * ones. For topics, listeners, clients, settings, labels and annotations, a new entry replaces the
 * entry with the same name or key, and all others stay: {@code
 * cluster(before).expose(loadBalancerPerBroker())} replaces only the listener {@code external}.
 */
@CheckReturnValue
public interface VariedSentence extends MeshlessSentence {
  /**
   * Changes the cluster's name. Namespaces that were not set explicitly change with it.
   *
   * @throws IllegalArgumentException if the name is blank
   * @throws IllegalStateException if the name is set twice
   */
  VariedSentence named(String name);

  /**
   * Changes the configuration of the ZooKeeper servers. Other metadata storage, such as existing
   * ZooKeeper servers, is replaced by new servers.
   *
   * @throws IllegalArgumentException if a value is wrong
   * @throws IllegalStateException if this part or a value in it is set twice
   */
  VariedSentence zookeeper(Consumer<? super ZooKeeperSpec.Builder> described);

  /**
   * Changes the configuration of the KRaft controllers. Other metadata storage, such as ZooKeeper,
   * is replaced by new controllers, and the broker settings for ZooKeeper are left out.
   *
   * @throws IllegalArgumentException if a value is wrong
   * @throws IllegalStateException if this part or a value in it is set twice
   */
  VariedSentence kraft(Consumer<? super KraftSpec.Builder> described);

  /**
   * Sets the number of KRaft controllers. Controllers that replace ZooKeeper get its storage,
   * placement and resources, and the image pull secrets of the brokers. If the servers aren't
   * Slipway's, they get the storage of the brokers. Deploying the result migrates the cluster.
   *
   * @throws IllegalArgumentException if the number is less than 1
   * @throws IllegalStateException if the quorum is set twice
   */
  default VariedSentence kraft(int controllers) {
    ClusterSpec spec = build();
    if (Migrations.controllersOf(spec).isPresent()) {
      return kraft(kraft -> kraft.controllers(controllers));
    }
    NodeSpec former = spec.quorum() instanceof NodeSpec nodes ? nodes : spec.kafka();
    return kraft(kraft -> {
      kraft
          .controllers(controllers)
          .storage(former.storage())
          .pod(pod -> spec.kafka().pod().imagePullSecrets().forEach(pod::imagePullSecret));
      if (former instanceof ZooKeeperSpec) {
        kraft.placement(former.placement()).resources(former.resources());
      }
    });
  }

  /**
   * Changes the configuration of the brokers.
   *
   * @throws IllegalArgumentException if a value is wrong
   * @throws IllegalStateException if this part or a value in it is set twice
   */
  VariedSentence kafka(Consumer<? super KafkaSpec.Builder> described);

  /**
   * Changes the number of brokers.
   *
   * @throws IllegalArgumentException if it is not positive
   * @throws IllegalStateException if the brokers are changed twice
   */
  default VariedSentence kafka(int brokers) {
    return kafka(kafka -> kafka.brokers(brokers));
  }
}

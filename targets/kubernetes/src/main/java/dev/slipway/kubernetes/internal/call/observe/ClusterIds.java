package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.layout.ClusterId;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Finds the cluster id of a KRaft cluster and the number of members of its quorum. The cluster
 * stores both, and so do the claims of volumes that outlive it. A new cluster gets a random id.
 */
public final class ClusterIds {
  /** The first version whose controllers can join and leave the quorum (KIP-853). */
  private static final BrokerProtocol FIRST_DYNAMIC = new BrokerProtocol(3, 9);

  private final KubernetesClient client;

  /**
   * The id for a new cluster. It is generated once, because a cluster is planned several times
   * while it is created.
   */
  private String drawn = ClusterId.random();

  private OptionalInt admitted = OptionalInt.empty();

  /**
   * The cluster id and the size of the quorum.
   *
   * @param id the cluster id
   * @param members the number of controllers that are members of the quorum; 0 if that can't change
   */
  record Identity(String id, int members) {}

  ClusterIds(KubernetesClient client) {
    this.client = client;
  }

  /**
   * Returns the identity of a KRaft cluster. It is empty for a cluster with ZooKeeper, which
   * generates the id.
   */
  Optional<Identity> of(ClusterSpec spec, RunningCluster running) {
    OptionalInt members = initialMembers(spec);
    if (members.isEmpty()) {
      return Optional.empty();
    }
    return running
        .identity()
        .or(() -> ofVolumes(spec))
        .or(() -> Optional.of(new Identity(drawn, members.getAsInt())))
        .map(known -> new Identity(known.id(), admitted.orElse(known.members())));
  }

  /**
   * Returns the number of members of a new KRaft quorum: 0 if its members can't change, and empty
   * for a cluster with ZooKeeper.
   */
  public static OptionalInt initialMembers(ClusterSpec spec) {
    int controllers;
    Optional<KraftSpec> dedicated = Migrations.controllersOf(spec);
    if (dedicated.isPresent()) {
      controllers = dedicated.get().controllers();
    } else if (spec.quorum() instanceof CombinedKraft) {
      controllers = spec.kafka().brokers();
    } else {
      return OptionalInt.empty();
    }
    return OptionalInt.of(canChange(spec) ? controllers : 0);
  }

  /** Sets the id for new controllers, which replace the ZooKeeper that has generated it. */
  void adopt(String id) {
    drawn = id;
  }

  private static boolean canChange(ClusterSpec spec) {
    return BrokerProtocol.of(spec.kafka().version())
        .filter(version -> version.compareTo(FIRST_DYNAMIC) >= 0)
        .isPresent();
  }

  /** Sets the number of members of the quorum, which then takes precedence over the stored one. */
  void admit(int members) {
    admitted = OptionalInt.of(members);
  }

  /**
   * Reads the identity from the claims of volumes. It is empty if the account may not list them;
   * the check of permissions then stops the deployment.
   */
  private Optional<Identity> ofVolumes(ClusterSpec spec) {
    try {
      List<PersistentVolumeClaim> claims =
          client
              .persistentVolumeClaims()
              .inNamespace(spec.namespaces().kafka())
              .withLabels(Ownership.selector(spec.name()))
              .list()
              .getItems();
      return claims.stream()
          .flatMap(claim -> of(claim).map(id -> new Identity(id, members(claims, spec))).stream())
          .findFirst();
    } catch (KubernetesClientException e) {
      FactsReader.requireForbidden(e);
      return Optional.empty();
    }
  }

  /**
   * Counts the claims whose nodes are members of the quorum. A node without a volume joins the
   * quorum of the others as a new member.
   */
  private static int members(List<PersistentVolumeClaim> claims, ClusterSpec spec) {
    NodeRole keepers = spec.quorum() instanceof KraftSpec ? NodeRole.CONTROLLER : NodeRole.BROKER;
    return (int)
        claims.stream()
            .filter(claim -> NodeLayout.of(spec, keepers).isIn(claim.getMetadata().getLabels()))
            .filter(claim -> annotation(claim, InternalLabels.QUORUM).isPresent())
            .count();
  }

  /**
   * Returns the id of the cluster whose data a volume contains. It is empty if ZooKeeper generated
   * the id.
   */
  public static Optional<String> of(HasMetadata claim) {
    return annotation(claim, InternalLabels.CLUSTER_ID);
  }

  private static Optional<String> annotation(HasMetadata claim, String key) {
    return Optional.ofNullable(claim.getMetadata().getAnnotations())
        .flatMap(annotations -> Optional.ofNullable(annotations.get(key)));
  }
}

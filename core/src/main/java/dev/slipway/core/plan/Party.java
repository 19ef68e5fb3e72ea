package dev.slipway.core.plan;

import dev.slipway.core.model.ServiceAccount;

/** One end of a network connection. */
public sealed interface Party {
  /** A workload of the cluster, which has its own pods and its own ServiceAccount. */
  sealed interface Member extends Party permits Nodes, Companion {
    /** Returns the ServiceAccount of the pods. */
    ServiceAccount identity();
  }

  /**
   * All ZooKeeper servers, all controllers or all brokers of the cluster.
   *
   * @param role the role of the nodes
   * @param identity the ServiceAccount of the pods
   */
  record Nodes(NodeRole role, ServiceAccount identity) implements Member {
    @Override
    public String toString() {
      return identity.toString();
    }
  }

  /**
   * A monitoring workload, such as Prometheus.
   *
   * @param role the purpose of the workload
   * @param identity the ServiceAccount of the pods
   */
  record Companion(CompanionPlan.Role role, ServiceAccount identity) implements Member {
    @Override
    public String toString() {
      return identity.toString();
    }
  }

  /**
   * Other pods in the Kubernetes cluster, such as client applications.
   *
   * @param identity the ServiceAccount of the pods
   */
  record Peer(ServiceAccount identity) implements Party {
    @Override
    public String toString() {
      return identity.toString();
    }
  }

  /**
   * The Kubernetes node on which the pod runs. Its kubelet opens connections for probes and
   * forwarded ports.
   */
  record Machine() implements Party {
    @Override
    public String toString() {
      return "the pod's Kubernetes node";
    }
  }

  /** Clients outside the Kubernetes cluster, which have no ServiceAccount. */
  record Outsiders() implements Party {
    @Override
    public String toString() {
      return "outside";
    }
  }

  /**
   * An existing ZooKeeper server, or a server with the signing keys of tokens.
   *
   * @param host the host name or address of the server
   */
  record Elsewhere(String host) implements Party {
    @Override
    public String toString() {
      return host;
    }
  }
}

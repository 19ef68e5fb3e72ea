package dev.slipway.core.plan;

/** The source of an advertised address. */
public enum AddressSource {
  /** The DNS name of the broker inside the Kubernetes cluster. */
  CLUSTER_DNS("cluster DNS name"),
  /** A port of the local machine that is reserved for the cluster. */
  RESERVED_PORT("reserved port on localhost"),
  /** A port of the local machine that the specification contains. */
  GIVEN_PORT("configured port on localhost"),
  /** A host that the specification contains. */
  GIVEN_HOST("configured host"),
  /** A host that is made from a template and the broker's id. */
  TEMPLATE("host template"),
  /** An address of a Kubernetes node. */
  NODE_ADDRESS("node address"),
  /**
   * The external address of a NodePort, if the Kubernetes node is a container whose ports are
   * mapped.
   */
  MAPPED_PORT("mapped NodePort"),
  /** The address of the Kubernetes node on which the broker runs, which it reads at every start. */
  OWN_MACHINE("address of its node, read at each start"),
  /**
   * An address of the Kubernetes node on which the broker runs, which is set after the pod is
   * scheduled.
   */
  MACHINE_ADDRESS("address of its node"),
  /** The DNS name of the broker's own Service. */
  SERVICE_NAME("name of its Service"),
  /** The address that is assigned to a load balancer. */
  LOAD_BALANCER("address of its load balancer");

  private final String words;

  AddressSource(String words) {
    this.words = words;
  }

  /** Returns a description of the source for messages. */
  String words() {
    return words;
  }
}

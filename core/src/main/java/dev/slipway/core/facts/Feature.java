package dev.slipway.core.facts;

/** An optional feature of a specification that some targets don't support. */
public enum Feature {
  /** A service mesh for the traffic of the cluster. */
  MESH("a mesh"),
  /** A choice of namespaces. */
  NAMESPACES("namespaces"),
  /** A list of the service accounts that may connect to the brokers. */
  CLIENTS("client identities"),
  /** A choice of ports for the listeners inside the cluster. */
  PORTS("listener ports, since each node needs its own"),
  /** A choice of container images. */
  IMAGES("container images"),
  /** A choice of the JVM's heap size. */
  HEAP("heap sizes"),
  /** A choice of memory and processors. */
  RESOURCES("memory and CPU resources"),
  /** Data on persistent volumes. */
  VOLUMES("volumes"),
  /** Rules for scheduling pods on Kubernetes nodes. */
  PLACEMENT("placement on Kubernetes nodes"),
  /** Additional labels, annotations, environment variables and pull secrets. */
  METADATA("labels, annotations, environment variables and pull secrets"),
  /** Monitoring of the cluster. */
  MONITORING("metrics, since nodes may share a JVM"),
  /** Encrypted listeners, and users with permissions. */
  SECURITY("TLS and permissions of users"),
  /** The use of existing ZooKeeper servers. */
  EXISTING_ZOOKEEPER("an existing ZooKeeper"),
  /** A layout with more than the first id. */
  LAYOUT("names, folders, users, ports and labels of pods"),
  /** Listeners with SASL whose passwords are in an existing Secret. */
  SASL("passwords from a Secret"),
  /** NetworkPolicies for the pods. */
  NETWORK_POLICIES("NetworkPolicies");

  private final String words;

  Feature(String words) {
    this.words = words;
  }

  /** Returns the name of the feature for messages. */
  public String words() {
    return words;
  }
}

package dev.slipway.core.facts;

/** An optional feature of a specification that some targets don't support. */
public enum Feature {
  /** A service mesh for the traffic of the cluster. */
  MESH,
  /** A choice of namespaces. */
  NAMESPACES,
  /** A list of the service accounts that may connect to the brokers. */
  CLIENTS,
  /** A choice of ports for the listeners inside the cluster. */
  PORTS,
  /** A choice of container images. */
  IMAGES,
  /** A choice of the JVM's heap size. */
  HEAP,
  /** A choice of memory and processors. */
  RESOURCES,
  /** Data on persistent volumes. */
  VOLUMES,
  /** Rules for scheduling pods on Kubernetes nodes. */
  PLACEMENT,
  /** Additional labels, annotations, environment variables and pull secrets. */
  METADATA,
  /** Monitoring of the cluster. */
  MONITORING,
  /** Encrypted listeners, and users with permissions. */
  SECURITY,
  /** The use of existing ZooKeeper servers. */
  EXISTING_ZOOKEEPER,
  /** A layout with more than the first id. */
  LAYOUT,
  /** Listeners with SASL whose passwords are in an existing Secret. */
  SASL,
  /** NetworkPolicies for the pods. */
  NETWORK_POLICIES
}

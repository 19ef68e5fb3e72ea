package dev.slipway.core.problem;

/** The kinds of problems in a plan. {@code docs/problems.md} explains each of them. */
public enum ProblemCode {
  /** An even number of ZooKeeper servers or controllers. */
  SERVERS_EVEN("PLAN-001", "Even number of ZooKeeper servers"),
  /**
   * More ZooKeeper servers or controllers than useful, since every write waits for more than half
   * of them.
   */
  SERVERS_MANY("PLAN-002", "Many ZooKeeper servers"),
  /** More ZooKeeper servers than ZooKeeper has ids, or more controllers than a plan accepts. */
  SERVERS_TOO_MANY("PLAN-003", "Too many ZooKeeper servers"),
  /** More replicas than brokers. */
  REPLICATION_ABOVE_BROKERS("PLAN-004", "More replicas than brokers"),
  /**
   * A minimum of in-sync replicas that equals the number of replicas, so that no broker can restart
   * without blocking writes.
   */
  MIN_ISR_BLOCKS_RESTART("PLAN-005", "Minimum of in-sync replicas blocks a restart"),
  /** Fewer servers or brokers than domains to spread them over. */
  SPREAD_ABOVE_NODES("PLAN-006", "Spread over more domains than nodes"),
  /** A heap that doesn't fit into the memory. */
  HEAP_ABOVE_MEMORY("PLAN-007", "Heap does not fit into the memory"),
  /** More brokers than the largest supported Kubernetes cluster has nodes. */
  BROKERS_TOO_MANY("PLAN-008", "Too many brokers"),
  /** Members of a quorum that may all run on one Kubernetes node. */
  QUORUM_SHARES_NODE("PLAN-009", "Quorum may run on one node"),

  /** A name that isn't a valid DNS label or subdomain. */
  NAME_NOT_DNS("PLAN-010", "Name is not a DNS name"),
  /** A name that is too long for the names that are derived from it. */
  NAME_TOO_LONG("PLAN-011", "Name is too long"),
  /** A listener's name that can't be used. */
  LISTENER_NAME("PLAN-012", "Listener name can't be used"),
  /** Two listeners with the same name. */
  LISTENER_DUPLICATE("PLAN-013", "Two listeners with the same name"),
  /** A label or annotation that Kubernetes rejects. */
  LABEL_INVALID("PLAN-014", "Label or annotation is invalid"),
  /** A label or annotation that Slipway sets itself. */
  LABEL_OWNED("PLAN-015", "Label or annotation is set by Slipway"),
  /** An image reference that can't be parsed. */
  IMAGE_INVALID("PLAN-016", "Image reference is invalid"),
  /** An environment variable's name that can't be used. */
  ENVIRONMENT_INVALID("PLAN-017", "Environment variable can't be used"),

  /** A text with an invalid format, such as an invalid IP address. */
  TEXT_INVALID("PLAN-018", "Value has the wrong format"),
  /** An amount that is too small to be useful, often because its unit is missing. */
  AMOUNT_TOO_SMALL("PLAN-019", "Amount is too small"),

  /** Two listeners or exposed ports with the same port number. */
  PORT_COLLISION("PLAN-020", "Two listeners on the same port"),
  /** A port outside the allowed range. */
  PORT_OUT_OF_RANGE("PLAN-021", "Port out of range"),
  /** A port that is already in use. */
  PORT_TAKEN("PLAN-022", "Port is in use"),
  /**
   * A DNS alias with a port on which the brokers don't listen, since an alias can't change the
   * port.
   */
  ALIAS_PORT("PLAN-023", "Alias can't change the port"),
  /**
   * A listener that advertises a preferred type of node address, next to a listener whose address
   * brokers read at startup. Such brokers can't get another address while they run.
   */
  NODE_ADDRESS_UNTOLD("PLAN-024", "Node address can't be changed while brokers run"),

  /** Brokers with volumes that advertise the addresses of particular Kubernetes nodes. */
  NODE_ADDRESS_TEMPORARY("PLAN-025", "Advertised addresses end with their Kubernetes nodes"),
  /** Two brokers that advertise the same address. */
  ADVERTISED_DUPLICATE("PLAN-030", "Two brokers advertise the same address"),
  /** An advertised host that is empty or invalid. */
  ADVERTISED_HOST_INVALID("PLAN-031", "Advertised host is empty or invalid"),
  /** A broker without an advertised host, or an advertised host without a broker. */
  ADVERTISED_UNCOVERED("PLAN-032", "Advertised hosts do not match the brokers"),
  /** No known address of a Kubernetes node. */
  NODE_ADDRESS_UNKNOWN("PLAN-033", "No node address is known"),
  /**
   * An advertised host that doesn't lead to the local machine, on which an embedded cluster runs.
   */
  HOST_NOT_LOCAL("PLAN-034", "Host is not localhost"),
  /** Kubernetes nodes with different types of addresses. */
  NODE_ADDRESSES_DIFFER("PLAN-035", "Nodes have different types of addresses"),
  /** An advertised address of a Kubernetes node that isn't ready. */
  NODE_NOT_READY("PLAN-036", "Advertised node is not ready"),
  /** A host port that the Pod Security level of the namespace forbids. */
  HOST_PORT_FORBIDDEN("PLAN-037", "Host port is forbidden in the namespace"),
  /** Fewer Kubernetes nodes than brokers, if each broker needs a Kubernetes node of its own. */
  NODES_TOO_FEW("PLAN-038", "Fewer Kubernetes nodes than brokers"),
  /**
   * Brokers that may run on the same Kubernetes node, although they are distinguished by its
   * address.
   */
  NODE_SHARED("PLAN-039", "Brokers may share a Kubernetes node"),

  /** A setting that only Slipway may set. */
  SETTING_OWNED("PLAN-040", "Setting is managed by Slipway"),
  /**
   * A setting that doesn't apply to the metadata mode of this cluster, which is either ZooKeeper or
   * KRaft.
   */
  SETTING_READ_ONLY("PLAN-041", "Setting doesn't apply"),
  /** A setting that doesn't exist in the version. */
  SETTING_UNKNOWN("PLAN-042", "Setting is unknown"),
  /** A setting with an invalid value. */
  SETTING_VALUE("PLAN-043", "Setting's value is invalid"),
  /**
   * A setting that makes brokers reject each other or Slipway, or that cuts them off from their
   * ZooKeeper servers.
   */
  SETTING_LOCKS_OUT("PLAN-044", "Setting blocks required connections"),
  /**
   * A masked value in place of a secret or an environment variable, copied from a printed
   * specification.
   */
  VALUE_MASKED("PLAN-045", "Value is masked"),
  /** A setting for TLS or SASL, which has no effect because no listener uses them. */
  SETTING_WITHOUT_EFFECT("PLAN-046", "Setting has no effect on plaintext listeners"),
  /** A value of a stored specification that was read otherwise than its author meant it. */
  VALUE_MISREAD("PLAN-047", "Stored value was misread"),

  /** A version that can't be parsed. */
  VERSION_UNREADABLE("PLAN-050", "Version is invalid"),
  /** A version of Kafka that doesn't support ZooKeeper. */
  VERSION_WITHOUT_ZOOKEEPER("PLAN-051", "Kafka version has no ZooKeeper"),
  /** A version that Slipway isn't tested with. */
  VERSION_UNPROVEN("PLAN-052", "Version is not tested"),
  /** A version of Kafka that needs ZooKeeper. */
  VERSION_WITHOUT_KRAFT("PLAN-053", "Kafka version needs ZooKeeper"),
  /** A version of Kafka that can't read the existing metadata. */
  VERSION_BEFORE_DATA("PLAN-054", "Kafka version is older than its data"),
  /** An image without a tag, whose version can change unexpectedly. */
  IMAGE_UNTAGGED("PLAN-055", "Image has no tag"),
  /** An image of Kafka whose tag names another version than the specification. */
  IMAGE_OF_OTHER_VERSION("PLAN-056", "Image has another version"),
  /** Another version of Kafka, in which settings have other defaults. */
  DEFAULTS_CHANGE("PLAN-057", "Kafka version has other defaults"),

  /** An external listener that the mesh doesn't protect. */
  EXPOSURE_BYPASSES_MESH("PLAN-060", "Exposure bypasses the mesh"),
  /** A port that the containers of the mesh use. */
  MESH_PORT_RESERVED("PLAN-062", "Port is reserved by the mesh"),
  /** A user id that the sidecar of the mesh uses. */
  MESH_UID_RESERVED("PLAN-063", "User id is reserved by the mesh"),
  /** A ServiceAccount with a dot in its name, which the mesh doesn't support. */
  MESH_IDENTITY_DOT("PLAN-064", "Identity has a dot in its name"),
  /** More ports excluded from the mesh than it allows. */
  MESH_EXCLUDES_TOO_MANY("PLAN-065", "Too many ports excluded from the mesh"),
  /** A mesh that doesn't check on the server's side which clients are allowed. */
  MESH_AUTHORIZES_CLIENT_SIDE("PLAN-066", "Mesh does not authorize on the server"),
  /** An existing ZooKeeper outside the mesh, to which the mesh must allow outgoing connections. */
  MESH_EGRESS("PLAN-067", "Existing ZooKeeper is outside the mesh"),
  /** A list of allowed clients that nothing enforces, since there is no mesh. */
  CLIENTS_UNENFORCED("PLAN-068", "Allowed clients are not enforced"),

  /** A chroot that isn't a valid path in ZooKeeper. */
  CHROOT_INVALID("PLAN-070", "Chroot is invalid"),
  /** A connect string that can't be parsed. */
  CONNECT_STRING_INVALID("PLAN-071", "Connect string is invalid"),
  /** A missing or invalid cluster id in KRaft mode. */
  CLUSTER_ID_INVALID("PLAN-072", "Cluster id is missing or invalid"),
  /** A change of the quorum type of an existing cluster, whose metadata can't be moved. */
  KEEPER_CHANGED("PLAN-073", "Metadata can't be moved"),
  /** A ZooKeeper that can be reached from outside the Kubernetes cluster. */
  ZOOKEEPER_EXPOSED("PLAN-074", "ZooKeeper is exposed to external clients"),
  /** An exposure that works only for the listeners of brokers. */
  EXPOSURE_OF_BROKERS("PLAN-075", "Exposure does not fit the port"),

  /** Brokers with volumes whose ZooKeeper servers or controllers have none. */
  METADATA_WITHOUT_VOLUME("PLAN-076", "Metadata has no volume"),
  /** Nodes with volumes that lack a request of memory or of CPU. */
  REQUESTS_MISSING("PLAN-077", "Nodes with volumes have no requests"),
  /** Volumes of the default StorageClass in a Kubernetes cluster that has none. */
  NO_DEFAULT_STORAGE_CLASS("PLAN-078", "No default StorageClass"),
  /** A topic name that Kafka rejects. */
  TOPIC_NAME_INVALID("PLAN-080", "Topic name is invalid"),
  /** Two topics with the same name. */
  TOPIC_DUPLICATE("PLAN-081", "Two topics with the same name"),
  /** A topic name that is reserved by Kafka or Slipway. */
  TOPIC_RESERVED("PLAN-082", "Topic name is reserved"),

  /** An invalid value in the monitoring specification. */
  MONITORING_VALUE("PLAN-090", "Monitoring value is invalid"),

  /** A given Secret with the name of a Secret that Slipway writes. */
  SECRET_NAME_TAKEN("PLAN-094", "Secret name is used by Slipway"),
  /** Security of a cluster whose ZooKeeper servers can't be secured. */
  SECURITY_WITHOUT_KRAFT("PLAN-095", "ZooKeeper can't be secured"),
  /** A user with an invalid, reserved or duplicate name, or invalid permissions. */
  USER_INVALID("PLAN-096", "User is invalid"),
  /** Security of a listener that is unknown, contradictory or unsupported. */
  LISTENER_SECURITY("PLAN-097", "Listener security is invalid"),

  /** An allowed ServiceAccount that may use all topics, since it has no user. */
  IMPLICIT_PERMISSIONS("PLAN-098", "ServiceAccount without a user has all topics"),
  /** Several identity providers or CAs whose accounts share their principals. */
  ISSUERS_SHARE_USERS("PLAN-099", "Issuers share their users"),
  /** A feature that the target doesn't support. */
  TARGET_CANNOT("PLAN-100", "Target doesn't support an option"),
  /** A version that isn't available on the target. */
  TARGET_VERSION("PLAN-101", "Target does not have the version"),
  /** A layout with ids, names, ports or labels that the nodes can't have. */
  LAYOUT_INVALID("PLAN-110", "Layout is invalid"),
  /** Another layout than that of the existing nodes. */
  LAYOUT_CHANGED("PLAN-111", "Layout can't change"),
  /**
   * More topics, partitions or users than a specification can have, or more data than an object
   * holds.
   */
  ABOVE_LIMIT("PLAN-120", "Specification is too large"),

  /** Brokers that are spread over zones which Kafka doesn't know. */
  ZONES_WITHOUT_RACKS("PLAN-121", "Zones without racks"),
  /** Options of pods that contradict each other or those of Slipway. */
  POD_OPTION("PLAN-122", "Option of pods is invalid"),
  /** The listeners, mechanisms and users of SASL don't fit together. */
  SASL_INVALID("PLAN-130", "SASL is invalid"),
  /** Restarted nodes could not connect to those that still run. */
  SASL_CHANGED("PLAN-131", "SASL between nodes can't change"),
  /** A certificate is requested from cert-manager for the addresses of load balancers. */
  CERTIFICATE_FOR_ADDRESSES("PLAN-140", "Certificate is requested for addresses"),
  /** A peer of the NetworkPolicies names a listener or metrics to which it can't be admitted. */
  NETWORK_PEER_INVALID("PLAN-141", "Peer of the NetworkPolicies is invalid"),
  /** The NetworkPolicies lock out a client or a Prometheus that the specification names. */
  NETWORK_PEER_MISSING("PLAN-142", "NetworkPolicies lock out a client"),
  /** The specification lacks a part of the cluster or the files that it was read from. */
  ORIGIN_DIFFERS("PLAN-150", "Cluster differs from its original"),
  /** A secured cluster permits everything on resources without ACLs. */
  OPEN_WITHOUT_ACLS("PLAN-151", "Resources without ACLs are open"),
  /** A load balancer through which every address can use the cluster without credentials. */
  OPEN_LOAD_BALANCER("PLAN-152", "Load balancer needs no credentials"),
  /** A NodePort, a host port or a proxy through which clients get access without credentials. */
  OPEN_EXPOSURE("PLAN-153", "Exposed port needs no credentials"),
  /** An ACL of all users that also allows clients which the specification doesn't list. */
  ACL_OF_UNLISTED_USERS("PLAN-154", "ACL of all users allows unlisted clients"),
  /** A topic, a user or an unfinished change that a call leaves as it is. */
  PART_SKIPPED("PLAN-160", "Part of the cluster is left as it is"),
  /** A number of cores that probably lacks its unit. */
  AMOUNT_TOO_LARGE("PLAN-161", "Amount is probably too large"),
  /** A patch that matches no object, can't be applied, or changes a protected field. */
  PATCH_INVALID("PLAN-170", "Patch is invalid");

  private final String id;
  private final String title;

  ProblemCode(String id, String title) {
    this.id = id;
    this.title = title;
  }

  /** Returns the code in messages and in the documentation, such as {@code PLAN-004}. */
  public String id() {
    return id;
  }

  /** Returns a short description of the problem. */
  public String title() {
    return title;
  }
}

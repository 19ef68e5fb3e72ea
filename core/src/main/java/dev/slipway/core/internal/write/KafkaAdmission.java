package dev.slipway.core.internal.write;

import dev.slipway.core.internal.admin.ClusterAdmin;

/** The decision whether a request may change Kafka. */
public interface KafkaAdmission {

  /** Throws unless the request may be sent now. */
  void admit(KafkaWrite write);

  /** An admin client whose changing requests can be made subject to an admission. */
  interface Client {
    /** Returns the same client, which submits each changing request before it sends it. */
    ClusterAdmin subjectTo(KafkaAdmission admission);
  }

  /** An access to nodes whose changes are subject to an admission. */
  interface Source {
    KafkaAdmission admission();
  }
}

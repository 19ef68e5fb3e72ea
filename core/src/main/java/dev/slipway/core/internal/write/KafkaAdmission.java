package dev.slipway.core.internal.write;

/** The decision whether a request may change Kafka. */
public interface KafkaAdmission {

  /** Throws unless the request may be sent now. */
  void admit(KafkaWrite write);

  /** An access to nodes whose changes are subject to an admission. */
  interface Source {
    KafkaAdmission admission();
  }
}

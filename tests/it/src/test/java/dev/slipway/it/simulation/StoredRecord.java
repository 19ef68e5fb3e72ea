package dev.slipway.it.simulation;

/**
 * An acknowledged record in the model of Kafka.
 *
 * @param timestamp the time of the record, in milliseconds since the epoch
 */
record StoredRecord(long offset, long timestamp, String key, String value) {

  int bytes() {
    return value.length();
  }
}

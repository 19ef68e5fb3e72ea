package dev.slipway.core.internal.restore;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.write.KafkaAdmission;
import dev.slipway.core.internal.write.KafkaWrite;
import java.util.Set;
import java.util.function.Predicate;

/** The decision whether a restore may send a request or a record. */
public interface RestoreAdmission extends KafkaAdmission {

  /**
   * Returns a copy that accepts the changes and the kinds of requests that follow from the backup.
   */
  RestoreAdmission accepting(Predicate<Delta> changes, Set<KafkaWrite.Kind> requests);

  /** Throws unless the restore still holds the cluster's lock. */
  void requireLease();
}

package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Set;

/** A part of a request that is only made if its call has {@linkplain Acceptance accepted} it. */
public sealed interface Effect {

  /** The deletion of a Kubernetes object. */
  record Deletion(HasMetadata object) implements Effect {}

  /** A change of the size of a PersistentVolumeClaim. */
  record Expansion(HasMetadata claim) implements Effect {}

  /** A change in Kafka that has risks, or deletes a topic, a password or an ACL. */
  record Value(Delta delta, Set<RiskCode> risks) implements Effect {

    /** Checks whether a topic is deleted. */
    public boolean deletesTopic() {
      return delta.subject() instanceof Subject.Topic
          && delta.path().equals(Subject.Topic.WHOLE)
          && delta.after().isEmpty();
    }

    /** Checks whether a value that was read is replaced with one that keeps fewer records. */
    public boolean deletesRecords() {
      return delta.before().isPresent() && risks.contains(RiskCode.DELETED_RECORDS);
    }

    /** Checks whether a password or an ACL is deleted. */
    public boolean deletesAccess() {
      return (delta.subject() instanceof Subject.Password || delta.subject() instanceof Subject.Acl)
          && delta.after().isEmpty();
    }
  }

  /** A request to Kafka that can't be undone, whatever its values are. */
  record Operation(KafkaWrite.Kind kind) implements Effect {}
}

package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.write.KafkaWrite;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The deletions and the risks that a call has accepted. */
@FunctionalInterface
public interface Acceptance {

  boolean covers(Effect effect);

  /** Returns the acceptance of what this one or the other one covers. */
  default Acceptance or(Acceptance other) {
    return effect -> covers(effect) || other.covers(effect);
  }

  /** Returns the acceptance with which each call begins. */
  static Acceptance nothing() {
    return effect -> false;
  }

  /** Returns the acceptance of one kind of request to Kafka. */
  static Acceptance of(KafkaWrite.Kind kind) {
    return new Effect.Operation(kind)::equals;
  }

  /** Returns the acceptance of the deletion of some Kubernetes objects. */
  static Acceptance deleting(Predicate<HasMetadata> objects) {
    return effect -> effect instanceof Effect.Deletion deletion && objects.test(deletion.object());
  }

  /** Returns the acceptance of some changes in Kafka. */
  static Acceptance changing(Predicate<Delta> deltas) {
    return effect -> effect instanceof Effect.Value value && deltas.test(value.delta());
  }

  /**
   * Checks whether the deletion of an object deletes stored records: it is a claim, a namespace, or
   * a topic that the Strimzi operator manages.
   */
  static boolean holdsData(HasMetadata object) {
    return switch (object.getKind()) {
      case "PersistentVolumeClaim", "Namespace" -> true;
      case "KafkaTopic" ->
          !"false".equals(object.getMetadata().getAnnotations().get("strimzi.io/managed"));
      default -> false;
    };
  }

  /** Checks whether a claim has never had a volume, and names no source of data. */
  static boolean wasNeverBound(PersistentVolumeClaim claim) {
    PersistentVolumeClaimSpec spec = claim.getSpec();
    return claim.getStatus() != null
        && "Pending".equals(claim.getStatus().getPhase())
        && Stream.of(
                spec.getVolumeName(),
                spec.getSelector(),
                spec.getDataSource(),
                spec.getDataSourceRef())
            .allMatch(Objects::isNull);
  }
}

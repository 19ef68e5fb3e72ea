package dev.slipway.kubernetes.internal.step.apply;

import dev.slipway.core.internal.change.Reason;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/**
 * The change of one Kubernetes object.
 *
 * @param reason the reason from which the action follows
 * @param causes at least one
 * @param admitted the object as admission policies would leave it, if that was requested
 */
public record ObjectChange(
    ResourceRef object, Reason reason, List<Cause> causes, Optional<HasMetadata> admitted) {
  /** Creates a change of a whole object. */
  public static ObjectChange of(HasMetadata object, Reason reason) {
    ChangeReason code =
        switch (reason) {
          case MISSING -> ChangeReason.MISSING;
          case TERMINATING -> ChangeReason.TERMINATING;
          case FOREIGN -> ChangeReason.FOREIGN;
          case NOT_APPLIED -> ChangeReason.NOT_APPLIED;
          case OTHER_CONFIGURATION -> ChangeReason.OTHER_CONFIGURATION;
          case OTHER_RENDERING -> ChangeReason.OTHER_RENDERING;
          default ->
              throw new IllegalArgumentException(reason + " is no reason of a whole object.");
        };
    return of(object, reason, List.of(code.of()));
  }

  static ObjectChange of(HasMetadata object, Reason reason, List<Cause> causes) {
    return new ObjectChange(ResourceRef.of(object), reason, causes, Optional.empty());
  }

  ObjectChange with(Optional<HasMetadata> result) {
    return new ObjectChange(object, reason, causes, result);
  }

  public boolean has(Reason other) {
    return reason == other;
  }

  public Action action() {
    return switch (reason) {
      case MISSING, TERMINATING -> Action.CREATE;
      case FOREIGN, REFUSED -> Action.REFUSE;
      default -> Action.PATCH;
    };
  }

  /** Returns the change as a step lists it. */
  public ChangeItem item() {
    return new ChangeItem(action(), new ChangeSubject.Resource(object), causes);
  }
}

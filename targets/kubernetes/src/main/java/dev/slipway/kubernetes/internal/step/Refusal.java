package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * A change that would be refused.
 *
 * @param items its lines in a diff
 * @param failure the exception of a deployment
 */
record Refusal(List<ChangeItem> items, RuntimeException failure) {
  /** The failures that say nothing about a change. */
  private static final Set<FailureCode> OF_CALL =
      Set.of(FailureCode.API_SERVER_ERROR, FailureCode.UNAUTHORIZED, FailureCode.INTERRUPTED);

  /** Returns the refusal of a check that throws; its message is the reason. */
  static List<Refusal> of(ChangeSubject subject, Runnable check) {
    return of(
        check,
        failure ->
            List.of(
                ChangeItem.of(
                    Action.REFUSE,
                    subject,
                    ChangeReason.DESCRIBED.of(
                        String.valueOf(failure.getMessage()).replace("\n", "\n  ")))));
  }

  /** Returns the refusal of a check that throws for these changes. */
  static List<Refusal> of(List<ChangeItem> items, Runnable check) {
    return of(check, failure -> items);
  }

  private static List<Refusal> of(
      Runnable check, Function<RuntimeException, List<ChangeItem>> items) {
    try {
      check.run();
      return List.of();
    } catch (ProvisioningException e) {
      if (OF_CALL.contains(e.code())) {
        throw e;
      }
      return List.of(new Refusal(items.apply(e), e));
    } catch (KubernetesClientException e) {
      FactsReader.requireForbidden(e);
      return List.of(new Refusal(items.apply(e), e));
    }
  }

  /** Returns a refused change for each object, with its explanation. */
  static List<ChangeItem> items(ChangeReason reason, Map<HasMetadata, String> refused) {
    return refused.entrySet().stream()
        .map(object -> ChangeItem.of(Action.REFUSE, object.getKey(), reason.of(object.getValue())))
        .toList();
  }

  /**
   * Returns the reason why the check has no result, if that is the failure. A reviewer's account
   * may change nothing, and a request may time out.
   */
  Optional<NotCompared.Obstacle> obstacle() {
    FailureCode code =
        failure instanceof ProvisioningException known
            ? known.code()
            : FailureCode.PERMISSION_DENIED;
    return switch (code) {
      case PERMISSION_DENIED -> Optional.of(NotCompared.Obstacle.FORBIDDEN);
      case TIMED_OUT -> Optional.of(NotCompared.Obstacle.FAILED_REQUEST);
      default -> Optional.empty();
    };
  }
}

package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Deletes the {@linkplain dev.slipway.kubernetes.internal.step.apply.UnboundClaims claims that were
 * never bound}, with their pods and StatefulSets. Later steps create them with the specified
 * storage.
 */
final class RemoveUnboundClaims implements DeploymentStep {

  @Override
  public Kind kind() {
    return Kind.REMOVE;
  }

  @Override
  public List<ChangeStep> changes(Difference difference) {
    return DeploymentSteps.step(
        Kind.REMOVE,
        "unbound claims",
        difference.observed().replaced().stream()
            .map(object -> ChangeItem.of(Action.REMOVE, object, ChangeReason.NEVER_BOUND.of()))
            .toList());
  }

  @Override
  public void run(Rollout rollout) {
    DeployContext context = rollout.context();
    requireUnchanged(rollout);
    List<HasMetadata> claims = new ArrayList<>();
    for (HasMetadata object : rollout.difference().observed().replaced()) {
      if (!(object instanceof PersistentVolumeClaim claim)) {
        // The StatefulSet would create its claims again. Its other pods go on running.
        context
            .writer()
            .delete(
                object,
                object instanceof Pod
                    ? DeletionPropagation.FOREGROUND
                    : DeletionPropagation.ORPHAN);
        awaitDeletion(object, rollout);
      } else if (deleteIfUnbound(claim, context)) {
        claims.add(claim);
      } else {
        context
            .tracker()
            .warn(
                "volumes",
                Ownership.named(claim)
                    + " is kept with its former storage, since it has just got a volume");
      }
    }
    claims.forEach(claim -> awaitDeletion(claim, rollout));
  }

  /** Stops before the first deletion if a claim has got a volume, or a pod a node, meanwhile. */
  private static void requireUnchanged(Rollout rollout) {
    DeployContext context = rollout.context();
    for (HasMetadata object : rollout.difference().observed().replaced()) {
      HasMetadata now = context.client().resource(object).get();
      if ((now instanceof PersistentVolumeClaim claim && !hasNoVolume(claim, context))
          || (now instanceof Pod pod && pod.getSpec().getNodeName() != null)) {
        throw new ApplyException(
            FailureCode.CONCURRENT_CHANGE,
            "Cluster '%s': %s has just got a volume, so its storage is not replaced.\n  fix: deploy again"
                .formatted(rollout.plan().name(), Ownership.named(object)));
      }
    }
  }

  /** Checks the volumes too, since Kubernetes binds a volume before it binds the claim. */
  private static boolean hasNoVolume(PersistentVolumeClaim claim, DeployContext context) {
    String uid = claim.getMetadata().getUid();
    try {
      return Acceptance.wasNeverBound(claim)
          && PagedList.<PersistentVolume, PersistentVolume>of(
                  context.client().persistentVolumes(),
                  page ->
                      page.stream()
                          .filter(volume ->
                              volume.getSpec().getClaimRef() != null
                                  && uid.equals(volume.getSpec().getClaimRef().getUid()))
                          .toList())
              .isEmpty();
    } catch (KubernetesClientException e) {
      FactsReader.requireForbidden(e);
      return true;
    }
  }

  private static boolean deleteIfUnbound(PersistentVolumeClaim claim, DeployContext context) {
    return context
        .tracker()
        .deadline()
        .retry(
            Duration.ofMillis(200),
            () -> {
              PersistentVolumeClaim now = context.client().resource(claim).get();
              if (now != null && hasNoVolume(now, context)) {
                context.writer().deleteUnbound(now);
                return true;
              }
              return now == null;
            },
            e ->
                e instanceof KubernetesClientException refusal
                    && refusal.getCode() == HttpURLConnection.HTTP_CONFLICT);
  }

  private static void awaitDeletion(HasMetadata object, Rollout rollout) {
    DeployContext context = rollout.context();
    try {
      context
          .client()
          .resource(object)
          .waitUntilCondition(
              there ->
                  there == null
                      || !there.getMetadata().getUid().equals(object.getMetadata().getUid()),
              Math.max(1, context.tracker().left().toMillis()),
              TimeUnit.MILLISECONDS);
    } catch (KubernetesClientTimeoutException e) {
      throw new NotReadyException(
          FailureCode.TIMED_OUT,
          "Cluster '"
              + rollout.plan().name()
              + "': "
              + Ownership.named(object)
              + " is still being deleted\n  fix: deploy again to continue",
          List.of(),
          e);
    }
  }
}

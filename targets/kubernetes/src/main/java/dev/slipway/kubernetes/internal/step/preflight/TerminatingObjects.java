package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Objects of a cluster that are being deleted. A finalizer can keep one for minutes, such as a
 * Service until its load balancer is removed. Whatever is applied to it meanwhile is deleted with
 * it, so a deployment waits for its end.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/overview/working-with-objects/finalizers/">
 *     Kubernetes: finalizers</a>
 */
public final class TerminatingObjects {
  private final String cluster;
  private final KubernetesClient client;
  private final ProgressTracker tracker;

  public TerminatingObjects(String cluster, KubernetesClient client, ProgressTracker tracker) {
    this.cluster = cluster;
    this.client = client;
    this.tracker = tracker;
  }

  /** Checks whether a deployment would have to wait for the end of objects. */
  public static boolean areAmong(Difference difference) {
    return Stream.concat(
            difference.terminating().stream(),
            difference.observed().all(StatefulSet.class).filter(TerminatingObjects::isTerminating))
        .findAny()
        .isPresent();
  }

  /**
   * Waits until objects that are being deleted are gone.
   *
   * @return whether there were any, so that the difference is out of date
   * @throws NotReadyException if one of them isn't gone in time
   */
  public boolean await(Difference difference) {
    List<HasMetadata> namespaces =
        difference.of(Kind.NAMESPACES).stream()
            .flatMap(namespace -> Stream.ofNullable(client.resource(namespace).get()))
            .toList();
    List<HasMetadata> terminating =
        Stream.of(
                namespaces.stream().filter(TerminatingObjects::isTerminating),
                difference
                    .observed()
                    .all(StatefulSet.class)
                    .filter(TerminatingObjects::isTerminating),
                difference.terminating().stream(),
                ofMissingNamespaces(difference, namespaces).stream())
            .<HasMetadata>flatMap(objects -> objects)
            .toList();
    terminating.forEach(this::awaitEnd);
    return !terminating.isEmpty();
  }

  private static boolean isTerminating(HasMetadata object) {
    return object.getMetadata().getDeletionTimestamp() != null;
  }

  /** Returns the objects that were read before their namespace was gone. */
  private static List<HasMetadata> ofMissingNamespaces(
      Difference difference, List<HasMetadata> namespaces) {
    Set<String> missing =
        difference.of(Kind.NAMESPACES).stream()
            .map(namespace -> namespace.getMetadata().getName())
            .collect(Collectors.toCollection(HashSet::new));
    namespaces.forEach(namespace -> missing.remove(namespace.getMetadata().getName()));
    return difference
        .observed()
        .all(HasMetadata.class)
        .filter(object -> missing.contains(object.getMetadata().getNamespace()))
        .toList();
  }

  /** Waits until an object is gone. It polls, since a watch would require further permissions. */
  private void awaitEnd(HasMetadata terminating) {
    HasMetadata there = client.resource(terminating).get();
    if (there == null) {
      return;
    }
    tracker.report("apply", Ownership.named(there) + " is being deleted; waiting until it is gone");
    String uid = there.getMetadata().getUid();
    Optional<HasMetadata> left =
        tracker
            .deadline()
            .poll(
                Duration.ofMillis(500),
                () ->
                    Optional.ofNullable(client.resource(terminating).get())
                        .filter(now -> now.getMetadata().getUid().equals(uid)),
                Optional::isEmpty);
    if (left.isPresent()) {
      throw new NotReadyException(
          FailureCode.TIMED_OUT,
          "Cluster '"
              + cluster
              + "': "
              + Ownership.named(there)
              + " is still being deleted after "
              + Quantities.duration(tracker.limit().truncatedTo(ChronoUnit.SECONDS))
              + finalizers(left.get())
              + ". Slipway can't create the object again until it is gone."
              + "\n  fix: find the cause with kubectl describe, then deploy again",
          List.of());
    }
  }

  private static String finalizers(HasMetadata object) {
    List<String> finalizers = object.getMetadata().getFinalizers();
    return finalizers.isEmpty() ? "" : ", kept by the finalizers " + String.join(", ", finalizers);
  }
}

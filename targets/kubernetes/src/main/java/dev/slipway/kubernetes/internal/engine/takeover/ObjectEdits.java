package dev.slipway.kubernetes.internal.engine.takeover;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The requests with which a takeover changes objects that it doesn't apply. */
public final class ObjectEdits {
  /** The beginning of the keys of Slipway's labels and annotations. */
  static final String OWN_KEYS = "slipway.dev/";

  private ObjectEdits() {}

  /** Sends a JSON merge patch, in which null removes a field. A missing object is left missing. */
  public static void merge(KubernetesWriter writer, HasMetadata object, Map<String, ?> patch) {
    try {
      writer.mergeUnrendered(object, patch);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
    }
  }

  /** Returns the part of a patch that removes the matching keys. */
  public static Map<String, @Nullable String> without(
      Map<String, String> entries, Predicate<String> which) {
    Map<String, @Nullable String> removals = new HashMap<>();
    entries.keySet().stream().filter(which).forEach(key -> removals.put(key, null));
    return removals;
  }

  /**
   * Deletes the StatefulSet with a name if it matches, and waits until its pods have no owner.
   *
   * @return whether there was one
   */
  static boolean deleteWithoutPods(
      KubernetesWriter writer,
      StatefulSet named,
      Predicate<StatefulSet> which,
      ProgressTracker tracker) {
    Resource<StatefulSet> set =
        writer
            .client()
            .apps()
            .statefulSets()
            .inNamespace(named.getMetadata().getNamespace())
            .withName(named.getMetadata().getName());
    StatefulSet there = set.get();
    // An interrupted call may have deleted the other kind.
    if (there == null
        || (!which.test(there) && there.getMetadata().getDeletionTimestamp() == null)) {
      return false;
    }
    writer.delete(there, DeletionPropagation.ORPHAN);
    try {
      set.waitUntilCondition(
          Objects::isNull, Deadline.toMillis(tracker.left()), TimeUnit.MILLISECONDS);
    } catch (KubernetesClientTimeoutException e) {
      throw new NotReadyException(
          FailureCode.TIMED_OUT,
          Ownership.named(named)
              + " still exists, although Slipway has requested its deletion (without its pods)."
              + "\n  fix: check what its finalizers wait for, and that nothing creates the StatefulSet again; then repeat the call",
          List.of(),
          e);
    }
    return true;
  }
}

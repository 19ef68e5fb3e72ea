package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * The Kubernetes Event for a call that has changed something. A failure to write it is only logged.
 *
 * @param action a verb in upper camel case, such as {@code Update}
 * @param kind the kind of the object with the cluster's state, to which the Event refers
 * @param name the name of that object
 */
public record ChangeEvent(String action, String kind, String name) {

  private static final Logger LOG = Loggers.of(ChangeEvent.class);
  private static final String COMPONENT = "slipway";
  private static final String CONFIG_MAP = "ConfigMap";

  /** The length to which the API for Events limits a message. */
  private static final int MAX_LENGTH = 1_000;

  /** The time for which a call waits for its Event. */
  private static final WaitLimit WAIT = WaitLimit.adaptive(Duration.ofSeconds(2));

  /** Returns the Event for the state ConfigMap of a cluster. */
  public static ChangeEvent of(String action, ClusterRef cluster) {
    return new ChangeEvent(action, CONFIG_MAP, OwnerObject.name(cluster.name()));
  }

  /** Runs a call, and writes its Event. */
  public void run(TargetContext target, Runnable call) {
    around(
        target,
        () -> this,
        () -> {
          call.run();
          return true;
        });
  }

  /** Runs a call, and writes the Event that is known at its end. */
  public static <T> T around(TargetContext target, Supplier<ChangeEvent> event, Supplier<T> call) {
    T result;
    try {
      result = call.get();
    } catch (RuntimeException e) {
      // A message can quote values and logs.
      event
          .get()
          .write(
              target,
              Optional.of(
                  Failures.translate(target.cluster(), e) instanceof ProvisioningException known
                      ? known.code()
                      : FailureCode.OTHER));
      throw e;
    }
    event.get().write(target, Optional.empty());
    return result;
  }

  private void write(TargetContext target, Optional<FailureCode> failure) {
    List<String> changes = target.admission().log().drain();
    if (changes.isEmpty()) {
      return;
    }
    FutureTask<Boolean> request =
        new FutureTask<>(() -> target.writer().createEvent(event(target, changes, failure)), true);
    CallThreads.factory("slipway-event").newThread(request).start();
    // An interrupted call has its Event too.
    boolean wasInterrupted = Thread.interrupted();
    try {
      WAIT.start().await(request);
    } catch (ExecutionException | TimeoutException e) {
      request.cancel(true);
      LOG.debug("{}the Event of the call was not written", target.cluster().prefix(), e);
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private Event event(TargetContext target, List<String> changes, Optional<FailureCode> failure) {
    String message =
        failure.map(code -> "Failed with " + code + " after these requests: ").orElse("")
            + String.join("; ", changes);
    String now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    String namespace = target.cluster().namespace();
    return new EventBuilder()
        .withNewMetadata()
        .withNamespace(namespace)
        .withName(name + "." + UUID.randomUUID())
        .endMetadata()
        .withNewInvolvedObject()
        .withApiVersion("v1")
        .withKind(kind)
        .withNamespace(namespace)
        .withName(name)
        .withUid(uid(target).orElse(null))
        .endInvolvedObject()
        .withType(failure.isPresent() ? "Warning" : "Normal")
        .withAction(action)
        .withReason(action + (failure.isPresent() ? "Failed" : "Finished"))
        .withMessage(
            message.length() > MAX_LENGTH ? message.substring(0, MAX_LENGTH) + "..." : message)
        .withNewSource(COMPONENT, HostName.own())
        .withFirstTimestamp(now)
        .withLastTimestamp(now)
        .withCount(1)
        .build();
  }

  /** Returns the uid, by which {@code kubectl describe} finds the Events of an object. */
  private Optional<String> uid(TargetContext target) {
    String namespace = target.cluster().namespace();
    Optional<? extends HasMetadata> object =
        kind.equals(CONFIG_MAP)
            ? target
                .lockedState()
                .map(ClusterState::object)
                .or(() ->
                    Optional.ofNullable(
                        target.client().configMaps().inNamespace(namespace).withName(name).get()))
            : Optional.ofNullable(
                target.client().secrets().inNamespace(namespace).withName(name).get());
    return object.map(found -> found.getMetadata().getUid());
  }
}

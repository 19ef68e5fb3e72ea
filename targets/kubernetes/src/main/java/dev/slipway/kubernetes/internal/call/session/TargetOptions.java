package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.time.MachineClock;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.internal.write.KafkaAdmission;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.internal.render.library.Fabric8Versions;
import dev.slipway.kubernetes.manifest.Patches;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The user's options for a deployment to Kubernetes.
 *
 * @param client the caller's client, which is never closed
 * @param limit the time limit of a change
 * @param patches changes to rendered objects
 * @param force true if fields of other field managers are overwritten
 * @param progress the listener for the progress of a change
 * @param platform the settings for the Kubernetes cluster
 * @param transition the settings for changes of a running cluster
 * @param nodes returns the receiver of the requests of a call to nodes; empty for the nodes in the
 *     pods
 * @param timeout the time after which a call returns; empty if it waits for its end
 * @param clock the clock that measures the time since the Lease was renewed
 */
public record TargetOptions(
    KubernetesClient client,
    WaitLimit limit,
    Patches patches,
    boolean force,
    Consumer<? super Progress> progress,
    PlatformOptions platform,
    RolloutOptions transition,
    Optional<Function<KafkaAdmission, NodeRequests>> nodes,
    Optional<Duration> timeout,
    MachineClock clock,
    TargetCache cache) {
  /** Creates options with default values for everything else. */
  public static TargetOptions of(
      KubernetesClient client, WaitLimit limit, Consumer<? super Progress> progress) {
    Fabric8Versions.require();
    return new TargetOptions(
        client,
        limit,
        Patches.none(),
        false,
        progress,
        PlatformOptions.UNKNOWN,
        RolloutOptions.PLAIN,
        Optional.empty(),
        Optional.empty(),
        MachineClock.system(),
        new TargetCache());
  }

  /** Returns a copy with a time limit of the user. */
  public TargetOptions within(Duration other) {
    return new TargetOptions(
        client,
        WaitLimit.exact(other),
        patches,
        force,
        progress,
        platform,
        transition,
        nodes,
        timeout,
        clock,
        cache);
  }

  /** Returns a copy with a timeout for each call. */
  public TargetOptions withTimeout(Duration other) {
    return new TargetOptions(
        client,
        limit,
        patches,
        force,
        progress,
        platform,
        transition,
        nodes,
        Optional.of(other),
        clock,
        cache);
  }

  /** Returns a copy with other patches. */
  public TargetOptions patched(Patches others) {
    return new TargetOptions(
        client, limit, others, force, progress, platform, transition, nodes, timeout, clock, cache);
  }

  /** Returns a copy that overwrites fields of other field managers. */
  public TargetOptions withForcedConflicts() {
    return new TargetOptions(
        client, limit, patches, true, progress, platform, transition, nodes, timeout, clock, cache);
  }

  /** Returns a copy with another progress listener. */
  public TargetOptions reportingTo(Consumer<? super Progress> other) {
    return new TargetOptions(
        client, limit, patches, force, other, platform, transition, nodes, timeout, clock, cache);
  }

  /** Returns a copy with other settings for the Kubernetes cluster. */
  public TargetOptions with(PlatformOptions other) {
    return new TargetOptions(
        client, limit, patches, force, progress, other, transition, nodes, timeout, clock, cache);
  }

  /** Returns a copy with other settings for changes of a running cluster. */
  public TargetOptions with(RolloutOptions other) {
    return new TargetOptions(
        client, limit, patches, force, progress, platform, other, nodes, timeout, clock, cache);
  }

  /** Returns a copy whose requests to nodes go to a model, and whose process can be paused. */
  public TargetOptions simulating(
      Function<KafkaAdmission, NodeRequests> model, MachineClock simulated) {
    return new TargetOptions(
        client,
        limit,
        patches,
        force,
        progress,
        platform,
        transition,
        Optional.of(model),
        timeout,
        simulated,
        cache);
  }

  /** Returns the default options, without a listener for progress. */
  public static TargetOptions of(KubernetesClient client, WaitLimit limit) {
    return of(client, limit, new NoProgress());
  }

  /** A progress listener that does nothing. All instances are equal, so that equal targets are. */
  private record NoProgress() implements Consumer<Progress> {
    @Override
    public void accept(Progress progress) {}
  }
}

package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.warning.WarningLog;
import dev.slipway.core.probe.Verifier;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The context of one call: the options of its target, the service providers on the class path, and
 * the admission of its writes. It can change a cluster only if {@code Call} has returned it.
 */
public final class TargetContext {
  private final TargetOptions options;
  private final ClusterRef cluster;
  private final WriteAdmission admission;
  private final Shared shared;
  private final Optional<AtomicReference<Optional<ClusterState>>> knownState;

  /** The parts that all contexts of one call share. Each provider is loaded once. */
  private static final class Shared {
    final ProviderSource providers;
    final SkippedEntities skipped = new SkippedEntities();
    final WarningLog warnings = new WarningLog(Loggers.of(WarningLog.LOGGER)::warn);

    /** The state as the call has seen it last under the Lease. */
    final AtomicReference<Optional<ClusterState>> lockedState =
        new AtomicReference<>(Optional.empty());

    volatile boolean responded;
    volatile Optional<String> reportedVersion = Optional.empty();
    @Nullable ServerVersion version;
    ClusterAdmin.@Nullable Factory admins;
    @Nullable Verifier verifier;

    Shared(ProviderSource providers) {
      this.providers = providers;
    }
  }

  private TargetContext(
      TargetOptions options,
      ClusterRef cluster,
      WriteAdmission admission,
      Shared shared,
      Optional<AtomicReference<Optional<ClusterState>>> knownState) {
    this.options = options;
    this.cluster = cluster;
    this.admission = admission;
    this.shared = shared;
    this.knownState = knownState;
  }

  /** Creates a context with these options. It sends no request yet. */
  public static TargetContext of(TargetOptions options) {
    return of(options, ClusterRef.NONE);
  }

  /** Creates a context whose events and failures name a cluster. */
  public static TargetContext of(TargetOptions options, ClusterRef cluster) {
    return new TargetContext(
        options,
        cluster,
        WriteAdmission.withoutLease(cluster.name(), cluster.namespace()),
        new Shared(options.cache().providers()),
        Optional.empty());
  }

  /** Returns the context of the same call with other options. */
  public TargetContext with(TargetOptions others) {
    return new TargetContext(others, cluster, admission, shared, knownState);
  }

  /** Returns the request of a call to this cluster. */
  public Request request(String purpose) {
    return Request.of(cluster.name(), cluster.namespace(), purpose);
  }

  /**
   * Returns a context of the same call that compares what a request would change. It has no Lease.
   */
  public TargetContext comparing(Request request) {
    return new TargetContext(options, cluster, admission.comparing(request), shared, knownState);
  }

  /** Returns a context of the same call for a comparison that has read the state already. */
  public TargetContext withState(Optional<ClusterState> read) {
    return new TargetContext(
        options, cluster, admission, shared, Optional.of(new AtomicReference<>(read)));
  }

  /**
   * Returns a context of the same call that makes the changes of a request while a Lease is held.
   */
  public TargetContext under(WriteAdmission.HeldLease lease, Request request) {
    return new TargetContext(
        options,
        new ClusterRef(request.cluster(), request.namespace()),
        admission.under(lease, request),
        shared,
        Optional.of(shared.lockedState));
  }

  /** Makes the contexts under the Lease read the state again. */
  public void forgetLockedState() {
    shared.lockedState.set(Optional.empty());
  }

  /** Returns the state as the call has seen it last under the Lease, if it has. */
  Optional<ClusterState> lockedState() {
    return Objects.requireNonNull(shared.lockedState.get());
  }

  /** Returns the fields of the cluster's state. */
  public StateStore state() {
    return new StateStore(writer(), cluster, knownState);
  }

  /**
   * Returns the context of a further call, which has no Lease and has accepted nothing. It doesn't
   * repeat the first requests of this one.
   */
  public TargetContext newCall() {
    TargetContext next = of(options, cluster);
    next.shared.reportedVersion = shared.reportedVersion;
    next.shared.responded = shared.responded;
    return next;
  }

  /** Returns the admission of the requests by which this call changes the cluster. */
  public WriteAdmission admission() {
    return admission;
  }

  /** Returns an admin client with the time limit and the admission of this call. */
  public ClusterAdmin admitted(ClusterAdmin opened) {
    return admission.admin(opened, options.limit());
  }

  /** Returns the topics and users that this call has left as they are. */
  public SkippedEntities skipped() {
    return shared.skipped;
  }

  /** Returns the only way in which this call changes Kubernetes. */
  public KubernetesWriter writer() {
    return new KubernetesWriter(client(), admission);
  }

  public ClusterRef cluster() {
    return cluster;
  }

  public TargetOptions options() {
    return options;
  }

  /**
   * Returns the Kubernetes client of the caller, once its API server has responded.
   *
   * @throws dev.slipway.core.problem.ApplyException if the API server can't be reached
   */
  public KubernetesClient client() {
    if (!shared.responded) {
      ApiServerContact.FirstResponse first =
          ApiServerContact.require(options.client(), options.limit());
      shared.reportedVersion = first.version();
      first.time().ifPresent(options.cache().renewals(cluster)::setServerTime);
      shared.responded = true;
    }
    return options.client();
  }

  /** Returns the providers of exposures, meshes and monitoring, and of their JSON types. */
  public ProviderSource providers() {
    return shared.providers;
  }

  /** Returns the version of the API server, which is requested only once. */
  public ServerVersion version() {
    synchronized (shared) {
      if (shared.version == null) {
        KubernetesClient client = client();
        shared.version =
            ServerVersion.of(
                shared.reportedVersion.orElseGet(
                    () -> client.getKubernetesVersion().getGitVersion()));
      }
      return shared.version;
    }
  }

  /**
   * Returns the factory of admin clients.
   *
   * @throws dev.slipway.core.problem.MissingProviderException if the class path has no provider
   */
  public ClusterAdmin.Factory admins() {
    synchronized (shared) {
      if (shared.admins == null) {
        shared.admins = ClusterAdmin.Factory.load();
      }
      return shared.admins;
    }
  }

  /**
   * Returns the verifier, which runs probes.
   *
   * @throws dev.slipway.core.problem.MissingProviderException if the class path has no provider
   */
  public Verifier verifier() {
    synchronized (shared) {
      if (shared.verifier == null) {
        shared.verifier = Verifier.load();
      }
      return shared.verifier;
    }
  }

  /** Returns the log of the warnings of this deployment's plans. */
  public WarningLog warnings() {
    return shared.warnings;
  }

  /** Creates the progress tracker of a change, which starts its time limit. */
  public ProgressTracker begin() {
    return new ProgressTracker(cluster, options.limit().start(), options.progress());
  }
}

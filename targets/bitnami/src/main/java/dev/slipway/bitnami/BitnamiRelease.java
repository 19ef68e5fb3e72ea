package dev.slipway.bitnami;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TextFormat;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.Omission;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.Failures;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TargetOptions;
import dev.slipway.kubernetes.internal.engine.takeover.ForeignCluster;
import dev.slipway.kubernetes.internal.engine.takeover.Takeover;
import dev.slipway.kubernetes.internal.engine.takeover.TakeoverChecks;
import dev.slipway.kubernetes.internal.engine.takeover.TakeoverState;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.verify.internal.existing.Omissions;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A running release of Bitnami's Kafka chart, from version 18 to 32, that Slipway can take over in
 * place.
 *
 * <p>A takeover replaces the pods one at a time. They keep their names, addresses, ids, volumes,
 * passwords and settings, so clients are neither changed nor restarted. It never deletes a claim
 * and never formats a folder. {@link #rollBack()} restores the release until {@link #finish()} is
 * called. If a call is interrupted, the next one goes on or back.
 *
 * <p>Objects are immutable: each option returns a copy.
 */
public final class BitnamiRelease {
  private static final WaitLimit READY_LIMIT = WaitLimit.adaptive(Duration.ofMinutes(5));

  private final TargetOptions options;
  private final Release release;

  private BitnamiRelease(TargetOptions options, Release release) {
    this.options = options;
    this.release = release;
  }

  /**
   * Returns a release, without sending a request.
   *
   * @param client the client of the Kubernetes cluster; it is never closed here
   * @param name the name that {@code helm list} shows; for a subchart, that of the parent's release
   * @throws IllegalArgumentException if a text can't be such a name
   */
  public static BitnamiRelease of(KubernetesClient client, String namespace, String name) {
    return new BitnamiRelease(
        TargetOptions.of(client, READY_LIMIT),
        new Release(name("namespace", namespace), name("release", name), true, false));
  }

  private static String name(String what, String text) {
    String name = TextFormat.OBJECT_NAME.normalize(text);
    if (!name.matches("[a-z0-9]([-.a-z0-9]{0,61}[a-z0-9])?")) {
      throw new IllegalArgumentException(
          what
              + ": '"
              + PrintableText.of(text)
              + "' (expected: lower-case letters, digits, hyphens and dots, as helm list --all-namespaces shows it)");
    }
    return name;
  }

  /**
   * Returns a copy with another time limit, which begins anew with each replaced pod. If
   * unspecified, five minutes.
   */
  @CheckReturnValue
  public BitnamiRelease readyWithin(Duration limit) {
    return new BitnamiRelease(options.within(Deadline.requirePositive("limit", limit)), release);
  }

  /** Returns a copy that reports each step to a listener. */
  @CheckReturnValue
  public BitnamiRelease progress(Consumer<? super Progress> listener) {
    return new BitnamiRelease(options.reportingTo(listener), release);
  }

  /**
   * Returns a copy that changes the rendered objects, as {@link KubernetesTarget#patched} does.
   * Later deployments need the same patches.
   */
  @CheckReturnValue
  public BitnamiRelease patched(Patches patches) {
    return new BitnamiRelease(options.patched(patches), release);
  }

  /**
   * Returns a copy that leaves ZooKeeper as it is, and describes it as an existing one. If
   * unspecified, the servers of Bitnami's chart are taken over, also from a release of their own.
   */
  @CheckReturnValue
  public BitnamiRelease withoutZooKeeper() {
    return new BitnamiRelease(
        options,
        new Release(release.namespace(), release.name(), false, release.isGitOpsSuspended()));
  }

  /**
   * Returns a copy for a release that Argo CD or Flux no longer reconciles. If unspecified, the
   * labels of these tools are an obstacle, since they would undo the takeover.
   */
  @CheckReturnValue
  public BitnamiRelease gitOpsSuspended() {
    return new BitnamiRelease(
        options,
        new Release(release.namespace(), release.name(), release.includesZooKeeper(), true));
  }

  /**
   * Reads the objects of the release and the running Kafka, and changes nothing. The description
   * has the specification, and each obstacle with its fix. During a takeover, it returns the
   * description from before.
   *
   * @throws ApplyException if there is no such release
   */
  @CheckReturnValue
  public ReleaseDescription inspect() {
    return translateFailures(() -> {
      Optional<TakeoverState> state = state();
      if (state.isPresent()) {
        return new ReleaseDescription(
            state.get().foreign().spec(),
            List.of(),
            List.of(
                new Omission(
                    Omission.Impact.OTHER,
                    "a takeover has begun, and is in the phase " + state.get().phase())));
      }
      ReleaseFindings findings = new ReleaseFindings();
      ForeignCluster foreign = new Inspector(options.client(), release, findings).read();
      if (findings.obstacles().isEmpty()) {
        List<Problem> problems = Planner.problems(foreign.spec(), foreign.facts());
        // A takeover keeps such a listener, but only the user can say that it is meant.
        problems.stream()
            .filter(problem -> problem.code() == ProblemCode.OPEN_LOAD_BALANCER)
            .forEach(problem -> findings.omit(Omissions.of(problem)));
        problems.stream()
            .filter(problem -> problem.severity() == Severity.ERROR)
            .forEach(problem ->
                findings.refuse(
                    "[" + problem.code().id() + "] " + problem.place(),
                    problem.value(),
                    problem.expectation(),
                    problem.fix() + "; make this change in the release or in the specification"));
      }
      return new ReleaseDescription(foreign.spec(), findings.obstacles(), findings.omissions());
    });
  }

  /**
   * Returns the changes that {@link #takeOver} would make, and makes none.
   *
   * @throws ProvisioningException for the reasons for which a takeover would be refused
   */
  @CheckReturnValue
  public Changes diff(ClusterSpec spec) {
    return translateFailures(() -> prepareTakeover(spec).diff(spec));
  }

  /**
   * Adopts the objects of the release, replaces its pods, and waits until the cluster serves. Kafka
   * keeps its protocol and features until {@link #finish()}.
   *
   * <p>No partition loses a replica, and a node that doesn't find its data doesn't start. {@link
   * #inspect()} lists what is left out.
   *
   * @param spec the {@linkplain #inspect() described specification}. Its name, versions, images,
   *     resources, placement, options of pods, settings and topics may differ.
   * @return the cluster, to be closed by the caller
   * @throws ProvisioningException if there are obstacles, in which case nothing was changed, or if
   *     a pod doesn't become ready
   */
  public KubernetesDeployment takeOver(ClusterSpec spec) {
    return translateFailures(() -> {
      state()
          .filter(state -> state.phase() == TakeoverState.Phase.ROLLING_BACK)
          .ifPresent(state -> Takeover.of(options, state).rollBack());
      prepareTakeover(spec).run(spec);
      return KubernetesTarget.of(options.client())
          .readyWithin(options.limit().atPresentLoad())
          .progress(options.progress())
          .attach(spec.name(), release.namespace());
    });
  }

  /**
   * Restores the objects of the release, and replaces Slipway's pods one at a time. Helm manages
   * the release again afterwards. Without a takeover, it does nothing.
   *
   * @throws ApplyException if {@link #finish()} was called
   */
  public void rollBack() {
    translateFailures(() -> {
      Optional<TakeoverState> state = state();
      state.ifPresentOrElse(
          begun -> Takeover.of(options, begun).rollBack(),
          () -> Inspector.kafkaOf(options.client(), release));
      return state;
    });
  }

  /**
   * Closes the way back: hides the release from Helm, and finalizes the upgrade of Kafka. Brokers
   * with ZooKeeper restart once more if they get a newer protocol. The cluster is an ordinary one
   * afterwards.
   *
   * @return the changes that remain for the user, such as those in a parent chart; empty if there
   *     are none
   * @throws ApplyException if {@link #takeOver} has not completed
   */
  @CheckReturnValue
  public List<String> finish() {
    return translateFailures(() -> {
      Optional<TakeoverState> present = state();
      TakeoverChecks.requireReplaced(release.toString(), present.map(TakeoverState::phase));
      TakeoverState state = present.orElseThrow();
      List<HelmRelease> releases =
          HelmRelease.of(options.client(), state.foreign().all(StatefulSet.class));
      return Takeover.of(options, state)
          .finish(writer -> new Detachment(writer, state, releases).run());
    });
  }

  private Optional<TakeoverState> state() {
    return TakeoverState.read(TargetContext.of(options), release.namespace(), release.name());
  }

  private Takeover prepareTakeover(ClusterSpec spec) {
    ReleaseFindings findings = new ReleaseFindings();
    Optional<TakeoverState> state = state();
    Takeover takeover =
        state.isPresent()
            ? Takeover.of(options, state.get())
            : Takeover.of(options, new Inspector(options.client(), release, findings).read());
    List<?> refusals =
        findings.obstacles().isEmpty() ? takeover.refusals(spec) : findings.obstacles();
    TakeoverChecks.requireNoObstacles(release.toString(), refusals);
    return takeover;
  }

  private <T> T translateFailures(Supplier<T> work) {
    return Failures.translating(new ClusterRef(release.name(), release.namespace()), work);
  }

  @Override
  public String toString() {
    return release.toString();
  }
}

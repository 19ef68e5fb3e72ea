package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.admin.UserUpdate;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.internal.user.ScopedUsers;
import dev.slipway.core.internal.write.KafkaAdmission;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.kubernetes.internal.call.state.UnappliedChange;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides for each request of one call whether it may change Kubernetes or Kafka. It sends no
 * request of its own, unless a renewal of the Lease is overdue. A request is refused
 *
 * <ul>
 *   <li>if the call doesn't hold the Lease, or hasn't renewed it recently;
 *   <li>if its object is outside the namespaces of the cluster that the caller has named;
 *   <li>if it changes something outside the {@link UpdateScope};
 *   <li>if it has an {@link Effect} that the call hasn't accepted;
 *   <li>if it undoes one of the {@link HandChanges} that stay.
 * </ul>
 *
 * <p>An admission is immutable. Only {@code Call} creates one with the Lease, for a {@link
 * Request}.
 */
public final class WriteAdmission implements KafkaAdmission {
  private final Request request;
  private final WriteScope scope;
  private final UpdateScope updateScope;
  private final Optional<HeldLease> lease;
  private final Acceptance undone;
  private final WriteLog log;

  private WriteAdmission(
      Request request, Optional<HeldLease> lease, Acceptance undone, WriteLog log) {
    this.request = request;
    this.scope = request.namespaces();
    this.updateScope = request.scope();
    this.lease = lease;
    this.undone = undone;
    this.log = log;
  }

  /**
   * Returns the admission of a new call, which only reads the cluster whose brokers are in a
   * namespace.
   */
  public static WriteAdmission withoutLease(String cluster, String namespace) {
    return new WriteAdmission(
        Request.of(cluster, namespace, ""), Optional.empty(), Acceptance.nothing(), new WriteLog());
  }

  /** The Lease of a cluster, which a call has taken. */
  public interface HeldLease {
    /** Throws unless the Lease was renewed so recently that nobody else can have taken it. */
    void requireRecent();

    /** Checks whether the call has given the Lease up. */
    default boolean isReleased() {
      return false;
    }
  }

  /** Returns an admission of the same call for a comparison, which has no Lease. */
  public WriteAdmission comparing(Request other) {
    return new WriteAdmission(other, Optional.empty(), Acceptance.nothing(), log);
  }

  /** Returns an admission of the same call that admits a request while a Lease is renewed. */
  public WriteAdmission under(HeldLease held, Request other) {
    return new WriteAdmission(other, Optional.of(held), Acceptance.nothing(), log);
  }

  /** Returns a copy that also accepts the undoing of a temporary change that Slipway has made. */
  public WriteAdmission undoing(Acceptance effects) {
    return new WriteAdmission(request, lease, undone.or(effects), log);
  }

  /** Checks whether the call may change an object, if it holds the Lease. */
  public boolean isInScope(HasMetadata object) {
    return scope.permitsChange(object);
  }

  public UpdateScope updateScope() {
    return updateScope;
  }

  public HandChanges handChanges() {
    return request.handChanges().orElse(HandChanges.UNREQUESTED);
  }

  /** Returns the changes that delete records or remove a denial, which the next call continues. */
  public Set<UnappliedChange> unappliedChanges() {
    return handChanges().unapplied(log.deletingRecords());
  }

  /**
   * Returns an update that changes only the users in the scope, and leaves the denials that stay.
   */
  public UserUpdate restrict(UserUpdate all) {
    return new ScopedUsers(all, updateScope::hasPrincipal, handChanges()::keeps);
  }

  /** Returns what the admitted requests change. */
  public WriteLog log() {
    return log;
  }

  /** Returns an admin client whose changing requests are subject to this admission. */
  public ClusterAdmin admin(ClusterAdmin opened) {
    return opened.subjectTo(this);
  }

  /** Returns such a client, which also waits for no response for longer than a limit. */
  public ClusterAdmin admin(ClusterAdmin opened, WaitLimit limit) {
    return admin(opened.limitedTo(limit));
  }

  /** Runs the method of a plug-in that changes the configuration of its mesh, as one request. */
  public void runPlugIn(Runnable change) {
    requireLease();
    change.run();
  }

  @Override
  public void admit(KafkaWrite write) {
    List<Delta> outside =
        write.deltas().stream().filter(delta -> !updateScope.permits(delta)).toList();
    if (!outside.isEmpty()) {
      throw new Refusals(scope).outsideUpdate(outside);
    }
    requireAccepted(
        Stream.concat(
                KafkaEffects.of(write).stream()
                    .filter(effect ->
                        !(effect instanceof Effect.Value value
                            && log.restoresDefault(value.delta()))),
                write.deltas().stream()
                    .filter(handChanges()::restores)
                    .map(acl -> new Effect.Value(acl, Set.of(RiskCode.RESTORED_ACLS))))
            .toList());
    requireLease();
    log.add(write);
  }

  /**
   * Checks that an effect removes no denial, and deletes no records, against the caller's request.
   */
  private boolean isRequested(Effect effect) {
    if (!(effect instanceof Effect.Value value)) {
      return true;
    }
    Delta delta = value.delta();
    if (delta.subject() instanceof Subject.Acl entry) {
      return !entry.acl().isDenied()
          || delta.after().isPresent()
          || handChanges().permitsRemoval(entry.acl());
    }
    return !value.deletesRecords()
        || SettingKey.of(delta).isEmpty()
        || request.handChanges().map(decisions -> decisions.permitsLoss(delta)).orElse(true);
  }

  void admitChange(HasMetadata object, List<Effect> effects) {
    admitUnlogged(object, effects);
    log.add("write", object);
  }

  /** Admits a change that only records the progress of a call. */
  void admitUnlogged(HasMetadata object, List<Effect> effects) {
    requireInScope(object);
    requireInUpdate(object);
    requireAccepted(effects);
    requireLease();
  }

  private void requireInUpdate(HasMetadata object) {
    if (!updateScope.permits(object)) {
      throw new Refusals(scope).outsideUpdate(object);
    }
  }

  /** Admits the creation or change of a namespace, which precedes the Lease that is in it. */
  void admitNamespace(HasMetadata namespace) {
    requireInScope(namespace);
    requireInUpdate(namespace);
    if (lease.isPresent()) {
      requireLease();
    }
  }

  void admitDeletion(HasMetadata object) {
    admitDeletion(object, List.of(new Effect.Deletion(object)));
  }

  /** Admits the deletion of a claim in exactly this state. It has no effect without a volume. */
  void admitDeletionOfUnbound(PersistentVolumeClaim claim) {
    admitDeletion(
        claim, Acceptance.wasNeverBound(claim) ? List.of() : List.of(new Effect.Deletion(claim)));
  }

  private void admitDeletion(HasMetadata object, List<Effect> effects) {
    if (!scope.permitsDeletion(object)) {
      throw new Refusals(scope).outside(object);
    }
    requireInUpdate(object);
    requireAccepted(effects);
    requireLease();
    log.add("delete", object);
  }

  /**
   * Admits a request that needs no Lease: for the Lease itself, an Event, or the pod of a probe.
   */
  public void requireInScope(HasMetadata object) {
    if (!isInScope(object)) {
      throw new Refusals(scope).outside(object);
    }
  }

  String cluster() {
    return scope.cluster();
  }

  /** Checks whether the call has accepted an effect. */
  boolean accepts(Effect effect) {
    return undone.covers(effect)
        || (request.consent().covers(effect) && updateScope.permits(effect) && isRequested(effect));
  }

  private void requireAccepted(List<Effect> effects) {
    List<Effect> refused = effects.stream().filter(effect -> !accepts(effect)).toList();
    if (!refused.isEmpty()) {
      // Another holder of the Lease may be the reason why the values differ.
      requireLease();
      throw new Refusals(scope).notAccepted(refused);
    }
  }

  /** Throws unless the call holds the Lease, and has renewed it recently. */
  public void requireLease() {
    lease
        .filter(held -> !held.isReleased())
        .orElseThrow(new Refusals(scope)::withoutLease)
        .requireRecent();
  }
}

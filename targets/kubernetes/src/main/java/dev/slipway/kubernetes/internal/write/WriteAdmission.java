package dev.slipway.kubernetes.internal.write;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.time.Timeout;
import dev.slipway.core.internal.user.ScopedUsers;
import dev.slipway.core.internal.write.ExtendedAdmin;
import dev.slipway.core.internal.write.KafkaAdmission;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.internal.write.Retentions;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.probe.ClusterAdmin;
import dev.slipway.core.probe.UserUpdate;
import dev.slipway.core.problem.ApplyException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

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
 * <p>A call begins without the Lease, with the namespace of the brokers, and with no accepted
 * effect. So code that declares nothing can change nothing.
 */
public final class WriteAdmission implements KafkaAdmission {

  private volatile WriteScope scope;
  private volatile @Nullable HeldLease lease;
  private volatile BooleanSupplier isLeaseImpossible = () -> false;
  private volatile Acceptance accepted = Acceptance.nothing();
  private volatile Acceptance undone = Acceptance.nothing();
  private volatile UpdateScope updateScope = UpdateScope.ALL;
  private volatile Optional<HandChanges> handChanges = Optional.empty();
  private final WriteLog log = new WriteLog();

  /** The deletions of the settings that this call has written with the value that they had. */
  private final Set<Delta> unchanged = ConcurrentHashMap.newKeySet();

  /** Creates the admission of a call for the cluster whose brokers are in a namespace. */
  public WriteAdmission(String cluster, String namespace) {
    this.scope = WriteScope.of(cluster, namespace);
  }

  /** The Lease of a cluster, which a call has taken. */
  public interface HeldLease {
    /** Throws unless the Lease was renewed so recently that nobody else can have taken it. */
    void requireRecent();
  }

  /** Admits requests while this Lease is renewed. */
  public synchronized void hold(HeldLease taken) {
    if (lease != null && !taken.equals(lease)) {
      throw new IllegalStateException(
          "Two calls share one admission. Use TargetContext.newCall().");
    }
    lease = taken;
  }

  /** Admits no further request under this Lease. */
  public synchronized void release(HeldLease released) {
    if (released.equals(lease)) {
      lease = null;
    }
  }

  /**
   * Admits requests without the Lease if its namespace is missing or being deleted. No other caller
   * can take the Lease then.
   */
  public void waiveLeaseIf(BooleanSupplier isNamespaceDeleted) {
    isLeaseImpossible = isNamespaceDeleted;
  }

  /** Adds the namespace of ZooKeeper, if the specification is that of the named cluster. */
  public synchronized void include(ClusterSpec spec) {
    scope = scope.with(spec, List.of());
  }

  /** Adds the namespaces of ZooKeeper and of clients, if the plan is that of the named cluster. */
  public synchronized void include(ClusterPlan plan) {
    scope = scope.with(plan.spec(), plan.clientNamespaces());
  }

  /** Checks whether the call may change an object, if it holds the Lease. */
  public boolean isInScope(HasMetadata object) {
    return scope.permitsChange(object);
  }

  /** Sets the topics and users that the call compares and changes. */
  public void limitTo(UpdateScope entities) {
    updateScope = entities;
  }

  public UpdateScope updateScope() {
    return updateScope;
  }

  /** Sets what the call does with changes by hand. Without it, the call removes no DENY ACL. */
  public void setHandChanges(HandChanges decisions) {
    handChanges = Optional.of(decisions);
  }

  public HandChanges handChanges() {
    return handChanges.orElseGet(HandChanges::unrequested);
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

  /** Sets the effects that the call has accepted. */
  public void accept(Acceptance effects) {
    accepted = effects;
  }

  /** Accepts further effects while an action undoes a temporary change that Slipway has made. */
  public void whileUndoing(Acceptance effects, Runnable action) {
    Acceptance outer = undone;
    undone = outer.or(effects);
    try {
      action.run();
    } finally {
      undone = outer;
    }
  }

  /** Returns an admin client whose changing requests are subject to this admission. */
  public ClusterAdmin admin(ClusterAdmin opened) {
    return opened instanceof KafkaAdmission.Client client ? client.subjectTo(this) : opened;
  }

  /** Returns such a client, which also waits for no response for longer than a limit. */
  public ClusterAdmin admin(ClusterAdmin opened, Timeout limit) {
    return admin(opened instanceof ExtendedAdmin own ? own.limitedTo(limit) : opened);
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
        KafkaEffects.of(write).stream().filter(effect -> !restoresDefault(effect)).toList());
    write.deltas().stream()
        .filter(delta -> delta.before().isPresent() && delta.before().equals(delta.after()))
        .forEach(
            delta ->
                unchanged.add(
                    Delta.of(delta.subject(), delta.path(), delta.before().orElse(null), null)));
    requireLease();
    log.add(write);
    write.effective().stream().filter(Retentions::deletesRecords).forEach(handChanges()::noteMade);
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
        || handChanges.map(decisions -> decisions.permitsLoss(delta)).orElse(true);
  }

  /** Checks for the deletion of a value that has only protected a topic during this call. */
  private boolean restoresDefault(Effect effect) {
    return effect instanceof Effect.Value value && unchanged.contains(value.delta());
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
    if (lease != null) {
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
        || (accepted.covers(effect) && updateScope.permits(effect) && isRequested(effect));
  }

  private void requireAccepted(List<Effect> effects) {
    List<Effect> refused = effects.stream().filter(effect -> !accepts(effect)).toList();
    if (!refused.isEmpty()) {
      // Another holder of the Lease may be the reason why the values differ.
      requireLease();
      throw new Refusals(scope).notAccepted(refused);
    }
  }

  private void requireLease() {
    HeldLease held = lease;
    try {
      if (held == null) {
        throw new Refusals(scope).withoutLease();
      }
      held.requireRecent();
    } catch (ApplyException refusal) {
      if (!isLeaseImpossible.getAsBoolean()) {
        throw refusal;
      }
    }
  }
}

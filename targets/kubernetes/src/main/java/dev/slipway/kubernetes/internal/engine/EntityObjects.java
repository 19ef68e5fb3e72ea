package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.change.Reason;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.PendingUpdate;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.engine.review.StepRisks;
import dev.slipway.kubernetes.internal.render.image.CredentialSecrets;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.StateWriter;
import dev.slipway.kubernetes.internal.step.apply.ObjectChange;
import dev.slipway.kubernetes.internal.step.planning.InitialMetadata;
import dev.slipway.kubernetes.internal.step.planning.LastStage;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.step.preflight.ForeignWorkloads;
import dev.slipway.kubernetes.internal.step.preflight.RequiredPermissions;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The objects that depend on topics and users: the state ConfigMap, and the Secrets of users. */
final class EntityObjects {
  private final DeployContext context;
  private final ClusterRef cluster;
  private final RenderedPlan rendered;
  private final ClusterState state;
  private final ConfigMap nextState;
  private final Map<HasMetadata, ObjectChange> ofState;

  EntityObjects(DeployContext context, ClusterPlan plan, ClusterState state) {
    TargetContext target = context.target();
    this.context = context;
    this.cluster = target.cluster();
    this.rendered =
        RenderedPlan.ofStage(
            plan, target.version(), target.providers(), target.options().patches());
    this.state = state;
    this.nextState = InitialMetadata.copied(state.object(), rendered.state().object());
    this.ofState =
        context.applier().changes(List.of(nextState), ExistingObjects.of(List.of(state.object())));
  }

  private EntityObjects(EntityObjects compared, DeployContext context) {
    this.context = context;
    this.cluster = compared.cluster;
    this.rendered = compared.rendered;
    this.state = compared.state;
    this.nextState = compared.nextState;
    this.ofState = compared.ofState;
  }

  /** Returns the same objects for a context that may write them. */
  EntityObjects in(DeployContext writing) {
    return new EntityObjects(this, writing);
  }

  /** The changes of objects, and the patches that they undo. */
  record Checked(List<ChangeItem> changes, List<ChangeRisk> risks) {

    static final Checked NONE = new Checked(List.of(), List.of());
  }

  /** Returns the state and the Secrets of some users. */
  static Set<ResourceRef> names(ClusterPlan plan, ConfigMap state, Set<String> users) {
    return Stream.concat(
            Stream.of(ResourceRef.of(state)),
            secretNames(plan, users).stream()
                .map(name -> new ResourceRef("Secret", state.getMetadata().getNamespace(), name)))
        .collect(Collectors.toSet());
  }

  /** Returns the changes for some users, and throws if one is impossible. Nothing is changed. */
  Checked check(Set<String> users) {
    List<HasMetadata> existing = existing(users);
    Map<HasMetadata, ObjectChange> secrets = secretChanges(users, existing);
    context.applier().dryRun(cluster.name(), secrets);
    List<HasMetadata> obsolete = obsolete(users, existing);
    new RequiredPermissions(context.client(), context.requests())
        .check(cluster.name(), RequiredPermissions.toDelete(obsolete));
    Map<HasMetadata, ObjectChange> all = new LinkedHashMap<>(ofState);
    all.putAll(secrets);
    return new Checked(
        Stream.concat(
                all.values().stream().map(ObjectChange::item),
                obsolete.stream()
                    .map(
                        secret -> ChangeItem.of(Action.REMOVE, secret, ChangeReason.OBSOLETE.of())))
            .toList(),
        StepRisks.ofPatches(
            all.keySet(),
            ExistingObjects.of(
                Stream.concat(Stream.of(state.object()), existing.stream()).toList())));
  }

  /**
   * Stores the specification together with the pending updates.
   *
   * @param withoutRisks the same updates without what this caller has accepted. They are written
   *     first if one request can't store all.
   */
  void store(PendingUpdate pending, PendingUpdate withoutRisks) {
    if (ofState.isEmpty()) {
      return;
    }
    StateStore store = context.target().state();
    LastStage.keepFor(StateCodec.read(nextState), state, store);
    if (canApply(pending, state)) {
      StateWriter.of(context).replace(state, with(pending));
    } else {
      store.write(StateField.PENDING, withoutRisks);
      StateWriter.of(context).replace(state, with(PendingUpdate.NONE));
      store.write(StateField.PENDING, pending);
    }
  }

  /**
   * Replaces the pending updates of the stored state. Remaining ones are applied instead of
   * patched, since the updates of earlier versions would conflict with a patch.
   */
  void setPending(PendingUpdate pending) {
    StateStore store = context.target().state();
    ClusterState stored = store.state().orElseThrow(cluster::notFound);
    if (!pending.isEmpty() && canApply(pending, stored)) {
      StateWriter.of(context).replace(stored, with(pending));
    } else {
      store.write(StateField.PENDING, pending);
    }
  }

  private static boolean canApply(PendingUpdate pending, ClusterState present) {
    return StateCodec.fits(StateField.PENDING, pending)
        && !StateCodec.isPatchedBy(
            KubernetesWriter.UNRENDERED_FIELD_MANAGER, present, StateField.PENDING);
  }

  private ConfigMap with(PendingUpdate pending) {
    ConfigMap wanted = (ConfigMap) context.applier().digested(nextState);
    StateCodec.set(wanted, StateField.PENDING, pending);
    return wanted;
  }

  void applySecrets(Set<String> users) {
    context.applier().apply(secretChanges(users, existing(users)).keySet());
  }

  /** Deletes the Secrets of those users that are no longer specified. */
  void deleteSecrets(Set<String> users) {
    if (wanted(users).size() < users.size()) {
      obsolete(users, existing(users)).forEach(context.writer()::delete);
    }
  }

  private Map<HasMetadata, ObjectChange> secretChanges(
      Set<String> users, List<HasMetadata> existing) {
    Map<HasMetadata, ObjectChange> changes =
        context.applier().changes(wanted(users), ExistingObjects.of(existing));
    ForeignWorkloads.requireOwnSecrets(cluster, changes.values());
    Findings.requireNone(
        FailureCode.CONCURRENT_CHANGE,
        cluster.prefix() + "Secrets of its users are being deleted",
        having(Reason.TERMINATING, changes),
        "repeat the call when these Secrets are gone");
    return changes;
  }

  private static List<String> having(Reason reason, Map<HasMetadata, ObjectChange> changes) {
    return changes.values().stream()
        .filter(change -> change.has(reason))
        .map(change -> change.object().toString())
        .toList();
  }

  private List<HasMetadata> obsolete(Set<String> users, List<HasMetadata> existing) {
    ExistingObjects planned = ExistingObjects.of(wanted(users));
    return existing.stream()
        .filter(secret ->
            planned.like(secret).isEmpty()
                && Ownership.isOf(cluster.name(), secret)
                && !Ownership.isCopy(secret))
        .toList();
  }

  private List<HasMetadata> wanted(Set<String> users) {
    List<String> names = secretNames(rendered.plan(), users);
    return rendered.objects().stream()
        .filter(
            object -> object instanceof Secret && names.contains(object.getMetadata().getName()))
        .toList();
  }

  private List<HasMetadata> existing(Set<String> users) {
    return context
        .requests()
        .atOnce(
            secretNames(rendered.plan(), users).stream()
                .<Supplier<Optional<HasMetadata>>>map(name ->
                    () ->
                        Optional.ofNullable(
                            context
                                .client()
                                .secrets()
                                .inNamespace(cluster.namespace())
                                .withName(name)
                                .get()))
                .toList())
        .stream()
        .flatMap(Optional::stream)
        .toList();
  }

  private static List<String> secretNames(ClusterPlan plan, Set<String> users) {
    return SecurityPlan.of(plan).map(CredentialSecrets::new).stream()
        .flatMap(secrets -> users.stream().map(secrets::ofUser))
        .toList();
  }
}

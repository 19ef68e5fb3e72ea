package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.change.Reason;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.apply.ObjectChange;
import dev.slipway.kubernetes.internal.change.ChangeItem;
import dev.slipway.kubernetes.internal.change.ChangeRisk;
import dev.slipway.kubernetes.internal.detail.ChangeReason;
import dev.slipway.kubernetes.internal.image.CredentialSecrets;
import dev.slipway.kubernetes.internal.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.preflight.RequiredPermissions;
import dev.slipway.kubernetes.internal.review.StepRisks;
import dev.slipway.kubernetes.internal.session.ClusterRef;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.session.Ownership;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.StateWriter;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The objects that depend on topics and users: the state ConfigMap, and the Secrets of users. */
final class EntityObjects {
  private final DeployContext context;
  private final ClusterRef cluster;
  private final RenderedPlan rendered;
  private final ConfigMap state;
  private final Map<HasMetadata, ObjectChange> ofState;

  EntityObjects(DeployContext context, RenderedPlan rendered, ConfigMap state) {
    this.context = context;
    this.cluster = context.target().cluster();
    this.rendered = rendered;
    this.state = state;
    this.ofState =
        context.applier().changes(List.of(rendered.state()), ExistingObjects.of(List.of(state)));
  }

  /** The changes of objects, and the patches that they undo. */
  record Checked(List<ChangeItem> changes, List<ChangeRisk> risks) {}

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
            ExistingObjects.of(Stream.concat(Stream.of(state), existing.stream()).toList())));
  }

  /** Stores the specification together with the pending names, and returns the ConfigMap. */
  ConfigMap store(Set<String> pending) {
    if (ofState.isEmpty()) {
      return state;
    }
    ConfigMap wanted = new ConfigMapBuilder((ConfigMap) ofState.keySet().iterator().next()).build();
    if (!pending.isEmpty()) {
      AnnotationKey.PENDING.set(wanted, pending);
    }
    return StateWriter.of(context).replace(state, wanted);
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
    Findings.requireNone(
        FailureCode.NOT_OWNED,
        cluster.prefix() + "Secrets that its users need already exist, and belong to another owner",
        having(Reason.FOREIGN, changes),
        "give these users other names");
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
        .filter(
            secret ->
                planned.like(secret).isEmpty()
                    && Ownership.isOf(cluster.name(), secret)
                    && !Ownership.isCopy(secret))
        .toList();
  }

  private List<HasMetadata> wanted(Set<String> users) {
    List<String> names = names(users);
    return rendered.objects().stream()
        .filter(
            object -> object instanceof Secret && names.contains(object.getMetadata().getName()))
        .toList();
  }

  private List<HasMetadata> existing(Set<String> users) {
    return context
        .requests()
        .atOnce(
            names(users).stream()
                .<Supplier<Optional<HasMetadata>>>map(
                    name ->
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

  private List<String> names(Set<String> users) {
    return SecurityPlan.of(rendered.plan()).map(CredentialSecrets::new).stream()
        .flatMap(secrets -> users.stream().map(secrets::ofUser))
        .toList();
  }
}

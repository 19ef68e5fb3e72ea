package dev.slipway.kubernetes.internal.step.listener;

import dev.slipway.core.internal.plan.LiveListeners;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerEndpoints;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.observe.BrokerConfigFiles;
import dev.slipway.kubernetes.internal.call.observe.BrokerListeners;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.Statement;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The changes of listeners that running brokers will receive.
 *
 * @param plan the plan with the new listeners
 * @param observed the existing objects, with the brokers' current configuration files
 * @param differences the brokers that advertise other addresses than planned although their files
 *     are up to date, by broker id
 */
public record ListenerChanges(
    ClusterPlan plan, ExistingObjects observed, Map<Integer, String> differences) {
  /**
   * Lists the changes that brokers will receive, including those whose addresses aren't known yet.
   */
  public List<ChangeItem> all() {
    return Stream.of(awaited(), changed(), differing()).flatMap(List::stream).toList();
  }

  private List<ChangeItem> differing() {
    return differences.entrySet().stream()
        .map(broker ->
            change(plan.broker(broker.getKey()), ChangeReason.DESCRIBED.of(broker.getValue())))
        .toList();
  }

  /** Checks whether listeners change and at least one broker is ready to receive the change. */
  public boolean areDynamic() {
    List<String> brokers = PodNames.nodes(plan, NodeRole.BROKER);
    return !changed().isEmpty()
        && observed
            .all(Pod.class)
            .filter(pod -> brokers.contains(pod.getMetadata().getName()))
            .anyMatch(PodHealth::isReady);
  }

  /**
   * Checks whether brokers have to restart for other external addresses than those in their files.
   */
  public boolean restartsForAddresses() {
    List<String> external =
        plan.listeners().stream()
            .filter(ListenerPlan::opensOutside)
            .map(ListenerPlan::kafkaName)
            .toList();
    if (LiveListeners.canChange(plan) || external.isEmpty()) {
      return false;
    }
    Map<String, BrokerListeners> files = BrokerConfigFiles.listeners(observed.light().toList());
    for (BrokerPlan broker : plan.brokers()) {
      BrokerListeners file = files.get(broker.name());
      Map<String, String> planned =
          BrokerListeners.of(broker.config().described()::value).orElseThrow().advertised();
      if (file != null
          && external.stream()
              .anyMatch(name ->
                  planned.containsKey(name)
                      && !Objects.equals(planned.get(name), file.advertised().get(name)))) {
        return true;
      }
    }
    return false;
  }

  private List<ChangeItem> awaited() {
    List<ChangeItem> awaited = new ArrayList<>();
    for (BrokerPlan broker : plan.brokers()) {
      for (ListenerEndpoints listener : broker.listeners()) {
        if (listener.advertised().comesLater()) {
          awaited.add(change(broker, ChangeReason.ADDRESS_AWAITED.of(listener.advertised())));
        }
      }
    }
    return awaited;
  }

  private List<ChangeItem> changed() {
    List<ChangeItem> changed = new ArrayList<>();
    if (!LiveListeners.canChange(plan)) {
      return changed;
    }
    Map<String, BrokerListeners> files = BrokerConfigFiles.listeners(observed.light().toList());
    if (files.values().stream().anyMatch(file -> file.protocols().containsValue("SSL"))) {
      // The last stage of a migration to plaintext restarts the brokers.
      return changed;
    }
    for (BrokerPlan broker : plan.brokers()) {
      Optional<BrokerListeners> now = Optional.ofNullable(files.get(broker.name()));
      Optional<BrokerListeners> wanted = BrokerListeners.of(broker.config().described()::value);
      if (now.isPresent() && wanted.isPresent() && !now.equals(wanted)) {
        changed.add(change(broker, effect(now.get(), wanted.get())));
      }
    }
    return changed;
  }

  private ChangeItem change(BrokerPlan broker, Statement effect) {
    return ChangeItem.of(
        Action.PATCH, ChangeSubject.node(plan, NodeRole.BROKER, broker.name()), effect);
  }

  private static Statement effect(BrokerListeners now, BrokerListeners wanted) {
    String opened = only(wanted, now);
    String closed = only(now, wanted);
    if (opened.isEmpty()) {
      return closed.isEmpty()
          ? ChangeReason.ADVERTISES.of(wanted)
          : ChangeReason.CLOSES.of(closed, wanted);
    }
    return closed.isEmpty()
        ? ChangeReason.OPENS.of(opened, wanted)
        : ChangeReason.OPENS_AND_CLOSES.of(opened, closed, wanted);
  }

  /** Lists the listeners that only {@code one} has. */
  private static String only(BrokerListeners one, BrokerListeners other) {
    List<String> only = new ArrayList<>(one.bound().keySet());
    only.removeAll(other.bound().keySet());
    return String.join(" and ", only);
  }
}

package dev.slipway.kubernetes.internal.engine.review;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The part of a change that adds a bootstrap Service to a listener, which interrupts no client. */
record AddedBootstrap(ListenerPlan before, ListenerPlan after, SpecChanges changes) {
  /**
   * Returns the changes of the bootstrap options; none unless the listener gets its first bootstrap
   * Service.
   */
  List<Delta> deltas() {
    if (hasBootstrap(before) || !hasBootstrap(after)) {
      return List.of();
    }
    return changes.deltas().stream()
        .filter(delta ->
            delta.path().startsWith(option("bootstrap").toString())
                || delta.path().equals(option("withBootstrap").toString()))
        .toList();
  }

  /**
   * Checks whether the added Service lacks an annotation that is equal for all brokers. Clouds make
   * a load balancer internal by such an annotation.
   */
  boolean mayAdmitMoreClients() {
    if (deltas().isEmpty()) {
      return false;
    }
    Map<String, String> ofBrokers = annotations("brokerAnnotations");
    ofBrokers
        .values()
        .removeIf(value -> value.contains(HostSource.Template.ID) || value.contains("{host}"));
    return !annotations("bootstrapAnnotations").entrySet().containsAll(ofBrokers.entrySet());
  }

  private Map<String, String> annotations(String own) {
    Map<String, String> all = new HashMap<>(changes.entriesAfter(option("annotations")));
    all.putAll(changes.entriesAfter(option(own)));
    return all;
  }

  private FieldPath option(String name) {
    return FieldPath.of("listeners").element(after.name()).property("exposure").property(name);
  }

  private static boolean hasBootstrap(ListenerPlan listener) {
    return listener.allotment().flatMap(Allotment::bootstrap).isPresent();
  }
}

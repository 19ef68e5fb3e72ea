package dev.slipway.kubernetes.internal.step.listener;

import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.render.image.DynamicConfigParts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Compares the addresses that brokers return to clients with those of the plan. A broker returns
 * the addresses of all brokers in its metadata, for the listener of the connection. Specified
 * listeners can change while brokers run, so their addresses are read from every broker. Those of
 * other listeners are read from one broker.
 *
 * @see <a href="https://kafka.apache.org/39/protocol.html#The_Messages_Metadata">Kafka protocol:
 *     Metadata</a>
 */
public final class ListenerMetadata {
  private static final String NOTHING = "not advertised";

  private final KubernetesAccess access;
  private final RequestExecutor requests;

  public ListenerMetadata(KubernetesAccess access, RequestExecutor requests) {
    this.access = access;
    this.requests = requests;
  }

  /**
   * Returns the differences, by the id of the broker whose address differs.
   *
   * @return empty if the differences can't be determined yet, because a broker does not respond at
   *     one of the listeners
   */
  public Optional<Map<Integer, String>> differences() {
    ClusterPlan plan = access.plan();
    List<Supplier<Answer>> calls = new ArrayList<>();
    for (ListenerPlan listener : plan.listeners()) {
      Map<Integer, String> planned = access.planned(listener);
      boolean changing = DynamicConfigParts.isSpecified(plan, listener);
      for (BrokerPlan broker : changing ? plan.brokers() : plan.brokers().subList(0, 1)) {
        if (!planned.containsKey(broker.id())) {
          // This broker opens the listener only when its address is known.
          continue;
        }
        calls.add(() ->
            new Answer(
                listener.kafkaName(), planned, access.advertised(listener.port(), broker.id())));
      }
    }
    return differences(requests.atOnce(calls));
  }

  static Optional<Map<Integer, String>> differences(List<Answer> answers) {
    if (answers.stream().anyMatch(answer -> answer.returned().isEmpty())) {
      return Optional.empty();
    }
    Map<Integer, String> differences = new TreeMap<>();
    answers.forEach(answer -> answer.addTo(differences));
    return Optional.of(differences);
  }

  /**
   * The addresses of all brokers for one listener, by broker id.
   *
   * @param listener the listener's name in Kafka
   * @param planned the addresses in the plan, as far as they are known
   * @param returned the addresses that one broker returns; empty if it does not respond
   */
  record Answer(String listener, Map<Integer, String> planned, Map<Integer, String> returned) {
    void addTo(Map<Integer, String> differences) {
      planned.forEach((broker, address) -> {
        String seen = returned.getOrDefault(broker, NOTHING);
        if (!seen.equals(address)) {
          differences.put(broker, listener + " is " + seen + " (expected: " + address + ")");
        }
      });
    }
  }
}

package dev.slipway.kubernetes.internal.step.setting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.admin.ClusterAdmin.SettingInForce;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.step.restart.FailingClusterAdmin;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DynamicBrokerConfigsTest {
  private static final String THREADS = "num.io.threads";
  private static final String RETENTION = "log.retention.ms";
  private static final ClusterPlan PLAN =
      Planner.plan(
          ClusterSpec.builder()
              .name("c")
              .kraft(kraft -> kraft.controllers(1))
              .kafka(kafka -> kafka.brokers(3))
              .build(),
          KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build());

  @Test
  void keepsDynamicValueOfRefusedSettingUntilRestarts() {
    FakeBrokers brokers = new FakeBrokers(8, 8, 8);

    assertThat(dynamicConfigs(brokers).update(Map.of(THREADS, "32", RETENTION, "3600000")))
        .containsExactly("c-controller-0", "c-broker-0", "c-broker-1", "c-broker-2");

    assertThat(brokers.dynamicSettings)
        .containsExactly(Map.entry(RETENTION, "3600000"), Map.entry(THREADS, "16"));
  }

  /**
   * Tests a number of threads that is twice the current one of the first broker, which accepts it.
   * For another broker it is four times the current one, which requires a restart.
   */
  @Test
  void restartsBrokersThatRefuseNewValue() {
    FakeBrokers brokers = new FakeBrokers(16, 16, 8);

    assertThat(dynamicConfigs(brokers).update(Map.of(THREADS, "32"))).containsExactly("c-broker-2");
  }

  @Test
  void readsValuesThatDifferFromFiles() {
    assertThat(dynamicConfigs(new FakeBrokers(8, 16, 8)).others(Map.of(THREADS, "8")))
        .containsExactly(Map.entry(THREADS, Optional.of("16")));
    assertThat(dynamicConfigs(new FakeBrokers(8, 8, 8)).others(Map.of(THREADS, "8"))).isEmpty();
  }

  @Test
  void readsValuesWhileBrokerIsDown() {
    assertThat(dynamicConfigs(new FakeBrokers(8, 16)).others(Map.of(THREADS, "8")))
        .containsExactly(Map.entry(THREADS, Optional.of("16")));
  }

  @Test
  void keepsSettingsThatKafkaRefusesToDelete() {
    FakeBrokers brokers = new FakeBrokers(8, 8, 8);
    brokers.dynamicSettings.put(RETENTION, "3600000");
    brokers.dynamicSettings.put("min.insync.replicas", "2");

    dynamicConfigs(brokers).delete(List.of(RETENTION, "min.insync.replicas"));

    assertThat(brokers.dynamicSettings).containsOnlyKeys("min.insync.replicas");
  }

  private static DynamicBrokerConfigs dynamicConfigs(FakeBrokers brokers) {
    return new DynamicBrokerConfigs(
        PLAN,
        brokers.client(),
        new ProgressTracker(
            ClusterRef.NONE, Deadline.exact(Duration.ofSeconds(20)), progress -> {}),
        Duration.ofMillis(100));
  }

  /** Brokers that accept at most twice their number of threads. The first one gets the request. */
  public static final class FakeBrokers extends FailingClusterAdmin {
    private final List<Integer> threads;
    private final Map<String, String> dynamicSettings = new TreeMap<>();

    FakeBrokers(Integer... threads) {
      super(0, "");
      this.threads = List.of(threads);
    }

    public void changeAll(Map<String, Optional<String>> settings, Duration timeout) {
      if (settings
          .getOrDefault(THREADS, Optional.empty())
          .filter(to -> !accepts(0, to))
          .isPresent()) {
        throw new RequestRefusedException(
            "settings of the brokers can't be changed: too many threads");
      }
      settings.forEach((name, value) ->
          value.ifPresentOrElse(
              text -> dynamicSettings.put(name, text), () -> dynamicSettings.remove(name)));
    }

    public Map<Integer, String> racks() {
      return IntStream.range(0, threads.size())
          .boxed()
          .collect(Collectors.toMap(id -> id, id -> ""));
    }

    private boolean accepts(int broker, String wanted) {
      return Integer.parseInt(wanted) <= 2 * threads.get(broker);
    }

    public Map<Integer, Map<String, SettingInForce>> settings(
        Collection<String> keys, Collection<Integer> brokers) {
      Map<Integer, Map<String, SettingInForce>> settings = new TreeMap<>();
      for (int broker : brokers) {
        Map<String, String> own = new TreeMap<>(dynamicSettings);
        if (!own.containsKey(THREADS) || !accepts(broker, own.get(THREADS))) {
          own.put(THREADS, threads.get(broker).toString());
        }
        Map<String, SettingInForce> inForce = new TreeMap<>();
        own.forEach(
            (name, value) -> inForce.put(name, new SettingInForce(value, false, Optional.empty())));
        settings.put(broker, inForce);
      }
      return settings;
    }
  }
}

package dev.slipway.kubernetes.internal.change.risk;

import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.change.TopicDefaults;
import dev.slipway.core.internal.settings.Setting;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.plan.ClusterPlan;
import java.util.Map;
import java.util.Optional;

/**
 * The unchanged facts that decide the direction of a change: the values that apply where a setting
 * is absent, and the plans before and after. Immutable.
 */
public final class RiskContext {
  /** The context without facts. A change keeps each risk that depends on them. */
  public static final RiskContext UNKNOWN =
      new RiskContext(Optional.empty(), Optional.empty(), Map.of(), Map.of());

  private final Optional<ClusterPlan> deployed;
  private final Optional<ClusterPlan> next;
  private final Map<String, Optional<String>> replaced;
  private final Map<String, String> dynamicDefaults;

  private RiskContext(
      Optional<ClusterPlan> deployed,
      Optional<ClusterPlan> next,
      Map<String, Optional<String>> replaced,
      Map<String, String> dynamicDefaults) {
    this.deployed = deployed;
    this.next = next;
    this.replaced = Map.copyOf(replaced);
    this.dynamicDefaults = Map.copyOf(dynamicDefaults);
  }

  /** Returns the context of a cluster that runs as its deployed plan says. */
  public static RiskContext of(ClusterPlan deployed, ClusterPlan next) {
    return new RiskContext(Optional.of(deployed), Optional.of(next), Map.of(), Map.of());
  }

  /**
   * Returns a copy with settings that running brokers use in place of the deployed plan's, and that
   * the change replaces or deletes. A value is empty if the brokers have none.
   */
  public RiskContext withBrokerSettings(Map<String, Optional<String>> inForce) {
    return new RiskContext(deployed, next, inForce, dynamicDefaults);
  }

  /**
   * Returns a copy with the dynamic values that topics inherit from running brokers. Such a value
   * stays unless the change has another one for the brokers.
   *
   * @param values the values by the name of the topic's setting
   */
  public RiskContext withDynamicDefaults(Map<String, String> values) {
    return new RiskContext(deployed, next, replaced, values);
  }

  Optional<ClusterPlan> deployed() {
    return deployed;
  }

  Optional<ClusterPlan> next() {
    return next;
  }

  /**
   * Returns a delta with the values that apply before and after a setting changes: its own, or else
   * the inherited ones. A value that stays empty is unknown.
   */
  Delta effective(Delta delta) {
    if (deployed.isEmpty() || next.isEmpty()) {
      return delta;
    }
    String name = delta.path();
    Brokers before = new Brokers(deployed.get(), replaced);
    Brokers after = new Brokers(next.get(), Map.of());
    if (delta.subject() instanceof Subject.Topic) {
      Optional<String> dynamic = Optional.ofNullable(dynamicDefaults.get(name));
      return with(
          delta,
          delta.before().or(() -> dynamic).or(() -> before.inherited(name)),
          delta
              .after()
              .or(() -> dynamic.filter(value -> keepsDefault(name, before, after)))
              .or(() -> after.inherited(name)));
    }
    return delta.subject() instanceof Subject.Settings
        ? with(delta, before.value(name, delta.before()), after.value(name, delta.after()))
        : delta;
  }

  /** Checks whether a change of a retention or a policy is known to keep the records. */
  public boolean keepsRecords(Delta change) {
    Delta effective = effective(change);
    return effective.after().isPresent() && !Retentions.deletesRecords(effective);
  }

  private static Delta with(Delta delta, Optional<String> before, Optional<String> after) {
    return new Delta(delta.subject(), delta.path(), before, after, delta.reason());
  }

  private static boolean keepsDefault(String ofTopic, Brokers before, Brokers after) {
    return before.defaultInFile(ofTopic).equals(after.defaultInFile(ofTopic));
  }

  /** The settings of the brokers of a plan, with some other values. */
  private record Brokers(ClusterPlan plan, Map<String, Optional<String>> others) {
    private String version() {
      return plan.spec().kafka().version();
    }

    private Map<String, String> settings() {
      return SettingValues.with(plan.brokers().get(0).config().values(), others);
    }

    Optional<String> inherited(String ofTopic) {
      return new TopicDefaults(version()).inherited(ofTopic, settings());
    }

    /** Returns the value of the one setting that can be a topic's dynamic default. */
    Optional<String> defaultInFile(String ofTopic) {
      return new TopicDefaults(version())
          .brokerSetting(ofTopic)
          .map(settings()::get)
          .map(value -> SettingValues.canonical(ofTopic, value));
    }

    /** Returns the value that applies; in milliseconds if the setting has several units. */
    Optional<String> value(String name, Optional<String> own) {
      Map<String, String> settings = settings();
      own.ifPresent(value -> settings.put(name, value));
      // Whether a listener inherits the setting without its prefix depends on its protocol.
      if (!settings.containsKey(name)
          && name.startsWith("listener.name.")
          && settings.keySet().stream().anyMatch(general -> name.endsWith("." + general))) {
        return Optional.empty();
      }
      return new TopicDefaults(version())
          .duration(name, settings)
          .or(() -> Optional.ofNullable(settings.get(name)))
          .or(() ->
              SettingsCatalog.kafkaBroker(version()).find(name).flatMap(Setting::defaultValue));
    }
  }
}

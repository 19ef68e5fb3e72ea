package dev.slipway.core.internal.change;

import dev.slipway.core.internal.image.KafkaImage;
import dev.slipway.core.internal.settings.Setting;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The defaults of brokers that an upgrade of Kafka changes. Topics inherit them.
 *
 * @param version the next version
 * @param deltas the former and the next default of each setting that the brokers don't set
 */
public record ChangedDefaults(String version, List<Delta> deltas) {
  /**
   * Compares the catalogs of two specifications.
   *
   * @param planned the names of the settings in the next configuration of the brokers
   */
  public static ChangedDefaults between(KafkaSpec before, KafkaSpec after, Set<String> planned) {
    SettingsCatalog former = SettingsCatalog.kafkaBroker(version(before));
    SettingsCatalog next = SettingsCatalog.kafkaBroker(version(after));
    List<Delta> deltas = new ArrayList<>();
    if (Version.of(former.version())
            .orElseThrow()
            .compareTo(Version.of(next.version()).orElseThrow())
        < 0) {
      for (String name : former.names()) {
        Optional<String> old = former.find(name).flatMap(Setting::defaultValue);
        Optional<String> now = next.find(name).flatMap(Setting::defaultValue);
        if (old.isPresent()
            && now.isPresent()
            && !old.equals(now)
            && !planned.contains(name)
            && !before.settings().containsKey(name)) {
          deltas.add(Delta.of(new Subject.Settings(), name, old.get(), now.get()));
        }
      }
    }
    return new ChangedDefaults(version(after), List.copyOf(deltas));
  }

  /** Compares the catalogs of two plans. */
  public static ChangedDefaults between(ClusterPlan before, ClusterPlan after) {
    return between(
        before.spec().kafka(),
        after.spec().kafka(),
        after.brokers().get(0).config().values().keySet());
  }

  private static String version(KafkaSpec kafka) {
    return kafka.image().flatMap(KafkaImage::fullVersion).orElse(kafka.version());
  }

  /** Returns a warning that names each changed default; empty if there is none. */
  public Optional<Problem> warning() {
    if (deltas.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            ProblemCode.DEFAULTS_CHANGE,
            Severity.WARNING,
            "kafka.version",
            version,
            deltas.stream()
                .map(delta ->
                    "\n        "
                        + delta.path()
                        + ": "
                        + text(delta.before())
                        + " → "
                        + text(delta.after()))
                .collect(
                    Collectors.joining(
                        "",
                        "Kafka " + version + " has other defaults:",
                        "\n      They apply to each broker from its restart on.")),
            "to keep a former value, add it to the settings of the brokers"));
  }

  private static String text(Optional<String> value) {
    return value.filter(text -> !text.isEmpty()).orElse("empty");
  }
}

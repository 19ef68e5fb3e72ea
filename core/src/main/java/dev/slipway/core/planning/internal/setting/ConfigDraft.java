package dev.slipway.core.planning.internal.setting;

import dev.slipway.core.plan.ConfigFile;
import dev.slipway.core.plan.NodeConfig;
import dev.slipway.core.plan.PlannedSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The incomplete configuration of a node. Some settings depend on facts that aren't known yet, so
 * it can't be rendered as a file.
 *
 * @param name the name of the file
 * @param settings the settings that are complete, in order
 * @param awaited the settings that aren't complete; at least one
 */
public record ConfigDraft(String name, List<PlannedSetting> settings, List<Awaited> awaited)
    implements NodeConfig {
  /**
   * Copies the collections.
   *
   * @throws IllegalArgumentException if no setting is awaited, or if an awaited setting is complete
   *     already
   */
  public ConfigDraft {
    settings = List.copyOf(settings);
    awaited = List.copyOf(awaited);
    List<String> decided = settings.stream().map(PlannedSetting::key).toList();
    if (awaited.isEmpty() || awaited.stream().map(Awaited::key).anyMatch(decided::contains)) {
      throw new IllegalArgumentException(
          awaited.isEmpty()
              ? "The draft of " + name + " waits for no setting."
              : "The draft of "
                  + name
                  + " waits for a setting that already has a value: "
                  + awaited);
    }
  }

  /**
   * A setting whose value isn't complete yet.
   *
   * @param key the name of the setting
   * @param soFar a readable form of the value, as far as it is known
   * @param services the Services whose ports or addresses are still needed for the value
   * @param line the number of lines before the setting in the complete file
   */
  public record Awaited(String key, String soFar, List<String> services, int line) {
    /** Copies the collection. */
    public Awaited {
      services = List.copyOf(services);
    }

    /** Returns the setting and the Services whose ports it needs. */
    @Override
    public String toString() {
      return "# " + key + "=" + soFar + ", waits for the ports of " + services;
    }
  }

  @Override
  public Optional<ConfigFile> whenKnown() {
    return Optional.empty();
  }

  @Override
  public ConfigFile described() {
    List<PlannedSetting> all = new ArrayList<>(settings);
    for (Awaited setting : awaited) {
      all.add(
          Math.min(setting.line(), all.size()),
          new PlannedSetting(
              setting.key(), setting.soFar(), PlannedSetting.Origin.TOPOLOGY, "not known yet"));
    }
    return new ConfigFile(name, all);
  }

  /** Returns the known settings and the awaited ones, with masked secrets. */
  @Override
  public String toString() {
    return Stream.concat(settings.stream(), awaited.stream())
        .map(Object::toString)
        .collect(Collectors.joining("\n", "# " + name + ", not complete\n", "\n"));
  }
}

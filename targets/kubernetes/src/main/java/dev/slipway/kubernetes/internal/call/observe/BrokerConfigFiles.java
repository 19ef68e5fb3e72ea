package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.kubernetes.internal.render.image.SecretData;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.io.StringReader;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;

/** Reads the brokers' configuration files from ConfigMaps and Secrets. */
public final class BrokerConfigFiles {
  private static final String FILE = ".properties";

  private BrokerConfigFiles() {}

  /** Returns the listeners in the configuration files among these objects, by the broker's name. */
  public static Map<String, BrokerListeners> listeners(Collection<? extends HasMetadata> found) {
    Map<String, BrokerListeners> listeners = new TreeMap<>();
    settings(found)
        .forEach((broker, settings) ->
            BrokerListeners.of(key -> Optional.ofNullable(settings.get(key)))
                .ifPresent(parsed -> listeners.put(broker, parsed)));
    return listeners;
  }

  /**
   * Returns all settings in the configuration files among these objects, by the node's name.
   * Controllers have such files too.
   */
  public static Map<String, Map<String, String>> settings(Collection<? extends HasMetadata> found) {
    Map<String, Map<String, String>> settings = new TreeMap<>();
    for (HasMetadata object : found) {
      files(object)
          .forEach((name, text) ->
              settings.put(name.substring(0, name.length() - FILE.length()), settings(text)));
    }
    return settings;
  }

  private static Map<String, String> files(HasMetadata object) {
    Map<String, String> files = new TreeMap<>(SecretData.files(object));
    files.keySet().removeIf(name -> !name.endsWith(FILE));
    return files;
  }

  /** Parses a configuration file. The result is empty if the file is malformed. */
  private static Map<String, String> settings(String file) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(file));
    } catch (IOException | IllegalArgumentException mangled) {
      properties.clear();
    }
    Map<String, String> settings = new TreeMap<>();
    properties.forEach((key, value) -> settings.put(key.toString(), value.toString()));
    return settings;
  }
}

package dev.slipway.backup;

import dev.slipway.backup.ClusterSnapshot.ResourceSettings;
import java.lang.reflect.InvocationTargetException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/**
 * Reads and restores the settings of groups (KIP-848) and of client metrics subscriptions
 * (KIP-714), as far as brokers and the kafka-clients on the class path support them.
 */
final class ConfigResources {
  private static final String GROUP = "GROUP";
  private static final String SUBSCRIPTION = "CLIENT_METRICS";

  private final Admin admin;
  private final List<String> notes;

  /**
   * Creates an object for one backup or restore.
   *
   * @param notes receives notes on settings that can't be read or restored
   */
  ConfigResources(Admin admin, List<String> notes) {
    this.admin = admin;
    this.notes = notes;
  }

  List<ResourceSettings> read() {
    List<ConfigResource> found = new ArrayList<>();
    try {
      found.addAll(groups());
    } catch (ExecutionException e) {
      notes.add(
          e.getCause() instanceof UnsupportedVersionException
              ? "settings of groups (KIP-848): Kafka and kafka-clients list them from 4.1 on"
              : "settings of groups: " + e.getCause());
    }
    try {
      found.addAll(subscriptions());
    } catch (ExecutionException e) {
      // Brokers that don't support subscriptions have none.
      if (!(e.getCause() instanceof UnsupportedVersionException)) {
        notes.add("client metrics subscriptions: " + e.getCause());
      }
    } catch (LinkageError e) {
      notes.add("client metrics subscriptions (KIP-714): kafka-clients list them from 3.7 on");
    }
    try {
      return AdminCalls.of(admin.describeConfigs(found).all()).entrySet().stream()
          .map(described -> settings(described.getKey(), described.getValue()))
          .sorted(
              Comparator.comparing(ResourceSettings::type).thenComparing(ResourceSettings::name))
          .toList();
    } catch (ExecutionException e) {
      notes.add("settings of groups and client metrics subscriptions: " + e.getCause());
      return List.of();
    }
  }

  private List<ConfigResource> groups() throws ExecutionException {
    try {
      Object listed = Admin.class.getMethod("listConfigResources").invoke(admin);
      Object all = listed.getClass().getMethod("all").invoke(listed);
      return ((Collection<?>) AdminCalls.of((KafkaFuture<?>) all))
          .stream()
              .map(ConfigResource.class::cast)
              .filter(resource -> resource.type().name().equals(GROUP))
              .toList();
    } catch (NoSuchMethodException before41) {
      throw new ExecutionException(new UnsupportedVersionException("kafka-clients", before41));
    } catch (IllegalAccessException | InvocationTargetException e) {
      throw new ExecutionException(e);
    }
  }

  private List<ConfigResource> subscriptions() throws ExecutionException {
    return AdminCalls.of(admin.listClientMetricsResources().all()).stream()
        .map(listed -> new ConfigResource(ConfigResource.Type.CLIENT_METRICS, listed.name()))
        .toList();
  }

  private static ResourceSettings settings(ConfigResource resource, Config config) {
    Map<String, String> settings = new TreeMap<>();
    for (ConfigEntry entry : config.entries()) {
      if (entry.source().name().startsWith("DYNAMIC_") && entry.value() != null) {
        settings.put(entry.name(), entry.value());
      }
    }
    return new ResourceSettings(resource.type().name(), resource.name(), settings);
  }

  void restore(List<ResourceSettings> all) {
    for (ResourceSettings one : all) {
      String place =
          (one.type().equals(SUBSCRIPTION) ? "client metrics subscription " : "settings of group ")
              + one.name();
      try {
        ConfigResource resource =
            new ConfigResource(ConfigResource.Type.valueOf(one.type()), one.name());
        List<AlterConfigOp> changes =
            one.settings().entrySet().stream()
                .map(setting -> new ConfigEntry(setting.getKey(), setting.getValue()))
                .map(setting -> new AlterConfigOp(setting, AlterConfigOp.OpType.SET))
                .toList();
        AdminCalls.of(admin.incrementalAlterConfigs(Map.of(resource, changes)).all());
      } catch (IllegalArgumentException e) {
        notes.add(place + ": this version of kafka-clients doesn't support them");
      } catch (ExecutionException e) {
        notes.add(place + ": " + e.getCause());
      }
    }
  }
}

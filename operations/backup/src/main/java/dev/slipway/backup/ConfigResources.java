package dev.slipway.backup;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.backup.ClusterSnapshot.ResourceSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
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

  private final KafkaRequests kafka;
  private final List<String> notes;

  /**
   * Creates an object for one backup or restore.
   *
   * @param notes receives notes on settings that can't be read or restored
   */
  ConfigResources(KafkaRequests kafka, List<String> notes) {
    this.kafka = kafka;
    this.notes = notes;
  }

  List<ResourceSettings> read() {
    List<ConfigResource> found = new ArrayList<>(groups());
    found.addAll(subscriptions());
    Map<ConfigResource, Config> described =
        kafka
            .response(kafka.admin().describeConfigs(found).all())
            .orElse(error -> {
              notes.add(
                  "settings of groups and client metrics subscriptions are not backed up: "
                      + error);
              return Map.of();
            });
    return described.entrySet().stream()
        .map(resource -> settings(resource.getKey(), resource.getValue()))
        .sorted(Comparator.comparing(ResourceSettings::type).thenComparing(ResourceSettings::name))
        .toList();
  }

  private List<ConfigResource> groups() {
    Throwable error;
    try {
      Object listed = Admin.class.getMethod("listConfigResources").invoke(kafka.admin());
      Response<?> response =
          kafka.response((KafkaFuture<?>) listed.getClass().getMethod("all").invoke(listed));
      if (response.error().isEmpty()) {
        return ((Collection<?>) response.get())
            .stream()
                .map(ConfigResource.class::cast)
                .filter(resource -> resource.type().name().equals(GROUP))
                .toList();
      }
      error = response.error().get();
    } catch (ReflectiveOperationException e) {
      error = e;
    }
    notes.add(
        error instanceof UnsupportedVersionException || error instanceof NoSuchMethodException
            ? "settings of groups (KIP-848) are not backed up: that needs Kafka and kafka-clients 4.1 or later"
            : "settings of groups are not backed up: " + error);
    return List.of();
  }

  private List<ConfigResource> subscriptions() {
    try {
      var response = kafka.response(kafka.admin().listClientMetricsResources().all());
      // Brokers that don't support subscriptions have none.
      response
          .error()
          .filter(error -> !(error instanceof UnsupportedVersionException))
          .ifPresent(
              error -> notes.add("client metrics subscriptions are not backed up: " + error));
      return response.value().stream()
          .flatMap(Collection::stream)
          .map(listed -> new ConfigResource(ConfigResource.Type.CLIENT_METRICS, listed.name()))
          .toList();
    } catch (LinkageError e) {
      notes.add(
          "client metrics subscriptions (KIP-714) are not backed up: that needs kafka-clients 3.7 or later");
      return List.of();
    }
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
        Map<String, Optional<String>> changes = new TreeMap<>();
        one.settings().forEach((name, value) -> changes.put(name, Optional.of(value)));
        kafka
            .configure(resource, changes)
            .refusal()
            .ifPresent(error -> notes.add(place + " can't be restored: " + error));
      } catch (IllegalArgumentException e) {
        notes.add(place + " can't be restored with this version of kafka-clients");
      }
    }
  }
}

package dev.slipway.backup;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.backup.BackupReport;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedTarget;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/**
 * Backs up a cluster whose groups and client metrics subscriptions have settings, restores it, and
 * prints these settings of the restored cluster. Runs with kafka-clients 4.1 and later.
 */
final class BackupProgram {
  private static final ClusterSpec SPEC =
      cluster("settings").kraft().kafka(kafka -> kafka.brokers(1).version("4.3.1")).build();

  private static final Map<ConfigResource, Map<String, String>> SETTINGS =
      Map.of(
          new ConfigResource(ConfigResource.Type.valueOf("GROUP"), "shop"),
          Map.of("consumer.session.timeout.ms", "50000"),
          new ConfigResource(ConfigResource.Type.CLIENT_METRICS, "lag"),
          Map.of("interval.ms", "60000", "metrics", "org.apache.kafka.consumer."));

  private BackupProgram() {}

  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[0]);
    List<String> notes = new ArrayList<>();
    try (Deployment source = EmbeddedTarget.create().deploy(SPEC);
        Admin admin = Admin.create(source.clientSettings())) {
      for (Map.Entry<ConfigResource, Map<String, String>> one : SETTINGS.entrySet()) {
        List<AlterConfigOp> changes = new ArrayList<>();
        one.getValue()
            .forEach((key, value) ->
                changes.add(
                    new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
        admin.incrementalAlterConfigs(Map.of(one.getKey(), changes)).all().get();
      }
      notes.addAll(settingsNotes(source.backup().to(folder)));
    }
    try (Deployment restored = EmbeddedTarget.create().deploy(SPEC);
        Admin admin = Admin.create(restored.clientSettings())) {
      notes.addAll(settingsNotes(restored.restore().from(folder)));
      System.out.println("notes of settings: " + notes);
      for (String type : List.of("GROUP", "CLIENT_METRICS")) {
        for (ConfigResource resource : SETTINGS.keySet()) {
          if (resource.type().name().equals(type)) {
            System.out.println(type + " " + resource.name() + ": " + settings(admin, resource));
          }
        }
      }
    }
  }

  private static List<String> settingsNotes(BackupReport report) {
    return report.notes().stream()
        .filter(note -> note.contains("settings") || note.contains("subscription"))
        .toList();
  }

  private static Map<String, String> settings(Admin admin, ConfigResource resource)
      throws Exception {
    Map<String, String> settings = new TreeMap<>();
    for (Config config : admin.describeConfigs(List.of(resource)).all().get().values()) {
      for (ConfigEntry entry : config.entries()) {
        if (entry.source().name().startsWith("DYNAMIC_")) {
          settings.put(entry.name(), entry.value());
        }
      }
    }
    return settings;
  }
}

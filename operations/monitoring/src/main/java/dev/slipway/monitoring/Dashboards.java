package dev.slipway.monitoring;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.monitoring.internal.ClusterDashboards;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The dashboards of a cluster, for Grafana installations that do not read them from ConfigMaps.
 * They need metrics with the labels {@code cluster} and {@code namespace}, which Slipway's
 * Prometheus and PodMonitor set. Clusters with the same name in different namespaces have separate
 * dashboards.
 *
 * @param files the dashboards as JSON, by file name; empty if monitoring is disabled
 */
public record Dashboards(Map<String, String> files) {
  /** Copies the map. */
  public Dashboards {
    files = Map.copyOf(files);
  }

  /** Returns the dashboards for the enabled metrics of a cluster. */
  public static Dashboards of(ClusterPlan plan) {
    return new Dashboards(ClusterDashboards.files(plan));
  }

  /**
   * Writes each dashboard to a file. Creates the directory if it does not exist, and keeps other
   * files in it.
   *
   * @throws UncheckedIOException if a file can't be written
   */
  public void writeTo(Path folder) {
    try {
      Files.createDirectories(folder);
      for (Map.Entry<String, String> file : files.entrySet()) {
        Files.writeString(folder.resolve(file.getKey()), file.getValue());
      }
    } catch (IOException e) {
      throw new UncheckedIOException("can't write dashboards to " + folder, e);
    }
  }
}

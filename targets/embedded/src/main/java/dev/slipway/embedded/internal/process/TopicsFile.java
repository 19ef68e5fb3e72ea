package dev.slipway.embedded.internal.process;

import dev.slipway.core.plan.TopicPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The file that lists the topics that a child JVM creates. */
public final class TopicsFile {

  private TopicsFile() {}

  /**
   * Writes one line for each topic: name, partitions, replication factor, then names and values of
   * its settings.
   */
  public static void write(Path file, List<TopicPlan> topics) throws IOException {
    List<String> lines = new ArrayList<>();
    for (TopicPlan topic : topics) {
      List<String> fields = new ArrayList<>();
      fields.add(topic.name());
      fields.add(Integer.toString(topic.partitions()));
      fields.add(Integer.toString(topic.replicas()));
      new TreeMap<>(topic.settings())
          .forEach((name, value) -> {
            fields.add(name);
            fields.add(value);
          });
      lines.add(ProtocolLine.of(fields.toArray(String[]::new)));
    }
    Files.write(file, lines);
  }
}

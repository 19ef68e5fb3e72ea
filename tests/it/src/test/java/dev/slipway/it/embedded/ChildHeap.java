package dev.slipway.it.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.tools.attach.VirtualMachine;
import dev.slipway.embedded.EmbeddedDeployment;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/**
 * The objects in the heap of a child JVM after a full collection.
 *
 * @param rows the words of each line of the class histogram
 */
record ChildHeap(List<List<String>> rows) {

  /** Returns the first child JVM of a cluster. */
  static ProcessHandle process(EmbeddedDeployment kafka) throws IOException {
    String record = Files.readAllLines(kafka.folder().resolve(".slipway-processes")).get(0);
    return ProcessHandle.of(Long.parseLong(record.split("\\D", 2)[0])).orElseThrow();
  }

  static ChildHeap of(ProcessHandle jvm) throws IOException {
    Process jcmd =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                "-J-XX:TieredStopAtLevel=1",
                Long.toString(jvm.pid()),
                "GC.class_histogram")
            .redirectErrorStream(true)
            .start();
    String histogram = new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(histogram).contains("dev.slipway.node.NodeHost", "\nTotal ");
    return new ChildHeap(
        histogram.lines().map(line -> List.of(line.strip().split("\\s+", -1))).toList());
  }

  long bytes() {
    return rows.stream()
        .filter(row -> row.get(0).equals("Total"))
        .mapToLong(row -> Long.parseLong(row.get(2)))
        .sum();
  }

  long instances(String type) {
    return rows.stream()
        .filter(row -> row.contains(type))
        .mapToLong(row -> Long.parseLong(row.get(1)))
        .sum();
  }

  long brokers() {
    return instances("kafka.server.KafkaServer") + instances("kafka.server.BrokerServer");
  }

  /** Runs {@link HeapFiller} in a child JVM. */
  static void fill(ProcessHandle jvm, String mode, Path folder) throws Exception {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Agent-Class", HeapFiller.class.getName());
    String entry = HeapFiller.class.getName().replace('.', '/') + ".class";
    Path agent = folder.resolve(mode + ".jar");
    try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(agent), manifest);
        InputStream code = HeapFiller.class.getResourceAsStream("/" + entry)) {
      jar.putNextEntry(new JarEntry(entry));
      code.transferTo(jar);
    }
    VirtualMachine child = VirtualMachine.attach(Long.toString(jvm.pid()));
    try {
      child.loadAgent(agent.toString(), mode);
    } finally {
      child.detach();
    }
  }
}

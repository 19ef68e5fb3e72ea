package dev.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.SpecKind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the executable jar in a JVM of its own. */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "The tests use bash.")
class ExecutableJarTest {
  @TempDir Path folder;

  /** The exposure of a plug-in. */
  public record Routed(String host) implements ExposureSpec {
    @Override
    public String kind() {
      return "routed";
    }

    @Override
    public ExposureNeeds needs() {
      return new ExposureNeeds.PortRouting(new HostSource.OneForAll(host), 19_092);
    }
  }

  /** The name of that exposure in documents. */
  public static final class RoutedKind implements SpecKind {
    @Override
    public String kind() {
      return "routed";
    }

    @Override
    public Class<?> type() {
      return Routed.class;
    }
  }

  private void writeSpecification(String rest) throws IOException {
    Files.writeString(folder.resolve("orders.yaml"), Shell.blocks("cli.md", "yaml").get(0) + rest);
  }

  @Test
  void containsPlugInsOfSlipwayButNoServer() throws Exception {
    writeSpecification(
        """
          mesh: {kind: istio}
          monitoring: {dashboards: true}
          listeners: [{exposure: {kind: load-balancer-per-broker}}]
        """);

    assertThat(new Shell(folder).run("slipway render - < orders.yaml").assertCode(0).out())
        .contains("PeerAuthentication", "orders-jmx-exporter", "LoadBalancer");
    try (JarFile jar = new JarFile("target/slipway.jar")) {
      assertThat(jar.stream().map(JarEntry::getName).toList())
          .anyMatch(name -> name.startsWith("dev/slipway/tls/"))
          .anyMatch(name -> name.startsWith("dev/slipway/mesh/osm/"))
          .noneMatch(
              name -> name.matches("(kafka/server|org/apache/zookeeper|dev/slipway/embedded)/.*"));
    }
  }

  @Test
  void loadsPlugInsFromFolder() throws Exception {
    writeSpecification("  listeners: [{exposure: {kind: routed, host: kafka.example.com}}]\n");
    Path plugIns = Files.createDirectory(folder.resolve("plug-ins"));
    try (JarOutputStream jar =
        new JarOutputStream(Files.newOutputStream(plugIns.resolve("routed.jar")))) {
      jar.putNextEntry(new JarEntry("META-INF/services/" + SpecKind.class.getName()));
      jar.write(RoutedKind.class.getName().getBytes(StandardCharsets.UTF_8));
      for (Class<?> type : List.of(Routed.class, RoutedKind.class, ExecutableJarTest.class)) {
        String name = type.getName().replace('.', '/') + ".class";
        jar.putNextEntry(new JarEntry(name));
        Files.copy(Path.of("target/test-classes", name), jar);
      }
    }
    Shell shell = new Shell(folder);

    assertThat(shell.run("slipway validate orders.yaml").assertCode(1).out())
        .contains("\"routed\"");
    shell.run("slipway validate orders.yaml --plugins plug-ins").assertCode(0);
    Files.writeString(plugIns.resolve("damaged.jar"), "text");
    assertThat(
            shell.run("SLIPWAY_PLUGINS=plug-ins slipway validate orders.yaml").assertCode(1).err())
        .contains("damaged.jar is no readable jar");
  }

  @Test
  void completesSubcommandsAndFlags() throws Exception {
    String script =
        """
        set +e
        eval "$(slipway completion)"
        try() { COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)) COMP_LINE="$*"; _complete_slipway; echo "${COMPREPLY[@]}"; }
        try slipway val
        try slipway apply --hold
        """;

    assertThat(new Shell(folder).run(script).out().lines())
        .containsExactly("validate", "--hold-before-finalizing");
  }
}

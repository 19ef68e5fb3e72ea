package dev.slipway.strimzi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.TopicSpec;
import dev.slipway.verify.existing.Twin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which files of a folder are read, listed or refused. */
class FileSelectionTest {
  private final Path folder;

  FileSelectionTest(@TempDir Path folder) {
    this.folder = folder;
  }

  @Test
  void advisesOverlayInsteadOfItsParts() throws IOException {
    kustomization("base", "", "commonLabels: {a: b}");
    kustomization("audit", "", "kind: Component\nnamePrefix: a");
    kustomization("unused", "", "kind: Component\nnamePrefix: a");
    Path prod = kustomization("prod", "../base", "components: [../audit]");

    for (Path path : List.of(folder, prod, prod.resolve("kustomization.yaml"))) {
      assertThatThrownBy(() -> StrimziResources.read(path))
          .hasMessageEndingWith("fix: read the output of kubectl kustomize " + prod);
    }
    Path users = kustomization("users", "", "");
    Path plain = write("plain.yaml", topic("plain"));
    assertThatThrownBy(() -> StrimziResources.read(folder))
        .hasMessageContaining("kubectl kustomize " + prod)
        .hasMessageEndingWith("same environment: " + users + ", " + plain);
  }

  @Test
  void readsOneEnvironment() throws IOException {
    kustomization("base", "", "namespace: base");
    Path prod = kustomization("prod", "../base", "namespace: prod");
    assertThat(topics(folder)).containsExactly("base", "prod");

    Path test = kustomization("test", "../base", "");
    assertThatThrownBy(() -> topics(folder))
        .hasMessageEndingWith("read one of these: " + prod + ", " + test);
    assertThat(topics(prod, test)).containsExactly("base", "prod", "test");

    write("kustomization.yaml", "resources: [prod]");
    assertThat(topics(folder)).containsExactly("base", "prod");
    assertThat(unread(folder))
        .singleElement()
        .asString()
        .startsWith("File test.yaml: no kustomization");
  }

  @Test
  void refusesPlainFilesOfTwoNamespaces() throws IOException {
    Path prod = write("prod/orders.yaml", topic("orders") + "  namespace: prod\n");
    write("test/orders.yaml", topic("orders") + "  namespace: test\n");
    write("test/trials.yaml", topic("trials") + "  namespace: test\n");

    assertThatThrownBy(() -> topics(folder))
        .hasMessageContainingAll("one namespace for one cluster", "prod", "test", "pass a list");
    assertThat(topics(prod)).containsExactly("orders");
  }

  @Test
  void readsKustomizationsThatIncludeEachOther() throws IOException {
    kustomization("a", "../b", "");
    kustomization("b", "../a", "");

    assertThat(topics(folder)).containsExactly("a", "b");
  }

  @Test
  void takesNoPatchOfRemoteBaseForResource() throws IOException {
    write("base/kustomization.yaml", "resources: ['https://example.com/kafka']");
    write("prod/kustomization.yaml", "resources: [../base]\npatches: [{path: patches/a.yaml}]");
    write("prod/patches/a.yaml", topic("a"));

    assertThatThrownBy(() -> topics(folder))
        .hasMessageEndingWith("kubectl kustomize " + folder.resolve("prod"));
  }

  @Test
  void advisesParentOfSubchart() throws IOException {
    write("Chart.yaml", "name: shop");
    write("charts/topics/Chart.yaml", "name: topics");
    write("charts/topics/templates/a.yaml", topic("{{ .Values.name }}"));

    assertThatThrownBy(() -> topics(folder)).hasMessageEndingWith("helm template " + folder);
  }

  static Stream<Arguments> unreadFiles() {
    String topic = topic("unread");
    String list = "-\n" + topic.indent(2);
    return Stream.of(
        Arguments.of("a.yaml.j2", topic),
        Arguments.of(".hidden/a.yaml", topic),
        Arguments.of("a.yaml", topic.replace("kafka.strimzi.io/v1", "{{ .Values.api }}")),
        Arguments.of("a.yaml", topic.replace("kafka.strimzi.io", "example.com")),
        Arguments.of("a.yaml", "apiVersion: v1\nkind: Template\nobjects:\n" + list),
        Arguments.of("a.yaml", "extraObjects:\n- |\n" + topic.indent(2)),
        Arguments.of("a.yaml", "items:\n" + list),
        Arguments.of("a.yaml", list.replace("KafkaTopic", "KafkaUser")),
        Arguments.of("a.tf", "#".repeat(8185) + "\nkind = \"KafkaTopic\""));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("unreadFiles")
  void listsFileWithTopicsOrUsers(String name, String text) throws IOException {
    Path file = write(name, text);
    assertThatThrownBy(() -> topics(folder)).hasMessageContaining(file.toString());

    write("orders.yaml", topic("orders"));
    assertThat(topics(folder)).containsExactly("orders");
    assertThat(unread(folder)).singleElement().asString().startsWith("File " + file.getFileName());
  }

  @Test
  void listsDocumentBesideResources() throws IOException {
    assertThat(unread(write("a.yaml", topic("a") + "---\n-\n" + topic("b").indent(2)))).hasSize(1);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "symbolic links need a privilege")
  void listsLinkedFolderUnlessItIsRead() throws IOException {
    Path shared = write("shared/a.yaml", topic("a")).resolveSibling("");
    Path prod = write("prod/b.yaml", topic("b")).resolveSibling("");
    Path link = Files.createSymbolicLink(prod.resolve("topics"), shared);
    Files.createSymbolicLink(shared.resolve("loop"), shared);

    assertThat(unread(prod)).singleElement().asString().contains("a.yaml", "folder topics");
    assertThat(topics(prod, link)).containsExactlyInAnyOrder("a", "b");
    assertThat(unread(prod, link)).isEmpty();
    assertThat(unread(folder)).isEmpty();
  }

  @Test
  void listsNoMereMention() throws IOException {
    write("orders.yaml", topic("orders"));
    write("README.md", topic("example"));
    write("former.yaml", topic("former").replaceAll("(?m)^", "# "));
    write("crd.yaml", "kind: CustomResourceDefinition\nspec: {names: {kind: KafkaTopic}}");

    assertThat(unread(folder)).isEmpty();
  }

  private static List<String> topics(Path... paths) {
    return StrimziResources.read(List.of(paths)).spec().kafka().topics().stream()
        .map(TopicSpec::name)
        .toList();
  }

  private static List<String> unread(Path... paths) {
    return Twin.of(StrimziResources.read(List.of(paths)).spec()).omissions().stream()
        .filter(line -> line.startsWith("File"))
        .toList();
  }

  /** Writes a kustomization with a topic of the same name. */
  private Path kustomization(String name, String base, String keys) throws IOException {
    write(name + "/" + name + ".yaml", topic(name));
    write(name + "/kustomization.yaml", "resources: [" + name + ".yaml, " + base + "]\n" + keys);
    return folder.resolve(name);
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).resolveSibling(""));
    return Files.writeString(folder.resolve(name), text);
  }

  private static String topic(String name) {
    return "apiVersion: kafka.strimzi.io/v1\nkind: KafkaTopic\nmetadata:\n  name: " + name + "\n";
  }
}

package dev.slipway.kubernetes.manifest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ManifestsTest {
  private static final ConfigMap CONFIG_MAP =
      new ConfigMapBuilder()
          .withNewMetadata()
          .withName("a.b")
          .withNamespace("n")
          .endMetadata()
          .addToData("k", "v")
          .build();
  private static final HasMetadata NAMESPACE =
      new NamespaceBuilder().withNewMetadata().withName("n").endMetadata().build();

  @Test
  void sortsNamespacesFirst() {
    assertThat(manifests(List.of(CONFIG_MAP, NAMESPACE), List.of()).objects())
        .containsExactly(NAMESPACE, CONFIG_MAP);
  }

  @Test
  void returnsCopies() {
    Manifests manifests = manifests(List.of(CONFIG_MAP), List.of());

    manifests.objects(ConfigMap.class).forEach(map -> map.getData().clear());

    assertThat(manifests.objects()).containsExactly(CONFIG_MAP);
  }

  @Test
  void refusesDuplicateObjects() {
    assertThatThrownBy(() -> manifests(List.of(CONFIG_MAP, CONFIG_MAP), List.of()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("configmap.n.a.b.yaml");
  }

  @Test
  void writesFilePerObjectAndKeepsOthers(@TempDir Path folder) throws IOException {
    Files.writeString(folder.resolve("kustomization.yaml"), "mine");

    manifests(List.of(CONFIG_MAP, NAMESPACE), List.of("one", "", "two")).writeTo(folder);

    try (Stream<Path> files = Files.list(folder)) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .containsExactlyInAnyOrder(
              "0-namespace.n.yaml", "3-configmap.n.a.b.yaml", "README.txt", "kustomization.yaml");
    }
    assertThat(folder.resolve("README.txt")).hasContent("one\n\ntwo\n");
    assertThat(folder.resolve("kustomization.yaml")).hasContent("mine");
  }

  @Test
  void beginsWithTheHeaderAsAComment() {
    assertThat(manifests(List.of(NAMESPACE), List.of("one", "", "two")).toYaml())
        .startsWith("# one\n#\n# two\n---\napiVersion:");
  }

  /** Tests characters that parsers of YAML 1.1 take for line breaks. */
  @ParameterizedTest
  @ValueSource(strings = {"\u0085", "\u2028", "\u2029"})
  void escapesLineBreaksOfYaml11(String end, @TempDir Path folder) throws IOException {
    ConfigMap map =
        new ConfigMapBuilder(CONFIG_MAP)
            .addToData("text", "one" + end + "two\nthree: \"\\u\" ü")
            .build();
    Manifests manifests = manifests(List.of(map), List.of("one"));

    manifests.writeTo(folder);

    assertThat(
            List.of(manifests.toYaml(), Files.readString(folder.resolve("3-configmap.n.a.b.yaml"))))
        .allSatisfy(yaml -> {
          assertThat(yaml).doesNotContain(end);
          assertThat(new KubernetesSerialization().unmarshal(yaml, ConfigMap.class)).isEqualTo(map);
        });
  }

  private static Manifests manifests(List<HasMetadata> objects, List<String> header) {
    return Manifests.of("c", objects, header, new KubernetesSerialization());
  }
}

package dev.slipway.kubernetes.internal.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.call.observe.BrokerConfigFiles;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.Patches;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests values that a patch adds to a Secret which the pods mount. */
class PatchedSecretsTest {
  private static Manifests patched(UnaryOperator<SecretBuilder> patch) {
    return Rendering.of(
        ClusterSpec.builder()
            .name("c")
            .zookeeper(zookeeper -> zookeeper.servers(1))
            .kafka(kafka -> kafka.brokers(1).setting("ssl.key.password", "hunter3")),
        Rendering.CURRENT,
        Patches.none()
            .patch(Secret.class, "c-broker", secret -> patch.apply(secret.edit()).build()));
  }

  private static @Nullable String hash(UnaryOperator<SecretBuilder> patch) {
    return Rendering.find(patched(patch), StatefulSet.class, "c-broker")
        .getSpec()
        .getTemplate()
        .getMetadata()
        .getAnnotations()
        .get(InternalLabels.CONFIG_HASH);
  }

  @Test
  void hashesPlainTextLikeItsEncoding() {
    assertThat(hash(secret -> secret.addToStringData("note", "a b!")))
        .isEqualTo(hash(secret -> secret.addToData("note", "YSBiIQ==")))
        .isEqualTo(hash(secret -> secret.addToData("note", "YSBi\nIQ==\n")))
        .isEqualTo(hash(secret -> secret.addToData("note", "eA==").addToStringData("note", "a b!")))
        .isNotEqualTo(hash(secret -> secret.addToStringData("note", "a c!")));
  }

  @Test
  void readsConfigurationFileInPlainText() {
    Manifests manifests = patched(secret -> secret.addToStringData("c-broker-0.properties", "a=b"));

    assertThat(
            BrokerConfigFiles.settings(
                List.of(Rendering.find(manifests, Secret.class, "c-broker"))))
        .containsEntry("c-broker-0", Map.of("a", "b"));
  }

  @Test
  void namesKeyOfPlainTextInData() {
    assertThatThrownBy(() -> patched(secret -> secret.addToData("note", "top secret")))
        .hasMessageContaining("Secret c/c-broker, data[note]: a text of 10 characters")
        .hasMessageContaining("stringData")
        .hasMessageNotContaining("top secret");
  }
}

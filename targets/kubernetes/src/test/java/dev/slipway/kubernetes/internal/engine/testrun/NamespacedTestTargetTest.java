package dev.slipway.kubernetes.internal.engine.testrun;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.Target;
import dev.slipway.core.target.TestRun;
import dev.slipway.core.target.TestTarget;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.internal.engine.provider.KubernetesTestTargets;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which namespaces a test run deletes. Without controllers, those stay as terminating. */
@Tag("api-server")
class NamespacedTestTargetTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(NamespacedTestTargetTest.class);

  private static final String OLD = "2020-01-01T00:00:00Z";
  private static final Map<String, String> IDLE_ELSEWHERE =
      Map.of(NamespaceUse.USED, OLD, NamespaceUse.HEARTBEAT, OLD, NamespaceUse.HOST, "elsewhere");

  private record Run(String id) implements TestRun {
    Run() {
      this(UUID.randomUUID().toString().substring(0, 8));
    }

    @Override
    public Optional<String> setting(String key) {
      return Optional.empty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsOldNamespaceThatIsInUse(boolean isReused) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name("shop")
            .quorum(new CombinedKraft())
            .kafka(KafkaSpec.builder().brokers(1).build())
            .build();
    String other = create("other-" + isReused, Map.of(NamespaceUse.USED, OLD));
    Target<Deployment> slow =
        new Target<>() {
          @Override
          public String name() {
            return "slow";
          }

          @Override
          public Deployment deploy(ClusterSpec moved) {
            Namespace namespace =
                KubernetesTarget.of(API.client())
                    .manifests(moved)
                    .objects(Namespace.class)
                    .findFirst()
                    .orElseThrow();
            String name = API.client().resource(namespace).create().getMetadata().getName();
            annotate(name, IDLE_ELSEWHERE);
            API.client()
                .namespaces()
                .withName(name)
                .waitUntilCondition(
                    now -> !OLD.equals(now.getMetadata().getAnnotations().get(NamespaceUse.USED)),
                    Until.LIMIT.toSeconds(),
                    TimeUnit.SECONDS);

            openAnotherRun();

            assertThat(read(name).getDeletionTimestamp()).isNull();
            assertThat(read(name).getAnnotations().containsKey(NamespaceUse.RENEWED))
                .isEqualTo(!isReused);
            throw new CancellationException("an API server alone starts no cluster");
          }
        };

    try (TestTarget target =
        NamespacedTestTarget.open(newClient(), slow, new Run(), Duration.ofMillis(100))) {
      assertThatThrownBy(() -> target.deploy(new TestTarget.Request(spec, false, isReused, false)))
          .isInstanceOf(CancellationException.class);
    }
    assertThat(read(other).getAnnotations()).containsEntry(NamespaceUse.USED, OLD);
  }

  @Test
  void deletesOnlyNamespaceWhoseHeartbeatHasStopped() {
    String stopped = create("stopped", IDLE_ELSEWHERE);
    String withoutHeartbeat = create("without-heartbeat", Map.of(NamespaceUse.USED, OLD));
    String recent = create("recent", Map.of(NamespaceUse.RENEWED, "true"));

    openAnotherRun();

    assertThat(read(stopped).getDeletionTimestamp()).isNotNull();
    assertThat(read(withoutHeartbeat).getDeletionTimestamp()).isNull();
    assertThat(read(recent).getDeletionTimestamp()).isNull();
  }

  private static void openAnotherRun() {
    KubernetesClient client = newClient();
    KubernetesTestTargets.on(client, KubernetesTarget.of(client), new Run()).close();
  }

  private static KubernetesClient newClient() {
    return new KubernetesClientBuilder().withConfig(API.client().getConfiguration()).build();
  }

  private static String create(String name, Map<String, String> annotations) {
    API.client()
        .resource(
            new NamespaceBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels("test.slipway.dev/run", "reused")
                .addToAnnotations(annotations)
                .endMetadata()
                .build())
        .create();
    return name;
  }

  private static void annotate(String name, Map<String, String> annotations) {
    API.client()
        .namespaces()
        .withName(name)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            API.client()
                .getKubernetesSerialization()
                .asJson(Map.of("metadata", Map.of("annotations", annotations))));
  }

  private static ObjectMeta read(String name) {
    return API.client().namespaces().withName(name).get().getMetadata();
  }
}

package consumer;

import java.util.concurrent.Callable;
import static org.assertj.core.api.Assertions.assertThat;
import static dev.slipway.dsl.Slipway.cluster;
import java.util.Locale;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.strimzi.StrimziTarget;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.StrimziDefinitions;
import dev.slipway.testing.Until;

import org.junit.jupiter.params.provider.EnumSource;

/** Applies and compares objects on an API server, where no cluster gets ready. */
class ApiServerTest {
@RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

@ParameterizedTest @EnumSource
void appliesAndComparesObjects(Http http) throws Exception {
 String name = http.name().toLowerCase(Locale.ROOT);
 try (KubernetesClient client = http.client(API.client().getConfiguration())) {
  KubernetesTarget target = KubernetesTarget.of(client);
  runUntil(() -> target.deploy(spec(name, "2Gi")), () -> !client.apps().statefulSets().inNamespace(name).list().getItems().isEmpty());

  assertThat(target.diff(spec(name, "3Gi")).explain()).contains("StatefulSet", "2Gi → 3Gi");
  try (KubernetesDeployment kafka = target.attach(name, name)) { assertThat(kafka.spec()).isEqualTo(spec(name, "2Gi")); }
 }}

@Test void appliesAndReadsStrimziResources() throws Exception {
 KubernetesClient client = API.client();
 StrimziDefinitions.install(client, "1.2.0");
 StrimziTarget target = StrimziTarget.of(client);
 runUntil(() -> target.deploy(spec("strimzi", "2Gi")), () -> {
  confirmPause(client);
  return !client.genericKubernetesResources("kafka.strimzi.io/v1", "KafkaNodePool").inNamespace("strimzi").list().getItems().isEmpty();
 });

 assertThat(target.diff(spec("strimzi", "3Gi")).explain()).contains("2Gi → 3Gi");
 assertThat(target.read("strimzi", "strimzi").spec().kafka().version()).isEqualTo("4.3.1");
}

/** Writes the first status in place of an operator. A deployment creates node pools only after it. */
private static void confirmPause(KubernetesClient client) {
 var kafka = client.genericKubernetesResources("kafka.strimzi.io/v1", "Kafka").inNamespace("strimzi").withName("strimzi");
 if (kafka.get() != null) {
  kafka.subresource("status").patch(PatchContext.of(PatchType.JSON_MERGE), """
   {"status": {"conditions": [{"type": "ReconciliationPaused", "status": "True"}]}}""");
 }}

private static ClusterSpec spec(String name, String memory) {
 return cluster(name).kraft().kafka(k -> k.brokers(1).version("4.3.1").resources(r -> r.memory(memory))).inNamespace(name).secured().build();
}

private static void runUntil(Runnable deployment, Callable<Boolean> condition) throws Exception {
 FutureTask<Void> task = new FutureTask<>(deployment, null);
 Thread thread = new Thread(task);
 thread.start();
 Until.met(() -> task.isDone() || condition.call());
 if (task.isDone()) { task.get(); }
 thread.interrupt();
 thread.join();
}}

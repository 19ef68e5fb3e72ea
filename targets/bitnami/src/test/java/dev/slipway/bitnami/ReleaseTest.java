package dev.slipway.bitnami;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.text.CompressedText;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseTest {
  private static ChartNodes nodes(String name, int count) {
    return SampleNodes.of(set -> {
      set.getMetadata().setName(name);
      set.getSpec().setReplicas(count);
    });
  }

  private static Service service(String pod, String type) {
    return new ServiceBuilder()
        .withNewMetadata()
        .withNamespace("shop")
        .withName(pod)
        .endMetadata()
        .withNewSpec()
        .withType(type)
        .withSelector(Map.of(ExternalAccess.POD_NAME, pod))
        .addNewPort()
        .withPort(9094)
        .endPort()
        .endSpec()
        .build();
  }

  @ParameterizedTest
  @CsvSource({
    "3, ClusterIP, LoadBalancer, broker, controller.controllerOnly=true",
    "3, NodePort, NodePort, controller, broker.replicaCount=0",
    "3, ClusterIP, ClusterIP, controller, broker.replicaCount=0",
    "2, ClusterIP, LoadBalancer, controller, broker.replicaCount=0",
    "4, NodePort, ClusterIP, broker, controller.controllerOnly=true"
  })
  void keepsLargerOrExposedBrokers(
      int brokers, String ofCombined, String ofBrokers, String kept, String value) {
    ReleaseObjects objects =
        new ReleaseObjects(
            List.of(service("controller-0", ofCombined), service("broker-0", ofBrokers)),
            List.of());

    assertThat(Inspector.merging(nodes("controller", 3), nodes("broker", brokers), objects))
        .startsWith("point all clients at the brokers of " + kept)
        .contains(value);
  }

  @ParameterizedTest
  @CsvSource({
    "shop, kafka, kafka, kafka.",
    "shop, events, events, events.",
    "kafka, kafka, kafka, kafka.",
    "kafka, zookeeper, zookeeper, zookeeper.",
    "shop, kafka, zookeeper, <parent subchart>.zookeeper.",
    "kafka, zookeeper, kafka, ''"
  })
  void findsPrefixOfSubchart(String installed, String alias, String chart, String prefix) {
    String json =
        "{'chart':{'metadata':{'name':'%s','dependencies':[{'name':'any','alias':'%s'}]}}}"
            .formatted(installed, alias)
            .replace('\'', '"');
    byte[] encoded = CompressedText.encode(json).getBytes(StandardCharsets.UTF_8);
    Secret revision =
        new SecretBuilder()
            .addToData("release", Base64.getEncoder().encodeToString(encoded))
            .build();
    StatefulSet set = nodes("kafka", 1).set();
    set.getMetadata().setLabels(Map.of("helm.sh/chart", chart + "-31.0.0"));
    set.getMetadata().setAnnotations(Map.of("meta.helm.sh/release-name", "main"));

    assertThat(new HelmRelease("shop", "main", List.of(revision)).prefix(set).orElse(""))
        .isEqualTo(prefix);
    assertThat(new HelmRelease("shop", "other", List.of(revision)).prefix(set)).isEmpty();
    assertThat(new HelmRelease("shop", "main", List.of()).prefix(set)).isEmpty();
  }

  @Test
  void addsPrefixToFixesOfItsSubchart() {
    ReleaseFindings findings = new ReleaseFindings();
    findings.refuse("kafka", 1, "0", "upgrade the release with a=0");
    findings.refuse("zookeeper", 1, "0", "upgrade the release with b=0");

    findings.prefixValues("events.", "kafka"::equals);

    assertThat(findings.obstacles())
        .extracting(Obstacle::fix)
        .containsExactly(
            "upgrade the release with a=0; the values of this subchart need the prefix 'events.'",
            "upgrade the release with b=0");
  }

  @Test
  void leavesServiceWithAnotherPortToUser() {
    ReleaseFindings findings = new ReleaseFindings();
    ReleaseObjects objects =
        new ReleaseObjects(List.of(service("kafka-0", "ClusterIP")), List.of());

    assertThat(
            objects.clientService(
                nodes("kafka", 1), "kafka-0", port -> port.getPort() == 9092, findings))
        .isEmpty();
    assertThat(findings.omissions()).singleElement().asString().contains("other ports");
  }
}

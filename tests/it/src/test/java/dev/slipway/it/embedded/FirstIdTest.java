package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.it.embedded.MigratedClusters.assertFilled;
import static dev.slipway.it.embedded.MigratedClusters.fill;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests embedded clusters whose ids are not their ordinals. */
@Tag("thorough")
class FirstIdTest {
  @Test
  @Repeat
  void scalesVerifiesStopsBacksUpAndMigrates(@TempDir Path temp) throws Exception {
    EmbeddedTarget target = EmbeddedTarget.create().dataIn(temp.resolve("data"));
    ClusterSpec one =
        cluster("ids")
            .zookeeper(servers -> servers.servers(1).firstId(7))
            .kafka(kafka -> kafka.brokers(1).firstId(100))
            .build();
    ClusterSpec two = cluster(one).kafka(kafka -> kafka.brokers(2)).build();
    try (EmbeddedDeployment kafka = target.deploy(one)) {
      fill(kafka, "before");
    }
    assertThatThrownBy(() -> cluster(one).kafka(kafka -> kafka.firstId(0)).deployTo(target))
        .hasMessageContaining("kafka.layout.firstId: 0 (expected: 100)");

    try (EmbeddedDeployment kafka = target.deploy(two)) {
      assertThat(kafka.server(7).state()).isEqualTo(ClusterNode.State.RUNNING);
      kafka.broker(101).stop();
      kafka.broker(101).start();
      assertThat(kafka.verify().orThrow().results())
          .extracting(ProbeResult::subject)
          .contains("CLIENT of broker 100", "CLIENT of broker 101");
      try (KafkaProducer<String, String> producer =
          Clients.producer(kafka.bootstrapServers(), Map.of())) {
        producer.send(new ProducerRecord<>("before", "tea")).get();
      }
      assertThat(kafka.backup().to(temp.resolve("backup")).records()).isEqualTo(1);
    }

    try (EmbeddedDeployment kafka =
        cluster(two).kraft(controllers -> controllers.controllers(1).firstId(7)).deployTo(target)) {
      assertThat(kafka.controller(7).name()).isEqualTo("ids-controller-0");
      assertFilled(kafka, "before");
      kafka.verify().orThrow();
    }
  }

  @Test
  void reportsRefusalOfKafkaByCodeAndType() {
    assertThatThrownBy(() ->
            cluster()
                .kraft()
                .kafka(kafka ->
                    kafka
                        .brokers(1)
                        .firstId(5)
                        .topic("orders", topic -> topic.setting("no.such.setting", "1")))
                .deployTo(EmbeddedTarget.create()))
        .isInstanceOf(ProvisioningException.class)
        .satisfies(hasCode(FailureCode.KAFKA_REFUSED))
        .hasRootCauseInstanceOf(RequestRefusedException.class)
        .hasMessageContaining("no.such.setting");
  }

  @Test
  void setsAndDeletesSharedAclsAndQuotas(@TempDir Path temp) throws Exception {
    EmbeddedTarget target = EmbeddedTarget.create().dataIn(temp);
    ClusterSpec without =
        cluster("shared")
            .kraft()
            .kafka(kafka -> kafka.brokers(1).firstId(100).topic("news").topic("salaries"))
            .secured(security ->
                security
                    .listener("client", Authentication.SCRAM_SHA_512)
                    .user("intern", user -> {}))
            .build();
    try (EmbeddedDeployment kafka =
        cluster(without)
            .secured(security ->
                security
                    .acl(acl -> acl.topic("news").allow(AclSpec.Operation.WRITE))
                    .quota(quota ->
                        quota.user(QuotaSpec.DEFAULT).limit("producer_byte_rate", "1000000")))
            .deployTo(target)) {
      KafkaPermissions.assertWritesOnly("news", kafka.clientSettingsAs("intern"));
      Until.met(() ->
          List.copyOf(KafkaPermissions.quotas(kafka.clientSettings()))
              .equals(List.of(Map.of("producer_byte_rate", 1_000_000.0))));
      kafka.verify().orThrow();
    }

    try (EmbeddedDeployment kafka = target.deploy(without)) {
      assertThat(KafkaPermissions.principals(kafka.clientSettings())).isEmpty();
      Until.met(() -> KafkaPermissions.quotas(kafka.clientSettings()).isEmpty());
    }
  }
}

package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.credential.CertificateExpiry;
import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.probe.SecuredAccess;
import dev.slipway.core.internal.security.CertificateReloader;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Soak;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the renewal of certificates while brokers serve. */
@Tag("thorough")
class CertificateRenewalTest {
  @Test
  void renewsWithoutRestartOrRecordLoss() throws Exception {
    renew(50);
  }

  @Test
  @Soak
  void renewsThousandTimesWithoutRestartOrRecordLoss() throws Exception {
    renew(1_000);
  }

  @Test
  void reportsUsersWhoseCertificatesAreDueOrExpired() throws Exception {
    try (EmbeddedDeployment kafka =
        cluster("expiring")
            .kraft()
            .kafka(1)
            .secured(security -> security.user("billing", user -> user.produce("payments")))
            .deployTo(EmbeddedTarget.create())) {
      Path file = kafka.folder().resolve("tls/billing.pem");
      List<CertificateExpiry> billing =
          CertificateExpiry.of(
              SecurityPlan.of(kafka.plan()).orElseThrow(),
              new Credentials(Map.of("billing.pem", Files.readString(file))));
      VerificationReport now = kafka.verify().orThrow();

      VerificationReport due =
          CertificateExpiry.addTo(now, billing, Instant.now().plus(Duration.ofDays(250)));
      assertThat(now.notes()).noneMatch(note -> note.contains("due"));
      assertThat(due.orThrow().notes())
          .anyMatch(
              note -> note.startsWith("certificates are due for renewal: user billing until "));
      assertThat(
              CertificateExpiry.addTo(now, billing, Instant.now().plus(Duration.ofDays(366)))
                  .passed())
          .isFalse();

      Files.writeString(file, "damaged");
      assertThat(kafka.verify().failures().toString()).contains("expired: user billing");
      kafka.renewCertificates();
      kafka.verify().orThrow();
    }
  }

  private static void renew(int renewals) throws Exception {
    try (EmbeddedDeployment kafka =
            cluster("renewed")
                .kraft()
                .kafka(brokers -> brokers.brokers(1).setting("num.network.threads", "1"))
                .secured()
                .deployTo(EmbeddedTarget.create().readyWithin(DurationsTest.MAX_DURATION));
        Ledger ledger = Ledger.open(kafka)) {
      Set<BigInteger> serialNumbers = new HashSet<>();
      for (int renewal = 0; renewal < renewals; renewal++) {
        BigInteger number = kafka.renewCertificates().get("client");
        serialNumbers.add(number);
        if (renewal % (renewals / 10) == 0) {
          assertThat(SecuredClusters.serialNumbers(kafka, "client")).containsExactly(number);
        }
      }

      assertThat(serialNumbers).hasSize(renewals);
      ledger.awaitMore(10);
      ledger.check();
      assertThat(Files.readString(kafka.broker(0).log())).containsOnlyOnce("Kafka Server started");
    }
  }

  @Test
  void restoresFormerCertificateIfBrokerRefusesNewOne() throws Exception {
    try (EmbeddedDeployment kafka =
        cluster("refusing").kraft(1).kafka(1).secured().deployTo(EmbeddedTarget.create())) {
      SecurityPlan plan = SecurityPlan.of(kafka.plan()).orElseThrow();
      ListenerPlan client = kafka.plan().listener("client");
      Path folder = Path.of(plan.folder());
      String file = SecurityPlan.keyStore(client);
      Map<String, String> files = new HashMap<>();
      for (String name : List.of(file, "ca.crt", "slipway.pem")) {
        files.put(name, Files.readString(folder.resolve(name)));
      }
      Credentials former = new Credentials(files);
      String withoutKey = Pem.certificateText(former.find("slipway.pem").orElseThrow());
      List<BigInteger> before = SecuredClusters.serialNumbers(kafka, "client");
      Endpoint address = Endpoint.parse(kafka.bootstrapServers());
      SecuredAccess access =
          new SecuredAccess() {
            @Override
            public Endpoint broker(int id, ListenerPlan listener) {
              return address;
            }

            @Override
            public ListenerSecurity as(String user, ListenerPlan listener) {
              return former.as(user, listener);
            }
          };
      Files.writeString(folder.resolve(file), withoutKey);
      List<Credentials> stored = new ArrayList<>();

      try (ClusterAdmin admin =
          ClusterAdmin.Factory.load()
              .open(new Door("CLIENT", client.security(), List.of(address)))) {
        assertThatThrownBy(() ->
                new CertificateReloader(plan, access, admin)
                    .reload(
                        former.with(Map.of(file, withoutKey)),
                        former,
                        stored::add,
                        Duration.ofSeconds(1)))
            .isInstanceOf(NotReadyException.class)
            .satisfies(hasCode(FailureCode.CREDENTIALS_UNAVAILABLE))
            .hasMessageContainingAll(
                "the previous certificates are restored",
                "CLIENT of broker 0: serial number " + before.get(0).toString(16));
      }

      assertThat(stored).containsExactly(former);
      Files.writeString(folder.resolve(file), stored.get(0).find(file).orElseThrow());
      kafka.broker(0).stop();
      kafka.broker(0).start();
      assertThat(SecuredClusters.serialNumbers(kafka, "client")).isEqualTo(before);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Repeat
  void startsInMovedFolderAfterRenewal(boolean kraft, @TempDir Path temp) throws Exception {
    ClusterSpec spec =
        (kraft ? cluster("moved").kraft() : cluster("moved").zookeeper(1))
            .kafka(1)
            .secured()
            .build();
    EmbeddedTarget target = EmbeddedTarget.create();
    try (EmbeddedDeployment kafka = target.dataIn(temp.resolve("first")).deploy(spec)) {
      kafka.renewCertificates();
    }

    try (EmbeddedDeployment kafka =
        target.dataIn(Files.move(temp.resolve("first"), temp.resolve("second"))).deploy(spec)) {
      assertThat(kafka.verify().failures()).isEmpty();
    }
  }

  @Test
  @Repeat
  void deletesPathThatEarlierVersionHasStored(@TempDir Path temp) throws Exception {
    ClusterSpec spec = cluster("stored").kraft().kafka(1).secured().build();
    EmbeddedTarget target = EmbeddedTarget.create();
    ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "0");
    try (EmbeddedDeployment kafka = target.dataIn(temp.resolve("first")).deploy(spec);
        Admin admin = Admin.create(kafka.clientSettings())) {
      ConfigEntry path =
          new ConfigEntry(
              "listener.name.client.ssl.keystore.location",
              kafka.folder().resolve("tls/listener_client.pem").toString());
      admin
          .incrementalAlterConfigs(
              Map.of(broker, List.of(new AlterConfigOp(path, AlterConfigOp.OpType.SET))))
          .all()
          .get();
    }

    target.dataIn(temp.resolve("first")).deploy(spec).close();

    try (EmbeddedDeployment kafka =
        target.dataIn(Files.move(temp.resolve("first"), temp.resolve("second"))).deploy(spec)) {
      assertThat(kafka.verify().failures()).isEmpty();
    }
  }
}

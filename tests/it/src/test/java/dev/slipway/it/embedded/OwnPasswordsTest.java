package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.junit5.As;
import dev.slipway.junit5.ClusterExtension;
import dev.slipway.junit5.Sharing;
import dev.slipway.testkit.TestTopic;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests embedded clusters with SASL and the passwords of a specification. */
@Tag("thorough")
class OwnPasswordsTest {
  private static final String UNUSUAL = " tü\"r\\n;=,${x:y} ";

  @RegisterExtension
  static final ClusterExtension CLUSTER =
      ClusterExtension.of(
              cluster("passwords")
                  .kraft()
                  .kafka(kafka ->
                      kafka
                          .brokers(1)
                          .topic("payments")
                          .setting(
                              "authorizer.class.name",
                              "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                          .setting("super.users", "User:ANONYMOUS;User:root")
                          .sasl(sasl ->
                              sasl.mechanism(SaslMechanism.SCRAM_SHA_512)
                                  .password("alice", "tea")
                                  .password("root", UNUSUAL))))
          .sharedBy(Sharing.CLASS);

  @Test
  void injectsClientsOfUsers(
      @As("alice") TestTopic<String, String> own,
      @As("alice") Admin alice,
      Admin root,
      Deployment kafka)
      throws Exception {
    own.send("milk");

    assertThat(own.awaitValues(1)).containsExactly("milk");
    assertThat(alice.listTopics().names().get()).containsExactly(own.name());
    assertThat(root.listTopics().names().get()).contains("payments");
    assertThat(kafka.verify().orThrow().notes()).isEmpty();
    assertThatThrownBy(() -> kafka.clientSettingsAs("bob"))
        .hasMessage("user: bob (expected: one of [alice, root])");
  }

  @ParameterizedTest
  @CsvSource({"ZOOKEEPER,3.9.2", "BROKERS,3.9.2", "CONTROLLERS,4.3.1"})
  void acceptsOnlyRightPasswords(MetadataMode mode, String version) throws Exception {
    SaslSpec.Builder sasl = SaslSpec.builder().password("ann@shop", UNUSUAL);
    Stream.of(SaslMechanism.values()).forEach(sasl::mechanism);
    try (EmbeddedDeployment kafka =
        mode.begin("mechanisms", 1)
            .kafka(
                brokers -> brokers.brokers(2).version(version).topic("orders").sasl(sasl.build()))
            .deployTo(EmbeddedTarget.create())) {
      for (SaslMechanism mechanism : SaslMechanism.values()) {
        assertThat(accepts(kafka, mechanism, "ann@shop", UNUSUAL)).isTrue();
        assertThat(accepts(kafka, mechanism, "ann@shop", "wrong")).isFalse();
      }
      assertThat(kafka.verify().orThrow().notes()).isEmpty();
    }
  }

  @Test
  void replacesPasswordsInKeptData(@TempDir Path folder) throws Exception {
    SaslMechanism scram = SaslMechanism.SCRAM_SHA_256;
    EmbeddedTarget target = EmbeddedTarget.create().dataIn(folder);
    cluster()
        .zookeeper(1)
        .kafka(brokers ->
            brokers
                .brokers(1)
                .sasl(
                    sasl -> sasl.mechanism(scram).password("alice", "tea").password("bob", "tea")))
        .deployTo(target)
        .close();

    try (EmbeddedDeployment kafka =
        cluster()
            .zookeeper(1)
            .kafka(brokers ->
                brokers.brokers(1).sasl(sasl -> sasl.mechanism(scram).password("alice", "milk")))
            .deployTo(target)) {
      assertThat(accepts(kafka, scram, "alice", "milk")).isTrue();
      assertThat(accepts(kafka, scram, "alice", "tea")).isFalse();
      assertThat(accepts(kafka, scram, "bob", "tea")).isFalse();
    }
  }

  private static boolean accepts(
      Deployment kafka, SaslMechanism mechanism, String user, String password)
      throws InterruptedException {
    Map<String, Object> settings =
        new HashMap<>(SaslUsers.login(mechanism, user, password).clientSettings());
    settings.put("bootstrap.servers", kafka.bootstrapServers());
    try (Admin admin = Admin.create(settings)) {
      admin.listTopics().names().get();
      return true;
    } catch (ExecutionException e) {
      assertThat(e).hasCauseInstanceOf(SaslAuthenticationException.class);
      return false;
    }
  }
}

package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.Authentication;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("thorough")
class ChangedPasswordTest {
  /** Sets a password with the iterations of Slipway, so that only a login shows the change. */
  @Test
  void isFoundByVerification() throws Exception {
    try (EmbeddedDeployment kafka =
            EmbeddedTarget.create()
                .deploy(
                    cluster("passwords")
                        .kraft()
                        .kafka(1)
                        .secured(security ->
                            security
                                .listener("client", Authentication.SCRAM_SHA_512)
                                .user("billing", user -> user.produce("orders"))
                                .user("reports", user -> user.consume("orders")))
                        .build());
        Admin admin = Admin.create(kafka.clientSettings())) {
      kafka.verify().orThrow();

      admin
          .alterUserScramCredentials(
              List.of(
                  new UserScramCredentialUpsertion(
                      "billing",
                      new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4097),
                      "by hand")))
          .all()
          .get();

      assertThat(
              Deadline.adaptive(Duration.ofMinutes(1))
                  .poll(Duration.ZERO, kafka::verify, report -> !report.passed())
                  .results())
          .filteredOn(result -> !result.passed())
          .singleElement()
          .asString()
          .contains("passwords", "refused: billing")
          .doesNotContain("reports");
    }
  }
}

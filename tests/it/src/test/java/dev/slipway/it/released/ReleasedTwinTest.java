package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.plan.AclPlan;
import dev.slipway.verify.existing.Twin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests that the stored description of a running cluster still yields its twin. */
class ReleasedTwinTest {
  private static final Path FILE = Release.THIRD.resolve("twin/production.json");

  @Test
  void keepsText() throws IOException {
    SpecJson json = SpecJson.create();
    String document = Files.readString(FILE).strip();

    assertThat(json.write(json.read(document))).isEqualTo(document);
  }

  @Test
  void hasTopicsPermissionsAndQuotasOfOriginal() {
    ClusterSpec original = ReleasedLayoutSpecs.production();
    SecuritySpec expected = original.security().orElseThrow();

    ClusterSpec twin = Twin.of(FILE).spec();

    assertThat(twin.kafka().topics()).isEqualTo(original.kafka().topics());
    assertThat(twin.kafka().settings()).containsAllEntriesOf(original.kafka().settings());
    SecuritySpec security = twin.security().orElseThrow();
    assertThat(AclPlan.of(security)).containsExactlyInAnyOrderElementsOf(AclPlan.of(expected));
    assertThat(security.quotas()).isEqualTo(expected.quotas());
  }
}

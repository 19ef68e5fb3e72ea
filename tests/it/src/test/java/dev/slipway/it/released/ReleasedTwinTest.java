package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.verify.existing.Twin;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the stored description of a running cluster still yields its twin. */
class ReleasedTwinTest {
  private static final Path FILE = Release.THIRD.resolve("twin/production.json");
  static final Path WITH_ORIGIN = Release.FOURTH.resolve("twin/original.json");

  @Test
  void keepsText() throws IOException {
    SpecJson json = SpecJson.create();
    for (Path file : List.of(FILE, WITH_ORIGIN)) {
      String document = Files.readString(file).strip();

      assertThat(json.write(json.read(document))).isEqualTo(document);
    }
  }

  @Test
  void readsOrigin() throws IOException {
    OriginSpec origin =
        SpecJson.create().read(Files.readString(WITH_ORIGIN)).origin().orElseThrow();

    Twin twin = Twin.of(WITH_ORIGIN);

    assertThat(origin.principals()).containsExactly(Map.entry("audit", "CN=audit,O=shop"));
    assertThat(origin.otherPermissions())
        .containsExactly("ACL ALLOW Group:auditors READ TOPIC orders");
    assertThat(origin.omissions()).anyMatch(omission -> omission.contains("Group:auditors"));
    assertThat(twin.omissions()).containsAll(origin.omissions());
    assertThat(twin.spec().security().orElseThrow().users())
        .extracting(UserSpec::name)
        .contains("ann", "audit", "till");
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

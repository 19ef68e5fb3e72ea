package consumer;

import static dev.slipway.dsl.Slipway.cluster;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.slipway.core.problem.OldLibraryException;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.admin.internal.request.ClientLibrary;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;

class OldClientsTest {
  @Test
  void reportsOldClientsOnVerify() {
    try (EmbeddedDeployment kafka =
        EmbeddedTarget.create().deploy(cluster().zookeeper(1).kafka(1).build())) {
      assertReportsOldClients(assertThrows(OldLibraryException.class, kafka::verify));
    }
  }

  @Test
  void reportsOldClientsBeforeCreatingClient() {
    assertReportsOldClients(
        assertThrows(
            OldLibraryException.class,
            () -> ClientLibrary.create(() -> Admin.create(new java.util.Properties()))));
  }

  private static void assertReportsOldClients(OldLibraryException exception) {
    String message = exception.getMessage();
    assertTrue(message.startsWith("org.apache.kafka:kafka-clients: 3.0.2 in file:"), message);
    assertTrue(message.contains("kafka-clients-3.0.2.jar (expected: 3.1.0 or later)"), message);
  }
}

package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.StubApiServer;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TransientErrors;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.TestWriters;
import dev.slipway.kubernetes.internal.step.apply.Applier;
import dev.slipway.kubernetes.internal.step.apply.VolumeExpansion;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the expansion of claims with a server that always responds with the same status. */
class VolumeClaimExpansionTest {
  private static final PersistentVolumeClaim CLAIM =
      new PersistentVolumeClaimBuilder()
          .withNewMetadata()
          .withNamespace("orders")
          .withName("data-orders-broker-0")
          .withResourceVersion("7")
          .endMetadata()
          .withNewSpec()
          .withNewResources()
          .addToRequests("storage", new Quantity("2Gi"))
          .endResources()
          .endSpec()
          .build();

  private static final VolumeExpansion EXPANSION =
      new VolumeExpansion(List.of(CLAIM), List.of(), List.of());

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final StubApiServer server;
  private int code;
  private String response = "";

  VolumeClaimExpansionTest() throws IOException {
    server =
        new StubApiServer(exchange -> {
          requests.add(
              exchange.getRequestMethod()
                  + " "
                  + exchange.getRequestURI()
                  + " "
                  + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          StubApiServer.send(exchange, code, response);
        });
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private ApplyException dryRunFailure(int status, String message) {
    code = status;
    response =
        Serialization.asJson(new StatusBuilder().withCode(status).withMessage(message).build());
    return catchThrowableOfType(ApplyException.class, this::dryRun);
  }

  private void dryRun() {
    EXPANSION.dryRun("orders", TestWriters.in(server.client(), "orders"));
  }

  @Test
  void patchesOnlyTheSizeAfterDryRun() {
    code = 200;
    response = Serialization.asJson(CLAIM);

    dryRun();
    try (RequestExecutor threads = new RequestExecutor()) {
      KubernetesClient client = server.client();
      ProgressTracker tracker =
          new ProgressTracker(
              ClusterRef.NONE, Deadline.exact(Duration.ofSeconds(30)), progress -> {});
      KubernetesWriter writer = TestWriters.in(client, "orders");
      EXPANSION.run(writer, new Applier(writer, threads, tracker, false), tracker);
    }

    String claim = "PATCH /api/v1/namespaces/orders/persistentvolumeclaims/data-orders-broker-0";
    String size = " {\"spec\":{\"resources\":{\"requests\":{\"storage\":\"2Gi\"}}}}";
    assertThat(requests).containsExactly(claim + "?dryRun=All" + size, claim + size);
  }

  @ParameterizedTest
  @CsvSource({
    "403, only dynamically provisioned pvc can be resized",
    "422, field can not be less than previous value"
  })
  void reportsVolumesThatCannotExpand(int status, String message) {
    assertThat(dryRunFailure(status, message))
        .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE))
        .hasMessageContaining("PersistentVolumeClaim orders/data-orders-broker-0: " + message);
  }

  @ParameterizedTest
  @CsvSource({"500, true", "503, true", "504, true", "409, false", "404, false"})
  void reportsOtherErrorsUnchanged(int status, boolean retried) {
    ApplyException failure = dryRunFailure(status, "etcdserver: no leader");

    assertThat(failure)
        .satisfies(
            hasCode(status == 409 ? FailureCode.CONCURRENT_CHANGE : FailureCode.API_SERVER_ERROR))
        .hasMessageEndingWith(
            "PersistentVolumeClaim orders/data-orders-broker-0: etcdserver: no leader");
    assertThat(TransientErrors.isTransient(failure)).isEqualTo(retried);
  }

  @Test
  void reportsMissingPermission() {
    assertThat(dryRunFailure(403, "User \"ci\" cannot patch resource \"persistentvolumeclaims\""))
        .satisfies(hasCode(FailureCode.PERMISSION_DENIED))
        .hasMessageContaining("cannot patch resource")
        .hasMessageContaining("grant 'patch' on this resource");
  }
}

package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import dev.slipway.core.internal.change.Reason;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.StubApiServer;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.write.TestWriters;
import dev.slipway.kubernetes.internal.step.apply.Applier;
import dev.slipway.kubernetes.internal.step.apply.ObjectChange;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the dry run before objects are created, and the evaluation of its responses. */
class DryRunTest {
  private static final HasMetadata NAMESPACE =
      new NamespaceBuilder().withNewMetadata().withName("new").endMetadata().build();
  private static final HasMetadata IN_EXISTING_NAMESPACE = configMap("there", "settings");
  private static final HasMetadata IN_NEW_NAMESPACE = configMap("new", "settings");

  private final List<String> requestedPaths = new CopyOnWriteArrayList<>();
  private final RequestExecutor requests = new RequestExecutor();
  private volatile String errorMessage = "";
  private StubApiServer server;

  @BeforeEach
  void startServer() throws IOException {
    server = new StubApiServer(this::respond);
  }

  @AfterEach
  void stopServer() {
    requests.close();
    server.close();
  }

  private void respond(HttpExchange exchange) throws IOException {
    String object = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(exchange.getRequestURI()).hasParameter("dryRun", "All");
    requestedPaths.add(exchange.getRequestURI().getPath());
    if (errorMessage.isEmpty()) {
      StubApiServer.send(exchange, 200, object);
    } else {
      StubApiServer.send(
          exchange,
          400,
          """
          {"kind": "Status", "apiVersion": "v1", "status": "Failure", "code": 400,
           "reason": "BadRequest", "message": "%s"}
          """
              .formatted(errorMessage));
    }
  }

  private static HasMetadata configMap(String namespace, String name) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withNamespace(namespace)
        .withName(name)
        .endMetadata()
        .build();
  }

  private static Map<HasMetadata, ObjectChange> creations(HasMetadata... objects) {
    Map<HasMetadata, ObjectChange> changes = new LinkedHashMap<>();
    for (HasMetadata object : objects) {
      changes.put(object, ObjectChange.of(object, Reason.MISSING));
    }
    return changes;
  }

  private Applier applier() {
    return new Applier(
        TestWriters.in(server.client(), "there"),
        requests,
        new ProgressTracker(
            ClusterRef.NONE, Deadline.exact(Duration.ofSeconds(20)), progress -> {}),
        false);
  }

  @Test
  void validatesObjectsOnceNamespaceExists() {
    Map<HasMetadata, ObjectChange> changes =
        creations(NAMESPACE, IN_EXISTING_NAMESPACE, IN_NEW_NAMESPACE);

    applier().dryRun("orders", changes);
    assertThat(requestedPaths)
        .containsExactlyInAnyOrder(
            "/api/v1/namespaces/new", "/api/v1/namespaces/there/configmaps/settings");

    requestedPaths.clear();
    applier().rehearseInCreatedNamespaces("orders", changes);
    assertThat(requestedPaths).containsExactly("/api/v1/namespaces/new/configmaps/settings");
  }

  @Test
  void reportsRefusedObjectsAndAppliedNamespaces() {
    errorMessage = "data is invalid";

    assertThatThrownBy(() -> applier().dryRun("orders", creations(IN_EXISTING_NAMESPACE)))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.API_SERVER_REFUSED))
        .hasMessageContaining("nothing was changed")
        .hasMessageContaining("ConfigMap there/settings: data is invalid");
    assertThatThrownBy(() ->
            applier().rehearseInCreatedNamespaces("orders", creations(NAMESPACE, IN_NEW_NAMESPACE)))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.API_SERVER_REFUSED))
        .hasMessageContaining("nothing was applied except the namespaces new")
        .hasMessageContaining("ConfigMap new/settings: data is invalid");
  }

  @Test
  void ignoresWebhooksWithoutDryRunSupport() {
    errorMessage = "admission webhook \\\"audit.example.com\\\" does not support dry run";

    applier().dryRun("orders", creations(IN_EXISTING_NAMESPACE));

    assertThat(requestedPaths).isNotEmpty();
  }
}

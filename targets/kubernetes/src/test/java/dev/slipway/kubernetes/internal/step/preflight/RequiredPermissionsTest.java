package dev.slipway.kubernetes.internal.step.preflight;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TargetOptions;
import dev.slipway.kubernetes.internal.engine.ClusterDeployer;
import dev.slipway.kubernetes.internal.step.planning.DeploymentPlanner;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apiguardian.api.API;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests accounts with the documented permissions and with fewer, with a real API server that runs
 * no pods.
 */
@Tag("api-server")
class RequiredPermissionsTest {
  private static final Path ROLE = Path.of("../../docs/kubernetes-role.yaml");
  private static final String NAME = "deployer";

  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  private final List<PolicyRule> rules = new ArrayList<>();

  @BeforeEach
  void readRole() throws IOException {
    rules.addAll(Serialization.unmarshal(Files.readString(ROLE), Role.class).getRules());
    rules.add(
        new PolicyRuleBuilder()
            .withApiGroups("")
            .withResources("namespaces")
            .withVerbs("get", "create", "patch", "delete")
            .build());
  }

  @Test
  void requiresPortForwardVerbsByServerVersion() {
    assertThat(RbacPermission.toForwardPorts(ServerVersion.of("1.34"), "n"))
        .extracting(RbacPermission::verb)
        .containsExactly("get");
    assertThat(RbacPermission.toForwardPorts(ServerVersion.of("1.35"), "n"))
        .extracting(RbacPermission::verb)
        .containsExactly("get", "create");
  }

  @Test
  void refusesAccountWithoutGetOnPortForward() {
    rules.replaceAll(rule ->
        rule.getResources().contains("pods/portforward")
            ? rule.edit().withVerbs("create").build()
            : rule);
    grant();
    try (KubernetesClient limited = API.deployer();
        RequestExecutor requests = new RequestExecutor()) {
      TargetContext context = context(limited, spec("forwarding"), progress -> {});
      RenderedPlan rendered = new DeploymentPlanner(spec("forwarding"), context).next().rendered();
      Set<RbacPermission> permissions =
          RequiredPermissions.of(rendered, Set.of(), context.version());

      assertThatThrownBy(
              () -> new RequiredPermissions(limited, requests).check("forwarding", permissions))
          .isInstanceOf(ApplyException.class)
          .satisfies(hasCode(FailureCode.PERMISSION_DENIED))
          .hasMessageContaining("- get pods/portforward in namespace forwarding")
          .hasMessageNotContaining("- create");
    }
  }

  /**
   * Tests the wait for a namespace that is being deleted. This API server never completes the
   * deletion.
   */
  @Test
  void waitsForNamespaceDeletionWithDocumentedPermissions() {
    grant();
    API.client()
        .resource(
            new NamespaceBuilder().withNewMetadata().withName("leaving").endMetadata().build())
        .create();
    API.client().namespaces().withName("leaving").delete();
    AtomicBoolean finalized = new AtomicBoolean();

    try (KubernetesClient limited = API.deployer()) {
      assertThatThrownBy(() ->
              ClusterDeployer.deploy(
                      spec("leaving"),
                      context(
                          limited,
                          spec("leaving"),
                          progress -> {
                            if (finalized.get()) {
                              throw new StopDeploymentException();
                            }
                            if (progress.message().contains("waiting until it is gone")) {
                              finalizeNamespace("leaving");
                              finalized.set(true);
                            }
                          }))
                  .close())
          .isInstanceOf(StopDeploymentException.class);
    }
    assertThat(finalized).isTrue();
  }

  private static void finalizeNamespace(String name) {
    Namespace namespace = API.client().namespaces().withName(name).get();
    API.client()
        .raw(
            "/api/v1/namespaces/" + name + "/finalize",
            "PUT",
            namespace.edit().editSpec().withFinalizers().endSpec().build());
  }

  private static TargetContext context(
      KubernetesClient client, ClusterSpec spec, Consumer<Progress> progress) {
    return TargetContext.of(
        TargetOptions.of(client, WaitLimit.exact(Duration.ofMinutes(10)), progress),
        ClusterRef.of(spec));
  }

  private static ClusterSpec spec(String name) {
    return ClusterSpec.builder()
        .name(name)
        .zookeeper(zookeeper -> zookeeper.servers(1))
        .kafka(kafka -> kafka.brokers(1))
        .build();
  }

  private void grant() {
    API.client()
        .resource(
            new ClusterRoleBuilder()
                .withNewMetadata()
                .withName(NAME)
                .endMetadata()
                .withRules(rules)
                .build())
        .createOr(NonDeletingOperation::update);
    API.client()
        .resource(
            new ClusterRoleBindingBuilder()
                .withNewMetadata()
                .withName(NAME)
                .endMetadata()
                .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", NAME)
                .addNewSubject()
                .withApiGroup("rbac.authorization.k8s.io")
                .withKind("User")
                .withName(NAME)
                .endSubject()
                .build())
        .createOr(NonDeletingOperation::update);
  }

  /** Ends a deployment after the tested step. */
  private static final class StopDeploymentException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }
}

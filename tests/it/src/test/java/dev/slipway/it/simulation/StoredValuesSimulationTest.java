package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests clusters whose stored specifications have values that released builds have misread. */
@Tag("api-server")
class StoredValuesSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final String namespace = simulation.namespace;
  private final KubernetesTarget target = new Caller(simulation).target;

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  private static AclSpec.Builder billing() {
    return AclSpec.builder()
        .resource(AclSpec.Resource.GROUP)
        .name("billing-*")
        .allow(AclSpec.Operation.READ);
  }

  private ClusterSpec spec(String reason, AclSpec.Builder acl) {
    return cluster(Layout.COMBINED.spec(namespace))
        .secured(security ->
            security
                .listener(
                    "client",
                    client -> client.authentication(Authentication.SCRAM_SHA_512).plaintext(reason))
                .user("reports", user -> user.acl(acl.build())))
        .build();
  }

  private List<String> groupAcls() {
    return simulation.read(() ->
        simulation.kafka.acls.stream()
            .map(acl -> acl.pattern().patternType() + " " + acl.pattern().name())
            .filter(acl -> acl.contains("billing"))
            .toList());
  }

  @Test
  void keepsStoredValuesAndWidensAclOnlyWithRisk() {
    target.deploy(spec("a reason", billing().prefixed(false))).close();
    replaceInState("a reason", "false");

    try (KubernetesDeployment kafka = target.attach(Layout.CLUSTER, namespace)) {
      ClusterSpec stored = kafka.spec();
      assertThat(stored).isEqualTo(spec("false", billing().prefixed(false)));
      assertThat(target.diff(stored).warnings())
          .filteredOn(warning -> warning.code() == ProblemCode.VALUE_MISREAD)
          .extracting(Problem::value)
          .containsExactlyInAnyOrder("false", "billing-*");
      target.deploy(stored).close();
      target.maintain(Layout.CLUSTER, namespace);
      update(spec -> cluster(spec).kafka(brokers -> brokers.topic("returns")).build());
      assertThat(simulation.kubernetes.restarted).isEmpty();
      assertThat(groupAcls()).containsExactly("LITERAL billing-*");
      assertThatThrownBy(() -> target.diff(spec("no", billing().prefixed(false))))
          .isInstanceOf(InvalidPlanException.class)
          .hasMessageContaining("remove the option to use TLS");

      ClusterSpec widened = spec("false", billing());
      UnaryOperator<ClusterSpec> widening =
          spec -> spec.toBuilder().security(widened.security().orElseThrow()).build();
      assertThat(target.diff(widened).summary().has(Risk.Kind.WEAKENS_SECURITY)).isTrue();
      assertThatThrownBy(() -> update(widening))
          .isInstanceOfSatisfying(
              ProvisioningException.class,
              refused -> assertThat(refused.code()).isEqualTo(FailureCode.NOT_APPROVED));
      assertThat(groupAcls()).containsExactly("LITERAL billing-*");
      update(widening, Risk.Kind.WEAKENS_SECURITY);
      assertThat(groupAcls()).containsExactly("PREFIXED billing-");

      simulation.expectDeletionWithVolumes();
      kafka.deleteWithVolumes();
    }
  }

  /** Changes the stored documents as if Slipway had written them so. */
  private void replaceInState(String text, String replacement) {
    Resource<ConfigMap> state =
        API.client().configMaps().inNamespace(namespace).withName(OwnerObject.name(Layout.CLUSTER));
    ConfigMap original = state.get();
    original.getData().replaceAll((key, document) -> document.replace(text, replacement));
    List<ManagedFieldsEntry> managers = List.copyOf(original.getMetadata().getManagedFields());
    ConfigMap changed = API.client().resource(original).update();
    changed.getMetadata().setManagedFields(managers);
    API.client().resource(changed).update();
  }

  private void update(UnaryOperator<ClusterSpec> change, Risk.Kind... accepted) {
    target.update(Layout.CLUSTER, namespace, change, accepted);
  }
}

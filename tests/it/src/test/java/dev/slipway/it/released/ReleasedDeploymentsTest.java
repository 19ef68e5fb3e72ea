package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.probe.SecuredAccess;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.security.StoredUsers;
import dev.slipway.core.json.PlanJson;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.credential.AcceptedPasswords;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.render.image.NodeAgent;
import dev.slipway.kubernetes.internal.render.image.SecretData;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the stored state of clusters with renamed listeners, with accepted passwords, and with the
 * markers of an unfinished deployment.
 */
class ReleasedDeploymentsTest {
  private final ProviderSource providers =
      ProviderSource.of(ReleasedDeploymentsTest.class.getClassLoader());

  @ParameterizedTest
  @ValueSource(strings = {"renamed", "passwords"})
  void readsSpecificationAndPlan(String cluster) throws IOException {
    StoredObjects objects = StoredObjects.of(Release.FOURTH, cluster);

    ClusterPlan plan = objects.plan(cluster, providers);

    assertThat(plan.spec())
        .isEqualTo(
            cluster.equals("renamed")
                ? ReleasedOriginSpecs.renamed()
                : ReleasedOriginSpecs.passwords());
    assertThat(plan.listeners()).extracting(ListenerPlan::kafkaName).contains("APPS");
    assertThat(plan.interBrokerListener().kafkaName()).isEqualTo("REPLICATION");
    assertThat(PlanJson.of(providers.json()).write(plan))
        .isEqualTo(objects.owner(cluster).getData().get(OwnerObject.PLAN));
  }

  /** Tests the hashes of the pods. Another hash would restart them. */
  @ParameterizedTest
  @ValueSource(strings = {"renamed", "passwords"})
  void restartsNoPod(String cluster) throws IOException {
    StoredObjects objects = StoredObjects.of(Release.FOURTH, cluster);

    Stream<StatefulSet> rendered =
        KubernetesRenderer.render(
                objects.plan(cluster, providers), ServerVersion.of("1.36"), providers)
            .objects(StatefulSet.class);

    assertThat(hashes(rendered)).hasSize(2).isEqualTo(hashes(objects.objects(StatefulSet.class)));
  }

  @ParameterizedTest
  @CsvSource({"renamed, false", "unfinished-creation, true", "unfinished-change, true"})
  void readsMarkersOfUnfinishedDeployment(String state, boolean isUnfinished) throws IOException {
    StoredObjects objects = StoredObjects.of(Release.FOURTH, state);

    assertThat(StateCodec.read(objects.owner("renamed")).isUnfinished()).isEqualTo(isUnfinished);
    assertThat(texts(objects, "renamed-broker").get(NodeAgent.UNFINISHED_FILE))
        .matches(isUnfinished ? "\\d{10}" : "");
  }

  /** Tests the purpose for which a deployment waits. It fails if the Lease has another one. */
  @Test
  void keepsPurposeOfMaintenance() throws IOException {
    Lease lease =
        StoredObjects.of(Release.FOURTH, "maintenance")
            .find(Lease.class, "renamed-slipway")
            .orElseThrow();

    assertThat(lease.getMetadata().getAnnotations())
        .containsEntry("slipway.dev/purpose", Call.MAINTENANCE);
  }

  @Test
  void recognizesAcceptedPassword() throws IOException {
    StoredObjects objects = StoredObjects.of(Release.FOURTH, "passwords");
    String stored = texts(objects, "passwords-user-till").getOrDefault("password", "");

    assertThat(wasAccepted(objects, stored)).isTrue();
    assertThat(wasAccepted(objects, "changed")).isFalse();
  }

  private boolean wasAccepted(StoredObjects objects, String password) {
    Credentials credentials =
        new Credentials(texts(objects, "passwords-ca"))
            .with(Map.of("till" + Credentials.PASSWORD, password));
    SecurityPlan plan = SecurityPlan.of(objects.plan("passwords", providers)).orElseThrow();
    return new AcceptedPasswords(
            new StoredUsers(plan, credentials, Set.of(), new NoAccess()),
            StateCodec.read(objects.owner("passwords")).read(StateField.PASSWORDS))
        .wasAccepted("till");
  }

  private static Map<String, String> texts(StoredObjects objects, String secret) {
    return SecretData.texts(objects.find(Secret.class, secret).orElseThrow());
  }

  private static List<String> hashes(Stream<StatefulSet> sets) {
    return sets.map(set -> set.getSpec().getTemplate().getMetadata().getAnnotations())
        .map(annotations -> Objects.requireNonNull(annotations.get(InternalLabels.NODE_HASHES)))
        .sorted()
        .toList();
  }

  private static final class NoAccess implements SecuredAccess {
    @Override
    public Endpoint broker(int id, ListenerPlan listener) {
      throw new AssertionError("no broker runs");
    }

    @Override
    public ListenerSecurity as(String user, ListenerPlan listener) {
      throw new AssertionError("no broker runs");
    }
  }
}

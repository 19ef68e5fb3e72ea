package dev.slipway.it.mesh;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.externalNames;
import static dev.slipway.mesh.istio.Istio.istio;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.TrafficEdge;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.it.mesh.PolicyEvaluator.Caller;
import dev.slipway.it.plan.StoredStateCheck;
import dev.slipway.kubernetes.internal.render.LightKinds;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.mesh.MeshInspection;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.mesh.istio.Istio;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests invariants of all clusters in a mesh. */
class MeshInvariantsTest {
  private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

  @ParameterizedTest
  @EnumSource
  void rendersSameYamlTwice(MeshCase meshCase) {
    assertThat(meshCase.manifests(Patches.none()).toYaml())
        .isEqualTo(meshCase.manifests().toYaml());
  }

  @ParameterizedTest
  @EnumSource
  void readsBackEqualObjects(MeshCase meshCase) {
    Manifests manifests = meshCase.manifests();

    Object read = new KubernetesSerialization().unmarshal(manifests.toYaml());

    assertThat(new ArrayList<Object>((Collection<?>) read))
        .isEqualTo(new ArrayList<Object>(manifests.objects()));
  }

  @ParameterizedTest
  @EnumSource
  void storesSpecificationAndPlan(MeshCase meshCase) {
    new StoredStateCheck(meshCase.plan(), meshCase.manifests())
        .check(meshCase.context().version(), MeshCase.providers());
  }

  /**
   * Tests that each edge of the traffic graph has exactly one policy, and that other connections
   * are refused.
   */
  @ParameterizedTest
  @EnumSource
  void allowsExactlyTheTrafficGraph(MeshCase meshCase) {
    PolicyEvaluator evaluator = evaluator(meshCase, meshCase.manifests().objects());

    assertThat(allowedConnections(meshCase, evaluator, false))
        .isNotEmpty()
        .isEqualTo(expectedConnections(meshCase, evaluator));
  }

  /** Tests that no policy is superfluous: without it, exactly its own edges are refused. */
  @Tag("thorough")
  @ParameterizedTest
  @EnumSource
  void needsEveryPolicy(MeshCase meshCase) {
    List<HasMetadata> all = meshCase.manifests().objects();
    Map<String, Integer> before = allowedConnections(meshCase, evaluator(meshCase, all), true);
    Set<String> needed = new TreeSet<>();

    for (HasMetadata policy : all) {
      boolean allows =
          before.keySet().stream().anyMatch(row -> row.endsWith(" by " + name(policy)));
      if (!Set.of("TrafficTarget", "AuthorizationPolicy").contains(policy.getKind()) || !allows) {
        continue;
      }
      List<HasMetadata> others = all.stream().filter(object -> !object.equals(policy)).toList();

      Map<String, Integer> after = allowedConnections(meshCase, evaluator(meshCase, others), true);

      Set<String> refused = new TreeSet<>(before.keySet());
      refused.removeAll(after.keySet());
      assertThat(refused).isNotEmpty().allMatch(row -> row.endsWith(" by " + name(policy)));
      assertThat(before.keySet()).containsAll(after.keySet());
      needed.add(name(policy));
    }
    assertThat(needed).isNotEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void hasNoLintFindings(MeshCase meshCase) {
    assertThat(
            MeshInspection.of(meshCase.context(), MeshCase.providers())
                .ofObjects(meshCase.manifests())
                .findings())
        .isEmpty();
  }

  /**
   * Tests names of Services for clients in the brokers' namespace, beside the Services that
   * policies refer to.
   */
  @Test
  void distinguishesClientServicesFromNodeServices() {
    for (MeshSpec mesh : List.of(OSM, istio())) {
      ClusterPlan plan =
          Planner.plan(
              cluster()
                  .zookeeper(3)
                  .kafka(3)
                  .mesh(mesh)
                  .expose(externalNames("kafka").bootstrap("old-kafka"))
                  .build(),
              KubernetesFacts.builder().build());
      RenderContext context = new RenderContext(plan, new ServerVersion(1, 34));
      Manifests manifests =
          KubernetesRenderer.render(plan, context.version(), MeshCase.providers());

      assertThat(MeshInspection.of(context, MeshCase.providers()).ofObjects(manifests).findings())
          .isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource
  void labelsEveryObject(MeshCase meshCase) {
    assertThat(meshCase.manifests().objects())
        .isNotEmpty()
        .allSatisfy(object ->
            assertThat(object.getMetadata().getLabels())
                .containsEntry(
                    object.getMetadata().getLabels().containsKey(InternalLabels.ALIAS_OF)
                        ? InternalLabels.ALIAS_OF
                        : Labels.CLUSTER,
                    meshCase.spec().name())
                .containsKeys(
                    Labels.NAME,
                    InternalLabels.INSTANCE,
                    Labels.COMPONENT,
                    InternalLabels.PART_OF,
                    InternalLabels.MANAGED_BY,
                    InternalLabels.VERSION));
  }

  @ParameterizedTest
  @EnumSource
  void rendersNoExistingNamespace(MeshCase meshCase) {
    assertThat(meshCase.manifests().objects(Namespace.class).toList().isEmpty())
        .isEqualTo(meshCase.spec().namespaces().existing());
  }

  /**
   * Tests that a port accepts plaintext only for external clients, even if another workload has a
   * port with the same number.
   */
  @ParameterizedTest
  @EnumSource
  void acceptsPlaintextFromExternalClientsOnly(MeshCase meshCase) {
    PolicyEvaluator evaluator = evaluator(meshCase, meshCase.manifests().objects());
    Set<String> permissive = new TreeSet<>();
    for (JsonNode workload : evaluator.workloads()) {
      PolicyEvaluator.ports(workload).stream()
          .filter(port -> evaluator.acceptsPlaintext(workload, port))
          .map(port ->
              PolicyEvaluator.namespace(workload)
                  + "/"
                  + PolicyEvaluator.account(workload)
                  + ":"
                  + port)
          .forEach(permissive::add);
    }

    assertThat(permissive)
        .containsExactlyInAnyOrderElementsOf(
            meshCase.plan().traffic().stream()
                .filter(edge -> edge.from() instanceof Party.Outsiders)
                .map(edge -> edge.to() + ":" + edge.port())
                .collect(Collectors.toSet()));
  }

  /**
   * Tests that headless Services lack ports that are excluded from the mesh, since members can't
   * use them.
   */
  @ParameterizedTest
  @EnumSource
  void keepsExcludedPortsOutOfHeadlessServices(MeshCase meshCase) {
    for (WorkloadPlan workload : meshCase.plan().workloads()) {
      List<Integer> inside =
          new ArrayList<>(workload.ports().stream().map(PortPlan::number).toList());
      inside.removeAll(meshCase.plan().excludedPorts(workload.party()));

      assertThat(
              meshCase
                  .manifests()
                  .objects(Service.class)
                  .filter(service -> name(service).equals(workload.name()))
                  .flatMap(service -> service.getSpec().getPorts().stream())
                  .map(ServicePort::getPort))
          .isNotEmpty()
          .containsExactlyInAnyOrderElementsOf(inside);
    }
  }

  private static String name(HasMetadata object) {
    return object.getMetadata().getName();
  }

  private static PolicyEvaluator evaluator(MeshCase meshCase, List<HasMetadata> objects) {
    return new PolicyEvaluator(
        objects.stream().map(object -> SERIALIZATION.convertValue(object, JsonNode.class)).toList(),
        meshCase.spec().mesh().orElseThrow() instanceof Istio istio ? istio.trustDomain() : "");
  }

  private static Map<String, Integer> allowedConnections(
      MeshCase meshCase, PolicyEvaluator evaluator, boolean named) {
    Map<String, Integer> allowed = new TreeMap<>();
    for (JsonNode workload : evaluator.workloads()) {
      for (int port : ports(workload)) {
        for (Caller caller : callers(meshCase)) {
          for (String policy : evaluator.allowingPolicies(caller, workload, port)) {
            allowed.merge(
                row(caller, workload, port) + (named ? " by " + policy : ""), 1, Integer::sum);
          }
        }
      }
    }
    return allowed;
  }

  private static Map<String, Integer> expectedConnections(
      MeshCase meshCase, PolicyEvaluator evaluator) {
    Map<String, Integer> expected = new TreeMap<>();
    for (JsonNode workload : evaluator.workloads()) {
      for (int port : ports(workload)) {
        for (Caller caller : callers(meshCase)) {
          if (meshCase.plan().traffic().stream()
              .anyMatch(edge ->
                  isTo(edge, workload, port)
                      && isFrom(edge, caller)
                      && allowsEgress(meshCase, caller, workload))) {
            expected.put(row(caller, workload, port), 1);
          }
        }
      }
    }
    return expected;
  }

  private static String row(Caller caller, JsonNode workload, int port) {
    return caller + " -> " + PolicyEvaluator.name(workload) + ":" + port;
  }

  private static boolean isTo(TrafficEdge edge, JsonNode workload, int port) {
    return edge.port() == port
        && edge.to() instanceof Party.Member member
        && member.identity().name().equals(PolicyEvaluator.account(workload))
        && member.identity().namespace().equals(PolicyEvaluator.namespace(workload));
  }

  private static boolean isFrom(TrafficEdge edge, Caller caller) {
    if (edge.from() instanceof Party.Outsiders) {
      return true;
    }
    if (edge.from() instanceof Party.Member member) {
      return caller.equals(caller(member.identity()));
    }
    return edge.from() instanceof Party.Peer peer && caller.equals(caller(peer.identity()));
  }

  /**
   * Checks whether the client's egress rules allow the connection. With restricted egress, nodes
   * reach only the peers of the traffic graph, even if a port is open to all clients.
   */
  private static boolean allowsEgress(MeshCase meshCase, Caller caller, JsonNode workload) {
    boolean restricted =
        meshCase.spec().mesh().orElseThrow() instanceof Istio istio && istio.restrictsEgress();
    boolean node =
        meshCase.plan().workloads().stream().anyMatch(own -> caller(own.identity()).equals(caller));
    return !restricted
        || !node
        || meshCase.plan().traffic().stream()
            .anyMatch(edge ->
                !(edge.from() instanceof Party.Outsiders)
                    && isFrom(edge, caller)
                    && isTo(edge, workload, edge.port()));
  }

  private static Caller caller(ServiceAccount account) {
    return new Caller(account.namespace(), account.name());
  }

  /**
   * Returns all clients of the traffic graph, other clients with similar identities, and one
   * without an identity.
   */
  private static Set<Caller> callers(MeshCase meshCase) {
    Set<Caller> callers = new LinkedHashSet<>();
    for (TrafficEdge edge : meshCase.plan().traffic()) {
      if (edge.from() instanceof Party.Member member) {
        callers.add(caller(member.identity()));
        callers.add(new Caller("elsewhere", member.identity().name()));
      } else if (edge.from() instanceof Party.Peer peer) {
        callers.add(caller(peer.identity()));
        callers.add(new Caller(peer.identity().namespace(), peer.identity().name() + "-2"));
      }
    }
    callers.add(new Caller(meshCase.spec().namespaces().kafka(), "default"));
    callers.add(new Caller("apps", "stranger"));
    callers.add(Caller.OUTSIDE_MESH);
    return callers;
  }

  private static Set<Integer> ports(JsonNode workload) {
    Set<Integer> ports = new TreeSet<>(PolicyEvaluator.ports(workload));
    ports.add(22);
    ports.add(9999);
    return ports;
  }

  @ParameterizedTest
  @EnumSource
  void rendersOnlyKindsThatAreReadAgain(MeshCase meshCase) {
    Set<ServedKind> readKinds =
        Stream.concat(
                Stream.<Class<? extends HasMetadata>>of(
                    Namespace.class, StatefulSet.class, Deployment.class),
                LightKinds.of(meshCase.context().version()).stream())
            .map(type -> new ServedKind(HasMetadata.getApiVersion(type), HasMetadata.getKind(type)))
            .collect(Collectors.toSet());
    MeshCase.providers().exposureKinds().forEach(readKinds::add);
    MeshCase.providers().meshKinds().forEach(readKinds::add);
    MeshCase.providers().monitoringKinds().forEach(readKinds::add);

    assertThat(meshCase.manifests().objects())
        .isNotEmpty()
        .extracting(object -> new ServedKind(object.getApiVersion(), object.getKind()))
        .isSubsetOf(readKinds);
  }
}

package dev.slipway.kubernetes;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.access.OpenLoadBalancers;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.internal.call.observe.AssumedFacts;
import dev.slipway.kubernetes.internal.call.observe.ClusterIds;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * Renders the manifests of a specification without a Kubernetes cluster. The same arguments give
 * the same text.
 *
 * <pre>{@code
 * String yaml = KubernetesResources.manifests(spec, "1.31").toYaml();
 * }</pre>
 *
 * <p>The manifests are those of a new cluster, in the DNS domain {@code cluster.local}, for the
 * newest version of its mesh. Exposures must name their hosts and NodePorts. For other {@link
 * KubernetesFacts}, and for patches in Java code, use {@link Planner} and {@link
 * KubernetesRenderer}.
 *
 * <p>All controllers of the specification form the initial KRaft quorum. Change their number only
 * with {@link KubernetesTarget#deploy}: added controllers could otherwise form a quorum without the
 * metadata.
 */
public final class KubernetesResources {
  /** A version of Kubernetes that has all fields that Slipway renders. */
  private static final ServerVersion ASSUMED_VERSION = new ServerVersion(1, 35);

  private KubernetesResources() {}

  /**
   * Renders the manifests of a cluster. With KRaft, the cluster id is derived from the namespace
   * and the name. Clusters that share both have the same id, so Kafka can't detect that their
   * volumes or addresses were mixed up. A cluster that {@link KubernetesTarget} has created has a
   * random id. In both cases, {@linkplain #manifests(ClusterSpec, String, String) set the id}.
   *
   * @param kubernetesVersion the version of the API server, such as {@code 1.31}
   * @throws IllegalArgumentException if the version is invalid or older than 1.20
   * @throws InvalidPlanException if the specification can't be planned
   */
  @CheckReturnValue
  public static Manifests manifests(ClusterSpec spec, String kubernetesVersion) {
    return manifests(spec, kubernetesVersion, derivedClusterId(spec));
  }

  /**
   * Renders the manifests of a cluster with a given cluster id.
   *
   * @param kubernetesVersion the version of the API server, such as {@code 1.31}
   * @param clusterId the id of a KRaft cluster, such as a result of Kafka's {@code
   *     Uuid.randomUuid()}. It must stay the same as long as the data exists. ZooKeeper generates
   *     its own id.
   * @throws IllegalArgumentException if the version is invalid or older than 1.20
   * @throws InvalidPlanException if the specification can't be planned, or the id is invalid
   */
  @CheckReturnValue
  public static Manifests manifests(ClusterSpec spec, String kubernetesVersion, String clusterId) {
    ServerVersion version = ServerVersion.of(kubernetesVersion);
    if (version.compareTo(ServerVersion.OLDEST) < 0) {
      throw new IllegalArgumentException(
          "version of Kubernetes: "
              + version
              + " (expected: "
              + ServerVersion.OLDEST
              + " or later)");
    }
    // The objects of the Prometheus operator are rendered only if the specification requests them.
    KubernetesFacts.Builder facts = KubernetesFacts.builder().prometheusOperator(true);
    ClusterIds.initialMembers(spec)
        .ifPresent(members -> facts.clusterId(clusterId).quorumMembers(members));
    return KubernetesRenderer.render(
        Planner.plan(spec, facts.build()), version, ProviderSource.create());
  }

  /**
   * Returns the errors and warnings that {@link KubernetesTarget#deploy} would find in the
   * specification of a new cluster, errors first. What depends on the Kubernetes cluster, such as
   * its nodes, its mesh and its admission policies, is found by {@link KubernetesTarget#diff}.
   */
  @CheckReturnValue
  public static List<Problem> problems(ClusterSpec spec) {
    List<Problem> problems;
    try {
      problems = Planner.plan(spec, AssumedFacts.of(spec)).warnings();
    } catch (InvalidPlanException e) {
      problems = e.problems();
    }
    List<Problem> ofPlan =
        OpenLoadBalancers.asErrors(problems).stream()
            .filter(problem -> problem.code() != ProblemCode.NODES_TOO_FEW)
            .toList();
    return spec.patches().isEmpty() ? ofPlan : withProblemsOfPatches(spec, ofPlan);
  }

  private static List<Problem> withProblemsOfPatches(ClusterSpec spec, List<Problem> ofPlan) {
    List<Problem> problems = new ArrayList<>(ofPlan);
    try {
      Manifests unused =
          KubernetesRenderer.render(
              Planner.adopt(spec, AssumedFacts.of(spec)), ASSUMED_VERSION, ProviderSource.create());
    } catch (InvalidPlanException e) {
      problems.addAll(e.problems());
    } catch (RuntimeException e) {
      // Renderers rely on a valid plan. The patches are checked once its errors are fixed.
      if (ofPlan.stream().noneMatch(problem -> problem.severity() == Severity.ERROR)) {
        throw e;
      }
    }
    return problems.stream().distinct().sorted(Comparator.comparing(Problem::severity)).toList();
  }

  /** Returns 16 bytes in URL-safe Base64. The result must never change, since volumes store it. */
  private static String derivedClusterId(ClusterSpec spec) {
    UUID hash =
        UUID.nameUUIDFromBytes(
            (spec.namespaces().kafka() + "/" + spec.name()).getBytes(StandardCharsets.UTF_8));
    // Without its first bit, the id can't begin with a hyphen, which Kafka's tools take for an
    // option.
    ByteBuffer bytes =
        ByteBuffer.allocate(16)
            .putLong(hash.getMostSignificantBits() & Long.MAX_VALUE)
            .putLong(hash.getLeastSignificantBits());
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
  }
}

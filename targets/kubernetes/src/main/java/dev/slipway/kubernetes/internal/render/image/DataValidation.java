package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.WorkloadPlan;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Prevents ZooKeeper servers and KRaft controllers that have lost their data from voting until they
 * have copied the data of the others. Nodes that start for the first time are exempt. For servers,
 * this is ZooKeeper's validation of existing data; controllers get another directory id.
 *
 * @see <a
 *     href="https://zookeeper.apache.org/doc/r3.9.4/zookeeperAdmin.html#sc_db_existence_validation">ZooKeeper:
 *     enabling db existence validation</a>
 */
public final class DataValidation {
  /**
   * The name of the file that lists the exempt pods, one per line. It is in the same ConfigMap or
   * Secret as the configuration of the nodes. It is not rendered: without it, all pods are exempt.
   */
  public static final String EXEMPT = "exempt-from-validation";

  /** The path of that file in a pod. */
  static final String EXEMPT_FILE = ContainerLayout.CONFIG_FOLDER + "/" + EXEMPT;

  private DataValidation() {}

  /**
   * Returns the workloads that are validated. Controllers aren't if they have no volumes, or if the
   * quorum is static.
   */
  public static List<WorkloadPlan> of(ClusterPlan plan) {
    boolean isDynamic =
        plan.quorum().find(QuorumPlan.Kraft.class).filter(QuorumPlan.Kraft::canChange).isPresent();
    return plan.workloads().stream()
        .filter(nodes ->
            nodes.role() == NodeRole.ZOOKEEPER
                || (isDynamic
                    && nodes.roles().contains(NodeRole.CONTROLLER)
                    && nodes.spec().storage() instanceof StorageSpec.Persistent))
        .toList();
  }

  /**
   * Returns the commands that run before the start of a ZooKeeper server. The server deletes the
   * file {@code initialize} when it starts.
   *
   * @param data the folder of its data
   */
  public static String commands(String data) {
    return "export SERVER_JVMFLAGS=\"-Dzookeeper.db.autocreate=false ${SERVER_JVMFLAGS:-}\"; "
        + ("if [ ! -e " + EXEMPT_FILE + " ] || grep -qxF \"$" + ContainerLayout.POD_NAME + "\" ")
        + (EXEMPT_FILE + "; then touch " + initialize(data) + "; fi; ");
  }

  private static String initialize(String data) {
    return data + "/initialize";
  }

  /**
   * Returns commands that restart a ZooKeeper server without data, exempt from the validation. They
   * run in its container. They delete the epoch files, because the server has written the epoch -1,
   * with which it does not start.
   *
   * @param data the folder of its data
   */
  public static String exemption(String data) {
    return "rm -f " + data + "/version-2/*Epoch; touch " + initialize(data) + "; kill 1";
  }

  /**
   * Returns the names of the exempt pods.
   *
   * @param configuration the ConfigMap or Secret with the configuration of the nodes
   * @return empty if all pods are exempt
   */
  public static Optional<Set<String>> exempt(HasMetadata configuration) {
    return Optional.ofNullable(SecretData.files(configuration).get(EXEMPT))
        .map(text -> text.lines().collect(Collectors.toSet()));
  }
}

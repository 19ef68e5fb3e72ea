package dev.slipway.junit5;

import dev.slipway.core.model.CheckReturnValue;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.Target;
import dev.slipway.dsl.Sentence;
import dev.slipway.testkit.service.ClusterService;
import dev.slipway.verify.existing.Twin;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

/**
 * Provides the tests of a class with a running cluster that is specified in code. Register it with
 * {@code @RegisterExtension}.
 *
 * <pre>{@code
 * @RegisterExtension
 * static ClusterExtension kafka = ClusterExtension.of(cluster().zookeeper(3).kafka(3));
 *
 * @Test
 * void delivers(Producer<String, String> producer, Topic topic) {
 *   producer.send(new ProducerRecord<>(topic.name(), "hello"));
 * }
 * }</pre>
 *
 * <p>The setting {@code slipway.target}, for example as a system property, selects the target. If
 * unspecified, it is {@code embedded}. {@link #on} sets a fixed target instead.
 *
 * <p>Objects of this class are immutable, except that they remember the clusters of running tests
 * for {@link #deployment()}.
 *
 * <p>Cost: the first test of an embedded cluster waits a few seconds for it, and twice as long with
 * a process for each node.
 */
public final class ClusterExtension extends ClusterLifecycle {
  private ClusterExtension(ClusterRequest request) {
    super(request);
  }

  /** Creates an extension for a cluster that is described with the DSL. */
  public static ClusterExtension of(Sentence sentence) {
    return of(sentence.build());
  }

  /** Creates an extension for a cluster specification. */
  public static ClusterExtension of(ClusterSpec spec) {
    return new ClusterExtension(ClusterRequest.of(spec));
  }

  /** Creates an extension for the twin of another cluster. */
  public static ClusterExtension of(Twin twin) {
    return of(twin.spec());
  }

  /**
   * Deploys the cluster to this target, and ignores the target that the run has selected. Equal
   * specifications share a cluster only if their targets are equal.
   *
   * <p>Two different clusters of a session can't have the same name and namespace on a target: the
   * second is refused, since the end of either would end both.
   *
   * @param <D> the type of deployment that the target returns
   */
  public <D extends Deployment> TypedClusterExtension<D> on(Target<D> target) {
    return new TypedClusterExtension<>(request.on(target));
  }

  /** Sets which tests share a cluster. If unspecified, {@link Sharing#SESSION}. */
  @CheckReturnValue
  public ClusterExtension sharedBy(Sharing sharing) {
    return new ClusterExtension(request.shared(sharing));
  }

  /**
   * Runs each node in its own process, so that tests can kill and pause single nodes. This applies
   * to the target that the run has selected; configure a target that is set by {@link #on}
   * directly. If unspecified, nodes can share a process; an embedded cluster then starts faster and
   * takes less memory.
   */
  @CheckReturnValue
  public TypedClusterExtension<Deployment> oneProcessPerNode() {
    return new TypedClusterExtension<>(request.inProcesses());
  }

  /**
   * Lets tests {@linkplain Deployment#network(int) cut and delay} the connections of clients to a
   * broker of an embedded cluster. Configure a target that is set by {@link #on} directly. If
   * unspecified, clients connect directly.
   */
  @CheckReturnValue
  public ClusterExtension networkFaults() {
    return new ClusterExtension(request.withNetworkFaults());
  }

  /**
   * Starts a server beside the cluster, such as Kafka Connect, and ends it with the cluster. Tests
   * get it as a parameter. If unspecified, there is none.
   */
  @CheckReturnValue
  public ClusterExtension with(ClusterService<?> service) {
    return new ClusterExtension(request.with(List.of(service)));
  }

  /**
   * Keeps the cluster's files if a test fails: for an embedded cluster its configuration, logs and
   * data. If unspecified, the setting {@code slipway.keep-on-failure} applies, and by default
   * nothing is kept.
   */
  @CheckReturnValue
  public ClusterExtension keepOnFailure() {
    return new ClusterExtension(request.kept());
  }

  /**
   * Serves a {@linkplain Deployment#page() web page} for the cluster, and prints its link. After a
   * failed test, the run waits as long as the page is open. Needs the artifact {@code
   * slipway-page}. If unspecified, the setting {@code slipway.page} applies, and by default there
   * is no page.
   */
  @CheckReturnValue
  public ClusterExtension page() {
    return new ClusterExtension(request.withPage());
  }

  /**
   * Keeps the cluster running for the next test run. An embedded cluster is reset to its initial
   * state after each run, and ends after ten minutes without use. On Kubernetes the namespace stays
   * with all data except injected topics. If unspecified, the setting {@code slipway.reuse}
   * applies, and by default the cluster ends with this run. A user can set it to {@code true} for
   * all runs in {@code ~/.config/slipway/slipway.properties}.
   *
   * <p>In CI, where {@code CI}, {@code TF_BUILD} or {@code TEAMCITY_VERSION} is set, the cluster
   * ends with the run, unless {@code slipway.reuse} is set as a configuration parameter, system
   * property or environment variable of the run.
   *
   * <p>This is supported for clusters on the target that the run has selected, with {@link
   * Sharing#SESSION}. Configure reuse of a target that is set by {@link #on} on the target itself.
   *
   * <p>It can't be combined with {@link #oneProcessPerNode()} or {@link #keepOnFailure()}. Stopping
   * a node is refused while another run uses the cluster; killing and pausing always are. Ids of
   * finished transactions stay listed between runs. With Kafka 3.9, so do the groups of Kafka
   * Connect and of schema registries, which can't be listed for deletion.
   *
   * @throws ExtensionConfigurationException if reuse is not supported for this configuration
   */
  @CheckReturnValue
  public ClusterExtension reused() {
    return new ClusterExtension(request.withReuse());
  }

  /**
   * Returns the running cluster, for everything that is not injected.
   *
   * @throws IllegalStateException if no test that uses the cluster has begun, or if tests with
   *     different clusters of this extension run in parallel
   */
  public Deployment deployment() {
    return onlyOne();
  }

  /**
   * Returns {@link Deployment#bootstrapServers()} of the running cluster.
   *
   * @throws IllegalStateException in the same cases as {@link #deployment()}
   */
  public String bootstrapServers() {
    return deployment().bootstrapServers();
  }
}

package dev.slipway.junit5;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.junit5.internal.sharing.SharedCluster;
import dev.slipway.testkit.service.ClusterService;
import java.util.List;
import org.apiguardian.api.API;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The extension of an annotation in another module. Its cluster is shared by the JVM.
 *
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public abstract class DerivedClusterExtension extends AbstractClusterExtension {
  /** Creates the extension. */
  protected DerivedClusterExtension() {}

  /** Returns the specification of the cluster for a test class. */
  protected abstract ClusterSpec spec(Class<?> testClass);

  /** Returns the servers beside the cluster of a test class. */
  protected abstract List<ClusterService<?>> services(Class<?> testClass);

  @Override
  final ClusterRequest request(ExtensionContext context) {
    return ClusterRequest.of(spec(testClass(context)))
        .with(services(testClass(context)))
        .shared(Sharing.JVM);
  }

  @Override
  final void seen(SharedCluster cluster) {
    // Annotations have no method that returns the cluster, so there is nothing to record.
  }

  /** Returns the class of a context. That of a dynamic test has none. */
  private static Class<?> testClass(ExtensionContext context) {
    return context.getTestClass().orElseGet(() -> testClass(context.getParent().orElseThrow()));
  }
}

package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Service;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The namespaces in which a call may write.
 *
 * @param namespace the namespace of the brokers, as the caller has named it
 * @param own that namespace, and that of ZooKeeper
 * @param ofClients the namespaces in which the cluster has Services that give its brokers names
 */
public record WriteScope(String cluster, String namespace, Set<String> own, Set<String> ofClients) {

  static WriteScope of(String cluster, String namespace) {
    return new WriteScope(cluster, namespace, Set.of(namespace), Set.of());
  }

  /**
   * Returns the scope with the further namespaces of a specification. The specification of a
   * cluster in another namespace adds none.
   */
  WriteScope with(ClusterSpec spec, Collection<String> clients) {
    return spec.namespaces().kafka().equals(namespace)
        ? new WriteScope(
            cluster,
            namespace,
            union(own, Set.of(spec.namespaces().zookeeper())),
            union(ofClients, clients))
        : this;
  }

  private static Set<String> union(Set<String> some, Collection<String> others) {
    Set<String> all = new TreeSet<>(some);
    all.addAll(others);
    return all;
  }

  boolean permitsChange(HasMetadata object) {
    return isInOwn(object) || (isAlias(object) && ofClients.contains(namespaceOf(object)));
  }

  /** Checks a deletion. The names of the brokers are also deleted for former clients. */
  boolean permitsDeletion(HasMetadata object) {
    return isInOwn(object) || isAlias(object);
  }

  private boolean isInOwn(HasMetadata object) {
    return own.contains(namespaceOf(object));
  }

  private static String namespaceOf(HasMetadata object) {
    return object instanceof Namespace
        ? object.getMetadata().getName()
        : String.valueOf(object.getMetadata().getNamespace());
  }

  private boolean isAlias(HasMetadata object) {
    Map<String, String> labels = object.getMetadata().getLabels();
    return object instanceof Service
        && labels != null
        && cluster.equals(labels.get(InternalLabels.ALIAS_OF))
        && namespace.equals(labels.get(InternalLabels.ALIAS_HOME));
  }
}

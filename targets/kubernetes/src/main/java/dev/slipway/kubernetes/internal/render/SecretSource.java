package dev.slipway.kubernetes.internal.render;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Optional;

/** Reads the objects that contain the secrets of a cluster, as far as the account may read them. */
public interface SecretSource {
  /** Returns a Secret; empty if it does not exist or may not be read. */
  Optional<Secret> secret(String namespace, String name);

  /** Returns a StatefulSet; empty if it does not exist or may not be read. */
  Optional<StatefulSet> statefulSet(String namespace, String name);

  /** Returns a source without any objects. */
  static SecretSource none() {
    return new SecretSource() {
      @Override
      public Optional<Secret> secret(String namespace, String name) {
        return Optional.empty();
      }

      @Override
      public Optional<StatefulSet> statefulSet(String namespace, String name) {
        return Optional.empty();
      }
    };
  }
}

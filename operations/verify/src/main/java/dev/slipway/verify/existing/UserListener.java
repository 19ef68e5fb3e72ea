package dev.slipway.verify.existing;

import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.verify.internal.existing.Omissions;

/** A second listener for the users of a cluster whose listener CLIENT is open and plaintext. */
final class UserListener {
  static final String NAME = "users";

  /** The call that returns its exposure. */
  static final String SOURCE = "portForward()";

  // This module can't depend on the one with the exposures, which depends on it through Kubernetes.
  private static final String DOCUMENT =
      """
      {"apiVersion": "slipway.dev/v1", "spec": {"quorum": {"kind": "zookeeper", "servers": 1}, "kafka": {"brokers": 1},
       "listeners": [{"name": "users", "exposure": {"kind": "port-forward"}}]}}
      """;

  private UserListener() {}

  /**
   * Opens the listener CLIENT without TLS, and adds a listener for users if there are any. Without
   * {@code slipway-exposure}, users and anonymous clients share a listener with TLS.
   */
  static void openClient(
      ClusterSpec.Builder cluster,
      SecuritySpec.Builder security,
      boolean hasUsers,
      Omissions omissions) {
    try {
      if (hasUsers) {
        cluster.listener(SpecJson.create().read(DOCUMENT).listeners().get(0));
      }
      security.plaintext("client", "as in the original");
    } catch (MalformedSpecException missing) {
      omissions.add(
          Impact.ACCESS,
          "the plaintext listener has TLS, since a second listener for users needs slipway-exposure");
      security.listener("client", Authentication.NONE);
    }
  }
}

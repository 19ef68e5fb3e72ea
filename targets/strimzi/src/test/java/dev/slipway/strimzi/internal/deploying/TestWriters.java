package dev.slipway.strimzi.internal.deploying;

import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.call.write.Request;
import dev.slipway.kubernetes.internal.call.write.WriteAdmission;
import io.fabric8.kubernetes.client.KubernetesClient;

/** Creates writers for tests of classes that run within a call. */
public final class TestWriters {

  private TestWriters() {}

  /** Returns the writer of a call that holds its Lease, and has accepted everything. */
  public static KubernetesWriter in(KubernetesClient client, String namespace) {
    WriteAdmission admission =
        WriteAdmission.withoutLease(namespace, namespace)
            .under(() -> {}, Request.of(namespace, namespace, "a test").accepting(effect -> true));
    return new KubernetesWriter(client, admission);
  }
}

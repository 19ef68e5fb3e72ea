package dev.slipway.kubernetes.internal.call.write;

import io.fabric8.kubernetes.client.KubernetesClient;

/** Creates writers for tests of classes that run within a call. */
public final class TestWriters {

  private TestWriters() {}

  /** Returns the writer of a call that holds its Lease, and has accepted everything. */
  public static KubernetesWriter in(KubernetesClient client, String namespace) {
    return new KubernetesWriter(
        client, holding(Request.of(namespace, namespace, "test").accepting(effect -> true)));
  }

  /** Returns the admission of a new call that holds its Lease. */
  public static WriteAdmission holding(Request request) {
    return WriteAdmission.withoutLease(request.cluster(), request.namespace())
        .under(() -> {}, request);
  }
}

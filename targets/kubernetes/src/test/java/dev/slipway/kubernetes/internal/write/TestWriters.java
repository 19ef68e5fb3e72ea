package dev.slipway.kubernetes.internal.write;

import io.fabric8.kubernetes.client.KubernetesClient;

/** Creates writers for tests of classes that run within a call. */
public final class TestWriters {

  private TestWriters() {}

  /** Returns the writer of a call that holds its Lease, and has accepted everything. */
  public static KubernetesWriter in(KubernetesClient client, String namespace) {
    WriteAdmission admission = new WriteAdmission(namespace, namespace);
    admission.hold(() -> {});
    admission.accept(effect -> true);
    return new KubernetesWriter(client, admission);
  }
}

package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import java.util.List;
import java.util.Map;

/**
 * Restores the field managers of an object that had to be deleted and applied again as a whole.
 * After that, a single manager owns every field, and would delete the fields of the others when it
 * applies the object next.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/using-api/server-side-apply/#field-management">Kubernetes:
 *     field management</a>
 */
public final class FieldManagers {
  private FieldManagers() {}

  /**
   * Returns the fields to their previous managers.
   *
   * @param before the object as it was read before its deletion
   */
  public static void restore(KubernetesWriter writer, HasMetadata before) {
    List<ManagedFieldsEntry> managers =
        before.getMetadata().getManagedFields().stream()
            // The controllers own the status, which the new object does not have yet.
            .filter(entry -> entry.getSubresource() == null || entry.getSubresource().isEmpty())
            .toList();
    if (!managers.isEmpty()) {
      writer.merge(before, Map.of("metadata", Map.of("managedFields", managers)));
    }
  }
}

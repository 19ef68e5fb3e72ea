package dev.slipway.kubernetes.manifest;

import dev.slipway.core.internal.builder.CheckReturnValue;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Changes to rendered objects, for fields that the specification has no option for.
 *
 * <p>Patches are part of rendering: the same patches with the same specification give the same
 * objects, so a second deployment keeps them. They are not stored in the cluster. To deploy a
 * cluster again after attaching to it, pass the same patches. They are applied after the
 * {@linkplain dev.slipway.core.model.ClusterSpec#patches() patches of the specification}, which are
 * stored.
 *
 * <p>An immutable value: {@link #patch} returns a copy.
 *
 * <pre>{@code
 * Patches.none().patch(
 *     StatefulSet.class,
 *     "kafka-broker",
 *     set -> set.edit().editSpec().editTemplate().editSpec()
 *         .withPriorityClassName("high")
 *         .endSpec().endTemplate().endSpec().build());
 * }</pre>
 */
public final class Patches {
  private static final Patches NONE = new Patches(List.of());

  private final List<Patch<?>> patches;

  private Patches(List<Patch<?>> patches) {
    this.patches = List.copyOf(patches);
  }

  /** Returns an empty set of patches. */
  public static Patches none() {
    return NONE;
  }

  /**
   * Returns a copy with one more patch, which is applied after the others.
   *
   * @param type the class of the object
   * @param name the object's name
   * @param change returns the changed object; it may modify its argument. It must have no side
   *     effects, and must keep kind, name and namespace.
   */
  @CheckReturnValue
  public <T extends HasMetadata> Patches patch(
      Class<T> type, String name, UnaryOperator<T> change) {
    List<Patch<?>> more = new ArrayList<>(patches);
    more.add(new Patch<>(type, name, change));
    return new Patches(more);
  }

  /**
   * Returns the objects with all patches applied.
   *
   * @param objects the objects; none of them is modified
   * @param copier copies the objects before they are patched
   * @throws IllegalArgumentException if no object matches a patch, or if a patch renames its object
   */
  public List<HasMetadata> applyTo(List<HasMetadata> objects, KubernetesSerialization copier) {
    if (patches.isEmpty()) {
      return List.copyOf(objects);
    }
    List<HasMetadata> patched = new ArrayList<>(objects);
    for (Patch<?> patch : patches) {
      boolean met = false;
      for (int i = 0; i < patched.size(); i++) {
        Optional<HasMetadata> changed = patch.of(patched.get(i), copier);
        if (changed.isPresent()) {
          patched.set(i, changed.get());
          met = true;
        }
      }
      if (!met) {
        throw new IllegalArgumentException(
            "The patch of "
                + patch.type.getSimpleName()
                + " '"
                + patch.name
                + "' matches no object of the cluster.\n  fix: patch one of these objects: "
                + objects.stream().map(Patches::words).collect(Collectors.joining(", ")));
      }
    }
    return List.copyOf(patched);
  }

  private static String words(HasMetadata object) {
    return object.getKind() + " '" + object.getMetadata().getName() + "'";
  }

  private record Patch<T extends HasMetadata>(Class<T> type, String name, UnaryOperator<T> change) {

    /** Returns the changed object; empty if the patch is for another object. */
    Optional<HasMetadata> of(HasMetadata object, KubernetesSerialization copier) {
      if (!type.isInstance(object) || !object.getMetadata().getName().equals(name)) {
        return Optional.empty();
      }
      T changed = change.apply(type.cast(copier.clone(object)));
      if (changed == null || !identity(changed).equals(identity(object))) {
        throw new IllegalArgumentException(
            "The patch of "
                + words(object)
                + " returned "
                + (changed == null ? "null" : identity(changed))
                + ".\n  fix: return "
                + identity(object)
                + "; a patch can't remove, rename or move an object");
      }
      return Optional.of(changed);
    }

    private static String identity(HasMetadata object) {
      return object.getApiVersion()
          + " "
          + object.getKind()
          + " "
          + object.getMetadata().getNamespace()
          + "/"
          + object.getMetadata().getName();
    }
  }
}

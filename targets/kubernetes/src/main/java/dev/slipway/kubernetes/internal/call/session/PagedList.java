package dev.slipway.kubernetes.internal.call.session;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.dsl.Listable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Reads lists in pages, so that neither a response nor the heap holds all objects of a large
 * cluster.
 */
public final class PagedList {
  private static final long PAGE = 500;

  private PagedList() {}

  /** Returns all objects. */
  public static <T extends HasMetadata> List<T> of(
      Listable<? extends KubernetesResourceList<T>> objects) {
    return of(objects, page -> page);
  }

  /** Returns what a function keeps of each page. */
  public static <T extends HasMetadata, R> List<R> of(
      Listable<? extends KubernetesResourceList<T>> objects, Function<List<T>, List<R>> keep) {
    List<R> all = new ArrayList<>();
    String next = null;
    do {
      KubernetesResourceList<T> page =
          objects.list(new ListOptionsBuilder().withLimit(PAGE).withContinue(next).build());
      all.addAll(keep.apply(page.getItems()));
      next = page.getMetadata() == null ? null : page.getMetadata().getContinue();
    } while (next != null && !next.isEmpty());
    return all;
  }
}

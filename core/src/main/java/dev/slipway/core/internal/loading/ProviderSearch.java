package dev.slipway.core.internal.loading;

import dev.slipway.core.problem.MissingProviderException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/**
 * The providers of a service interface, found by {@link ServiceLoader}. Providers that implement
 * another copy of the interface, loaded by another class loader, can't be used: they are skipped,
 * and listed in the error if there is no other provider.
 *
 * @param <S> the service interface
 */
public final class ProviderSearch<S> {
  private final Class<S> contract;
  private final Map<String, S> found = new LinkedHashMap<>();
  private final List<String> passedOver = new ArrayList<>();

  private ProviderSearch(Class<S> contract) {
    this.contract = contract;
  }

  /**
   * Finds the providers in the class loader of the interface, and those in the context class loader
   * of this thread if it has the same copy of the interface.
   */
  public static <S> ProviderSearch<S> of(Class<S> contract) {
    ProviderSearch<S> search = new ProviderSearch<>(contract);
    search.search(contract.getClassLoader());
    ClassLoader context = Thread.currentThread().getContextClassLoader();
    if (!Objects.equals(context, contract.getClassLoader()) && search.isKnownTo(context)) {
      search.search(context);
    }
    return search;
  }

  /**
   * Finds the providers in a class loader. If that has another copy of the interface or none, the
   * class loader of the interface itself is searched.
   */
  public static <S> ProviderSearch<S> in(ClassLoader loader, Class<S> contract) {
    ProviderSearch<S> search = new ProviderSearch<>(contract);
    search.search(search.isKnownTo(loader) ? loader : contract.getClassLoader());
    return search;
  }

  /** Returns all providers, one of each class. */
  public List<S> all() {
    return List.copyOf(found.values());
  }

  /**
   * Returns the first provider.
   *
   * @param feature the function that needs a provider, for the message
   * @param artifact the coordinates of the artifact that contains a provider
   * @throws MissingProviderException if there is none
   */
  public S first(String feature, String artifact) {
    return found.values().stream()
        .findFirst()
        .orElseThrow(() -> new MissingProviderException(feature, artifact, passedOver));
  }

  private boolean isKnownTo(@Nullable ClassLoader loader) {
    if (loader == null) {
      return false;
    }
    try {
      if (Class.forName(contract.getName(), false, loader) == contract) {
        return true;
      }
      passedOver.add("providers of " + loader + ", which has its own copy of Slipway");
    } catch (ClassNotFoundException | LinkageError unknown) {
      // Without the interface there are no providers of it.
    }
    return false;
  }

  private void search(ClassLoader loader) {
    Iterator<S> providers = ServiceLoader.load(contract, loader).iterator();
    boolean more = true;
    while (more) {
      try {
        more = providers.hasNext();
        if (more) {
          S provider = providers.next();
          found.putIfAbsent(provider.getClass().getName(), provider);
        }
      } catch (ServiceConfigurationError e) {
        String message = String.valueOf(e.getMessage());
        if (!message.endsWith(" not a subtype")) {
          throw e;
        }
        passedOver.add(message + " of this copy of Slipway");
      }
    }
  }
}

package dev.slipway.testing;

import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Provides the {@link ApiServer} that all test classes of a run share. It has to be registered by a
 * static field, and the class needs the tag {@code api-server}. Each class uses object names of its
 * own.
 */
public final class ApiServerExtension implements BeforeAllCallback, AfterAllCallback {
  private final Object key;
  private @Nullable ApiServer server;
  private @Nullable KubernetesClient client;

  /** Creates the extension. The first class that uses one starts the server. */
  public ApiServerExtension() {
    this(ApiServer.class);
  }

  /**
   * Creates an extension with a separate server, for tests whose objects without a namespace would
   * affect others. Extensions with equal keys share it.
   */
  public ApiServerExtension(Object key) {
    this.key = key;
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    // JUnit closes it after the last class.
    server =
        context
            .getRoot()
            .getStore(Namespace.create(ApiServerExtension.class))
            .getOrComputeIfAbsent(key, any -> start(), ApiServer.class);
    client = server.client();
  }

  private static ApiServer start() {
    try {
      return ApiServer.start();
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException("no API server", e);
    }
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (client != null) {
      client.close();
    }
  }

  /** Returns the client of the administrator. */
  public KubernetesClient client() {
    return Objects.requireNonNull(client);
  }

  /** Returns a new client of an account without permissions. */
  public KubernetesClient clientWithoutPermissions() {
    return Objects.requireNonNull(server).clientWithoutPermissions();
  }

  /**
   * Returns a new client of the user {@code deployer}, which has only the permissions that a test
   * grants.
   */
  public KubernetesClient deployer() {
    return Objects.requireNonNull(server).deployer();
  }

  /**
   * Waits until a StatefulSet is being deleted, and removes it, like the garbage collector once its
   * pods are orphans or deleted.
   */
  public static void finishDeletion(Resource<StatefulSet> set) {
    set.waitUntilCondition(
        there -> there.getMetadata().getDeletionTimestamp() != null, 5, TimeUnit.MINUTES);
    set.edit(existing ->
        new StatefulSetBuilder(existing)
            .editMetadata()
            .withFinalizers(List.of())
            .endMetadata()
            .build());
  }
}

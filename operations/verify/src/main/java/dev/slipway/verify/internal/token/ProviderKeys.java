package dev.slipway.verify.internal.token;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.KafkaException;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the current keys of an identity provider, and a copy of them on the broker's volume. By
 * itself, Kafka ends a broker that can't read the keys at its start (3.9.2,
 * RefreshingHttpsJwks.init).
 */
final class ProviderKeys implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(ProviderKeys.class.getName());
  private static final long INTERVAL_SECONDS = 300;

  /** The time between two requests that refused tokens cause. Anybody can send such a token. */
  private static final long PAUSE_SECONDS = 10;

  /** The time for which a refused token holds up a network thread. */
  private static final long WAIT_SECONDS = 1;

  /** The network threads of a broker share the keys, so that all refuse a withdrawn key at once. */
  private static final Map<List<Path>, ProviderKeys> OPEN = new HashMap<>();

  private final KeySource source;
  private final AtomicBoolean isPaused = new AtomicBoolean();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(task -> {
        Thread created = new Thread(task, "slipway-signing-keys");
        created.setDaemon(true);
        return created;
      });
  private volatile @Nullable JsonWebKeySet keys;
  private volatile @Nullable String text;
  private int users;

  private ProviderKeys(KeySource source) {
    this.source = source;
  }

  /**
   * Starts with the copy, or else with the keys of the provider.
   *
   * @throws KafkaException if there are neither. Such a broker must lead no partition, since it
   *     would refuse all clients of the provider
   */
  static ProviderKeys open(KeySource source) {
    synchronized (OPEN) {
      ProviderKeys shared =
          OPEN.computeIfAbsent(List.of(source.copy(), source.cas()), first -> start(source));
      shared.users++;
      return shared;
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The task logs its failures.
  private static ProviderKeys start(KeySource source) {
    ProviderKeys opened = new ProviderKeys(source);
    boolean hasCopy = opened.loadCopy();
    try {
      if (!hasCopy) {
        opened.load(source.read());
      }
    } catch (IOException | RuntimeException e) {
      throw new KafkaException(
          "The signing keys at "
              + source
              + " can't be read, and this broker has no copy of them: "
              + e
              + "\n  fix: let the brokers reach the identity provider, or correct signingKeys(...) or ca(...)");
    }
    // The first use registers the metric.
    StaleKeysMetric.clear(opened);
    opened.thread.scheduleWithFixedDelay(
        opened::update, hasCopy ? 0 : INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
    return opened;
  }

  JsonWebKeySet current() {
    return Objects.requireNonNull(keys);
  }

  /** Reads the keys again unless that was done lately, and returns whether it has ended in time. */
  @SuppressWarnings("FutureReturnValueIgnored") // The task can't fail.
  boolean refresh() {
    if (isPaused.getAndSet(true)) {
      return false;
    }
    try {
      thread
          .submit(() -> {
            update();
            thread.schedule(() -> isPaused.set(false), PAUSE_SECONDS, TimeUnit.SECONDS);
          })
          .get(WAIT_SECONDS, TimeUnit.SECONDS);
      return true;
    } catch (ExecutionException | TimeoutException late) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private boolean loadCopy() {
    try {
      String copy = Files.readString(source.copy());
      keys = parse(copy);
      text = copy;
      return true;
    } catch (IOException | RuntimeException missingOrDamaged) {
      return false;
    }
  }

  private void update() {
    try {
      load(source.read());
      StaleKeysMetric.clear(this);
    } catch (IOException | RuntimeException e) {
      if (!thread.isShutdown()) {
        StaleKeysMetric.recordFailure(this);
      }
      LOG.log(
          System.Logger.Level.WARNING,
          "The signing keys at {0} cannot be read, so this broker keeps its copy: {1}",
          source,
          e.toString());
    }
  }

  /** Replaces the keys and their copy, if the text is a key set. */
  private void load(String read) throws IOException {
    if (read.equals(text)) {
      return;
    }
    JsonWebKeySet parsed = parse(read);
    // Listeners with different CAs share the copy.
    synchronized (ProviderKeys.class) {
      Path next =
          Files.writeString(
              Path.of(source.copy() + ".new"),
              read,
              StandardOpenOption.CREATE,
              StandardOpenOption.TRUNCATE_EXISTING,
              StandardOpenOption.SYNC);
      Files.move(next, source.copy(), StandardCopyOption.ATOMIC_MOVE);
      keys = parsed;
      text = read;
    }
  }

  private static JsonWebKeySet parse(String json) throws IOException {
    try {
      return new JsonWebKeySet(json);
    } catch (JoseException e) {
      throw new IOException("The response is no JSON Web Key Set.", e);
    }
  }

  @Override
  public void close() {
    synchronized (OPEN) {
      if (--users > 0) {
        return;
      }
      OPEN.values().remove(this);
    }
    thread.shutdownNow();
    StaleKeysMetric.clear(this);
  }
}

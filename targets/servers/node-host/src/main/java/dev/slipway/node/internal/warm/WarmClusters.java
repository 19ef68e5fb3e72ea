package dev.slipway.node.internal.warm;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.Stopwatch;
import dev.slipway.node.internal.line.FailureText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The state of the warm server: its runs, the recipes, the addresses of reused clusters, and the
 * clusters that wait for a run. Nodes start and end outside its lock.
 */
final class WarmClusters {
  private static final int MAX_RECIPES = 32;

  /** The time until the first run, which has launched the server. */
  private static final Duration FIRST_RUN_LIMIT = Duration.ofSeconds(30);

  /**
   * The time without a run after which a cluster is prepared. A suite's next class comes earlier,
   * and may need another cluster.
   */
  private static final Duration QUIET = Duration.ofMillis(250);

  private final ServedCluster.Factory factory;

  /** The bytes of heap that the cluster of each run may need. */
  private final Map<Session, Long> runs = new HashMap<>();

  /** The recipes by key, the last used one last. */
  private final Map<String, Recipe> recipes = new LinkedHashMap<>(MAX_RECIPES, 0.75f, true);

  private final Map<String, Address> addresses = new HashMap<>();
  private final Map<String, PreparedCluster> waiting = new HashMap<>();
  private Optional<String> lastKey = Optional.empty();
  private Optional<Deadline> idleTimeout = Optional.empty();
  private final Deadline firstRun = Deadline.adaptive(FIRST_RUN_LIMIT);
  private Stopwatch sinceLastRun = Stopwatch.start();
  private boolean isRetired;

  WarmClusters(ServedCluster.Factory factory) {
    this.factory = factory;
  }

  /** Adds a run, and returns the ports of its address; empty if it has none. */
  synchronized List<Integer> enter(Session run) {
    Deadline.never()
        .await(this, () -> address(run).flatMap(Address::user).filter(Session::isEnding).isEmpty());
    if (isRetired) {
      throw new IllegalStateException("The warm server accepts no further run.");
    }
    runs.put(run, 0L);
    address(run).filter(address -> address.user().isEmpty()).ifPresent(free -> free.use(run));
    return ownAddress(run).map(address -> address.ports().ports()).orElse(List.of());
  }

  private Optional<Address> address(Session run) {
    return Optional.ofNullable(addresses.get(run.terms().key()));
  }

  private synchronized Optional<Address> ownAddress(Session run) {
    return address(run).filter(address -> address.user().equals(Optional.of(run)));
  }

  /** Makes ports the address of a reused cluster, unless another run has that. */
  void hold(Session run, Path folder, List<Integer> ports) throws IOException {
    takeWaiting(run).ifPresent(this::discard);
    synchronized (this) {
      if (ownAddress(run).filter(own -> !own.ports().ports().equals(ports)).isPresent()) {
        forget(run);
      }
      if (address(run).isEmpty()) {
        addresses.put(
            run.terms().key(),
            new Address(run.terms().reusedName(), PortPlaceholders.of(ports), folder, run));
      }
      ownAddress(run).ifPresent(own -> own.setFolder(folder));
    }
  }

  synchronized void forget(Session run) {
    ownAddress(run)
        .ifPresent(own -> {
          own.ports().close();
          addresses.remove(run.terms().key());
        });
  }

  /** Reserves memory for the cluster of a run, if there is enough. */
  synchronized boolean admit(Session run, long heapBytes) {
    runs.put(run, 0L);
    boolean isAdmitted = hasMemoryFor(heapBytes);
    runs.put(run, isAdmitted ? heapBytes : 0L);
    return isAdmitted;
  }

  /** Leaves half of the heap to the requests of running tests. */
  private boolean hasMemoryFor(long heapBytes) {
    long reserved =
        runs.values().stream().mapToLong(Long::longValue).sum()
            + waiting.values().stream().mapToLong(one -> one.recipe().heapBytes()).sum();
    return !isRetired
        && reserved + heapBytes <= Runtime.getRuntime().maxMemory() / 2
        && !Memory.isShort();
  }

  synchronized void remember(Session run, Recipe recipe) {
    recipes.put(run.terms().key(), recipe);
    if (recipes.size() > MAX_RECIPES) {
      recipes.remove(recipes.keySet().iterator().next());
    }
  }

  /** Returns a new cluster that serves; empty if the run has to start one. */
  Optional<PreparedCluster> take(Session run) {
    if (lacksAddress(run)) {
      return Optional.empty();
    }
    Optional<PreparedCluster> ready = takeWaiting(run);
    if (ready.isPresent()) {
      if (ready.get().takeIfUnused() && admit(run, ready.get().recipe().heapBytes())) {
        return ready;
      }
      discard(ready.get());
    }
    Optional<PreparedCluster> started = startFor(run);
    if (started.isPresent() && !started.get().take()) {
      discard(started.get());
      return Optional.empty();
    }
    return started;
  }

  /** Checks for a reused cluster that was deleted or has expired. Its run chooses new ports. */
  private synchronized boolean lacksAddress(Session run) {
    return !run.terms().reusedName().isEmpty() && address(run).isEmpty();
  }

  private synchronized Optional<PreparedCluster> takeWaiting(Session run) {
    boolean isForOthers = address(run).isPresent() && ownAddress(run).isEmpty();
    return isForOthers ? Optional.empty() : Optional.ofNullable(waiting.remove(run.terms().key()));
  }

  private synchronized Optional<PreparedCluster> startFor(Session run) {
    return Optional.ofNullable(recipes.get(run.terms().key()))
        .filter(recipe -> admit(run, recipe.heapBytes()))
        .flatMap(recipe -> start(recipe, ownAddress(run)));
  }

  private Optional<PreparedCluster> start(Recipe recipe, Optional<Address> address) {
    try {
      PreparedCluster cluster = PreparedCluster.start(recipe, address.map(Address::ports), factory);
      address.ifPresent(its -> its.setFolder(cluster.cluster().folder()));
      return Optional.of(cluster);
    } catch (IOException | UncheckedIOException e) {
      System.err.println("A cluster could not be prepared: " + FailureText.of(e));
      retire();
      return Optional.empty();
    }
  }

  private void discard(PreparedCluster cluster) {
    if (!cluster.discard()) {
      retire();
    }
  }

  /** Removes a run whose cluster has ended. */
  synchronized void leave(Session run) {
    if (runs.remove(run) == null) {
      return;
    }
    Session.Terms terms = run.terms();
    ownAddress(run).ifPresent(own -> own.free(terms.idleTimeout()));
    if (terms.reusedName().isEmpty()) {
      idleTimeout = Optional.of(Deadline.exact(terms.idleTimeout()));
      lastKey = recipes.containsKey(terms.key()) ? Optional.of(terms.key()) : lastKey;
    } else if (idleTimeout.isEmpty()) {
      idleTimeout = Optional.of(Deadline.exact(Duration.ZERO));
    }
    sinceLastRun = Stopwatch.start();
    notifyAll();
  }

  /** Accepts no further run. The server ends after its last one. */
  synchronized void retire() {
    isRetired = true;
  }

  synchronized boolean isRetired() {
    return isRetired;
  }

  /** Checks whether the idle timeouts of all former runs have passed. */
  synchronized boolean isUnwanted() {
    return addresses.isEmpty() && idleTimeout.orElse(firstRun).passed();
  }

  synchronized int runs() {
    return runs.size();
  }

  /** Starts the clusters that should wait, and discards the others. */
  void prepare() {
    List<PreparedCluster> outdated = new ArrayList<>();
    synchronized (this) {
      addresses.values().stream().filter(Address::hasExpired).forEach(old -> old.ports().close());
      addresses.values().removeIf(Address::hasExpired);
      Set<String> wanted = new HashSet<>(addresses.keySet());
      wanted.removeIf(key -> Objects.requireNonNull(addresses.get(key)).user().isPresent());
      lastKey.ifPresent(wanted::add);
      for (String key : List.copyOf(waiting.keySet())) {
        if (isRetired || !(wanted.contains(key) || addresses.containsKey(key))) {
          outdated.add(Objects.requireNonNull(waiting.remove(key)));
        }
      }
      if (runs.isEmpty() && sinceLastRun.elapsed().compareTo(QUIET) >= 0) {
        wanted.removeAll(waiting.keySet());
        wanted.forEach(this::startWaiting);
      }
    }
    outdated.forEach(this::discard);
  }

  private void startWaiting(String key) {
    Optional.ofNullable(recipes.get(key))
        .filter(recipe -> hasMemoryFor(recipe.heapBytes()))
        .flatMap(recipe -> start(recipe, Optional.ofNullable(addresses.get(key))))
        .ifPresent(cluster -> waiting.put(key, cluster));
  }

  /** Returns the files of the waiting clusters, which no run would delete. */
  synchronized List<Path> waitingFiles() {
    return waiting.values().stream().flatMap(one -> one.cluster().owned().stream()).toList();
  }

  /** Returns the fields of {@link Address#report()} for each reused cluster. */
  synchronized List<String> reportAddresses() {
    return addresses.values().stream().flatMap(address -> address.report().stream()).toList();
  }
}

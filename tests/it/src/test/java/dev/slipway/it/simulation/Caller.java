package dev.slipway.it.simulation;

import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Summary;
import dev.slipway.kubernetes.internal.call.session.TargetOptions;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A process that uses Slipway. Its writes are events of the simulation, and a fault can hit one.
 */
final class Caller {
  private static final Pattern PATH = Pattern.compile(".*/namespaces/[^/]+/([^/]+)/?([^/]*)");
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "caller");
        thread.setDaemon(true);
        return thread;
      });

  private final Simulation simulation;
  private final Fault fault;
  private final Consumer<Caller> secondCaller;
  final TargetOptions options;
  final KubernetesTarget target;

  /** The objects that it has written, as {@code resource/name}, and its writes to Kafka. */
  final List<String> writes = new CopyOnWriteArrayList<>();

  /** The addresses that it has read from the API server, and the names of its reads from Kafka. */
  final List<String> reads = new CopyOnWriteArrayList<>();

  /** The parts of its writes. */
  final List<Write> parts = new CopyOnWriteArrayList<>();

  private final ProcessClock clock = new ProcessClock();
  private final Map<String, Runnable> beforeWrites = new ConcurrentHashMap<>();
  private final AtomicInteger begunCalls = new AtomicInteger();
  private final AtomicInteger openCalls = new AtomicInteger();
  private final Map<List<String>, Integer> failures = new ConcurrentHashMap<>();
  private int requests;
  private volatile boolean isKilled;
  private volatile boolean isHit;
  private volatile boolean isReleasing;

  Caller(Simulation simulation) {
    this(simulation, Fault.NONE, first -> {});
  }

  Caller(Simulation simulation, Duration limit) {
    this(simulation, Fault.NONE, first -> {}, limit, simulation.client);
  }

  Caller(Simulation simulation, KubernetesClient account) {
    this(simulation, Fault.NONE, first -> {}, Until.LIMIT, account);
  }

  Caller(Simulation simulation, Fault fault, Consumer<Caller> secondCaller) {
    this(simulation, fault, secondCaller, Until.LIMIT, simulation.client);
  }

  private Caller(
      Simulation simulation,
      Fault fault,
      Consumer<Caller> secondCaller,
      Duration limit,
      KubernetesClient account) {
    this.simulation = simulation;
    this.fault = fault;
    this.secondCaller = secondCaller;
    HttpClient.Builder http =
        intercepting(HttpClient.Builder.class, account.getHttpClient().newBuilder());
    KubernetesClient client =
        new KubernetesClientBuilder()
            .withConfig(account.getConfiguration())
            .withKubernetesSerialization(simulation.client.getKubernetesSerialization())
            .withTaskExecutor(THREADS)
            .withHttpClientFactory(
                new HttpClient.Factory() {
                  @Override
                  public HttpClient.Builder newBuilder() {
                    return http;
                  }

                  @Override
                  public HttpClient.Builder newBuilder(io.fabric8.kubernetes.client.Config config) {
                    return http;
                  }
                })
            .build();
    this.options =
        TargetOptions.of(client, WaitLimit.adaptive(limit))
            .simulating(admission -> new ModelNodes(simulation, this, admission), clock);
    this.target = ModelAdmin.create(KubernetesTarget.class, options);
    simulation.callers.put(options.client(), this);
  }

  /** Returns the options of a target. */
  static TargetOptions optionsOf(KubernetesTarget target) {
    try {
      Field options = KubernetesTarget.class.getDeclaredField("options");
      options.setAccessible(true);
      return (TargetOptions) options.get(target);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The end of a caller's process. */
  static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1;

    Killed() {
      super("the caller is killed");
    }
  }

  /**
   * Runs a call on another thread. Its result is the exception with which the call ends, if any.
   */
  Future<Optional<RuntimeException>> begin(Consumer<KubernetesTarget> call) {
    return THREADS.submit(() -> {
      try {
        call.accept(target);
        return Optional.empty();
      } catch (RuntimeException e) {
        return Optional.of(e);
      }
    });
  }

  /** Runs an update through a copy of the target, and checks its writes against its result. */
  Changes update(
      KubernetesTarget through, UnaryOperator<ClusterSpec> change, Risk.Kind... accepted) {
    return announcing(
        through,
        Set.of(),
        () -> through.update(Layout.CLUSTER, simulation.namespace, change, accepted));
  }

  /** Deletes topics through a copy of the target, and checks that nothing else is written. */
  void deleteTopics(KubernetesTarget through, Set<String> topics) {
    announcing(
        through,
        topics,
        () -> {
          through.deleteTopics(Layout.CLUSTER, simulation.namespace, topics);
          return new Changes(
              List.of(), new Summary(List.of(), 0, List.of(), "", List.of(), List.of()), List.of());
        });
  }

  private Changes announcing(
      KubernetesTarget through, Set<String> deleted, Supplier<Changes> call) {
    Map<String, Map<String, String>> settings = Announcements.settings(simulation);
    List<Write> earlier =
        simulation.callers.values().stream().flatMap(caller -> caller.parts.stream()).toList();
    int first = parts.size();
    int number = begunCalls.incrementAndGet();
    boolean isAlone = openCalls.incrementAndGet() == 1 && beforeWrites.isEmpty();
    try {
      Changes changes = call.get();
      // Otherwise the writes may be those of another call, or follow a change during this one.
      if (isAlone && begunCalls.get() == number && optionsOf(through).timeout().isEmpty()) {
        List<Write> all = List.copyOf(parts);
        new Announcements(changes, deleted, settings, earlier)
            .check(simulation, all.subList(first, all.size()));
      }
      return changes;
    } finally {
      openCalls.decrementAndGet();
    }
  }

  void kill() {
    isKilled = true;
  }

  boolean isKilled() {
    return isKilled;
  }

  /** Checks whether the call has come to the deletion of its Lease, which follows all changes. */
  boolean isReleasing() {
    return isReleasing;
  }

  boolean isHit() {
    return isHit || clock.wasPaused();
  }

  /**
   * Pauses the process before its next write, for longer than its Lease lasts, while an action
   * takes the Lease over.
   */
  void pauseBeforeNextWrite(Runnable takeOver) {
    clock.pauseSoon(() -> {
      if (simulation.lease().get() == null) {
        return false;
      }
      takeOver.run();
      return true;
    });
  }

  /** Checks whether this thread renews a Lease in the background. */
  static boolean isRenewal() {
    return Thread.currentThread().getName().startsWith("slipway-lease");
  }

  Object toKafka(String name, List<Write> changes, Function<ModelAdmin.Outcome, Object> request) {
    requireAlive();
    if (changes.isEmpty()) {
      clock.beforeRequest();
      reads.add(name);
      return simulation.read(() -> request.apply(ModelAdmin.Outcome.RESPONSE));
    }
    requireLease(changes);
    ModelAdmin.Outcome outcome = next(true);
    parts.addAll(changes);
    return write("kafka/" + name, () -> request.apply(outcome));
  }

  /** Runs an action once, before the first of the {@link #writes} with a name. */
  Caller before(String write, Runnable action) {
    beforeWrites.put(write, action);
    return this;
  }

  /** Lets the API server refuse each request for a resource whose method or address has a text. */
  Caller failing(String text, String resource, int status) {
    failures.put(List.of(text, "/" + resource), status);
    return this;
  }

  /** Checks that no pause before a write could go unnoticed, and that none has. */
  private void requireLease(List<Write> changes) {
    Write first = changes.get(0);
    if (first.isOfLease()) {
      return;
    }
    ProcessClock.Reading reading = clock.beforeWrite();
    if (!first.precedesLease() && !first.isRequestForPortRange()) {
      simulation.require(
          reading != ProcessClock.Reading.NONE,
          "a caller that is paused before this write makes it without its Lease: " + first);
      simulation.require(
          reading != ProcessClock.Reading.AFTER_PAUSE,
          "a caller that has lost its Lease writes " + first);
    }
  }

  private <T> T write(String name, Supplier<T> request) {
    Optional.ofNullable(beforeWrites.remove(name)).ifPresent(Runnable::run);
    return simulation.event(
        name,
        () -> {
          requireAlive();
          writes.add(name);
          return request.get();
        });
  }

  /** Counts a request, and lets the fault hit if it is its turn. */
  private synchronized ModelAdmin.Outcome next(boolean isWrite) {
    requireAlive();
    if (fault.kind() == Fault.Kind.PAUSE) {
      // The pause follows the write that precedes the one of the fault.
      if (isWrite && ++requests == Math.max(1, fault.request() - 1)) {
        pauseBeforeNextWrite(simulation::takeLease);
      }
      return ModelAdmin.Outcome.RESPONSE;
    }
    if ((!isWrite && fault.kind() != Fault.Kind.SECOND_CALLER) || ++requests != fault.request()) {
      return ModelAdmin.Outcome.RESPONSE;
    }
    isHit = true;
    simulation.change(fault.toString(), () -> isKilled = fault.kind() == Fault.Kind.KILL);
    requireAlive();
    if (fault.kind() == Fault.Kind.SECOND_CALLER) {
      secondCaller.accept(this);
      return ModelAdmin.Outcome.RESPONSE;
    }
    return ModelAdmin.Outcome.valueOf(fault.kind().name());
  }

  private void requireAlive() {
    if (isKilled) {
      throw new Killed();
    }
  }

  /**
   * Wraps a client or its builder, so that all clients derived from it send through this caller.
   */
  private <T> T intercepting(Class<T> type, Object real) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("sendAsync")) {
            return toApiServer(
                (HttpClient) real, (HttpRequest) arguments[0], (Class<?>) arguments[1]);
          }
          try {
            Object result = method.invoke(real, arguments);
            if (result instanceof HttpClient.Builder) {
              return intercepting(HttpClient.Builder.class, result);
            }
            return result instanceof HttpClient ? intercepting(HttpClient.class, result) : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private CompletableFuture<?> toApiServer(HttpClient http, HttpRequest request, Class<?> type) {
    simulation.noteRequest();
    String path = request.uri().getPath();
    for (Map.Entry<List<String>, Integer> one : failures.entrySet()) {
      if (one.getKey().stream().allMatch((request.method() + request.uri())::contains)) {
        return failure(one.getValue());
      }
    }
    if (request.method().equals("GET")) {
      if (!path.contains("/leases/")) {
        clock.beforeRequest();
      }
      reads.add(request.uri().toString());
      // The API server has no kubelet from which it could get a log.
      return path.endsWith("/log")
          ? log(path.replaceFirst(".*/([^/]+)/log", "$1"))
          : http.sendAsync(request, type);
    }
    requireAlive();
    // An Event only reports a change.
    if (isRenewal() || path.endsWith("/events")) {
      return http.sendAsync(request, type);
    }
    boolean isWrite =
        !path.endsWith("reviews") && !String.valueOf(request.uri().getQuery()).contains("dryRun");
    Matcher object = PATH.matcher(path);
    boolean isNamespaced = object.matches();
    boolean isVolume = path.contains("/persistentvolumes/");
    Write part =
        new Write(
            request.method(),
            isNamespaced ? object.group(1) : isVolume ? "persistentvolumes" : "namespaces",
            isNamespaced
                ? object.group(2)
                : path.replaceFirst(".*/(namespaces|persistentvolumes)/?", ""),
            fieldManager(request));
    if (isWrite) {
      requireLease(List.of(part));
    } else {
      clock.beforeRequest();
    }
    isReleasing |= part.isOfLease() && request.method().equals("DELETE");
    ModelAdmin.Outcome outcome = next(isWrite);
    if (!isWrite) {
      return http.sendAsync(request, type);
    }
    if (outcome == ModelAdmin.Outcome.LOST_REQUEST) {
      return failure(503);
    }
    parts.add(part);
    return write(
        part.resource() + "/" + (isNamespaced ? part.name() : ""),
        () -> {
          CompletableFuture<?> response = http.sendAsync(request, type);
          response.join();
          if (isNamespaced) {
            simulation.kubernetes.observe(object.group(1), object.group(2));
          }
          return outcome == ModelAdmin.Outcome.RESPONSE ? response : failure(504);
        });
  }

  private static String fieldManager(HttpRequest request) {
    Matcher manager =
        Pattern.compile("fieldManager=([^&]*)").matcher(String.valueOf(request.uri().getQuery()));
    return manager.find() ? manager.group(1) : "";
  }

  private CompletableFuture<?> log(String pod) {
    Optional<String> log = simulation.read(() -> simulation.kubernetes.log(pod));
    InvocationHandler response =
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "isSuccessful" -> true;
              case "headers" -> List.of();
              case "body" -> log.orElseThrow();
              default ->
                  throw new AssertionError("the model lacks HttpResponse." + method.getName());
            };
    return log.isEmpty()
        ? failure(404)
        : CompletableFuture.completedFuture(
            Proxy.newProxyInstance(
                HttpResponse.class.getClassLoader(),
                new Class<?>[] {HttpResponse.class},
                response));
  }

  private static CompletableFuture<?> failure(int status) {
    return CompletableFuture.failedFuture(
        new KubernetesClientException("the request has failed", status, null));
  }
}

package dev.slipway.kubernetes.internal.engine.testrun;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.target.TestRun;
import dev.slipway.kubernetes.internal.call.session.ApiServerContact;
import dev.slipway.kubernetes.internal.call.session.HostName;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The namespaces of one test run, one for each cluster. They are marked with the run and its
 * process, and get a heartbeat, so that a later run can find and remove those of crashed processes.
 */
public final class TestNamespaces {
  private static final Logger LOG = Loggers.of(TestNamespaces.class);
  private static final String RUN = "test.slipway.dev/run";
  private static final String REUSED = "reused";

  private final KubernetesClient client;
  private final TestRun run;
  private final AtomicInteger clusters = new AtomicInteger();

  /** The namespaces of the reused clusters that this run has requested. */
  private final Set<String> reused = ConcurrentHashMap.newKeySet();

  TestNamespaces(KubernetesClient client, TestRun run) {
    this.client = client;
    this.run = run;
  }

  /** Returns the specification with its own namespace, or with two if it has two. */
  ClusterSpec moved(ClusterSpec spec) {
    String namespace = "slipway-test-" + run.id() + "-" + clusters.incrementAndGet();
    boolean one = spec.namespaces().zookeeper().equals(spec.namespaces().kafka());
    return spec.movedTo(
        NamespacesSpec.of(one ? namespace : namespace + "-zookeeper", namespace),
        Map.of(RUN, run.id()),
        Map.of(
            NamespaceUse.HOST,
            HostName.ofProcesses(),
            NamespaceUse.PROCESS,
            Long.toString(ProcessHandle.current().pid()),
            NamespaceUse.RENEWED,
            "true"));
  }

  /**
   * Returns the specification with a namespace that depends on the specification, the user and this
   * machine, so that all test runs share the cluster. It has no labels or annotations of a single
   * run, since these would make every other run change the cluster.
   */
  ClusterSpec reused(ClusterSpec spec) {
    String owner = HostName.own() + " " + System.getProperty("user.name", "");
    String name = "slipway-reused-" + digest(owner + SpecJson.create().write(spec));
    boolean one = spec.namespaces().zookeeper().equals(spec.namespaces().kafka());
    return spec.movedTo(
        NamespacesSpec.of(one ? name : name + "-zookeeper", name), Map.of(RUN, REUSED), Map.of());
  }

  private static String digest(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return HexFormat.of().formatHex(digest, 0, 8);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("This JDK lacks SHA-256.", e);
    }
  }

  /**
   * Checks whether the specification is that of a test, whose cluster is alone in its namespace.
   */
  public static boolean isOfTest(ClusterSpec spec) {
    return spec.labels().containsKey(RUN);
  }

  /** Checks whether the specification was returned by {@link #reused}. */
  public static boolean isReused(ClusterSpec spec) {
    return REUSED.equals(spec.labels().get(RUN));
  }

  /** Stores the present time as the last use of the cluster's namespaces, now and from now on. */
  void markUsed(ClusterSpec spec) {
    List<String> names = List.of(spec.namespaces().kafka(), spec.namespaces().zookeeper());
    reused.addAll(names);
    renew(names::contains, REUSED);
  }

  /** Stores the present time as the last use of all namespaces of this run. */
  void heartbeat() {
    renew(name -> true, run.id());
    if (!reused.isEmpty()) {
      renew(reused::contains, REUSED);
    }
  }

  private void renew(Predicate<String> isUsed, String label) {
    // The clocks of the machines that share a Kubernetes cluster can differ.
    String now = ApiServerContact.serverTime(client).orElseGet(Instant::now).toString();
    Map<String, String> times = Map.of(NamespaceUse.USED, now, NamespaceUse.HEARTBEAT, now);
    String patch =
        client
            .getKubernetesSerialization()
            .asJson(Map.of("metadata", Map.of("annotations", times)));
    for (Namespace namespace : client.namespaces().withLabel(RUN, label).list().getItems()) {
      if (isUsed.test(name(namespace))) {
        unlessChanged(
            () -> client.resource(namespace).patch(PatchContext.of(PatchType.JSON_MERGE), patch));
      }
    }
  }

  /** Removes the namespaces that are {@linkplain NamespaceUse#ABANDONED abandoned}. */
  void sweep() {
    Optional<Instant> now = ApiServerContact.serverTime(client);
    for (Namespace namespace : client.namespaces().withLabel(RUN).list().getItems()) {
      if (namespace.getMetadata().getDeletionTimestamp() == null) {
        sweep(namespace, now);
      }
    }
  }

  private void sweep(Namespace namespace, Optional<Instant> now) {
    NamespaceUse use =
        NamespaceUse.of(
            namespace.getMetadata(),
            now,
            HostName.ofProcesses(),
            process -> ProcessHandle.of(process).isPresent());
    if (use == NamespaceUse.ABANDONED) {
      LOG.info("Removing namespace {}, which an earlier test run has abandoned", name(namespace));
      // Another run may have begun to reuse it since it was read.
      String version = namespace.getMetadata().getResourceVersion();
      unlessChanged(() -> client.resource(namespace).lockResourceVersion(version).delete());
    } else if (use == NamespaceUse.UNKNOWN) {
      LOG.warn(
          "Keeping namespace {}, since no heartbeat shows whether a test run uses it. If none does, run: kubectl delete namespace {}",
          name(namespace),
          name(namespace));
    }
  }

  /** Sends a request that is obsolete if its namespace was changed or deleted meanwhile. */
  private static void unlessChanged(Runnable request) {
    try {
      request.run();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT
          && e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
    }
  }

  /** Removes the namespaces of a cluster whose launch failed. */
  void remove(ClusterSpec moved) {
    Stream.of(moved.namespaces().kafka(), moved.namespaces().zookeeper())
        .distinct()
        .flatMap(name -> Stream.ofNullable(client.namespaces().withName(name).get()))
        .filter(namespace -> run.id().equals(namespace.getMetadata().getLabels().get(RUN)))
        .forEach(namespace -> client.resource(namespace).delete());
  }

  /** Removes the label of the test run, so that no later run removes the namespace. */
  public static void release(KubernetesClient client, String namespace) {
    Namespace there = client.namespaces().withName(namespace).get();
    if (there != null && there.getMetadata().getLabels().containsKey(RUN)) {
      client
          .namespaces()
          .withName(namespace)
          .edit(marked ->
              new NamespaceBuilder(marked)
                  .editMetadata()
                  .removeFromLabels(RUN)
                  .endMetadata()
                  .build());
    }
  }

  private static String name(Namespace namespace) {
    return namespace.getMetadata().getName();
  }
}

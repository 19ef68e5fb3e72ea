package dev.slipway.verify.existing;

import dev.slipway.admin.internal.request.KafkaErrors;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.Response;
import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.RequestRefusedException;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeClusterResult;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;

/**
 * Checks that each broker responds at its advertised address. It uses only Kafka's admin client, so
 * every mechanism of that client works.
 */
record AdvertisedAddressProbe(ExistingClients clients) {
  private static final String BOOTSTRAP = "bootstrap";
  private static final String ADDRESS = "advertised address";
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);

  /** The error of a broker that is asked for the settings of another one. */
  private static final Pattern OTHER_BROKER =
      Pattern.compile("Unexpected broker id, expected (\\d+)");

  VerificationReport run() {
    Deadline time = Deadline.exact(clients.limit());
    List<ProbeResult> results = new ArrayList<>();
    Set<String> notes = new ConcurrentSkipListSet<>();
    String servers = clients.setting(ExistingClients.BOOTSTRAP, "");
    try {
      Cluster cluster = withAdmin(clients, this::metadata);
      results.add(
          ProbeResult.passed(
              BOOTSTRAP,
              servers,
              time.elapsed(),
              Quantities.count(cluster.nodes().size(), "broker")));
      // Each check has a thread of its own, since it may wait until the time limit.
      cluster.nodes().stream()
          .sorted(Comparator.comparingInt(Node::id))
          .map(broker ->
              CompletableFuture.supplyAsync(
                  () -> check(broker, cluster, notes),
                  DaemonThreads.executor("slipway-verify-address")))
          .toList()
          .forEach(result -> results.add(result.join()));
    } catch (RequestRefusedException | BrokersUnavailableException e) {
      results.add(
          ProbeResult.failed(
              BOOTSTRAP,
              servers,
              time.elapsed(),
              KafkaErrors.seen(e),
              "the addresses of the brokers",
              KafkaErrors.isRefusal(e)
                  ? "the credentials or the certificate are not accepted"
                  : "no broker can be reached there, or its listener has another security protocol"));
    }
    return new VerificationReport(clients.name(), results, List.copyOf(notes), time.elapsed());
  }

  private ProbeResult check(Node broker, Cluster cluster, Set<String> notes) {
    Deadline time = Deadline.exact(clients.limit());
    String subject = "broker " + broker.id();
    String address = new Endpoint(broker.host(), broker.port()).toString();
    String expected = subject + " at " + address;
    try {
      return withAdmin(
          clients.at(address),
          kafka -> {
            if (!Objects.equals(
                metadata(kafka).clusterResource().clusterId(),
                cluster.clusterResource().clusterId())) {
              return ProbeResult.failed(
                  ADDRESS,
                  subject,
                  time.elapsed(),
                  "a broker of another cluster at " + address,
                  expected,
                  "the address belongs to another cluster");
            }
            return otherBroker(kafka, broker, notes)
                .map(other ->
                    ProbeResult.failed(
                        ADDRESS,
                        subject,
                        time.elapsed(),
                        "broker " + other + " at " + address,
                        expected,
                        "addresses were swapped or are shared, or a proxy balances connections across the brokers"))
                .orElseGet(() -> ProbeResult.passed(ADDRESS, subject, time.elapsed(), expected));
          });
    } catch (RequestRefusedException | BrokersUnavailableException e) {
      return ProbeResult.failed(
          ADDRESS,
          subject,
          time.elapsed(),
          "no response from " + address + ": " + KafkaErrors.seen(e),
          expected,
          "the broker is down, or its advertised.listeners has an address that can't be resolved or reached from here");
    }
  }

  /**
   * Returns the id of the broker that responds in place of this one. Only a broker itself returns
   * its settings.
   */
  private Optional<String> otherBroker(KafkaRequests kafka, Node broker, Set<String> notes) {
    Response<?> response =
        kafka.response(
            kafka
                .admin()
                .describeConfigs(
                    List.of(new ConfigResource(ConfigResource.Type.BROKER, broker.idString())))
                .all());
    Matcher other = OTHER_BROKER.matcher(response.error().map(KafkaErrors::seen).orElse(""));
    if (other.find()) {
      return Optional.of(other.group(1));
    }
    if (response.unless(AuthorizationException.class).isEmpty()) {
      notes.add(
          "Slipway has not checked which broker responds at each address, since the user lacks DESCRIBE_CONFIGS for the cluster");
    }
    return Optional.empty();
  }

  /**
   * Returns the metadata of the server at the bootstrap address. Each request of the client goes to
   * an advertised address, which may not respond, and it has no public access to its metadata.
   */
  private Cluster metadata(KafkaRequests kafka) {
    DescribeClusterResult described =
        kafka
            .admin()
            .describeCluster(
                new DescribeClusterOptions()
                    .timeoutMs(Deadline.toMillis(clients.limit().dividedBy(2))));
    try {
      Object metadata = field(kafka.admin(), "metadataManager");
      Optional<Cluster> known =
          Deadline.exact(clients.limit())
              .poll(
                  CHECK_INTERVAL,
                  () ->
                      field(metadata, "cluster") instanceof Cluster cluster
                              && !cluster.isBootstrapConfigured()
                              && !cluster.nodes().isEmpty()
                          ? Optional.of(cluster)
                          : Optional.<Cluster>empty(),
                  cluster -> cluster.isPresent() || described.nodes().isDone());
      if (known.isPresent()) {
        return known.get();
      }
    } catch (ReflectiveOperationException | InaccessibleObjectException otherClient) {
      // The response has the same addresses, if one of them can be reached.
    }
    return new Cluster(
        kafka.await(described.clusterId()),
        kafka.await(described.nodes()),
        List.of(),
        Set.of(),
        Set.of());
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }

  private static <T> T withAdmin(ExistingClients clients, Function<KafkaRequests, T> request) {
    try (KafkaRequests kafka = clients.admin()) {
      return request.apply(kafka);
    } catch (NotReadyException e) {
      throw KafkaErrors.failure(
          "no client can be created",
          Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
              .reduce((first, next) -> next)
              .orElse(e));
    }
  }
}

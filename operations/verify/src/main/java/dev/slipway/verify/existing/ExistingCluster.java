package dev.slipway.verify.existing;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.Deployment;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A running Kafka cluster, 2.8 or later, of which only the settings of a client are known. No
 * method changes it. Objects are immutable.
 */
public final class ExistingCluster {
  private final Map<String, Object> settings;
  private final String name;
  private final Duration limit;

  private ExistingCluster(Map<String, Object> settings, String name, Duration limit) {
    this.settings = settings;
    this.name = name;
    this.limit = limit;
  }

  /**
   * Refers to the cluster that a Kafka client reaches with these settings.
   *
   * <p>Every SASL mechanism of {@code kafka-clients} works.
   *
   * @param clientSettings {@code bootstrap.servers}, and the settings for TLS and SASL
   * @throws IllegalArgumentException if {@code bootstrap.servers} is missing
   */
  public static ExistingCluster of(Map<?, ?> clientSettings) {
    Map<String, Object> settings = new TreeMap<>();
    clientSettings.forEach((key, value) -> settings.put(key.toString(), value));
    if (!settings.containsKey(ExistingClients.BOOTSTRAP)) {
      throw new IllegalArgumentException(
          "the client settings have only the keys "
              + settings.keySet()
              + " (expected: also "
              + ExistingClients.BOOTSTRAP
              + ")");
    }
    return new ExistingCluster(settings, ClusterSpec.DEFAULT_NAME, Duration.ofMinutes(1));
  }

  /**
   * Sets the name of the cluster in specifications and reports. If unspecified, {@value
   * ClusterSpec#DEFAULT_NAME}.
   *
   * @throws IllegalArgumentException if it is no DNS label of at most 30 characters
   */
  @CheckReturnValue
  public ExistingCluster named(String clusterName) {
    if (!clusterName.matches("[a-z]([-a-z0-9]{0,28}[a-z0-9])?")) {
      throw new IllegalArgumentException(
          "cluster name: "
              + PrintableText.of(clusterName)
              + " (expected: at most 30 lower-case letters, digits and hyphens, beginning with a letter)");
    }
    return new ExistingCluster(settings, clusterName, limit);
  }

  /**
   * Sets the time limit for each response of the cluster. If unspecified, one minute.
   *
   * @throws IllegalArgumentException if it is not positive
   */
  @CheckReturnValue
  public ExistingCluster within(Duration responseLimit) {
    return new ExistingCluster(settings, name, Deadline.requirePositive("limit", responseLimit));
  }

  /**
   * Reads the nodes, settings, topics, ACLs, quotas and names of users. It needs the permissions
   * {@code DESCRIBE} and {@code DESCRIBE_CONFIGS} for the cluster and its topics. What it may not
   * read is among the {@linkplain ClusterDescription#omissions() omissions}.
   *
   * <p>A topic without {@code DESCRIBE} is invisible, and is among the omissions only if an ACL
   * names it.
   *
   * @throws NotReadyException if the cluster doesn't respond, or refuses the credentials
   */
  @CheckReturnValue
  public ClusterDescription read() {
    try (KafkaRequests kafka = clients().admin()) {
      return new ClusterReader(kafka, clients()).read();
    }
  }

  /**
   * Reads the cluster, and returns a line for each difference to a specification that {@link
   * #read()} has returned before; empty if there is none. The first lines name the parts that can't
   * be read.
   *
   * @throws NotReadyException if the cluster doesn't respond, or refuses the credentials
   */
  @CheckReturnValue
  public List<String> differencesFrom(ClusterSpec stored) {
    ClusterDescription now = read();
    return Stream.concat(
            now.failures().stream(), SpecDifferences.between(stored, now.spec()).stream())
        .toList();
  }

  /**
   * Returns the differences to a {@linkplain ClusterDescription#writeTo stored} specification, like
   * {@link #differencesFrom(ClusterSpec)}.
   *
   * @throws UncheckedIOException if the file can't be read
   */
  @CheckReturnValue
  public List<String> differencesFrom(Path file) {
    return differencesFrom(SpecJson.create().read(file));
  }

  /**
   * Checks that each broker responds at the address that it advertises to this client. The report
   * names the brokers whose address can't be reached from here, or leads to another broker. An
   * address that doesn't respond takes half of the time limit.
   */
  @CheckReturnValue
  public VerificationReport verify() {
    return new AdvertisedAddressProbe(clients()).run();
  }

  /**
   * Copies the last records of topics into a twin, with their partitions, timestamps and headers.
   * Only committed records are read, and no consumer group is used.
   *
   * <p>Since timestamps are kept, a topic that limits their age refuses old records.
   *
   * @param maxRecords the largest number of records of each topic
   * @return the number of copied records
   * @throws IllegalArgumentException if the number is not positive, or a cluster lacks a topic or a
   *     partition; nothing is copied then
   * @throws NotReadyException if a cluster doesn't respond, or refuses a request
   */
  public long copyRecords(Deployment twin, int maxRecords, String... topics) {
    if (maxRecords < 1) {
      throw new IllegalArgumentException("number of records: " + maxRecords + " (expected: >= 1)");
    }
    return new RecordCopier(
            clients(),
            new ExistingClients(twin.clientSettings(), twin.plan().name(), limit),
            maxRecords)
        .copy(List.of(topics));
  }

  private ExistingClients clients() {
    return new ExistingClients(settings, name, limit);
  }

  /** Returns the name and the bootstrap servers, without credentials. */
  @Override
  public String toString() {
    return "ExistingCluster{" + name + " at " + settings.get(ExistingClients.BOOTSTRAP) + "}";
  }
}

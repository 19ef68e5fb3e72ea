package dev.slipway.verify.existing;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.configuration.ConfigurationProperty;
import dev.slipway.core.internal.configuration.RunSettings;
import dev.slipway.core.internal.version.KafkaJars;
import dev.slipway.core.internal.version.ServerArtifacts;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.Target;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A small cluster for tests with the topics, portable settings, users, permissions and quotas of
 * another one. It has no records, and its own passwords and certificates. Objects are immutable.
 *
 * <p>{@link #omissions()} lists how it differs from its original, and {@code docs/twins.md} has the
 * rules.
 */
public final class Twin {
  private static final int BROKERS = 3;

  private final ClusterSpec original;
  private final ClusterSpec spec;
  private final List<String> omissions;

  private Twin(ClusterSpec original, int maxBrokers) {
    TwinPlanner planner = new TwinPlanner(original, maxBrokers, version(original));
    this.original = original;
    this.spec = planner.spec();
    this.omissions =
        Stream.concat(
                original.origin().stream().flatMap(origin -> origin.omissions().stream()),
                planner.omissions().stream())
            .distinct()
            .toList();
  }

  /**
   * Returns the twin of a specification, such as that of {@link ExistingCluster#read()} or of any
   * deployment.
   */
  public static Twin of(ClusterSpec original) {
    return new Twin(original, BROKERS);
  }

  /**
   * Returns the twin of a specification in a file of JSON or YAML.
   *
   * @throws UncheckedIOException if the file can't be read
   * @throws IllegalArgumentException if the file is larger than 32 MiB
   */
  public static Twin of(Path file) {
    return of(SpecJson.create().read(file));
  }

  /**
   * Sets the largest number of brokers. The twin never has more than the original. If unspecified,
   * 3.
   *
   * @throws IllegalArgumentException if the number is less than 1
   */
  @CheckReturnValue
  public Twin brokersUpTo(int maxBrokers) {
    if (maxBrokers < 1) {
      throw new IllegalArgumentException("brokers: " + maxBrokers + " (expected: >= 1)");
    }
    return new Twin(original, maxBrokers);
  }

  /** Returns the specification of the twin. */
  public ClusterSpec spec() {
    return spec;
  }

  /**
   * Returns what the twin lacks of the original, or has in a reduced form. The stored omissions of
   * the original come first, and each group begins with the worst impact. Each start logs those
   * that change what a client sees.
   */
  public List<String> omissions() {
    return omissions;
  }

  /**
   * Starts the twin, and returns when it serves.
   *
   * @param <D> the type of deployment that the target returns
   */
  public <D extends Deployment> D deployTo(Target<D> target) {
    return target.deploy(spec);
  }

  /**
   * Returns the version of the server artifact on the class path that has the original's major
   * version, or else of any.
   */
  private static String version(ClusterSpec original) {
    String ofRun = RunSettings.ofProcess().value(ConfigurationProperty.KAFKA_VERSION);
    if (!ofRun.isEmpty()) {
      return ofRun;
    }
    List<String> versions = new ArrayList<>();
    try {
      for (URL descriptor :
          ServerArtifacts.DESCRIPTORS.stream()
              .flatMap(Twin.class.getClassLoader()::resources)
              .toList()) {
        try (InputStream file = descriptor.openStream()) {
          Properties properties = new Properties();
          properties.load(file);
          versions.add(properties.getProperty("kafka.version", KafkaSpec.DEFAULT_VERSION));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the server artifacts on the class path can't be read", e);
    }
    Optional<BrokerProtocol> minor = BrokerProtocol.of(original.kafka().version());
    Optional<String> same =
        Stream.concat(inFolder().stream(), versions.stream())
            .filter(version -> BrokerProtocol.of(version).equals(minor))
            .max(
                Comparator.<String, Boolean>comparing(original.kafka().version()::equals)
                    .thenComparing(version -> Version.of(version).orElseThrow()));
    if (same.isPresent()) {
      return same.get();
    }
    boolean isSinceFour = Version.isSinceFour(original.kafka().version());
    return versions.stream()
        .max(
            Comparator.<String, Boolean>comparing(
                    version -> Version.isSinceFour(version) == isSinceFour)
                .thenComparing(Comparator.naturalOrder()))
        .orElse(KafkaSpec.DEFAULT_VERSION);
  }

  /** Returns the name, and a line for each omission. */
  @Override
  public String toString() {
    return "Twin of "
        + original.name()
        + omissions.stream().map(omission -> "\n  - " + omission).collect(Collectors.joining());
  }

  /** Returns the versions of Kafka in the folder of the setting {@code slipway.servers}. */
  private static List<String> inFolder() {
    String folder = RunSettings.ofProcess().value(ConfigurationProperty.SERVERS);
    if (folder.isEmpty()) {
      return List.of();
    }
    try {
      return KafkaJars.search(Path.of(folder)).stream()
          .flatMap(jars -> jars.versions().keySet().stream())
          .toList();
    } catch (IOException reportedByTheTarget) {
      return List.of();
    }
  }
}

package dev.slipway.verify.existing;

import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.problem.Omission;
import dev.slipway.verify.internal.source.JavaSource;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A running cluster as a client can read it. It contains no password and no key. */
public final class ClusterDescription {
  private final ClusterSpec spec;

  /** Returns the specification in which these principals have these names. */
  private final Function<Map<String, String>, ClusterSpec> withNames;

  private final List<Broker> brokers;
  private final Map<String, Integer> features;
  private final List<String> failures;
  private final List<Omission> omissions;

  ClusterDescription(
      ClusterSpec spec,
      Function<Map<String, String>, ClusterSpec> withNames,
      List<Broker> brokers,
      Map<String, Integer> features,
      List<String> failures,
      List<Omission> omissions) {
    this.spec = spec;
    this.withNames = withNames;
    this.brokers = List.copyOf(brokers);
    this.features = Collections.unmodifiableMap(new TreeMap<>(features));
    this.failures = List.copyOf(failures);
    this.omissions = List.copyOf(omissions);
  }

  /**
   * A registered broker.
   *
   * @param id its id
   * @param address the address that it advertises to this client
   * @param rack its {@code broker.rack}; empty if it has none
   */
  public record Broker(int id, Endpoint address, Optional<String> rack) {}

  /**
   * Returns the cluster as a specification: its version, broker settings, topics, users, ACLs and
   * quotas. Equal clusters give equal specifications. {@link #omissions()} lists what is left out,
   * and {@code docs/twins.md} has the rules.
   */
  public ClusterSpec spec() {
    return spec;
  }

  /** Returns the brokers in the order of their ids. */
  public List<Broker> brokers() {
    return brokers;
  }

  /** Returns the levels of the finalized features, such as {@code metadata.version}. */
  public Map<String, Integer> features() {
    return features;
  }

  /** Returns the texts of {@link #rankedOmissions()}. */
  public List<String> omissions() {
    return omissions.stream().map(Omission::text).toList();
  }

  /**
   * Returns what could not be read, or what the specification lacks or has in another form. The
   * worst impact comes first.
   */
  public List<Omission> rankedOmissions() {
    return omissions;
  }

  /** Returns those omissions that are failed requests. */
  List<String> failures() {
    return failures;
  }

  /**
   * Writes the specification as JSON, which {@link Twin#of(Path)} reads. An existing file is
   * replaced, but its users keep their names.
   *
   * <p>Only new users can get a suffix then. {@link #spec()} and {@link #toJava} don't use the
   * file, so their names can differ.
   *
   * @throws UncheckedIOException if the file can't be written
   */
  public void writeTo(Path file) {
    SpecFile.write(withNames.apply(storedNames(file)), file);
  }

  private static Map<String, String> storedNames(Path file) {
    try {
      ClusterSpec stored = SpecJson.create().read(file);
      // The file of an earlier version lacks the principals.
      return stored.origin().isPresent() ? UserNames.in(stored) : Map.of();
    } catch (UncheckedIOException | MalformedSpecException none) {
      return Map.of();
    }
  }

  /**
   * Returns the source of a Java class whose method {@code spec()} builds the specification.
   *
   * @param className the name of the class, with its package
   * @throws IllegalArgumentException if that is no valid name
   */
  public String toJava(String className) {
    return new JavaSource(spec, exposure -> UserListener.SOURCE).of(className);
  }

  /** Returns a summary, and a line for each omission. */
  @Override
  public String toString() {
    return "%s: %s, %s, %s"
            .formatted(
                spec.name(),
                Quantities.count(brokers.size(), "broker"),
                Quantities.count(spec.kafka().topics().size(), "topic"),
                Quantities.count(
                    spec.security().map(security -> security.users().size()).orElse(0), "user"))
        + omissions.stream().map(omission -> "\n  - " + omission).collect(Collectors.joining());
  }
}

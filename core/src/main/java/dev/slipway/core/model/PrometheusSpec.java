package dev.slipway.core.model;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.immutables.value.Value;

/**
 * The specification of a Prometheus server that collects the metrics of one cluster and raises
 * alerts. Its configuration lists each node by name, so it needs no access to the Kubernetes API.
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutablePrometheusSpec.class)
public abstract class PrometheusSpec {
  /** The default version, a release with long-term support until July 2027. */
  public static final String DEFAULT_VERSION = "3.13.7";

  /** The default time for which metrics are kept. */
  public static final Duration DEFAULT_RETENTION = Duration.ofDays(15);

  /** The default interval between two collections of metrics. */
  public static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(15);

  /** The default time for which a condition must last before an alert is raised. */
  public static final Duration DEFAULT_PATIENCE = Duration.ofMinutes(5);

  private static final Pattern VERSION_TAG = Pattern.compile("[^@]*:v?(\\d+\\.\\d+\\.\\d+)(@.*)?");

  PrometheusSpec() {}

  /**
   * The version of Prometheus. If unspecified, that in the tag of the image, or else {@value
   * #DEFAULT_VERSION}.
   */
  @Value.Default
  @Format(TextFormat.RELEASE) public String version() {
    // The version is a label of the pod. A new default must not restart a pod with its own image.
    return image()
        .map(VERSION_TAG::matcher)
        .filter(Matcher::matches)
        .map(tag -> tag.group(1))
        .orElse(DEFAULT_VERSION);
  }

  /** The container image. If unspecified, {@code prom/prometheus:v<version>}. */
  @Format(TextFormat.IMAGE) public abstract Optional<String> image();

  /** The storage for metrics. If unspecified, {@link StorageSpec#ephemeral()}. */
  @Value.Default
  public StorageSpec storage() {
    return StorageSpec.ephemeral();
  }

  /** The time for which metrics are kept. If unspecified, 15 days. */
  @Value.Default
  public Duration retention() {
    return DEFAULT_RETENTION;
  }

  /**
   * The interval at which metrics are collected and alerts are evaluated, at most 2 minutes. If
   * unspecified, 15 seconds.
   */
  @Value.Default
  public Duration interval() {
    return DEFAULT_INTERVAL;
  }

  /**
   * The time for which a condition must last before an alert is raised. It should be long enough
   * for restarts and rebalances of consumer groups, which are no reason for an alert. If
   * unspecified, 5 minutes.
   */
  @Value.Default
  public Duration patience() {
    return DEFAULT_PATIENCE;
  }

  /**
   * Returns the time for which a condition must hold before its alert fires. This is an alias of
   * {@link #patience()}, which is the name in JSON and YAML.
   */
  public final Duration alertAfter() {
    return patience();
  }

  /**
   * The addresses of the Alertmanagers that receive alerts, each as {@code host:port}. If
   * unspecified, none: alerts are then visible only in Prometheus.
   */
  @Format(TextFormat.HOST_AND_PORT) public abstract List<String> alertmanagers();

  /**
   * The memory and processors of Prometheus. A plan rejects a heap size, since Prometheus doesn't
   * run in a JVM.
   */
  @Value.Default
  public ResourcesSpec resources() {
    return ResourcesSpec.unspecified();
  }

  /**
   * The exposure by which clients outside the Kubernetes cluster reach Prometheus. If unspecified,
   * it can't be reached from outside.
   */
  public abstract Optional<ExposureSpec> exposure();

  /**
   * The service accounts of clients inside the mesh that may query Prometheus, such as Grafana.
   * Without a mesh, every pod in the cluster can query it. If unspecified, none.
   */
  public abstract List<ServiceAccount> readers();

  @Value.Check
  PrometheusSpec check() {
    Require.text("version of Prometheus", version());
    Require.atLeastSecond("prometheus.retention", retention());
    Require.atLeastSecond("prometheus.interval", interval());
    Require.atLeastSecond("prometheus.alertAfter", alertAfter());
    return Normalizer.normalize(this, ImmutablePrometheusSpec.builder());
  }

  /** Returns a new builder of a Prometheus server. */
  public static Builder builder() {
    return ImmutablePrometheusSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Elements of lists are added.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("PrometheusSpec")
        .value("version", version())
        .optional("image", image())
        .value("storage", storage())
        .unless(DEFAULT_RETENTION, "retention", retention())
        .unless(DEFAULT_INTERVAL, "interval", interval())
        .unless(DEFAULT_PATIENCE, "alertAfter", alertAfter())
        .list("alertmanagers", alertmanagers())
        .unless(ResourcesSpec.unspecified(), "resources", resources())
        .optional("exposure", exposure())
        .list("readers", readers())
        .toString();
  }

  /** Builds {@link PrometheusSpec}. */
  public interface Builder {
    /** Sets {@link PrometheusSpec#version()}. */
    Builder version(String version);

    /** Sets {@link PrometheusSpec#image()}. */
    Builder image(String image);

    /** Sets {@link PrometheusSpec#storage()}. */
    Builder storage(StorageSpec storage);

    /**
     * Sets {@link PrometheusSpec#storage()} to a volume with the given size, such as {@code 20Gi}.
     */
    default Builder storage(String size) {
      return storage(StorageSpec.persistent(size));
    }

    /** Sets {@link PrometheusSpec#retention()}. */
    Builder retention(Duration retention);

    /** Sets {@link PrometheusSpec#interval()}. */
    Builder interval(Duration interval);

    /** Sets {@link PrometheusSpec#patience()}, like {@link #alertAfter}. */
    Builder patience(Duration patience);

    /** Sets the time for which a condition must hold before its alert fires. */
    default Builder alertAfter(Duration time) {
      return patience(time);
    }

    /** Adds an element to {@link PrometheusSpec#alertmanagers()}. */
    Builder alertmanager(String address);

    /** Sets {@link PrometheusSpec#resources()}. */
    Builder resources(ResourcesSpec resources);

    /** Sets {@link PrometheusSpec#resources()}. */
    default Builder resources(Consumer<? super ResourcesSpec.Builder> described) {
      ResourcesSpec.Builder resources = ResourcesSpec.builder();
      described.accept(resources);
      return resources(resources.build());
    }

    /** Sets {@link PrometheusSpec#exposure()}. */
    Builder exposure(ExposureSpec exposure);

    /** Sets {@link PrometheusSpec#exposure()}. This is an alias of {@link #exposure}. */
    default Builder expose(ExposureSpec exposure) {
      return exposure(exposure);
    }

    /** Adds an element to {@link PrometheusSpec#readers()}. */
    Builder reader(ServiceAccount reader);

    /** Adds an element to {@link PrometheusSpec#readers()}. */
    default Builder readBy(String serviceAccount, String namespace) {
      return reader(new ServiceAccount(serviceAccount, namespace));
    }

    /** Builds the value. */
    @CheckReturnValue
    PrometheusSpec build();
  }
}

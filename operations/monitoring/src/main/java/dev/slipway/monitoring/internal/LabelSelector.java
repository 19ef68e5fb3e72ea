package dev.slipway.monitoring.internal;

/**
 * Selects the metrics of one cluster. A Prometheus server can have those of several clusters, even
 * with the same name in different namespaces.
 *
 * @param matchers the label matchers in PromQL syntax
 */
record LabelSelector(String matchers) {
  /** The label with the name of the cluster. */
  static final String CLUSTER = "cluster";

  /** The label with the namespace of the pod, which the Prometheus operator sets automatically. */
  static final String NAMESPACE = "namespace";

  /** The label with the name of the pod. */
  static final String POD = "pod";

  /** Selects the metrics of pods in one namespace. */
  static LabelSelector exact(String cluster, String namespace) {
    return new LabelSelector(
        CLUSTER + "=\"" + cluster + "\"," + NAMESPACE + "=\"" + namespace + "\"");
  }

  /**
   * Selects also series without the label {@value #NAMESPACE}: stored series can lack it, and not
   * every scrape configuration sets it.
   */
  static LabelSelector lenient(String cluster, String namespace) {
    return new LabelSelector(
        CLUSTER + "=\"" + cluster + "\"," + NAMESPACE + "=~\"" + namespace + "|\"");
  }

  String of(KafkaMetric metric) {
    return of(metric.metric());
  }

  String of(String metric) {
    return metric + "{" + matchers + "}";
  }

  /** Selects the series of a metric that also match other labels. */
  String of(KafkaMetric metric, String others) {
    return of(metric.metric(), others);
  }

  /** Selects the series of a metric that also match other labels. */
  String of(String metric, String others) {
    return metric + "{" + matchers + "," + others + "}";
  }

  /** Selects the metric {@code up} of all targets of a job. */
  String up(String job) {
    return of("up", "job=\"" + job + "\"");
  }
}

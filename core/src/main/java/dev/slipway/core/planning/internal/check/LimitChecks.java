package dev.slipway.core.planning.internal.check;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.ProblemCode;

/**
 * Checks the numbers of brokers, topics, partitions and users. It needs no plan, and little time.
 */
public final class LimitChecks {
  private static final int MAX_TOPICS = 25_000;
  private static final int MAX_PARTITIONS = 250_000;
  private static final int MAX_USERS = 10_000;
  private static final String SEVERAL = "deploy several clusters";

  private LimitChecks() {}

  /**
   * Refuses a specification that is too large to be planned.
   *
   * @throws InvalidPlanException if it is
   */
  public static void require(ClusterSpec spec, String target) {
    ProblemList problems = new ProblemList();
    run(spec, problems);
    problems.throwIfErrors(spec.name(), target);
  }

  static void run(ClusterSpec spec, ProblemList problems) {
    KafkaSpec kafka = spec.kafka();
    if (kafka.brokers() > KafkaSpec.MOST_BROKERS) {
      problems.error(
          ProblemCode.BROKERS_TOO_MANY,
          "kafka.brokers",
          kafka.brokers(),
          "<= " + KafkaSpec.MOST_BROKERS + ", one on each node of the largest Kubernetes cluster",
          SEVERAL);
    }
    checkMax(MAX_TOPICS, kafka.topics().size(), "kafka.topics", "topics", problems);
    checkMax(
        MAX_PARTITIONS,
        kafka.topics().stream().mapToLong(TopicSpec::partitions).sum(),
        "kafka.topics",
        "partitions",
        problems);
    spec.security()
        .ifPresent(security ->
            checkMax(MAX_USERS, security.users().size(), "security.users", "users", problems));
  }

  private static void checkMax(
      int max, long count, String place, String what, ProblemList problems) {
    if (count > max) {
      problems.error(
          ProblemCode.ABOVE_LIMIT,
          place,
          count + " " + what,
          "at most " + max,
          "correct the numbers, or " + SEVERAL);
    }
  }
}

package dev.slipway.core.internal.system;

import java.util.List;
import java.util.Map;

/** Recognizes the jobs of CI systems by their environment variables. */
public final class ContinuousIntegration {
  /** Azure Pipelines and TeamCity set their own variables, nearly all others set {@code CI}. */
  private static final List<String> FLAGS = List.of("CI", "TF_BUILD", "TEAMCITY_VERSION");

  /**
   * The ids of a job in GitHub Actions, GitLab, Jenkins, Azure Pipelines, TeamCity and Buildkite.
   */
  private static final List<String> JOB_IDS =
      List.of(
          "GITHUB_RUN_ID",
          "CI_JOB_ID",
          "BUILD_TAG",
          "SYSTEM_JOBID",
          "BUILD_NUMBER",
          "BUILDKITE_JOB_ID");

  private ContinuousIntegration() {}

  public static boolean isJob(Map<String, String> environment) {
    for (String variable : FLAGS) {
      String value = environment.getOrDefault(variable, "").strip();
      if (!value.isEmpty() && !value.equalsIgnoreCase("false")) {
        return true;
      }
    }
    return false;
  }

  /** Returns the values that distinguish this job from others, as far as the system has any. */
  public static List<String> jobIds(Map<String, String> environment) {
    return JOB_IDS.stream().map(variable -> environment.getOrDefault(variable, "")).toList();
  }
}

package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.advice.Options;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.model.PatchOperation;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.List;
import java.util.Map;

/** Checks for masked secrets, which would be deployed as if they were the real values. */
public final class MaskedSecretChecks {
  private final ProblemList problems;

  private MaskedSecretChecks(ProblemList problems) {
    this.problems = problems;
  }

  static void run(PlanningContext inputs, ProblemList problems) {
    MaskedSecretChecks checks = new MaskedSecretChecks(problems);
    inputs
        .zookeeper()
        .ifPresent(zookeeper -> {
          checks.checkSettings("zookeeper", zookeeper.settings());
          checks.checkPod("zookeeper", zookeeper.pod());
        });
    inputs
        .kraft()
        .ifPresent(kraft -> {
          checks.checkSettings("kraft", kraft.settings());
          checks.checkPod("kraft", kraft.pod());
        });
    checks.checkSettings("kafka", inputs.spec().kafka().settings());
    checks.checkPod("kafka", inputs.spec().kafka().pod());
    inputs
        .sasl()
        .map(SaslSpec::passwords)
        .orElse(Map.of())
        .forEach((user, password) ->
            checks.check(
                "kafka.sasl.passwords[" + user + "]",
                password,
                Option.PASSWORD.with(user, Options.ANY)));
    inputs
        .spec()
        .kafka()
        .topics()
        .forEach(
            topic -> checks.checkSettings("kafka.topics[" + topic.name() + "]", topic.settings()));
    for (int i = 0; i < inputs.spec().patches().size(); i++) {
      List<PatchOperation> operations = inputs.spec().patches().get(i).operations();
      for (int j = 0; j < operations.size(); j++) {
        checks.check(
            "patches[%d].operations[%d]".formatted(i, j),
            String.valueOf(operations.get(j).value().orElse("")),
            Option.PATCH);
      }
    }
  }

  private void checkSettings(String of, Map<String, String> settings) {
    settings.forEach((key, value) -> {
      if (Secrets.isSecret(key)) {
        check(of + ".settings[" + key + "]", value, Option.SETTING.with(key, Options.ANY));
      }
    });
  }

  private void checkPod(String of, PodSpec pod) {
    // Earlier versions stored no annotation whose name indicates a secret.
    pod.claimAnnotations()
        .forEach((key, value) ->
            check(
                of + ".pod.claimAnnotations[" + key + "]",
                value,
                Option.CLAIM_ANNOTATION.with(key, Options.ANY)));
    pod.environment()
        .forEach((name, value) ->
            check(
                of + ".pod.environment[" + name + "]",
                value,
                Option.ENVIRONMENT.with(name, Options.ANY)));
  }

  private void check(String place, String value, Options option) {
    if (Secrets.isMasked(value)) {
      problems.error(
          ProblemCode.VALUE_MASKED,
          place,
          value,
          "The value is only the placeholder of a secret. The specification was read"
              + " from a source that masks secrets.",
          "set the real value with "
              + option
              + "; for a deployed cluster, "
              + Operation.SHOW_SECRETS
              + " has it");
    }
  }
}

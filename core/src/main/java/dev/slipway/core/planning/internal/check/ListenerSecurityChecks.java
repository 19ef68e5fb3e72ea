package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Checks for TLS and SASL settings, which have no effect if all listeners are {@code PLAINTEXT}.
 */
final class ListenerSecurityChecks {
  private static final Pattern TLS_OR_SASL =
      Pattern.compile("(listener\\.name\\.[^.]+\\.)?(([^.]+\\.)?sasl|ssl)\\..*");

  private ListenerSecurityChecks() {}

  static void run(PlanningContext inputs, ProblemList problems) {
    if (inputs.security().isPresent() || inputs.sasl().isPresent() || inputs.hasSaslInSettings()) {
      return;
    }
    String fix = "remove the setting; for TLS or SASL, use " + Option.SECURED;
    check("kafka.settings", inputs.spec().kafka().settings(), inputs, fix, problems);
    inputs
        .kraft()
        .map(KraftSpec::settings)
        .ifPresent(settings -> check("kraft.settings", settings, inputs, fix, problems));
  }

  private static void check(
      String place,
      Map<String, String> settings,
      PlanningContext inputs,
      String fix,
      ProblemList problems) {
    new TreeMap<>(settings)
        .forEach((key, value) -> {
          if (TLS_OR_SASL.matcher(key).matches()) {
            problems.warning(
                ProblemCode.SETTING_WITHOUT_EFFECT,
                place + "[" + key + "]",
                SettingChecks.valueForWarning(inputs.ofBrokers().nearest(key), value),
                "The setting has no effect, since all listeners are PLAINTEXT.",
                fix);
          }
        });
  }
}

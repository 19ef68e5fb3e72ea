package dev.slipway.kubernetes.internal.change.risk;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the risks of changed values. A rule considers the direction of a change, and keeps its risk
 * if a value is unknown.
 */
public final class RiskRules {
  private RiskRules() {}

  /** Returns the risks of a change of which nothing else is known. */
  public static Map<RiskCode, List<Delta>> of(List<Delta> deltas) {
    return of(deltas, RiskContext.UNKNOWN);
  }

  /** Returns the risks of a change, each with the deltas that cause it. */
  public static Map<RiskCode, List<Delta>> of(List<Delta> deltas, RiskContext context) {
    AclRules acls = new AclRules(deltas, context);
    OptionRules options = new OptionRules(deltas, context);
    Map<RiskCode, List<Delta>> risks = new LinkedHashMap<>();
    for (Delta delta : deltas) {
      List<RiskCode> codes;
      if (delta.subject() instanceof Subject.Acl entry) {
        codes = acls.of(entry.acl(), delta.after().isPresent());
      } else if (delta.subject() instanceof Subject.Password) {
        codes = delta.before().isPresent() ? List.of(RiskCode.OTHER_CREDENTIALS) : List.of();
      } else if (delta.subject() instanceof Subject.Options) {
        codes = options.of(delta);
      } else {
        codes = SettingRules.of(delta, context);
      }
      codes.forEach(code -> risks.computeIfAbsent(code, first -> new ArrayList<>()).add(delta));
    }
    return risks;
  }
}

package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.planning.internal.address.ListenerPlanner;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.quorum.Quorum;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.List;

/** Runs all checks of a specification. */
public final class Checks {
  private Checks() {}

  public static void run(
      PlanningContext inputs,
      Quorum quorum,
      List<ListenerPlan> listeners,
      List<BrokerPlan> brokers,
      ProblemList problems) {
    List<SpecText> texts = SpecText.of("", inputs.spec());
    TextChecks.run(inputs, texts, problems);
    NameChecks.run(inputs, problems);
    LayoutChecks.run(inputs, listeners, problems);
    PodMetadataChecks.run(inputs, problems);
    SizeChecks.run(inputs, problems);
    LimitChecks.run(inputs.spec(), problems);
    AmountChecks.run(inputs, problems);
    PodOptionChecks.run(inputs, problems);
    RackChecks.run(inputs, problems);
    DurabilityChecks.run(inputs, problems);
    quorum.check(problems);
    MetadataModeChecks.run(inputs, problems);
    UpgradeChecks.run(inputs, brokers, problems);
    VersionChecks.run(inputs, problems);
    ImageChecks.run(inputs, texts, problems);
    SettingChecks.run(inputs, quorum, brokers, problems);
    MaskedSecretChecks.run(inputs, problems);
    SecuritySettingChecks.run(inputs, problems);
    ListenerSecurityChecks.run(inputs, problems);
    SecurityChecks.run(inputs, listeners, problems);
    IdentityChecks.run(inputs, listeners, problems);
    UserChecks.run(inputs, listeners, problems);
    SecretNameChecks.run(inputs, brokers, problems);
    SaslChecks.run(inputs, problems);
    CipherSuiteChecks.run(inputs, listeners, problems);
    ReplicationChecks.run(inputs, brokers, problems);
    TopicChecks.run(inputs, problems);
    // The temporary listener of a migration comes last, and isn't part of the specification.
    List<ListenerPlan> specified =
        listeners.subList(0, ListenerPlanner.FIRST_EXTERNAL + inputs.spec().listeners().size());
    PortChecks.run(inputs, specified, brokers, problems);
    AdvertisedChecks.run(inputs, specified, brokers, problems);
    NodeAddressingChecks.run(inputs, problems);
    AccessChecks.run(inputs, listeners, problems);
    MeshChecks.run(inputs, listeners, problems);
    MonitoringChecks.run(inputs, problems);
    ExposedPortChecks.run(inputs, problems);
    NetworkPolicyChecks.run(inputs, listeners, problems);
    FeatureChecks.run(inputs, problems);
    for (String omission : inputs.spec().origin().map(OriginSpec::omissions).orElse(List.of())) {
      problems.add(
          new Problem(
              ProblemCode.ORIGIN_DIFFERS,
              Severity.WARNING,
              "origin.omissions",
              PrintableText.escaped(omission),
              "This copy of a cluster differs from the original ("
                  + PrintableText.escaped(omission)
                  + ").",
              "if you depend on the difference, add the missing part to the specification"));
    }
  }
}

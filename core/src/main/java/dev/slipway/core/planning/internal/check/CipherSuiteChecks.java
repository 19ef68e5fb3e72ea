package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.credential.CipherSuites;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.planning.internal.input.ListenerProtocols;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that the cipher suites of a secured cluster work with the keys that its CA issues. */
final class CipherSuiteChecks {
  private CipherSuiteChecks() {}

  static void run(PlanningContext inputs, List<ListenerPlan> listeners, ProblemList problems) {
    if (inputs.security().isEmpty()) {
      return;
    }
    Map<String, String> kafka = inputs.spec().kafka().settings();
    listeners.stream()
        .filter(listener -> listener.security().encrypts() && !hasGivenKey(inputs, listener))
        .flatMap(listener -> CipherSuites.ofListener(kafka, SecurityPlan.prefix(listener)).stream())
        .forEach(suites -> check("kafka", suites, problems));
    if (inputs.controllers() > 0) {
      Map<String, String> own = inputs.kraft().map(KraftSpec::settings).orElse(Map.of());
      Map<String, String> all = new HashMap<>(kafka);
      all.putAll(own);
      CipherSuites.ofListener(all, "listener.name.controller.")
          .ifPresent(suites ->
              check(own.containsKey(suites.setting()) ? "kraft" : "kafka", suites, problems));
    }
    inputs
        .zookeeper()
        .ifPresent(zookeeper -> {
          CipherSuites.ofZooKeeperClient(kafka)
              .ifPresent(suites -> check("kafka", suites, problems));
          CipherSuites.ofZooKeeper(zookeeper.settings())
              .forEach(suites -> check("zookeeper", suites, problems));
        });
  }

  private static boolean hasGivenKey(PlanningContext inputs, ListenerPlan listener) {
    return inputs.facts() instanceof KubernetesFacts
        && ListenerProtocols.certificateSources(
                inputs.security().orElseThrow().listener(listener.name()))
            > 0;
  }

  private static void check(String nodes, CipherSuites suites, ProblemList problems) {
    if (!suites.fit("EC")) {
      problems.error(
          ProblemCode.SETTING_LOCKS_OUT,
          nodes + ".settings[" + suites.setting() + "]",
          suites.suites(),
          "a cipher suite of "
              + PrintableText.of(suites.protocols())
              + " for EC keys, which the cluster's CA issues",
          "add TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384 for TLSv1.2 or"
              + " TLS_AES_256_GCM_SHA384 for TLSv1.3, or remove the setting");
    }
  }
}

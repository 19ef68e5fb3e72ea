package dev.slipway.kubernetes.internal.render.compatibility;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.render.image.DataValidation;
import dev.slipway.kubernetes.internal.render.image.KafkaEntrypoint;
import dev.slipway.kubernetes.internal.render.image.NodeAgent;
import dev.slipway.kubernetes.internal.render.image.RemoteJmx;
import dev.slipway.kubernetes.internal.render.image.StartScript;
import dev.slipway.kubernetes.internal.render.image.ZooKeeperEntrypoint;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Returns the template and the files of a pod in the form of earlier builds. Digests are computed
 * from that form. So a running node gets what later builds have added at its next start, and is not
 * restarted for it.
 */
public final class FormerPod {
  /** Annotations of pods with values that are the defaults of nearly all meshes. */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "traffic.sidecar.istio.io/includeInboundPorts", "*",
          "traffic.sidecar.istio.io/excludeInboundPorts", "");

  /** The former {@link RemoteJmx#LOGIN_FILES}. */
  private static final String JMX_LOGIN_FILES =
      """
      user=$(cat /etc/jmx-login/username)
      (umask 077; echo "$user $(cat /etc/jmx-login/password)" > /tmp/jmx.password)
      echo "$user readonly" > /tmp/jmx.access
      """;

  /** The options and commands that only matter while a node starts. */
  private final List<String> ofStart;

  /** Creates an instance for the pods of a plan. */
  public FormerPod(ClusterPlan plan) {
    this.ofStart =
        Stream.concat(
                Stream.of(
                    KafkaEntrypoint.CLASS_DATA,
                    NodeAgent.CATCH_UP,
                    NodeAgent.CLASS_PATH,
                    NodeAgent.VOTE,
                    NodeAgent.UNFINISHED,
                    NodeAgent.PROBE),
                plan.servers().stream()
                    .limit(1)
                    .map(server -> DataValidation.commands(server.folder())))
            .toList();
  }

  /** Returns the former text of a file. Only the start script has one that differs. */
  public static String file(String name, String text) {
    return name.equals(StartScript.FILE)
        ? StartScript.withoutLoss(text).replace(RemoteJmx.LOGIN_FILES, JMX_LOGIN_FILES)
        : text;
  }

  /** Returns a template without annotations that repeat a default. */
  public static PodTemplateSpec withoutDefaults(PodTemplateSpec template) {
    PodTemplateSpec copy = new PodTemplateSpecBuilder(template).build();
    Map<String, String> annotations = copy.getMetadata().getAnnotations();
    if (annotations != null) {
      annotations.entrySet().removeAll(DEFAULTS.entrySet());
    }
    return copy;
  }

  /**
   * Returns the template of a node without these annotations, and without the options that only
   * matter while it starts.
   */
  public PodTemplateSpec ofNode(PodTemplateSpec template) {
    PodTemplateSpec copy = withoutDefaults(template);
    Container node = copy.getSpec().getContainers().get(0);
    node.getCommand().replaceAll(this::withoutStart);
    NodeAgent.removeTokenArguments(node.getArgs());
    int timeouts = Collections.indexOfSubList(node.getArgs(), KafkaEntrypoint.CONNECTION_TIMEOUTS);
    if (timeouts >= 0) {
      node.getArgs()
          .subList(timeouts, timeouts + KafkaEntrypoint.CONNECTION_TIMEOUTS.size())
          .clear();
    }
    Stream.of(node.getStartupProbe(), node.getReadinessProbe())
        .filter(probe -> probe != null && probe.getExec() != null)
        .forEach(probe -> probe.getExec().getCommand().replaceAll(this::withoutStart));
    for (EnvVar variable : node.getEnv()) {
      if (variable.getValue() != null) {
        variable.setValue(withoutStart(variable.getValue()));
      }
    }
    return copy;
  }

  private String withoutStart(String text) {
    String rest = ZooKeeperEntrypoint.withoutExit(text);
    for (String part : ofStart) {
      rest = rest.replace(part, "");
    }
    return rest;
  }
}

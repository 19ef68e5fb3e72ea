package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.model.PortSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.render.image.KafkaEntrypoint;
import java.util.ArrayList;
import java.util.List;

/**
 * A bash script that connects to several addresses in parallel, and prints a line for each: its
 * label and the result in one word.
 *
 * <p>The result is {@code answered} if a byte was received, {@code closed} if the connection was
 * closed before that, {@code open} if neither happened, {@code refused} if the connection failed,
 * and {@code unreachable} if the connection attempt timed out.
 */
final class PlaintextProbeScript {
  /**
   * The label of a connection to the API server, which shows whether the pod has a working network.
   */
  static final String CONTROL = "control";

  private static final int ANSWER_SECONDS = 3;
  private static final int CONNECTION_SECONDS = 6;

  // Complete requests, to which every server responds. They have at least five bytes, since a proxy
  // that detects TLS waits for as many (envoy.filters.listener.tls_inspector).
  private static final String STATUS = "srvr\\n";
  private static final String WEB = "GET / HTTP/1.0\\r\\n\\r\\n";

  // Enough bytes to show that this is not TLS, but an incomplete request for peers, which wait for
  // the rest. They would close the connection after an invalid request, just as a proxy that
  // refuses it.
  private static final String BEGINNING = "\\0\\0\\020\\0xx";

  // The subshell exits with the result. A timer kills it if it can't connect.
  private static final String TALK =
      "talk() { { printf \"$4\" >&3; IFS= read -r -d '' -n 1 -t "
          + ANSWER_SECONDS
          + " <&3; case $? in 0) exit 0;; 1) exit 2;; *) exit 3;; esac; }"
          + " 3<>\"/dev/tcp/$2/$3\"; exit 1; }";
  private static final String DIAL =
      "dial() { talk \"$@\" & local talk=$!; { sleep "
          + CONNECTION_SECONDS
          + "; kill $talk; } >/dev/null & wait $talk;"
          + " case $? in 0) echo \"$1 answered\";; 1) echo \"$1 refused\";;"
          + " 2) echo \"$1 closed\";; 3) echo \"$1 open\";; *) echo \"$1 unreachable\";; esac; }";
  private static final String SCRIPT =
      String.join(
          "; ",
          "exec 2>/dev/null",
          // A write to a closed connection must return an error instead of killing the shell.
          "trap '' PIPE",
          TALK,
          DIAL,
          "dial "
              + CONTROL
              + " \"$KUBERNETES_SERVICE_HOST\" \"$KUBERNETES_SERVICE_PORT\" '"
              + WEB
              + "' & while (($# > 3)); do dial \"$1\" \"$2\" \"$3\" \"$4\" & shift 4; done",
          "wait");

  private PlaintextProbeScript() {}

  static List<String> command() {
    return List.of("bash", "-c", SCRIPT, "stranger");
  }

  /** Returns the arguments of the script. The label of each target is its index in the list. */
  static List<String> arguments(List<StrangerPod.Target> targets, NodeLayout servers) {
    List<String> arguments = new ArrayList<>();
    for (int i = 0; i < targets.size(); i++) {
      StrangerPod.Target target = targets.get(i);
      arguments.add(String.valueOf(i));
      arguments.add(target.address());
      arguments.add(String.valueOf(target.port().number()));
      arguments.add(probeCommand(target, servers));
    }
    return arguments;
  }

  private static String probeCommand(StrangerPod.Target target, NodeLayout servers) {
    if (target.role() == NodeRole.BROKER) {
      return KafkaEntrypoint.API_VERSIONS;
    }
    return target.port().name().equals(servers.portName(PortSpec.Use.CLIENT)) ? STATUS : BEGINNING;
  }
}

package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.plan.NodePlan;
import dev.slipway.kubernetes.spi.WorkloadContribution.Variable;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Determines how a program in an official image is started, probed and stopped. */
public interface ImageEntrypoint {
  /** Returns the entry point for nodes of one kind. */
  static ImageEntrypoint of(Workload workload) {
    return switch (workload.role()) {
      case ZOOKEEPER -> new ZooKeeperEntrypoint(workload);
      case CONTROLLER, BROKER -> KafkaEntrypoint.of(workload);
    };
  }

  /** Returns the name of the file with a node's settings. */
  String settingsFile(NodePlan node);

  /**
   * Returns the configuration files of one node, by name. The file with its settings is missing
   * while one of its addresses is unknown.
   */
  Map<String, String> files(NodePlan node);

  /**
   * Returns the files that all nodes share, by name: the logging configuration and the start
   * script.
   */
  Map<String, String> commonFiles();

  /** Returns the command of the container. */
  List<String> command();

  /**
   * Returns the arguments, in which Kubernetes replaces {@code $(NAME)} by the value of a variable.
   */
  List<String> arguments();

  /** Checks whether the program accepts additional arguments. */
  boolean takesArguments();

  /** Returns the environment variables that get their value from a field of the pod. */
  default Map<String, Variable.Field> fields() {
    return Map.of();
  }

  /**
   * Returns the environment variables of the container.
   *
   * @param heap the JVM option for the maximum heap size; empty to use the default
   */
  Map<String, String> environment(Optional<String> heap);

  /** Returns the variable with JVM options for the node and for all tools in its container. */
  String optionsVariable();

  /** Returns the variable with JVM options for the node only. */
  String serverOptionsVariable();

  /**
   * Returns bash commands that succeed if and only if the program serves, and otherwise store the
   * reason in the variable {@code why}. They start no other process. They take a few seconds at
   * most, unless the operating system does not accept connections.
   */
  String probeCommand(int clientPort);

  /** Returns the termination grace period of the pod. */
  long graceSeconds();

  /** Returns a command that connects file descriptor 3 to a port of this pod. */
  static String connect(int port) {
    return "exec 3<>/dev/tcp/localhost/"
        + port
        + " || { why='nobody listens at port "
        + port
        + "'; return 1; }";
  }
}

package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.user.IssuerSettings;
import dev.slipway.core.internal.user.ProviderTokens;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * The jar with the classes of {@code slipway-kubernetes-agent}, and the options that load it. It is
 * among the configuration files, so that the official image needs no change.
 */
public final class NodeAgent {
  /** The name of the jar. */
  public static final String FILE = "slipway-agent.jar";

  /** The name of the file that lists the brokers whose volumes have had data, one per line. */
  public static final String BROKERS_WITH_DATA = "brokers-with-data";

  /**
   * The file that exists while the agent keeps a node from being ready. Its deletion ends the wait.
   */
  public static final String MARKER = ContainerLayout.SCRATCH + "/catching-up";

  /** The JVM option that only puts the jar on the class path. */
  public static final String CLASS_PATH =
      " -javaagent:" + ContainerLayout.CONFIG_FOLDER + "/" + FILE;

  /** The JVM option that starts the check of replicas. */
  public static final String CATCH_UP = CLASS_PATH + "=" + MARKER;

  /** The JVM option that adds the check of a controller's vote. */
  public static final String VOTE =
      " -Dagent.members=" + ContainerLayout.CONFIG_FOLDER + "/" + StartScript.MEMBERS_FILE;

  /** The JVM option with which a broker reports an unfinished deployment. */
  public static final String UNFINISHED =
      " -Dagent.unfinished=" + ContainerLayout.CONFIG_FOLDER + "/" + NodeAgent.UNFINISHED_FILE;

  /** The name of the file with the time at which an unfinished deployment began. */
  public static final String UNFINISHED_FILE = "unfinished";

  /** The end of a probe, which fails while the agent's file exists, even if that is empty. */
  public static final String PROBE =
      " && { [[ ! -e " + MARKER + " ]] || { read -r why <" + MARKER + "; false; }; }";

  private static final String PACKAGE = "dev.slipway.kubernetes.internal.agent.";
  static final String JSON_LAYOUT = PACKAGE + "JsonLogLayout";
  private static final String AGENT = PACKAGE + "CatchUpAgent";

  /** The classes that validate tokens, which the settings of listeners name. */
  static final List<String> TOKEN_HANDLERS =
      List.of(
          ProviderTokens.PACKAGE + ProviderTokens.HANDLER,
          ProviderTokens.PACKAGE + ProviderTokens.QUALIFYING_HANDLER,
          ProviderTokens.PACKAGE + ProviderTokens.SERVICE_ACCOUNT_HANDLER);

  private static final String TOKEN_HANDLER =
      IssuerSettings.HANDLER
          + "="
          + ProviderTokens.PACKAGE
          + ProviderTokens.SERVICE_ACCOUNT_HANDLER;

  private static final String JAR = pack(List.of());

  private NodeAgent() {}

  /** Checks whether the nodes report unfinished deployments, which brokers with metrics do. */
  public static boolean reportsDeployments(WorkloadPlan nodes) {
    return nodes.role() == NodeRole.BROKER && nodes.port(MonitoringPlan.PORT).isPresent();
  }

  /** Checks whether the nodes wait for their replicas. A single broker has none to wait for. */
  static boolean checksReplicas(Workload workload) {
    return workload.role() == NodeRole.BROKER && workload.nodes().size() > 1;
  }

  /**
   * Checks whether the nodes wait until they vote. Only such controllers can lose their vote. In a
   * migration from ZooKeeper, no broker can request it for them.
   */
  static boolean checksVote(Workload workload) {
    return workload.plan().roles().contains(NodeRole.CONTROLLER)
        && workload.nodes().size() > 1
        && workload.cluster().spec().migration().isEmpty()
        && DataValidation.of(workload.cluster()).contains(workload.plan());
  }

  /**
   * Returns the jar in Base64, by its name. Brokers and controllers with volumes always have it,
   * since their pods outlive a change of their number.
   */
  public static Map<String, String> files(Workload workload) {
    boolean isNeeded =
        workload.role() == NodeRole.BROKER
            || (workload.role() == NodeRole.CONTROLLER
                && (workload.pod().jsonLogs()
                    || DataValidation.of(workload.cluster()).contains(workload.plan())));
    return isNeeded
        ? Map.of(FILE, validatesTokens(workload) ? pack(TOKEN_HANDLERS) : JAR)
        : Map.of();
  }

  /** Checks whether the nodes have a listener for tokens. */
  static boolean validatesTokens(Workload workload) {
    return workload.role() == NodeRole.BROKER
        && workload.cluster().listeners().stream()
            .anyMatch(listener ->
                listener.security().accepts(Authentication.OAUTH)
                    || acceptsServiceAccounts(listener));
  }

  private static boolean acceptsServiceAccounts(ListenerPlan listener) {
    return listener.security().accepts(Authentication.SERVICE_ACCOUNT_TOKEN);
  }

  /** Returns the arguments with which the nodes validate the tokens of ServiceAccounts. */
  static List<String> tokenArguments(Workload workload) {
    return workload.cluster().listeners().stream()
        .filter(listener -> workload.role() == NodeRole.BROKER && acceptsServiceAccounts(listener))
        .flatMap(listener -> Stream.of("--override", SecurityPlan.prefix(listener) + TOKEN_HANDLER))
        .toList();
  }

  /** Removes these arguments from those of a container, since they are no reason for a restart. */
  public static void removeTokenArguments(List<String> arguments) {
    for (int value = arguments.size() - 1; value > 0; value--) {
      if (arguments.get(value).endsWith(TOKEN_HANDLER)) {
        arguments.remove(value);
        arguments.remove(--value);
      }
    }
  }

  private static String pack(List<String> handlers) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream jar = new ZipOutputStream(bytes)) {
      add(
          jar,
          "META-INF/MANIFEST.MF",
          ("Manifest-Version: 1.0\nPremain-Class: " + AGENT + "\n")
              .getBytes(StandardCharsets.UTF_8));
      for (String name : classes(handlers)) {
        add(jar, AgentClasses.path(name), AgentClasses.read(name));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(FILE + ": Slipway can't build the jar of its Java agent", e);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  /**
   * Returns the classes in a fixed order, since other bytes of the jar are a change of a cluster.
   */
  static List<String> classes(List<String> handlers) throws IOException {
    return Stream.of(
            AgentClasses.neededBy(List.of(AGENT, JSON_LAYOUT)).stream(),
            AgentClasses.neededBy(handlers).stream().filter(name -> !handlers.contains(name)),
            handlers.stream())
        .flatMap(names -> names)
        .toList();
  }

  private static void add(ZipOutputStream jar, String path, byte[] content) throws IOException {
    ZipEntry entry = new ZipEntry(path);
    entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
    jar.putNextEntry(entry);
    jar.write(content);
  }
}

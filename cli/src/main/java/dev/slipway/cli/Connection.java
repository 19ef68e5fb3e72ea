package dev.slipway.cli;

import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.File;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import picocli.CommandLine.Model.CommandSpec;

/** The client of the Kubernetes cluster that the flags and the environment select. */
final class Connection implements AutoCloseable {
  static final String KUBECONFIG = "--kubeconfig";
  static final String CONTEXT = "--context";
  static final String NAMESPACE = "--namespace";
  private static final String TIMEOUT = "--timeout";

  private final Invocation call;
  private final KubernetesTarget plain;
  private final String place;
  private final Runnable closeClient;

  /**
   * Creates a connection.
   *
   * @param plain the target without the options of the flags
   * @param place the description of the Kubernetes cluster
   */
  Connection(Invocation call, KubernetesTarget plain, String place, Runnable closeClient) {
    this.call = call;
    this.plain = plain;
    this.place = place;
    this.closeClient = closeClient;
  }

  /** Opens the connections of a command. It is the user object of each subcommand. */
  interface Factory {
    Connection open(Invocation call);
  }

  static void addFlags(CommandSpec command, String ofNamespace) {
    command
        .addOption(
            Flags.text(
                    KUBECONFIG,
                    "FILE",
                    "The kubeconfig. By default, that of kubectl, or else the account of the pod.")
                .type(File.class)
                .build())
        .addOption(Flags.text(CONTEXT, "NAME", "The context. By default, the current one.").build())
        .addOption(Flags.text(NAMESPACE, "NAME", ofNamespace).names("-n", NAMESPACE).build())
        .addOption(Flags.duration(TIMEOUT, "Stop after this time, such as 30m, as by Ctrl-C."));
  }

  static void addFlagsForFile(CommandSpec command) {
    addFlags(command, "Fail unless the file names this namespace for the brokers.");
  }

  static void addFlagsForName(CommandSpec command) {
    command.addPositional(Flags.argument("NAME", "The name of a deployed cluster.").build());
    addFlags(command, "The namespace of the brokers. By default, NAME.");
  }

  /** Connects for a file. The flag for the namespace never changes what a reviewed file means. */
  static Connection open(Invocation call, SpecFile file) {
    String own = file.spec().namespaces().kafka();
    String asked = call.text(NAMESPACE).orElse(own);
    if (!asked.equals(own)) {
      throw new CommandException(
          "%s has its brokers in namespace %s, but -n is %s.".formatted(file.name(), own, asked),
          "leave out -n, or set `namespaces: {kafka: " + asked + "}` in the file");
    }
    call.spelling().setCluster(file.spec().name(), own);
    if (!call.arguments().contains(SpecFile.STANDARD_INPUT)) {
      call.spelling().setFile(file.name());
    }
    return open(call);
  }

  /** Connects for the cluster that the argument names. */
  static Connection openForName(Invocation call) {
    String name = call.arguments().get(0);
    call.spelling().setCluster(name, call.text(NAMESPACE).orElse(name));
    return open(call);
  }

  static Connection open(Invocation call) {
    call.value(TIMEOUT, Duration.class).ifPresent(call.cancellation()::after);
    return ((Factory) call.parsed().commandSpec().userObject()).open(call);
  }

  /** Connects as the flags and the environment say, and takes over the logging of this JVM. */
  static Connection ofEnvironment(Invocation call) {
    WarningHandler.install(call.streams().err());
    KubernetesClient client = new KubernetesClientBuilder().withConfig(config(call)).build();
    String account =
        context(client.getConfiguration())
            .map(context -> "context " + context)
            .orElse("with the account of this pod");
    return new Connection(
        call,
        KubernetesTarget.of(client),
        account + " (" + client.getMasterUrl() + ")",
        client::close);
  }

  private static Config config(Invocation call) {
    Optional<File> file = call.value(KUBECONFIG, File.class);
    if (file.isPresent()) {
      if (!file.get().isFile() || !file.get().canRead()) {
        throw new CommandException(
            KUBECONFIG + ": " + file.get() + " doesn't exist, or can't be read.",
            "name the file of a kubeconfig");
      }
      // The client reads this property again when it renews a token.
      System.setProperty(Config.KUBERNETES_KUBECONFIG_FILE, file.get().getAbsolutePath());
    }
    Optional<String> context = call.text(CONTEXT);
    Config config;
    try {
      config = Config.autoConfigure(context.orElse(null));
    } catch (RuntimeException e) {
      // The message of a parser quotes the file, which has credentials.
      throw new CommandException(
          "The kubeconfig can't be read.", "check it with: kubectl config view");
    }
    // The client would connect elsewhere instead of failing.
    Optional<String> used = context(config);
    if (context.isPresent() && !used.equals(context)) {
      throw new CommandException(
          "The kubeconfig has no context '" + context.get() + "'.",
          "use one of " + config.getContexts().stream().map(NamedContext::getName).toList());
    }
    boolean mayUsePod = file.isEmpty() && System.getenv("KUBERNETES_SERVICE_HOST") != null;
    if (used.isEmpty() && !mayUsePod) {
      throw new CommandException(
          "No kubeconfig with a current context was found.",
          "set KUBECONFIG, or pass " + KUBECONFIG + " and " + CONTEXT);
    }
    // The API server ends an HTTP/2 connection after invalid credentials. The JDK then reports
    // that end in place of the response.
    config.setHttp2Disable(true);
    return config;
  }

  private static Optional<String> context(Config config) {
    return Optional.ofNullable(config.getCurrentContext()).map(NamedContext::getName);
  }

  /** Returns the target with the options of the flags. */
  KubernetesTarget target() {
    // The diff and the deployment of one command both report what they leave as it is.
    Set<String> skipped = ConcurrentHashMap.newKeySet();
    return TargetFlags.apply(call, plain)
        .progress(event -> {
          if (!event.phase().equals("skipped") || skipped.add(event.message())) {
            call.streams().err().println(event.toString());
          }
        });
  }

  /** Returns the name that the argument has. */
  String name() {
    return call.arguments().get(0);
  }

  String namespace() {
    return call.text(NAMESPACE).orElse(name());
  }

  /** Connects to the cluster that the argument names. */
  KubernetesDeployment attach() {
    return target().attach(name(), namespace());
  }

  /** Prints where a change of the cluster that the argument names would be made. */
  void announce() {
    announce(name(), namespace());
  }

  /** Prints where a change would be made. */
  void announce(String name, String namespace) {
    call.streams().err().printf("Cluster %s in namespace %s, %s%n", name, namespace, place);
  }

  @Override
  public void close() {
    closeClient.run();
  }
}

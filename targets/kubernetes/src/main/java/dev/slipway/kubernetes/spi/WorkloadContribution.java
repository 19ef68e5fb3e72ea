package dev.slipway.kubernetes.spi;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.plan.PortPlan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The additions to the pods of one kind of node.
 *
 * <p>The user's labels, annotations and JVM options override those here. All other values must not
 * differ from those that Slipway, the user or other contributions set.
 *
 * @param marks labels and annotations
 * @param ports ports of the container, in addition to those of the plan
 * @param hostPorts ports of the Kubernetes node, by the name of the container port that they lead
 *     to
 * @param environment environment variables of the container, by name
 * @param jvmOptions JVM options, each without white space; they come after Slipway's own
 * @param serverOptions options for the JVM of the node only, each without white space: an agent
 *     that opens a port would prevent every tool in the same container from starting
 * @param preparation lines of bash that are run before the program
 * @param arguments arguments of the program, in which Kubernetes replaces {@code $(NAME)} by the
 *     value of that variable; they come after Slipway's own
 * @param volumes mounted objects, by the name of the volume
 * @param apart topology keys for a required anti-affinity: no two of the pods run on Kubernetes
 *     nodes with the same value of this label, such as {@code kubernetes.io/hostname}
 * @param machineLabels labels that a Kubernetes node must have to run the pods
 */
public record WorkloadContribution(
    Decoration marks,
    Set<PortPlan> ports,
    Map<String, Integer> hostPorts,
    Map<String, Variable> environment,
    List<String> jvmOptions,
    List<String> serverOptions,
    List<String> preparation,
    List<String> arguments,
    Map<String, Mount> volumes,
    Set<String> apart,
    Map<String, String> machineLabels) {
  private static final WorkloadContribution NONE = builder().build();

  /**
   * Copies the collections. Those that are ordered by name are sorted; the others keep their order.
   */
  public WorkloadContribution {
    ports = Collections.unmodifiableSet(new LinkedHashSet<>(ports));
    hostPorts = Collections.unmodifiableMap(new TreeMap<>(hostPorts));
    environment = Collections.unmodifiableMap(new TreeMap<>(environment));
    jvmOptions = List.copyOf(jvmOptions);
    serverOptions = List.copyOf(serverOptions);
    preparation = List.copyOf(preparation);
    arguments = List.copyOf(arguments);
    volumes = Collections.unmodifiableMap(new TreeMap<>(volumes));
    apart = Collections.unmodifiableSortedSet(new TreeSet<>(apart));
    machineLabels = Collections.unmodifiableMap(new TreeMap<>(machineLabels));
    jvmOptions.forEach(WorkloadContribution::requireWord);
    serverOptions.forEach(WorkloadContribution::requireWord);
  }

  private static void requireWord(String option) {
    if (option.isBlank() || option.chars().anyMatch(Character::isWhitespace)) {
      throw new IllegalArgumentException(
          "option of the JVM: '"
              + PrintableText.of(option)
              + "' (expected: one word, without white space)");
    }
  }

  /** Returns an empty contribution. */
  public static WorkloadContribution none() {
    return NONE;
  }

  /** Creates a contribution that consists of labels and annotations only. */
  public static WorkloadContribution of(Decoration marks) {
    return builder().marks(marks).build();
  }

  /** Returns a new builder. */
  public static Builder builder() {
    return new Builder();
  }

  /** The value of an environment variable. */
  public sealed interface Variable {
    /**
     * A literal text.
     *
     * @param text the text, in which Kubernetes replaces {@code $(NAME)} by the value of that
     *     variable; {@link VariableExpansion#escape} prevents this
     */
    record Text(String text) implements Variable {}

    /**
     * A field of the pod, which Kubernetes resolves when the container starts.
     *
     * @param path the path of the field, such as {@code status.hostIP}
     */
    record Field(String path) implements Variable {
      @Override
      public String toString() {
        return "the field " + path;
      }
    }
  }

  /**
   * An object that is mounted read-only.
   *
   * @param source the object that contains the files
   * @param folder the folder in which the files appear
   */
  public record Mount(Source source, String folder) {
    /** The source of mounted files: an object in the namespace of the pods. */
    public sealed interface Source {
      /**
       * A ConfigMap.
       *
       * @param name the name of the ConfigMap
       */
      record OfConfigMap(String name) implements Source {
        @Override
        public String toString() {
          return "ConfigMap " + name;
        }
      }

      /**
       * A Secret.
       *
       * @param name the name of the Secret
       */
      record OfSecret(String name) implements Source {
        @Override
        public String toString() {
          return "Secret " + name;
        }
      }
    }
  }

  /** A builder of {@link WorkloadContribution}. */
  public static final class Builder {
    private Decoration marks = Decoration.none();
    private final Set<PortPlan> ports = new LinkedHashSet<>();
    private final Map<String, Integer> hostPorts = new TreeMap<>();
    private final Map<String, Variable> environment = new TreeMap<>();
    private final List<String> jvmOptions = new ArrayList<>();
    private final List<String> serverOptions = new ArrayList<>();
    private final List<String> preparation = new ArrayList<>();
    private final List<String> arguments = new ArrayList<>();
    private final Map<String, Mount> volumes = new TreeMap<>();
    private final SortedSet<String> apart = new TreeSet<>();
    private final Map<String, String> machineLabels = new TreeMap<>();

    private Builder() {}

    /** Sets {@link WorkloadContribution#marks()}. */
    public Builder marks(Decoration added) {
      marks = added;
      return this;
    }

    /** Adds one of {@link WorkloadContribution#ports()}. */
    public Builder port(PortPlan port) {
      ports.add(port);
      return this;
    }

    /** Adds one of {@link WorkloadContribution#hostPorts()}. */
    public Builder hostPort(String port, int number) {
      hostPorts.put(port, number);
      return this;
    }

    /** Adds one variable to {@link WorkloadContribution#environment()}. */
    public Builder variable(String name, Variable value) {
      environment.put(name, value);
      return this;
    }

    /** Adds one of {@link WorkloadContribution#jvmOptions()}. */
    public Builder jvmOption(String option) {
      jvmOptions.add(option);
      return this;
    }

    /** Adds one of {@link WorkloadContribution#serverOptions()}. */
    public Builder serverOption(String option) {
      serverOptions.add(option);
      return this;
    }

    /** Adds lines to {@link WorkloadContribution#preparation()}. */
    public Builder preparation(String... lines) {
      preparation.addAll(List.of(lines));
      return this;
    }

    /** Adds to {@link WorkloadContribution#arguments()}. */
    public Builder arguments(String... more) {
      arguments.addAll(List.of(more));
      return this;
    }

    /** Adds one of {@link WorkloadContribution#volumes()}. */
    public Builder volume(String name, Mount mount) {
      volumes.put(name, mount);
      return this;
    }

    /** Adds one topology key to {@link WorkloadContribution#apart()}. */
    public Builder apart(String label) {
      apart.add(label);
      return this;
    }

    /** Adds one of {@link WorkloadContribution#machineLabels()}. */
    public Builder machineLabel(String label, String value) {
      machineLabels.put(label, value);
      return this;
    }

    /** Creates the contribution. */
    @CheckReturnValue
    public WorkloadContribution build() {
      return new WorkloadContribution(
          marks,
          ports,
          hostPorts,
          environment,
          jvmOptions,
          serverOptions,
          preparation,
          arguments,
          volumes,
          apart,
          machineLabels);
    }
  }
}

package dev.slipway.kubernetes.spi;

import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.StorageSpec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The program in the pod of a monitoring workload, such as Prometheus. Names, image and port follow
 * from the plan. The program runs without privileges, as a user that is not root.
 *
 * @param arguments the program's arguments, in which Kubernetes replaces {@code $(NAME)} by the
 *     value of that variable; {@link VariableExpansion#escape} prevents this
 * @param files the configuration files by name, in the folder {@value #FOLDER}
 * @param health the HTTP path that responds once the program serves
 * @param data the location of its data; empty if it stores none
 * @param resources the CPU and memory of the container
 */
public record CompanionProgram(
    List<String> arguments,
    Map<String, String> files,
    String health,
    Optional<Data> data,
    ResourcesSpec resources) {
  /** The folder of the configuration files. */
  public static final String FOLDER = "/etc/slipway";

  /** Copies the collections. */
  public CompanionProgram {
    arguments = List.copyOf(arguments);
    files = Collections.unmodifiableMap(new TreeMap<>(files));
  }

  /**
   * Data that outlives a restart of the program.
   *
   * @param folder the folder of the data
   * @param storage the kind of volume, which decides whether the data outlives the pod, too
   */
  public record Data(String folder, StorageSpec storage) {}
}

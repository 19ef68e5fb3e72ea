package dev.slipway.kubernetes.internal.render.image;

/** The folders, files and variables in the container of a server. */
public final class ContainerLayout {
  /** The folder in which the configuration files are mounted. */
  public static final String CONFIG_FOLDER = "/etc/slipway";

  /** A writable folder that is deleted with the pod. */
  public static final String SCRATCH = "/tmp";

  /** The variable with the name of the pod. */
  public static final String POD_NAME = "POD_NAME";

  // The name of a configuration file is the name of its pod with one of these suffixes.
  public static final String SERVER_FILE = ".cfg";
  static final String SERVER_ID = ".myid";
  public static final String BROKER_FILE = ".properties";

  private ContainerLayout() {}
}

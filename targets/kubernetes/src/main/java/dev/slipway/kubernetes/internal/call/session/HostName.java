package dev.slipway.kubernetes.internal.call.session;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/** The name of the computer on which this process runs, to identify the process for others. */
public final class HostName {
  private static final String UNKNOWN = "unknown";

  private HostName() {}

  /**
   * Returns an identifier of the environment in which this process's id is unique. On Linux it
   * contains the boot id and the process id namespace, because each container has a namespace of
   * its own. Elsewhere the identifier is random, since two computers can have the same host name.
   */
  public static String ofProcesses() {
    return ofProcesses(Path.of("/proc"));
  }

  static String ofProcesses(Path proc) {
    try {
      return own()
          + " "
          + Files.readString(proc.resolve("sys/kernel/random/boot_id")).strip()
          + " "
          + Files.readSymbolicLink(proc.resolve("self/ns/pid"));
    } catch (IOException | UnsupportedOperationException notLinux) {
      return own() + " " + UUID.randomUUID();
    }
  }

  /** Returns the host name of this computer. */
  public static String own() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return UNKNOWN;
    }
  }
}

package dev.slipway.kubernetes.internal.session;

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
   * its own. If neither this nor the host name is available, the identifier is random.
   */
  public static String ofProcesses() {
    try {
      return own()
          + " "
          + Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip()
          + " "
          + Files.readSymbolicLink(Path.of("/proc/self/ns/pid"));
    } catch (IOException | UnsupportedOperationException notLinux) {
      return own().equals(UNKNOWN) ? UNKNOWN + " " + UUID.randomUUID() : own();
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

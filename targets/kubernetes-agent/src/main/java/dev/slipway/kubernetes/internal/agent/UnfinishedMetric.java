package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongSupplier;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;

/** An MBean with the time at which an unfinished deployment began, in seconds; 0 without one. */
final class UnfinishedMetric implements LongSupplier {
  private final Path file;

  private UnfinishedMetric(Path file) {
    this.file = file;
  }

  /** Registers the MBean for a file that contains the time. */
  static void register(Path file) throws JMException {
    ManagementFactory.getPlatformMBeanServer()
        .registerMBean(
            new StandardMBean(new UnfinishedMetric(file), LongSupplier.class),
            new ObjectName("slipway:type=UnfinishedDeployment"));
  }

  @Override
  public long getAsLong() {
    try {
      return Long.parseLong(Files.readString(file));
    } catch (IOException | NumberFormatException finished) {
      return 0;
    }
  }
}

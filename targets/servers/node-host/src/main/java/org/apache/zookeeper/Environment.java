package org.apache.zookeeper;

import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Replaces ZooKeeper's class of the same name, whose jar comes later on the class path of a child
 * JVM.
 *
 * <p>The original class looks up the host name of the machine each time a server or client class is
 * loaded. If the name is in no hosts file and no DNS server responds, as in a container without a
 * network, each lookup delays the start of a cluster by ten seconds.
 */
public final class Environment {
  /** The system property with the path of the JAAS login configuration. */
  public static final String JAAS_CONF_KEY = "java.security.auth.login.config";

  private Environment() {}

  /** Returns the version of ZooKeeper and properties of the JVM. */
  public static List<Entry> list() {
    return Stream.concat(
            Stream.of(new Entry("zookeeper.version", Version.getFullVersion())),
            Stream.of("java.version", "java.home", "os.name", "os.version", "user.name", "user.dir")
                .map(property -> new Entry(property, System.getProperty(property, "<NA>"))))
        .toList();
  }

  /** Logs the entries of {@link #list()}, one line each. */
  public static void logEnv(String prefix, Logger log) {
    list().forEach(entry -> log.info("{}{}", prefix, entry));
  }

  /** A name and its value. */
  public static final class Entry {
    private final String key;
    private final String value;

    Entry(String key, String value) {
      this.key = key;
      this.value = value;
    }

    public String getKey() {
      return key;
    }

    public String getValue() {
      return value;
    }

    @Override
    public String toString() {
      return key + "=" + value;
    }
  }
}

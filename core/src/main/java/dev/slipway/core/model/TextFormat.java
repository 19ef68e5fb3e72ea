package dev.slipway.core.model;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The format of a text in a specification. It decides how the text is normalized, and which values
 * a plan rejects.
 */
public enum TextFormat {
  /** The name of a cluster, from which other names are derived. */
  CLUSTER_NAME,
  /** The name of a listener, from which names of ports are derived. */
  LISTENER_NAME,
  /** The name of a Kubernetes namespace. */
  NAMESPACE,
  /** The name of a Kubernetes Service. */
  SERVICE_NAME,
  /** The name of a Kubernetes object, such as a Secret, that is a DNS subdomain. */
  OBJECT_NAME,
  /** The name of a StorageClass; empty for volumes without one. */
  STORAGE_CLASS,
  /** The key of a Kubernetes label or annotation, or another qualified name. */
  LABEL_KEY,
  /** The value of a Kubernetes label. */
  LABEL_VALUE,
  /** The effect of a Kubernetes taint. */
  TAINT_EFFECT,
  /** The name of an environment variable. */
  VARIABLE_NAME,
  /** A DNS name or an IP address. */
  HOST,
  /** A host in which {@link HostSource.Template#ID} stands for the id of a broker. */
  HOST_TEMPLATE,
  /** A host and a port, as in {@code host:9093}. */
  HOST_AND_PORT,
  /** The {@code host:port} of each ZooKeeper server, separated by commas. */
  CONNECT_STRING,
  /** An IPv4 or IPv6 address. */
  IP_ADDRESS,
  /** A range of IP addresses, as in {@code 10.0.0.0/8}. */
  CIDR,
  /** The trust domain of a mesh. */
  TRUST_DOMAIN,
  /** A reference of a container image. */
  IMAGE,
  /** The version of a server, as in {@code 3.9.2}. */
  VERSION,
  /**
   * The version of a program other than ZooKeeper and Kafka, which may have a suffix, as in {@code
   * 3.0.0-rc.1}.
   */
  RELEASE,
  /** The path of a file in an image. */
  FILE_PATH,
  /** The path of a ZooKeeper node; empty for the root. */
  CHROOT,
  /** The name of a topic. */
  TOPIC_NAME,
  /** The name of a Kafka user. */
  USER_NAME,
  /** The name of a topic, or the beginning of names and {@code *}. */
  TOPIC_PATTERN,
  /** A consumer group or a transactional id, or the beginning of such ids and {@code *}. */
  ID_PATTERN,
  /** The name of a resource in an ACL, whose rules depend on the type of the resource. */
  RESOURCE_NAME,
  /** The {@code application.id} of a Kafka Streams application. */
  APPLICATION_ID,
  /** A key in the data of a Kubernetes Secret. */
  SECRET_KEY,
  /** The URL of a document that brokers read. */
  URL,
  /** The name of a setting. */
  SETTING_NAME,
  /** The value of a setting, which may be a secret. */
  SETTING_VALUE,
  /** A regular expression of Go (RE2). */
  REGULAR_EXPRESSION,
  /** An amount, as in {@code 2Gi} or {@code 500m}, or a duration, as in {@code PT30S}. */
  QUANTITY,
  /** A text that is never shown. */
  SECRET,
  /** Any text. */
  FREE_TEXT,
  /** The name of a port of a container. */
  PORT_NAME,
  /** The name of a folder, without a path. */
  FOLDER_NAME,
  /** A name or an address of a CA or an identity provider, such as a subject or an issuer. */
  IDENTITY;

  /**
   * Returns the text without parts that have no meaning in this format: white space and invisible
   * characters at both ends, the {@code v} of a version, the last dot of a host, the brackets of an
   * IPv6 address, and the letter case of a taint's effect. The letter case of hosts is kept, since
   * brokers advertise them as they are written. Secrets, values of settings and free text are
   * returned unchanged.
   */
  public String normalize(String text) {
    return switch (this) {
      case SETTING_VALUE, SECRET, FREE_TEXT -> text;
      case VERSION, RELEASE -> trim(text).replaceFirst("^[vV](?=\\d)", "");
      case HOST, IP_ADDRESS -> host(trim(text));
      case HOST_TEMPLATE -> withoutLastDot(trim(text));
      case TAINT_EFFECT -> effect(trim(text));
      case HOST_AND_PORT -> server(trim(text));
      case CONNECT_STRING ->
          List.of(text.split(",", -1)).stream()
              .map(server -> server(trim(server)))
              .collect(Collectors.joining(","));
      default -> trim(text);
    };
  }

  /**
   * Returns the entries with normalized keys and values. If two keys become equal, the last entry
   * is kept.
   */
  public static Map<String, String> normalize(
      Map<String, String> texts, TextFormat keys, TextFormat values) {
    Map<String, String> normal = new LinkedHashMap<>();
    texts.forEach((key, value) -> normal.put(keys.normalize(key), values.normalize(value)));
    return normal;
  }

  private static String effect(String text) {
    return Stream.of("NoSchedule", "PreferNoSchedule", "NoExecute")
        .filter(text::equalsIgnoreCase)
        .findFirst()
        .orElse(text);
  }

  private static String host(String text) {
    return text.startsWith("[") && text.endsWith("]")
        ? text.substring(1, text.length() - 1)
        : withoutLastDot(text);
  }

  private static String server(String hostAndPort) {
    return hostAndPort.replaceFirst("(?<=\\w)\\.(?=:\\d+$)", "");
  }

  private static String withoutLastDot(String host) {
    return host.length() > 1 && host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
  }

  private static String trim(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && isInvisible(text.charAt(start))) {
      start++;
    }
    while (end > start && isInvisible(text.charAt(end - 1))) {
      end--;
    }
    return text.substring(start, end);
  }

  /**
   * Checks whether a character is invisible, such as a no-break space, a byte order mark or a
   * zero-width space.
   */
  private static boolean isInvisible(char character) {
    return Character.isWhitespace(character)
        || Character.isSpaceChar(character)
        || Character.getType(character) == Character.FORMAT;
  }
}

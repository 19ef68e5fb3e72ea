package dev.slipway.core.planning.internal.input;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Validates texts against the syntax that Kubernetes, Kafka and ZooKeeper require. */
public final class TextSyntax {
  /** A description of a DNS label (RFC 1123), for messages. */
  public static final String DNS_LABEL_WORDS =
      "a DNS label: lower-case letters, digits and hyphens, beginning with a letter";

  /** A description of a namespace's name (RFC 1123), which may begin with a digit, for messages. */
  public static final String NAMESPACE_WORDS =
      "a DNS label: lower-case letters, digits and hyphens";

  /**
   * The maximum length of a listener's name: that of a container port has at most 15 characters
   * (RFC 6335), and begins with "tcp-".
   */
  public static final int LISTENER_LENGTH = 11;

  /**
   * The maximum length of a user's name: that of a common name in a certificate (RFC 5280, appendix
   * A.1).
   */
  public static final int USER_LENGTH = 64;

  private static final Pattern DNS_LABEL = Pattern.compile("[a-z]([-a-z0-9]*[a-z0-9])?");
  private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?");
  private static final Pattern DNS_SUBDOMAIN =
      Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");
  private static final Pattern HOST_NAME =
      Pattern.compile(
          "[a-zA-Z0-9_]([-a-zA-Z0-9_]{0,61}[a-zA-Z0-9_])?"
              + "(\\.[a-zA-Z0-9_]([-a-zA-Z0-9_]{0,61}[a-zA-Z0-9_])?)*");
  private static final Pattern IPV4 =
      Pattern.compile("(25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(25[0-5]|2[0-4]\\d|1?\\d?\\d)){3}");
  private static final Pattern IPV6_GROUP = Pattern.compile("[0-9a-fA-F]{1,4}");
  private static final int IPV6_GROUPS = 8;
  private static final Pattern LABEL_NAME =
      Pattern.compile("([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)");
  private static final Pattern ENVIRONMENT = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
  // The syntax of github.com/distribution/reference; each character can match in only one way.
  private static final String HOST_PART = "[a-zA-Z0-9](?:[-a-zA-Z0-9]*[a-zA-Z0-9])?";
  private static final String PATH_PART = "[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*";
  private static final Pattern IMAGE =
      Pattern.compile(
          ("(?:(?:" + HOST_PART + "(?:\\." + HOST_PART + ")*|\\[([0-9a-fA-F:]+)])(?::\\d{1,5})?/)?")
              + (PATH_PART + "(?:/" + PATH_PART + ")*")
              + "(?::\\w[\\w.-]{0,127})?(?:@sha256:[0-9a-f]{64})?");
  private static final Pattern TOPIC = Pattern.compile("[a-zA-Z0-9._-]{1,249}");

  private static final Pattern USER = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9._@-]*");
  private static final Pattern URL =
      Pattern.compile(
          "(https://[A-Za-z0-9.-]+|http://localhost)(:\\d{1,5})?(/[A-Za-z0-9._~/:%-]*)?");
  private static final Pattern FILE_PATH = Pattern.compile("[^\\s\\p{Z}\"'=]+");
  private static final Pattern TRUST_DOMAIN = Pattern.compile("[A-Za-z0-9._-]{1,255}");
  private static final Pattern PREFIX_LENGTH = Pattern.compile("\\d{1,3}");

  private TextSyntax() {}

  public static boolean isDnsLabel(String text) {
    return text.length() <= ResourceNames.LABEL_LENGTH && DNS_LABEL.matcher(text).matches();
  }

  public static boolean isDnsSubdomain(String text) {
    return text.length() <= 253 && DNS_SUBDOMAIN.matcher(text).matches();
  }

  /**
   * Returns whether a name is valid for a listener, since it becomes part of the name of a
   * container port, which Kubernetes validates.
   */
  public static boolean isListener(String name) {
    return isDnsLabel(name) && name.length() <= LISTENER_LENGTH && !name.contains("--");
  }

  public static boolean isNamespace(String text) {
    return text.length() <= ResourceNames.LABEL_LENGTH && NAMESPACE.matcher(text).matches();
  }

  /** Returns whether a host can be advertised to clients. Wildcard addresses can't. */
  public static boolean isHost(String text) {
    if (text.length() > 253) {
      return false;
    }
    if (text.indexOf(':') >= 0) {
      return isIpv6(text) && text.chars().anyMatch(c -> c != ':' && c != '0' && c != '.');
    }
    return endsInNumber(text)
        ? IPV4.matcher(text).matches() && !text.equals("0.0.0.0")
        : HOST_NAME.matcher(text).matches();
  }

  public static boolean isAddress(String text) {
    return IPV4.matcher(text).matches() || (text.indexOf(':') >= 0 && isIpv6(text));
  }

  /**
   * Returns whether a text is a CIDR block (RFC 4632 and RFC 4291): an address, a slash and the
   * length of the prefix.
   */
  public static boolean isCidr(String text) {
    int slash = text.indexOf('/');
    String length = text.substring(slash + 1);
    return slash > 0
        && isAddress(text.substring(0, slash))
        && PREFIX_LENGTH.matcher(length).matches()
        && Integer.parseInt(length) <= (text.indexOf(':') < 0 ? 32 : 128);
  }

  /**
   * Returns whether the last part of a host is a number. Then the host is an address and not a name
   * (RFC 3696, section 2).
   */
  private static boolean endsInNumber(String text) {
    int at = text.length();
    while (at > 0 && text.charAt(at - 1) >= '0' && text.charAt(at - 1) <= '9') {
      at--;
    }
    return at < text.length() && (at == 0 || text.charAt(at - 1) == '.');
  }

  /**
   * Returns whether a text is an IPv6 address (RFC 4291): eight groups, of which one run of zeros
   * may be omitted, and the last two may be an IPv4 address.
   */
  private static boolean isIpv6(String text) {
    int gap = text.indexOf("::");
    if (gap < 0) {
      return groups(text, true) == IPV6_GROUPS;
    }
    int before = groups(text.substring(0, gap), false);
    int after = groups(text.substring(gap + 2), true);
    return before >= 0 && after >= 0 && before + after < IPV6_GROUPS;
  }

  /** Returns the number of groups; -1 if one of them is invalid. */
  private static int groups(String text, boolean last) {
    if (text.isEmpty()) {
      return 0;
    }
    String[] parts = text.split(":", -1);
    int groups = 0;
    for (int i = 0; i < parts.length; i++) {
      if (last && i == parts.length - 1 && IPV4.matcher(parts[i]).matches()) {
        groups += 2;
      } else if (IPV6_GROUP.matcher(parts[i]).matches()) {
        groups++;
      } else {
        return -1;
      }
    }
    return groups;
  }

  public static boolean isLabelKey(String key) {
    int slash = key.indexOf('/');
    return (slash < 0 || isDnsSubdomain(key.substring(0, slash)))
        && LABEL_NAME.matcher(key.substring(slash + 1)).matches();
  }

  public static boolean isLabelValue(String value) {
    return value.isEmpty() || LABEL_NAME.matcher(value).matches();
  }

  public static boolean isEnvironmentName(String name) {
    return ENVIRONMENT.matcher(name).matches();
  }

  public static boolean isImage(String reference) {
    Matcher image = IMAGE.matcher(reference);
    return reference.length() <= 512
        && image.matches()
        && (image.group(1) == null || isIpv6(image.group(1)));
  }

  /** Returns whether a text is a valid image reference without a tag and without a digest. */
  public static boolean isImageWithoutTag(String reference) {
    return isImage(reference)
        && reference.indexOf('@') < 0
        && reference.indexOf(':', reference.lastIndexOf('/') + 1) < 0;
  }

  /** Returns whether a path can be used for an agent in the options of a JVM. */
  public static boolean isFilePath(String path) {
    return FILE_PATH.matcher(path).matches();
  }

  /**
   * Returns whether a URL protects its document from changes, and can be part of an option of a
   * JVM.
   */
  public static boolean isUrl(String text) {
    return URL.matcher(text).matches();
  }

  public static boolean isTrustDomain(String name) {
    return TRUST_DOMAIN.matcher(name).matches();
  }

  /** Returns whether a name is valid for a user, since it becomes the subject of a certificate. */
  public static boolean isUser(String name) {
    return name.length() <= USER_LENGTH && USER.matcher(name).matches();
  }

  /**
   * Returns whether a text is a consumer group or a transactional id, which may have any
   * characters, or the beginning of such ids and an asterisk.
   */
  public static boolean isIdPattern(String text) {
    int asterisk = text.indexOf('*');
    return !text.isEmpty() && (asterisk < 0 || asterisk == text.length() - 1);
  }

  /** Returns whether a text is the name of a topic, or the beginning of names and an asterisk. */
  public static boolean isTopicPattern(String text) {
    return text.equals("*") || isTopic(text.endsWith("*") ? text.replaceFirst("\\*$", "") : text);
  }

  public static boolean isTopic(String name) {
    return TOPIC.matcher(name).matches() && !name.equals(".") && !name.equals("..");
  }

  public static boolean isPortName(String name) {
    return name.length() <= 15 && name.matches("(?=.*[a-z])[a-z0-9]+(-[a-z0-9]+)*");
  }
}

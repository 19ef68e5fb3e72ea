package dev.slipway.core.facts;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version of the protocol between brokers and of their metadata format. Kafka calls it {@code
 * inter.broker.protocol.version}, or {@code metadata.version} in KRaft mode. It is numbered like
 * the Kafka version that introduced it, such as 3.9. A broker supports its own version and all
 * older ones.
 *
 * @see <a href="https://kafka.apache.org/39/documentation.html#upgrade">Kafka: upgrading</a>
 */
public record BrokerProtocol(int major, int minor) implements Comparable<BrokerProtocol> {

  private static final Pattern FORM = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\b.*");
  private static final Comparator<BrokerProtocol> ORDER =
      Comparator.comparingInt(BrokerProtocol::major).thenComparingInt(BrokerProtocol::minor);

  /**
   * Returns the protocol version of a Kafka version such as {@code 3.9} or {@code 3.9.2}. It is
   * empty if the version can't be parsed.
   */
  public static Optional<BrokerProtocol> of(String version) {
    Matcher form = FORM.matcher(version);
    return form.matches()
        ? Optional.of(
            new BrokerProtocol(Integer.parseInt(form.group(1)), Integer.parseInt(form.group(2))))
        : Optional.empty();
  }

  @Override
  public int compareTo(BrokerProtocol other) {
    return ORDER.compare(this, other);
  }

  /** Returns the version in the format of {@code inter.broker.protocol.version}. */
  @Override
  public String toString() {
    return major + "." + minor;
  }
}

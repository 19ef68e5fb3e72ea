package dev.slipway.core.internal.layout;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.UUID;

/**
 * A generator for the ids of clusters in KRaft mode. A target generates the id once and stores it
 * with the data.
 */
public final class ClusterId {
  private ClusterId() {}

  /**
   * Returns a new unique id in Kafka's format: 16 bytes in URL-safe Base64. It never begins with a
   * hyphen, since Kafka's tools would parse it as an option.
   *
   * @see <a
   *     href="https://github.com/apache/kafka/blob/3.9.2/clients/src/main/java/org/apache/kafka/common/Uuid.java">Kafka
   *     3.9.2: Uuid.randomUuid</a>
   */
  public static String random() {
    UUID id = UUID.randomUUID();
    ByteBuffer bytes =
        ByteBuffer.allocate(16)
            .putLong(id.getMostSignificantBits())
            .putLong(id.getLeastSignificantBits());
    String text = Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    return text.startsWith("-") ? random() : text;
  }
}

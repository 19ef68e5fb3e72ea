package dev.slipway.kubernetes.internal.forward;

import java.util.ArrayList;
import java.util.List;

/** The request versions that a client may use through a forwarder. */
final class ApiVersionsIntersection {
  private final List<Entry> entries = new ArrayList<>();

  /** Adds the versions of a request that both the broker and the forwarder support. */
  void add(short apiKey, short lowest, short highest, byte[] tags) {
    short from = (short) Math.max(lowest, ForwardedApiVersions.lowest(apiKey));
    short to = (short) Math.min(highest, ForwardedApiVersions.highest(apiKey));
    if (from <= to) {
      entries.add(new Entry(apiKey, from, to, tags));
    }
  }

  void writeTo(MessageRewriter answer) {
    answer.writeArrayLength(entries.size());
    for (Entry entry : entries) {
      answer.writeInt16(entry.apiKey);
      answer.writeInt16(entry.lowest);
      answer.writeInt16(entry.highest);
      answer.write(entry.tags);
    }
  }

  private static final class Entry {
    private final short apiKey;
    private final short lowest;
    private final short highest;
    private final byte[] tags;

    Entry(short apiKey, short lowest, short highest, byte[] tags) {
      this.apiKey = apiKey;
      this.lowest = lowest;
      this.highest = highest;
      this.tags = tags;
    }
  }
}

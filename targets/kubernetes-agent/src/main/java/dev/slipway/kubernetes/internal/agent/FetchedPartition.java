package dev.slipway.kubernetes.internal.agent;

import java.util.Optional;
import java.util.OptionalLong;

/** The state of one replica in the response to a fetch. */
final class FetchedPartition {

  private static final int OFFSET_OUT_OF_RANGE = 1;

  final int error;
  final long highWatermark;
  final long startOffset;

  /** The end of the requested leader epoch; empty if the broker has returned none. */
  final OptionalLong epochEnd;

  /** Reads the fields that follow the number of the partition. */
  FetchedPartition(ResponseReader response) {
    error = response.readShort();
    highWatermark = response.readLong();
    response.readLong(); // last stable offset
    startOffset = response.readLong();
    for (int aborted = response.readLength(); aborted > 0; aborted--) {
      response.readBytes(2 * Long.BYTES);
      response.readTags();
    }
    response.readInt(); // preferred replica
    response.readBytes(response.readLength()); // records
    Optional<ResponseReader> diverging = response.readTags();
    diverging.ifPresent(ResponseReader::readInt); // epoch
    epochEnd =
        diverging.isEmpty() ? OptionalLong.empty() : OptionalLong.of(diverging.get().readLong());
  }

  /** Checks whether the broker has said where the requested epoch ends, or that it has none. */
  boolean answersEpoch() {
    return error == OFFSET_OUT_OF_RANGE || (error == 0 && epochEnd.isPresent());
  }
}

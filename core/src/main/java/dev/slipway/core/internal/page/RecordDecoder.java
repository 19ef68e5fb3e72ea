package dev.slipway.core.internal.page;

import dev.slipway.core.target.Deployment;
import java.util.Optional;

/** A service provider that turns binary keys and values into text, as with a schema registry. */
public interface RecordDecoder {
  /** Returns the text of a key or value in a cluster; empty if its format is unknown. */
  Optional<String> decode(Deployment cluster, byte[] bytes);
}

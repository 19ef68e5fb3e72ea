package dev.slipway.kubernetes.internal.forward.stream;

import java.io.IOException;

/** An exception for bytes that violate their protocol, or that must not be forwarded. */
public final class ProtocolException extends IOException {
  private static final long serialVersionUID = 1L;

  public ProtocolException(String message) {
    super(message);
  }
}

package dev.slipway.kubernetes.internal.forward.stream;

import java.io.IOException;

/** An exception for bytes that violate their protocol, or that must not be forwarded. */
public final class ProtocolViolationException extends IOException {
  private static final long serialVersionUID = 1L;

  public ProtocolViolationException(String message) {
    super(message);
  }
}

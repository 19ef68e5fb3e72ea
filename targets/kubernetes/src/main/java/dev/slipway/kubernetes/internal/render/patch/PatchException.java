package dev.slipway.kubernetes.internal.render.patch;

/** An operation of a JSON Patch can't be applied to an object. */
public final class PatchException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String reason;
  private final String fix;

  PatchException(String reason, String fix) {
    super(reason);
    this.reason = reason;
    this.fix = fix;
  }

  /** Returns sentences that say what is wrong. */
  public String reason() {
    return reason;
  }

  /** Returns the suggested change. */
  public String fix() {
    return fix;
  }
}

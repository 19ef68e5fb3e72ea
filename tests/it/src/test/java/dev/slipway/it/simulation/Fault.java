package dev.slipway.it.simulation;

/**
 * A fault that hits a caller at one of its requests.
 *
 * @param request the number of the request, from 1. Only writes count, and for a second caller also
 *     the dry runs and reviews before them.
 */
record Fault(Kind kind, int request) {
  static final Fault NONE = new Fault(Kind.NONE, 0);

  enum Kind {
    NONE,
    /** The caller's process ends before the request, and tidies nothing up. */
    KILL,
    LOST_REQUEST,
    LOST_RESPONSE,
    /** Another caller deploys another specification before the request. */
    SECOND_CALLER,
    /** The caller's process is paused before the request, while another caller takes the Lease. */
    PAUSE
  }

  @Override
  public String toString() {
    return kind == Kind.NONE ? "no fault" : kind + " at " + request;
  }
}

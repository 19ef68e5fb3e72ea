package dev.slipway.it.refusals;

/**
 * A place in a source file that refuses, gives a reason to wait, or handles one of these.
 *
 * @param firstLine the first line of the statement or the branch
 * @param line the line that must run. If it has no code, the nearest line before it must run
 * @param text the name of the method, and the beginning of the message or of the code
 */
record Site(Kind kind, int firstLine, int line, String text) {
  /** What has to run. */
  enum Kind {
    /** Any code of the line. */
    STATEMENT,
    /** All code of the line, since it has an alternative that doesn't refuse. */
    BRANCH
  }
}

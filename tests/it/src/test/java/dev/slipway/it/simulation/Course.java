package dev.slipway.it.simulation;

/** The ways in which a case goes between the two specifications of its pair. */
enum Course {
  /** The change is disturbed and completed. An undisturbed change is then taken back. */
  FORWARDS,
  /** The change is complete, and the deployment of the former specification is disturbed. */
  BACKWARDS,
  /** The change is disturbed, and the former specification is deployed from wherever it ends. */
  TAKEN_BACK
}

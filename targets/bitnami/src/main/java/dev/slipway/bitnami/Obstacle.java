package dev.slipway.bitnami;

import dev.slipway.core.internal.text.Finding;

/**
 * A reason why a release can't be taken over as it is.
 *
 * @param place the object or option
 * @param value its value
 * @param expectation the value that a takeover needs, or sentences that describe the obstacle
 * @param fix the change that removes the obstacle
 */
public record Obstacle(String place, String value, String expectation, String fix) {
  @Override
  public String toString() {
    return Finding.ofRecord("", false, place, value, expectation, fix).toString();
  }
}

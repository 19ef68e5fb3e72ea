package dev.slipway.core.planning.internal.input;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.SecuritySpec;

/**
 * The security of the connections between nodes. Nodes in two successive stages can connect to each
 * other, so that a running cluster can pass through all stages in either direction.
 */
public enum SecurityStage {
  /** The stage without TLS and permissions. */
  PLAINTEXT,
  /**
   * The stage in which nodes open temporary listeners with TLS. The authorizer stores ACLs and
   * denies nothing to plaintext connections.
   */
  TEMPORARY_OPENED,
  /** The stage in which nodes connect to the temporary listeners. */
  TEMPORARY_USED,
  /** The stage in which the regular listeners use TLS, and the ACLs apply to all clients. */
  REGULAR_SECURED,
  /** The stage in which nodes connect to the regular listeners again. */
  REGULAR_USED,
  /** The stage without temporary listeners. */
  SECURED;

  /** The name of the brokers' temporary listener. */
  public static final String TEMPORARY_LISTENER = "migration";

  public static SecurityStage of(PlanningContext inputs) {
    return inputs
        .security()
        .map(SecuritySpec::migrationStage)
        .map(stage ->
            stage > 0 && inputs.facts() instanceof KubernetesFacts ? values()[stage] : SECURED)
        .orElse(PLAINTEXT);
  }

  public boolean hasTemporaryListeners() {
    return this != PLAINTEXT && this != SECURED;
  }

  public boolean usesTemporaryListeners() {
    return this == TEMPORARY_USED || this == REGULAR_SECURED;
  }

  public boolean connectsWithTls() {
    return compareTo(TEMPORARY_USED) >= 0;
  }

  public boolean requiresTls() {
    return compareTo(REGULAR_SECURED) >= 0;
  }
}

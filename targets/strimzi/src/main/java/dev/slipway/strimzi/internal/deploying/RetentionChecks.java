package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.strimzi.internal.resource.Names;
import java.util.List;

/** Refuses a stricter default of the brokers while topics may lack their own retention. */
record RetentionChecks(Names names) {
  static final String FIX =
      "deploy the settings of the topics first, and the defaults of the brokers afterwards";

  /** Throws unless the topics without a {@code KafkaTopic} can be read. */
  void requireReadyBroker(boolean hasReadyBroker) {
    if (!hasReadyBroker) {
      throw new ApplyException(
          FailureCode.DATA_AT_RISK,
          names.context()
              + "no broker is ready, so topics without a KafkaTopic can't get their own retention before the defaults of the brokers change; nothing was changed\n  fix: "
              + FIX);
    }
  }

  /** Throws unless the topic operator has set the retentions of the topics. */
  void requireSet(Completion topics) {
    String message =
        names.context()
            + "the defaults of the brokers are unchanged, since topics may lack their own retention and could lose records: "
            + topics.reason()
            + "\n  fix: ";
    if (topics.state() == Completion.State.REFUSED) {
      throw new ApplyException(FailureCode.DATA_AT_RISK, message + FIX);
    }
    if (topics.state() == Completion.State.WAITING) {
      throw new NotReadyException(
          FailureCode.TIMED_OUT,
          message + "check that the topic operator runs, and deploy again; or " + FIX,
          List.of());
    }
  }
}

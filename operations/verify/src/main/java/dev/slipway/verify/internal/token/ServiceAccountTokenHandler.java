package dev.slipway.verify.internal.token;

import java.util.Map;

/** Validates the tokens of ServiceAccounts, whose subjects are their principals. */
public final class ServiceAccountTokenHandler extends ProviderTokenHandler {
  /** Creates a handler; called by Kafka for each network thread of a listener. */
  public ServiceAccountTokenHandler() {}

  @Override
  String prefix(Map<String, ?> settings) {
    return "";
  }
}

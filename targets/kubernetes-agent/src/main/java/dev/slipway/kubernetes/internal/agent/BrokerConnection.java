package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;

/** An authenticated connection to one broker. */
@FunctionalInterface
public interface BrokerConnection {

  /**
   * Sends a request, and waits for its response.
   *
   * @param body all that follows the client id in the request
   * @return all that follows the correlation id in the response
   */
  byte[] request(int key, int version, byte[] body) throws IOException;
}

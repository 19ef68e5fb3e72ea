package dev.slipway.node.internal.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import kafka.server.KafkaBroker;
import org.junit.jupiter.api.Test;

class EarlyFetchResponseTest {
  @Test
  void leavesBrokerWithOtherInternalsUnchanged() {
    List<String> calls = new ArrayList<>();
    KafkaBroker other =
        (KafkaBroker)
            Proxy.newProxyInstance(
                KafkaBroker.class.getClassLoader(),
                new Class<?>[] {KafkaBroker.class},
                (proxy, method, arguments) -> {
                  calls.add(method.getName());
                  throw new NoSuchMethodError(method.getName());
                });
    System.setProperty("slipway.early-fetch-response", "true");
    try {
      EarlyFetchResponse.install(other);
    } finally {
      System.clearProperty("slipway.early-fetch-response");
    }

    assertThat(calls).containsExactly("replicaManager");
  }
}

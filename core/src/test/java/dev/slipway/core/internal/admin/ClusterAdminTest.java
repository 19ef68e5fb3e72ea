package dev.slipway.core.internal.admin;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterAdminTest {
  @Test
  void refusesToReadTopicsByDefault() {
    ClusterAdmin defaults =
        (ClusterAdmin)
            Proxy.newProxyInstance(
                ClusterAdmin.class.getClassLoader(),
                new Class<?>[] {ClusterAdmin.class},
                InvocationHandler::invokeDefault);

    assertThatIllegalStateException()
        .isThrownBy(() -> defaults.topicDifferences(List.of()))
        .withMessageContaining("can't read topics");
    assertThatIllegalStateException()
        .isThrownBy(() -> defaults.partitionCounts(List.of("orders")))
        .withMessageContaining("can't read topics");
  }
}

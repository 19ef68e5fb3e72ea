package dev.slipway.kubernetes.internal.step.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TargetOptions;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the throttle of replication, which is recorded in a real API server. */
@Tag("api-server")
class ReplicationThrottleTest {
  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  private static final String NAME = "paced";
  private static final ClusterPlan PLAN =
      Planner.plan(
          ClusterSpec.builder()
              .name(NAME)
              .zookeeper(zookeeper -> zookeeper.servers(1))
              .kafka(kafka -> kafka.brokers(1))
              .build(),
          KubernetesFacts.builder().build());

  private final List<String> calls = new ArrayList<>();
  private final ClusterAdmin replicaAdmin =
      (ClusterAdmin)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {ClusterAdmin.class},
              (proxy, method, arguments) -> {
                calls.add(method.getName() + Arrays.toString(arguments));
                return null;
              });

  @BeforeAll
  static void createObjects() {
    API.client()
        .resource(new NamespaceBuilder().withNewMetadata().withName(NAME).endMetadata().build())
        .create();
    API.client()
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace(NAME)
                .withName(OwnerObject.name(NAME))
                .endMetadata()
                .build())
        .create();
  }

  private static ReplicationThrottle throttle(Optional<DataSize> perSecond) {
    TargetContext call =
        TargetContext.of(
            TargetOptions.of(API.client(), WaitLimit.adaptive(Duration.ofMinutes(1))),
            ClusterRef.of(PLAN.spec()));
    return new ReplicationThrottle(perSecond, call.under(() -> {}, call.request("test")).state());
  }

  @Test
  void removesThrottleOfInterruptedDeployment() {
    ReplicationThrottle slow = throttle(Optional.of(new DataSize(7)));
    assertThatThrownBy(() ->
            slow.keep(
                replicaAdmin,
                List.of("orders"),
                () -> {
                  throw new IllegalStateException("killed");
                }))
        .hasMessage("killed");
    assertThat(calls).containsExactly("throttle[[orders], 7]");

    throttle(Optional.empty()).keep(replicaAdmin, List.of("others"), () -> calls.add("sent"));
    throttle(Optional.empty()).keep(replicaAdmin, List.of("others"), () -> calls.add("sent"));

    assertThat(calls)
        .containsExactly("throttle[[orders], 7]", "unthrottle[[orders]]", "sent", "sent");

    calls.clear();
    ReplicationThrottle next = throttle(Optional.of(new DataSize(7)));
    next.keep(replicaAdmin, List.of(), () -> calls.add("nothing to send"));
    next.keep(replicaAdmin, List.of("orders"), () -> calls.add("sent"));

    assertThat(calls)
        .containsExactly(
            "nothing to send", "throttle[[orders], 7]", "sent", "unthrottle[[orders]]");
  }
}

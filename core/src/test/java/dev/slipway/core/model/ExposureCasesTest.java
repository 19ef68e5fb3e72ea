package dev.slipway.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class ExposureCasesTest {
  @Test
  void callsMethodOfEachVariant() {
    HostSource host = new HostSource.Template("broker-{id}.example.com");
    OptionalInt any = OptionalInt.empty();
    List<ExposureNeeds> variants =
        List.of(
            new ExposureNeeds.PortOnEveryMachine(any, host),
            new ExposureNeeds.PortOfOwnMachine(any, Optional.empty()),
            new ExposureNeeds.SharedNodePort(any, Map.of()),
            new ExposureNeeds.ServiceOfOwn(),
            new ExposureNeeds.AliasOfOwn("shop", List.of()),
            new ExposureNeeds.GivenAddress(host, any, 0),
            new ExposureNeeds.LoadBalancerOfOwn(any, 1, true),
            new ExposureNeeds.ForwardedPort(any),
            new ExposureNeeds.ServerNameRouting(host, "example.com", 443),
            new ExposureNeeds.PortRouting(host, 9094));
    ExposureNeeds.Cases<?> methodName =
        (ExposureNeeds.Cases<?>)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ExposureNeeds.Cases.class},
                (proxy, method, arguments) -> method.getName());

    assertThat(variants)
        .hasSameSizeAs(ExposureNeeds.class.getPermittedSubclasses())
        .allSatisfy(variant ->
            assertThat(String.valueOf(variant.match(methodName)))
                .isEqualToIgnoringCase(variant.getClass().getSimpleName()));
  }
}

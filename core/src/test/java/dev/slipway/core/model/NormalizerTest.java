package dev.slipway.core.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.builder.SpecAttribute;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class NormalizerTest {
  static Stream<Arguments> specs() {
    KafkaSpec kafka = KafkaSpec.builder().brokers(1).build();
    ZooKeeperSpec zookeeper = ZooKeeperSpec.builder().servers(1).build();
    return Stream.of(
        spec(
            ClusterSpec.builder().quorum(zookeeper).kafka(kafka).build(),
            ImmutableClusterSpec::builder),
        spec(kafka, ImmutableKafkaSpec::builder),
        spec(zookeeper, ImmutableZooKeeperSpec::builder),
        spec(KraftSpec.builder().controllers(1).build(), ImmutableKraftSpec::builder),
        spec(TopicSpec.of("a"), ImmutableTopicSpec::builder),
        spec(PodSpec.unspecified(), ImmutablePodSpec::builder),
        spec(PlacementSpec.unspecified(), ImmutablePlacementSpec::builder),
        spec(MonitoringSpec.builder().build(), ImmutableMonitoringSpec::builder),
        spec(ConsumerLagSpec.builder().build(), ImmutableConsumerLagSpec::builder),
        spec(PrometheusSpec.builder().build(), ImmutablePrometheusSpec::builder),
        spec(ListenerSpec.of(new Exposure()), ImmutableListenerSpec::builder));
  }

  private static Arguments spec(Object spec, Supplier<Object> builder) {
    return Arguments.of(spec, builder);
  }

  @ParameterizedTest
  @MethodSource("specs")
  void normalizesTextsLikeBuilders(Object spec, Supplier<Object> builder) {
    List<SpecAttribute> texts =
        SpecAttribute.of(spec).stream()
            .filter(one -> one.annotation(Format.class).isPresent() && !one.name().equals("rules"))
            .toList();

    assertThat(texts).isNotEmpty();
    for (SpecAttribute text : texts) {
      Object given = padded(text.read(spec));
      Map<String, Object> attributes = new LinkedHashMap<>();
      SpecAttribute.of(spec).forEach(one -> attributes.put(one.name(), one.read(spec)));
      attributes.put(text.name(), given);

      assertThat(text.read(SpecAttribute.build(builder.get(), attributes)))
          .as(text.name())
          .isNotEqualTo(given)
          .isEqualTo(Normalizer.normalize(given, text.annotation(Format.class).orElseThrow()));
    }
  }

  private static Object padded(Object texts) {
    if (texts instanceof Optional) {
      return Optional.of(" a ");
    }
    if (texts instanceof List) {
      return List.of("b", " a ");
    }
    return texts instanceof Map ? Map.of(" a ", " b ") : " a ";
  }

  @Test
  void returnsSameInstanceIfNothingChanges() {
    TopicSpec topic = TopicSpec.of("orders");

    assertThat(Normalizer.normalize(topic, ImmutableTopicSpec.builder())).isSameAs(topic);
  }

  private record Exposure() implements ExposureSpec {
    @Override
    public String kind() {
      return "test";
    }

    @Override
    public ExposureNeeds needs() {
      return new ExposureNeeds.ServiceOfOwn();
    }
  }
}

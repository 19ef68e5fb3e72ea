package dev.slipway.core.internal.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.slipway.core.internal.thread.DaemonThreads;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class OptionsTest {

  static Stream<Arguments> options() {
    return Stream.of(
        arguments(Option.SECURED, "secured(...)", "`security`"),
        arguments(Option.PORT_FORWARD, "portForward()", "`{kind: port-forward}`"),
        arguments(Option.KRAFT.with(3), "kraft(3)", "`quorum: {kind: kraft, controllers: 3}`"),
        arguments(
            Option.STORAGE.with(Option.PERSISTENT),
            "storage(persistent(...))",
            "`storage: {kind: persistent, size: …}`"),
        arguments(
            Option.ZOOKEEPER.with(Option.EXISTING),
            "zookeeper(existing(...))",
            "`quorum: {kind: existing-zookeeper, connect: …}`"),
        arguments(
            Option.SETTING.with("a.b", "$1, \"(2)"),
            "setting(\"a.b\", \"$1, \\\"(2)\")",
            "`settings: {\"a.b\": \"$1, \\\"(2)\"}`"),
        arguments(
            Option.MONITORING.having(Option.NODES.with(false)),
            "monitoring(m -> m.nodes(false))",
            "`monitoring: {nodes: false}`"),
        arguments(
            Option.NODE_PORT_PER_BROKER.and(Option.FROM.with(30093)),
            "nodePortPerBroker().from(30093)",
            "`{kind: node-port-per-broker, from: 30093}`"));
  }

  @ParameterizedTest
  @MethodSource("options")
  void printsJavaAndProperties(Options options, String java, String yaml) {
    assertThat(options).hasToString(java);
    assertThat(Spelling.withProperties(options::toString)).isEqualTo(yaml);
  }

  @Test
  void spellsForThreadsOfCallOnly() {
    Spelling own = new Spelling(false, (operation, names) -> operation.name() + names);

    assertThat(own.applyTo(() -> DaemonThreads.call(Operation.RECOVER::toString)))
        .isEqualTo("RECOVER[]");
    assertThat(Operation.DELETE_TOPICS.naming(List.of("a", "b")))
        .isEqualTo("deleteTopics(\"a\", \"b\")");
  }
}

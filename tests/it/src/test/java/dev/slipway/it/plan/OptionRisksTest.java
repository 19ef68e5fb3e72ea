package dev.slipway.it.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.Cpu;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.exposure.ClusterIpPerBroker;
import dev.slipway.exposure.ExternalNames;
import dev.slipway.exposure.GivenAddress;
import dev.slipway.exposure.HostPort;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.exposure.PortForward;
import dev.slipway.exposure.SharedNodePort;
import dev.slipway.exposure.TlsPassthrough;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import dev.slipway.kubernetes.internal.change.risk.RiskContext;
import dev.slipway.kubernetes.internal.change.risk.RiskRules;
import dev.slipway.kubernetes.internal.engine.review.DeltaRisks;
import dev.slipway.mesh.istio.Istio;
import dev.slipway.mesh.osm.OpenServiceMesh;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Requires a decision on the risk of each option: whether a change or its removal deletes data,
 * can't be undone, interrupts clients or weakens security.
 */
class OptionRisksTest {
  private static final Map<Class<?>, List<Class<?>>> IMPLEMENTATIONS =
      Map.of(
          MeshSpec.class,
          List.of(Istio.class, OpenServiceMesh.class),
          ExposureSpec.class,
          List.of(
              ClusterIpPerBroker.class,
              ExternalNames.class,
              GivenAddress.class,
              HostPort.class,
              LoadBalancerPerBroker.class,
              NodePortPerBroker.class,
              PortForward.class,
              SharedNodePort.class,
              TlsPassthrough.class));

  /** The paths of the options in JSON, by the type and name of their field. */
  private final Map<String, Set<String>> options = new TreeMap<>();

  @Test
  void hasDecisionForEachOption() throws IOException {
    addOptions(ClusterSpec.class, "", "");
    Set<String> withoutRule = new TreeSet<>(options.keySet());
    withoutRule.removeIf(option ->
        options.getOrDefault(option, Set.of()).stream().anyMatch(OptionRisksTest::hasRule));
    List<String> decided =
        Files.readAllLines(Path.of("src/test/resources/option-risks.txt")).stream()
            .filter(line -> line.startsWith("  "))
            .flatMap(line -> Stream.of(line.strip().split(" ", -1)))
            .toList();

    assertThat(options).hasSizeGreaterThan(150);
    assertThat(withoutRule)
        .as("each option needs a rule in OptionRules, or else a decision in option-risks.txt")
        .containsExactlyInAnyOrderElementsOf(decided);
  }

  private static boolean hasRule(String path) {
    return Stream.of(
            Delta.of(new Subject.Options(), path, "true", null),
            Delta.of(new Subject.Options(), path, null, "true"))
        .anyMatch(delta -> !RiskRules.of(List.of(delta)).isEmpty());
  }

  private void addOptions(Type type, String path, String option) {
    if (type instanceof ParameterizedType generic && generic.getRawType() != Map.class) {
      Type element = generic.getActualTypeArguments()[0];
      boolean isNested =
          generic.getRawType() != Optional.class
              && element instanceof Class<?> own
              && hasOptions(own);
      addOptions(element, isNested ? path + "[x]" : path, option);
    } else if (type instanceof Class<?> own && hasOptions(own) && own.isInterface()) {
      addPath(path + ".kind", option);
      (own.isSealed()
              ? List.of(own.getPermittedSubclasses())
              : Objects.requireNonNull(IMPLEMENTATIONS.get(own), own.getName()))
          .forEach(variant -> addOptions(variant, path, option));
    } else if (type instanceof Class<?> own && hasOptions(own)) {
      JsonDeserialize generated = own.getAnnotation(JsonDeserialize.class);
      for (Field field :
          (generated != null && Modifier.isAbstract(own.getModifiers()) ? generated.as() : own)
              .getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && !Modifier.isTransient(field.getModifiers())) {
          JsonProperty renamed = field.getAnnotation(JsonProperty.class);
          String name =
              renamed == null || renamed.value().isEmpty() ? field.getName() : renamed.value();
          addOptions(
              field.getGenericType(),
              path.isEmpty() ? name : path + "." + name,
              own.getSimpleName() + "." + field.getName());
        }
      }
    } else {
      addPath(path, option);
    }
  }

  private void addPath(String path, String option) {
    options.computeIfAbsent(option, first -> new TreeSet<>()).add(path);
  }

  private static boolean hasOptions(Class<?> type) {
    return type.getName().startsWith("dev.slipway.")
        && !type.isEnum()
        && type != DataSize.class
        && type != Cpu.class;
  }

  @ParameterizedTest
  @CsvSource({
    "retention.ms, -1, 3600000, DELETES_DATA",
    "retention.ms, 3600000, -1,",
    "retention.bytes, 5000, , DELETES_DATA",
    "log.retention.hours, , 24, DELETES_DATA",
    "delete.retention.ms, 86400000, 1000, DELETES_DATA",
    "cleanup.policy, compact, delete, DELETES_DATA",
    "partitions, 3, 6, IRREVERSIBLE",
    "replicas, 3, 2, DELETES_DATA",
    "replicas, 2, 3,",
    "min.insync.replicas, 2, 1, DELETES_DATA",
    "min.insync.replicas, , 1, DELETES_DATA",
    "min.insync.replicas, 2, 3, INTERRUPTS_CLIENTS",
    "min.insync.replicas, , 3, INTERRUPTS_CLIENTS",
    "default.replication.factor, 3, 1, DELETES_DATA",
    "unclean.leader.election.enable, false, TRUE, DELETES_DATA",
    "unclean.leader.election.enable, false, , DELETES_DATA",
    "unclean.leader.election.enable, true, , ",
    "unclean.leader.election.enable, true, false,",
    "flush.messages, 1, , DELETES_DATA",
    "forceSync, , no, DELETES_DATA",
    "max.message.bytes, 1048588, 1000, INTERRUPTS_CLIENTS",
    "allow.everyone.if.no.acl.found, , true, WEAKENS_SECURITY",
    "num.io.threads, 8, 4,"
  })
  void findsRiskOfSetting(
      String name, @Nullable String before, @Nullable String after, Risk.@Nullable Kind expected) {
    assertThat(
            DeltaRisks.of(
                List.of(Delta.of(new Subject.Topic("orders"), name, before, after)),
                RiskContext.UNKNOWN))
        .extracting(ChangeRisk::kind)
        .containsExactlyElementsOf(Stream.ofNullable(expected).toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rsm.config.azure.account.key",
        "rsm.config.azure.connection.string",
        "reporter.basic.auth.user.info",
        "plugin.ssl.passphrase"
      })
  void masksSecretsOfPlugins(String name) {
    assertThat(ValueChange.of(Delta.of(new Subject.Settings(), name, "one", "two")))
        .hasToString(name + " (hidden) → (hidden)");
  }
}

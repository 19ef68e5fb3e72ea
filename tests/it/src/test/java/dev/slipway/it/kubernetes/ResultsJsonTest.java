package dev.slipway.it.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.slipway.core.backup.BackupProgress;
import dev.slipway.core.backup.BackupReport;
import dev.slipway.core.migration.Rehearsal;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.kubernetes.ManagedCluster;
import dev.slipway.kubernetes.ManagedClusterStatus;
import dev.slipway.kubernetes.advice.Diagnosis;
import dev.slipway.kubernetes.advice.WaysIn;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.change.Summary;
import dev.slipway.kubernetes.mesh.MeshReport;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the results of calls survive the JSON mappers of users. */
class ResultsJsonTest {
  @ParameterizedTest
  @ValueSource(
      classes = {
        ManagedClusterStatus.class,
        ManagedCluster.class,
        Progress.class,
        Changes.class,
        VerificationReport.class,
        Diagnosis.class,
        WaysIn.class,
        MeshReport.class,
        Rehearsal.class,
        BackupReport.class,
        BackupProgress.class
      })
  void readsWhatAnyMapperHasWritten(Class<?> type) throws Exception {
    ObjectMapper plain = new ObjectMapper();
    KubernetesSerialization fabric8 = new KubernetesSerialization();
    for (Object value : List.of(sample(type, true), sample(type, false))) {
      for (String json :
          List.of(
              plain.writeValueAsString(value),
              fabric8.asJson(value),
              plain
                  .writer()
                  .without(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                  .writeValueAsString(value))) {
        assertThat(plain.readValue(json, type)).isEqualTo(value);
        assertThat(fabric8.unmarshal(json, type)).isEqualTo(value);
      }
    }
  }

  @Test
  void readsSummaryWithoutValues() throws Exception {
    String json =
        "{'specification':[],'restarts':1,'risks':[],'approval':'a','notCompared':[]}"
            .replace('\'', '"');

    assertThat(new ObjectMapper().readValue(json, Summary.class))
        .isEqualTo(new Summary(List.of(), 1, List.of(), "a", List.of(), List.of()));
  }

  /** Returns a value with one element in each collection, and with all optional parts or none. */
  private static Object sample(Type type, boolean isFull) throws ReflectiveOperationException {
    if (type instanceof ParameterizedType container) {
      Type[] arguments = container.getActualTypeArguments();
      Object first = sample(arguments[0], isFull);
      return switch (((Class<?>) container.getRawType()).getSimpleName()) {
        case "Optional" -> Optional.of(first).filter(any -> isFull);
        case "Set" -> Set.of(first);
        case "Map" -> Map.of(first, sample(arguments[1], isFull));
        default -> List.of(first);
      };
    }
    Class<?> raw = (Class<?>) type;
    if (raw.isRecord()) {
      List<Object> values = new ArrayList<>();
      for (RecordComponent component : raw.getRecordComponents()) {
        values.add(sample(component.getGenericType(), isFull));
      }
      return raw.getConstructor(
              Stream.of(raw.getRecordComponents())
                  .map(RecordComponent::getType)
                  .toArray(Class<?>[]::new))
          .newInstance(values.toArray());
    }
    return switch (raw.getSimpleName()) {
      case "String" -> "a \"text\"\n→";
      case "int", "long" -> 7;
      case "boolean" -> true;
      case "Duration" -> Duration.ofSeconds(3_601, 123_456_789);
      case "Instant" -> Instant.ofEpochMilli(1_700_000_000_123L);
      default -> raw.getEnumConstants()[0];
    };
  }
}

package dev.slipway.kubernetes.internal.engine.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.change.ChangedValue;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.changeset.KafkaChanges;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Gives names and values the words and signs of the diff itself. The tests read the printed diff as
 * a reviewer does, and must find the data from which it was made.
 */
class OddValuesTest {
  private static final int SEEDS = 100;
  private static final SpecJson JSON = SpecJson.create();
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final List<String> WORDS =
      List.of(
          "none",
          "(none)",
          "(hidden)",
          "→",
          " → ",
          "]",
          "[",
          "\n",
          "\r\n",
          "\\n",
          "\t",
          "\u2028",
          ", ",
          ": ",
          "; ",
          " ",
          "\"",
          "\\",
          ".",
          "…",
          "%s",
          "<b>",
          "PT90M",
          "is added",
          "+ ",
          "a",
          "7");

  /** A string literal, or else the shortest text that the rest of the line allows. */
  private static final String TEXT = "(\"(?:[^\"\\\\]|\\\\.)*\"|[^\"→][^→]*?)";

  private static final String NAME = "(\"(?:[^\"\\\\]|\\\\.)*\"|[^\"\\] ]+)";
  private static final Pattern FIELD =
      Pattern.compile("\\G" + NAME + " " + TEXT + " → " + TEXT + "(?:, |$)");

  /** The maps of a specification whose keys and values are a user's. */
  enum Place {
    LABELS("labels"),
    ANNOTATIONS("annotations"),
    POD_LABELS("kafka.pod.labels"),
    SETTINGS("kafka.settings");

    private final String path;

    Place(String path) {
      this.path = path;
    }

    ClusterSpec with(Map<String, String> map) {
      ClusterSpec.Builder spec = base().toBuilder();
      switch (this) {
        case LABELS -> map.forEach(spec::label);
        case ANNOTATIONS -> map.forEach(spec::annotation);
        case POD_LABELS -> spec.kafka(kafka -> kafka.pod(pod -> map.forEach(pod::label)));
        case SETTINGS -> spec.kafka(kafka -> kafka.settings(map));
      }
      return spec.build();
    }
  }

  private record Values(Optional<String> before, Optional<String> after) {
    static Values of(@Nullable String before, @Nullable String after) {
      return new Values(Optional.ofNullable(before), Optional.ofNullable(after));
    }
  }

  @ParameterizedTest
  @EnumSource
  void printsEachOptionWithItsSignAndValues(Place place) {
    String path = Pattern.quote(place.path) + "[.\\[]" + NAME + "]?";
    Pattern signed = Pattern.compile("  ([-+~]) " + path + ": " + TEXT + "(?: → " + TEXT + ")?");
    Pattern explained = Pattern.compile("  " + path + " " + TEXT + " → " + TEXT);
    for (int seed = 0; seed < SEEDS; seed++) {
      Map<String, Values> data = data(new Random(seed), String::strip);

      Changes changes =
          diff(place.with(side(data, Values::before)), place.with(side(data, Values::after)));

      assertThat(
              read(
                  section("Specification", changes.toString()),
                  signed,
                  2,
                  line -> {
                    Optional<String> first = Optional.of(text(line.group(3)));
                    return switch (line.group(1)) {
                      case "+" -> new Values(Optional.empty(), first);
                      case "-" -> new Values(first, Optional.empty());
                      default -> new Values(first, Optional.of(text(line.group(4))));
                    };
                  }))
          .as("seed %d:%n%s", seed, changes)
          .isEqualTo(data);
      assertThat(
              read(
                  section("summary", changes.explain()),
                  explained,
                  1,
                  line -> new Values(value(line.group(2)), value(line.group(3)))))
          .as("seed %d:%n%s", seed, changes.explain())
          .isEqualTo(data);
      assertThat(changes.summary().values())
          .map(value -> new Values(value.before(), value.after()))
          .containsExactlyInAnyOrderElementsOf(data.values());
      assertThat(changes.toHtml()).doesNotContain("<li><b>", " <b>");
    }
  }

  @Test
  void printsEachSettingOfTopicOnItsLine() {
    for (int seed = 0; seed < SEEDS; seed++) {
      Map<String, Values> data = data(new Random(seed), UnaryOperator.identity());
      List<Delta> deltas =
          Delta.between(
              new Subject.Topic("orders"), side(data, Values::before), side(data, Values::after));
      List<ChangeItem> topics = List.copyOf(KafkaChanges.ofTopics(deltas, List.of()).values());

      String text =
          ChangeSet.of(List.of(new ChangeStep(Step.Kind.SETTINGS, "topics", topics))).toString();

      List<String> lines = section("Kafka", text);
      assertThat(lines).singleElement().asString().startsWith("  ~ Topic orders: ");
      Map<String, Values> printed = new TreeMap<>();
      FIELD
          .matcher(lines.get(0).substring("  ~ Topic orders: ".length()))
          .results()
          .forEach(field ->
              printed.put(
                  text(field.group(1)), new Values(value(field.group(2)), value(field.group(3)))));
      assertThat(printed).as("seed %d:%n%s", seed, text).isEqualTo(data);
    }
  }

  @Test
  void printsNoSecretWhateverItsName() throws JsonProcessingException {
    for (int seed = 0; seed < SEEDS; seed++) {
      String name = word(new Random(seed));
      ClusterSpec next =
          base().toBuilder()
              .kafka(kafka ->
                  kafka
                      .setting(name + ".password", "hunter2")
                      .pod(pod -> pod.environment(name + "V", "hunter2")))
              .build();

      Changes changes = diff(base(), next);

      assertThat(
              changes + changes.explain() + changes.toHtml() + MAPPER.writeValueAsString(changes))
          .as("seed %d", seed)
          .doesNotContain("hunter2");
      assertThat(changes.summary().values())
          .map(ChangedValue::after)
          .containsExactly(Optional.of(Secrets.MASK), Optional.of(Secrets.MASK));
    }
  }

  @Test
  void printsOrdinaryWordsAsTheyAre() {
    Changes changes =
        diff(
            Place.LABELS.with(
                Map.ofEntries(
                    entry("backup", "none"), entry("mode", "ambient"), entry("window", "PT30M"))),
            Place.LABELS.with(
                Map.ofEntries(
                    entry("backup", "daily"), entry("mode", "none"), entry("window", "PT90M"))));

    assertThat(section("Specification", changes.toString()))
        .containsExactly(
            "  ~ labels.backup: none → daily",
            "  ~ labels.mode: ambient → none",
            "  ~ labels.window: PT30M → PT90M");
  }

  private static ClusterSpec base() {
    return ClusterSpec.builder()
        .name("shop")
        .zookeeper(zookeeper -> zookeeper.servers(1))
        .kafka(kafka -> kafka.brokers(1))
        .build();
  }

  private static Changes diff(ClusterSpec deployed, ClusterSpec next) {
    return new ChangeSet(
            List.of(new ChangeStep(Step.Kind.OBJECTS, "", List.of())),
            new SpecChanges(deployed, next, JSON).changes(),
            List.of(),
            Set.of(),
            List.of(),
            List.of(),
            "",
            List.of())
        .toChanges();
  }

  /**
   * Returns some names, each with two different values, one of which may be absent.
   *
   * @param stored returns a text as it is stored; builders strip white space
   */
  private static Map<String, Values> data(Random random, UnaryOperator<String> stored) {
    Map<String, Values> data = new TreeMap<>();
    while (data.size() < 4) {
      String name = stored.apply(word(random));
      Values values =
          Values.of(
              random.nextInt(4) == 0 ? null : stored.apply(word(random)),
              random.nextInt(4) == 0 ? null : stored.apply(word(random)));
      if (!name.isEmpty() && !values.before().equals(values.after())) {
        data.put(name, values);
      }
    }
    return data;
  }

  private static String word(Random random) {
    return random
        .ints(random.nextInt(4), 0, WORDS.size())
        .mapToObj(WORDS::get)
        .collect(Collectors.joining());
  }

  private static Map<String, String> side(
      Map<String, Values> data, Function<Values, Optional<String>> side) {
    Map<String, String> map = new TreeMap<>();
    data.forEach((name, values) -> side.apply(values).ifPresent(value -> map.put(name, value)));
    return map;
  }

  private static List<String> section(String title, String text) {
    return Stream.of(text.split("\\R", -1))
        .dropWhile(line -> !line.equals(title))
        .skip(1)
        .takeWhile(line -> line.startsWith("  "))
        .toList();
  }

  private static Map<String, Values> read(
      List<String> lines, Pattern format, int nameGroup, Function<Matcher, Values> values) {
    Map<String, Values> data = new TreeMap<>();
    for (String line : lines) {
      Matcher parts = format.matcher(line);
      assertThat(parts.matches()).as(line).isTrue();
      data.put(text(parts.group(nameGroup)), values.apply(parts));
    }
    return data;
  }

  private static Optional<String> value(String printed) {
    return printed.equals("(none)") ? Optional.empty() : Optional.of(text(printed));
  }

  private static String text(String printed) {
    assertThat(printed).isNotIn("(none)", Secrets.MASK);
    try {
      return printed.startsWith("\"") ? MAPPER.readValue(printed, String.class) : printed;
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}

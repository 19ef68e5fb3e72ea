package dev.slipway.kubernetes.internal.review;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.Secrets;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.ChangedValue;
import dev.slipway.kubernetes.internal.apply.DeltaTexts;
import dev.slipway.kubernetes.internal.json.JsonLeaves;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The options in which two specifications differ. */
public final class SpecChanges {
  private static final ObjectReader TREES = new ObjectMapper().reader();
  private static final Pattern ELEMENT =
      Pattern.compile("(kafka\\.topics|security\\.users|listeners)\\[[^]]*]");
  private static final Pattern SETTING = Pattern.compile("\\.settings[.\\[]([^]]*)]?$");

  private static final Pattern DURATION =
      Pattern.compile("PT(?=\\d)(\\d{1,9}H)?(\\d{1,2}M)?(\\d{1,2}(\\.\\d{1,9})?S)?");

  /** The name of a secured listener, which the paths of its other options have. */
  private static final Pattern LISTENER_NAME =
      Pattern.compile("security\\.listeners\\[[^]]*]\\.name");

  /** The options that the line of an added part has. */
  private static final Pattern OUTLINED =
      Pattern.compile(
          "listeners.*|mesh\\.kind|monitoring\\.(nodes|dashboards|prometheus\\.storage\\.(kind|size))");

  /** The number of brokers from which the default numbers of replicas stay the same. */
  private static final int MAX_DEFAULT_REPLICAS = 3;

  private final Map<String, String> before;
  private final Map<String, String> after;
  private final List<String> paths;
  private final ClusterSpec deployed;
  private final ClusterSpec next;

  /** The lines of the optional parts that only one specification has, by their paths. */
  private final Map<String, String> parts = new LinkedHashMap<>();

  private final Map<String, String> defaults;

  /** Compares the deployed specification with the next one. */
  public SpecChanges(ClusterSpec deployed, ClusterSpec next, SpecJson json) {
    before = leaves(deployed, json);
    after = leaves(next, json);
    this.deployed = deployed;
    this.next = next;
    Map<String, String> former = SpecOutline.optionalParts(deployed);
    SpecOutline.optionalParts(next)
        .forEach(
            (path, description) -> {
              if (former.remove(path) == null) {
                parts.put(path, SpecOutline.added(path, description));
              }
            });
    former.keySet().forEach(path -> parts.put(path, path + " is left out"));
    defaults =
        parts.isEmpty()
            ? Map.of()
            : leaves(
                ClusterSpec.builder()
                    .quorum(next.quorum())
                    .kafka(kafka -> kafka.brokers(1))
                    .security(SecuritySpec.builder().build())
                    .monitoring(MonitoringSpec.builder().consumerLag().prometheus().build())
                    .build(),
                json);
    // A secret that can't be read is unknown.
    paths =
        JsonLeaves.differing(before, after).stream()
            .filter(path -> !Secrets.MASK.equals(before.get(path)) || !after.containsKey(path))
            .toList();
  }

  private static Map<String, String> leaves(ClusterSpec spec, SpecJson json) {
    try {
      return JsonLeaves.of(TREES.readTree(json.write(spec)).path("spec"));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "Slipway can't read the JSON that it wrote for the specification. Please report this bug.",
          e);
    }
  }

  /**
   * Returns a line for each option. A topic, user or listener that only one of them has is one
   * line.
   */
  public List<String> lines() {
    return lines(path -> true, SpecChanges::line);
  }

  private List<String> lines(Predicate<String> which, Function<Delta, String> line) {
    return Stream.concat(
            parts.entrySet().stream()
                .filter(part -> which.test(part.getKey()) && !isInPart(part.getKey()))
                .map(Map.Entry::getValue),
            paths.stream()
                .filter(which)
                .filter(path -> !followsFromPart(path) && !LISTENER_NAME.matcher(path).matches())
                .map(this::delta)
                .distinct()
                .map(line))
        .toList();
  }

  private boolean isInPart(String path) {
    return parts.keySet().stream().anyMatch(part -> path.startsWith(part + "."));
  }

  /** Checks whether the line of an added or removed part says enough about one of its options. */
  private boolean followsFromPart(String path) {
    String value = after.get(path);
    return isInPart(path)
        && (value == null || value.equals(defaults.get(path)) || OUTLINED.matcher(path).matches());
  }

  /**
   * Returns a delta for each option, and one for each topic, user or listener that is added or
   * removed.
   */
  public List<Delta> deltas() {
    return paths.stream().map(this::delta).distinct().toList();
  }

  private Delta delta(String path) {
    Matcher element = ELEMENT.matcher(path);
    if (element.lookingAt()) {
      String name = element.group() + ".name";
      if (before.containsKey(name) != after.containsKey(name)) {
        return Delta.of(new Subject.Options(), element.group(), before.get(name), after.get(name));
      }
    }
    return Delta.of(new Subject.Options(), path, before.get(path), after.get(path));
  }

  /** Returns the lines, and says which added topics aren't among those that Kafka creates. */
  public List<String> linesWith(List<Delta> inKafka) {
    Set<String> created =
        inKafka.stream()
            .filter(
                delta ->
                    delta.subject() instanceof Subject.Topic
                        && delta.path().equals(Subject.Topic.WHOLE))
            .map(delta -> delta.subject().name())
            .collect(Collectors.toSet());
    return lines(
        path -> true,
        delta ->
            line(delta)
                + (isWholeTopic(delta)
                        && delta.after().filter(name -> !created.contains(name)).isPresent()
                    ? "; the topic exists already, and keeps its records and other settings"
                    : ""));
  }

  /** Returns both values of each option, and then those of other deltas. */
  public List<ChangedValue> valuesWith(List<Delta> others) {
    return Stream.concat(
            paths.stream()
                .map(
                    path ->
                        new ChangedValue(
                            "specification", path, value(before, path), value(after, path))),
            DeltaTexts.asValues(others).stream())
        .toList();
  }

  private static Optional<String> value(Map<String, String> options, String path) {
    return Optional.ofNullable(options.get(path))
        .map(value -> isSecret(path) ? Secrets.MASK : value);
  }

  private static boolean isWholeTopic(Delta delta) {
    return delta.path().startsWith("kafka.topics") && ELEMENT.matcher(delta.path()).matches();
  }

  private static boolean isSecret(String path) {
    Matcher setting = SETTING.matcher(path);
    return path.contains(".pod.environment")
        || (setting.find() && Secrets.isSecret(setting.group(1)));
  }

  private static String line(Delta delta) {
    String path = delta.path();
    if (!ELEMENT.matcher(path).matches()) {
      return path.replace("prometheus.patience", "prometheus.alertAfter")
          + " "
          + JsonLeaves.change(
              delta.before().map(value -> readable(path, value)).orElse(null),
              delta.after().map(value -> readable(path, value)).orElse(null),
              isSecret(path));
    }
    if (delta.after().isPresent()) {
      return path + " is added";
    }
    return path + " is left out" + (isWholeTopic(delta) ? "; the topic stays in Kafka" : "");
  }

  private static String readable(String path, String value) {
    if (value.isEmpty()) {
      return "\"\"";
    }
    return DURATION.matcher(value).matches() && !SETTING.matcher(path).find()
        ? Quantities.duration(Duration.parse(value))
        : value;
  }

  /**
   * Returns the changed options that can restart the pods of a role, without the path to these
   * nodes.
   *
   * @param needsNoRestart tests for the settings that these nodes change while they run, or don't
   *     have
   * @param listenersRestart whether a change of the external listeners can restart the brokers
   */
  public List<String> ofPods(
      NodeRole role, Predicate<String> needsNoRestart, boolean listenersRestart) {
    Pattern ofOthers = Pattern.compile(String.join("|", withoutRestart(role)));
    String prefix =
        role == NodeRole.BROKER ? "^kafka\\.(resources\\.)?" : "^quorum\\.(resources\\.)?";
    List<String> reasons = new ArrayList<>();
    lines(
            path ->
                !ofOthers.matcher(path).lookingAt()
                    && (listenersRestart || !path.startsWith("listeners"))
                    && canRestart(path, needsNoRestart),
            SpecChanges::line)
        .forEach(
            line ->
                reasons.add(
                    line.replaceFirst(prefix, "").replaceFirst("^(\\S+ is added): .*", "$1")));
    if (hasMetrics(deployed) != hasMetrics(next)) {
      reasons.add(
          (reasons.isEmpty() ? "to " : "and to ")
              + (hasMetrics(next) ? "add" : "remove")
              + " the metrics "
              + (role == NodeRole.ZOOKEEPER ? "provider" : "agent"));
    }
    return reasons;
  }

  private boolean canRestart(String path, Predicate<String> needsNoRestart) {
    if (path.startsWith("monitoring")) {
      return hasMetrics(deployed) && hasMetrics(next);
    }
    if (path.equals("kafka.brokers")) {
      return Math.min(deployed.kafka().brokers(), next.kafka().brokers()) < MAX_DEFAULT_REPLICAS;
    }
    Matcher setting = SETTING.matcher(path);
    return !(path.startsWith("kafka.")
        && after.containsKey(path)
        && setting.find()
        && needsNoRestart.test(setting.group(1)));
  }

  private static boolean hasMetrics(ClusterSpec spec) {
    return spec.monitoring().filter(MonitoringSpec::nodes).isPresent();
  }

  /** Returns a regular expression for the path of each option that restarts no pod of a role. */
  static List<String> withoutRestart(NodeRole role) {
    Stream<String> ofAll =
        Stream.of(
            "kafka.topics",
            "security.users",
            "security.acls",
            "security.quotas",
            "security.deleteOtherUsers",
            "clients",
            "labels",
            "annotations",
            "monitoring.prometheus",
            "monitoring.consumerLag",
            "monitoring.dashboards",
            "monitoring.operator",
            "monitoring.scrapers",
            "networkPolicies",
            "\\w+.storage",
            "\\w+.pod.claimAnnotations");
    Stream<String> ofRole =
        switch (role) {
          case BROKER ->
              Stream.of(
                  "quorum.resources",
                  "quorum.placement",
                  "quorum.pod",
                  "quorum.settings",
                  "quorum.version",
                  "quorum.image");
          case CONTROLLER ->
              Stream.of(
                  "listeners",
                  "kafka.resources",
                  "kafka.placement",
                  "kafka.pod",
                  "kafka.rackLabel",
                  "kafka.jmx");
          case ZOOKEEPER -> Stream.of("listeners", "kafka", "monitoring.agent");
        };
    return Stream.concat(ofAll, ofRole).map(path -> path.replace(".", "\\.")).toList();
  }
}

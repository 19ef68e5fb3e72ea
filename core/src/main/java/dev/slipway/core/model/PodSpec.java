package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.internal.text.Quantities;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.immutables.value.Value;

/** The options of the pods of one kind of node. */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutablePodSpec.class)
public abstract class PodSpec {
  PodSpec() {}

  /** The labels that are added to each pod. If unspecified, none. */
  @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.LABEL_VALUE) public abstract Map<String, String> labels();

  /** The annotations that are added to each pod. If unspecified, none. */
  @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.FREE_TEXT) public abstract Map<String, String> annotations();

  /**
   * The environment variables of the server's container. Each value is passed literally: Kubernetes
   * doesn't expand {@code $(NAME)} in it. If unspecified, none. Values are masked in printed texts.
   */
  @Format(keys = TextFormat.VARIABLE_NAME, value = TextFormat.SECRET) public abstract Map<String, String> environment();

  /** The names of the Secrets that are used to pull images. If unspecified, none. */
  @Format(TextFormat.OBJECT_NAME) public abstract List<String> imagePullSecrets();

  /** The environment variables with values from Secrets and ConfigMaps. If unspecified, none. */
  public abstract List<VariableSpec> variables();

  /** The further volumes of the server's container. If unspecified, none. */
  public abstract List<MountSpec> mounts();

  /**
   * The time in which a server may shut down before it is killed. If unspecified, two minutes for
   * brokers, and 30 seconds for other nodes.
   */
  public abstract Optional<Duration> gracePeriod();

  /** The name of the PriorityClass. If unspecified, the default of the Kubernetes cluster. */
  @Format(TextFormat.OBJECT_NAME) public abstract Optional<String> priorityClass();

  /**
   * The id of the group of the server and its volumes. If unspecified, volumes have the {@linkplain
   * LayoutSpec#userId() id of the user} as their group.
   */
  public abstract OptionalInt groupId();

  /**
   * The choice to leave user and group ids to the Kubernetes cluster, as OpenShift requires. If
   * unspecified, pods have ids.
   */
  @Value.Default
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean withoutIds() {
    return false;
  }

  /**
   * The annotations that are added to the PersistentVolumeClaim of each pod. If unspecified, none.
   */
  @Format(keys = TextFormat.LABEL_KEY, value = TextFormat.FREE_TEXT) public abstract Map<String, String> claimAnnotations();

  /**
   * The levels of loggers, by their names, such as {@code DEBUG} for {@code
   * kafka.authorizer.logger}. The root logger is named {@code root}. If unspecified, {@code INFO}.
   */
  @Format(keys = TextFormat.SETTING_NAME, value = TextFormat.QUANTITY) public abstract Map<String, String> logLevels();

  /** The choice to log one JSON object in each line. If unspecified, the log is plain text. */
  @Value.Default
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean jsonLogs() {
    return false;
  }

  @Value.Check
  PodSpec check() {
    groupId().ifPresent(id -> Require.atLeast(0, "pod.groupId", id));
    gracePeriod()
        .filter(time -> time.toSeconds() < 1)
        .ifPresent(time -> {
          throw new InvalidValueException(
              "pod.gracePeriod", Quantities.duration(time), "at least one second");
        });
    return Normalizer.normalize(this, ImmutablePodSpec.builder());
  }

  /** Returns a specification that adds nothing. */
  public static PodSpec unspecified() {
    return builder().build();
  }

  /** Returns a new builder of a pod's additions. */
  public static Builder builder() {
    return ImmutablePodSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. New labels, annotations,
   * variables and secrets are added to the existing ones.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("PodSpec")
        .map("labels", labels())
        .map("annotations", annotations())
        .hidden("environment", environment())
        .list("imagePullSecrets", imagePullSecrets())
        .list("variables", variables())
        .list("mounts", mounts())
        .optional("gracePeriod", gracePeriod())
        .optional("priorityClass", priorityClass())
        .optional("groupId", groupId().stream().boxed().findAny())
        .unless(false, "withoutIds", withoutIds())
        .map("claimAnnotations", claimAnnotations())
        .map("logLevels", logLevels())
        .unless(false, "jsonLogs", jsonLogs())
        .toString();
  }

  /** Builds {@link PodSpec}. */
  public interface Builder {
    /** Adds an entry to {@link PodSpec#labels()}. */
    Builder label(String key, String value);

    /** Adds an entry to {@link PodSpec#annotations()}. */
    Builder annotation(String key, String value);

    /** Adds an entry to {@link PodSpec#environment()}. */
    Builder environment(String name, String value);

    /** Adds an element to {@link PodSpec#imagePullSecrets()}. */
    Builder imagePullSecret(String name);

    /** Adds an element to {@link PodSpec#variables()}. */
    Builder variable(VariableSpec variable);

    /** Adds an element to {@link PodSpec#mounts()}. */
    Builder mount(MountSpec mount);

    /** Sets {@link PodSpec#gracePeriod()}. */
    Builder gracePeriod(Duration time);

    /** Sets {@link PodSpec#priorityClass()}. */
    Builder priorityClass(String name);

    /** Sets {@link PodSpec#groupId()}. */
    Builder groupId(int id);

    /** Sets {@link PodSpec#withoutIds()}. */
    Builder withoutIds(boolean withoutIds);

    /** Adds an entry to {@link PodSpec#claimAnnotations()}. */
    Builder claimAnnotation(String key, String value);

    /** Adds an entry to {@link PodSpec#logLevels()}. */
    Builder logLevel(String logger, String level);

    /** Sets {@link PodSpec#jsonLogs()}. */
    Builder jsonLogs(boolean jsonLogs);

    /** Builds the value. */
    @CheckReturnValue
    PodSpec build();
  }
}

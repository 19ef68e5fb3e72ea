package dev.slipway.core.model;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.List;
import java.util.Map;
import org.immutables.value.Value;

/**
 * The differences between a specification and the cluster or the files that it was read from. They
 * have no effect on a cluster. Each deployment logs the omissions as warnings.
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableOriginSpec.class)
public abstract class OriginSpec {
  OriginSpec() {}

  /** The omissions that change what a client sees, such as a permission that is left out. */
  @Format(TextFormat.FREE_TEXT) public abstract List<String> omissions();

  /** The original principals of the users that have other names, by these names. */
  @Format(keys = TextFormat.FREE_TEXT, value = TextFormat.FREE_TEXT) public abstract Map<String, String> principals();

  /** The ACLs and quotas of the original that a specification can't have, each as a text. */
  @Format(TextFormat.FREE_TEXT) public abstract List<String> otherPermissions();

  /**
   * The original values of the settings that are lowered or left out, by name. The name of a
   * topic's setting begins with the topic and a slash. An empty value means that the original has
   * none.
   */
  @Format(keys = TextFormat.FREE_TEXT, value = TextFormat.FREE_TEXT) public abstract Map<String, String> settings();

  @Value.Check
  OriginSpec check() {
    return Normalizer.normalize(this, ImmutableOriginSpec.builder());
  }

  /** Returns a new builder of an origin. */
  public static Builder builder() {
    return ImmutableOriginSpec.builder();
  }

  /** Returns a builder that starts with the content of this value. */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("OriginSpec")
        .list("omissions", omissions())
        .map("principals", principals())
        .list("otherPermissions", otherPermissions())
        .settings("settings", settings())
        .toString();
  }

  /** Builds {@link OriginSpec}. */
  public interface Builder {
    /** Adds to {@link OriginSpec#omissions()}. */
    Builder omission(String omission);

    /** Adds to {@link OriginSpec#principals()}. */
    Builder principal(String name, String principal);

    /** Adds to {@link OriginSpec#otherPermissions()}. */
    Builder otherPermission(String permission);

    /** Adds to {@link OriginSpec#settings()}. */
    Builder setting(String name, String value);

    /** Returns the origin. */
    @CheckReturnValue
    OriginSpec build();
  }
}

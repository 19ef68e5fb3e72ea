package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.builder.SpecAttribute;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.Format;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.model.MetadataQuorum;
import dev.slipway.core.model.NetworkPeerSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.model.TextFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A text of a specification together with its location.
 *
 * @param place the path of the attribute, such as {@code kafka.image}
 * @param format the declared format of the text
 * @param value the text
 */
public record SpecText(String place, TextFormat format, String value) {
  private static final String MODEL = ClusterSpec.class.getPackageName();

  /**
   * Returns all texts with a {@link Format} in a value of the model and in its nested values,
   * including exposures and meshes. Secrets, values of settings and free text are left out.
   *
   * @param place the path of the value; empty for a whole specification
   */
  public static List<SpecText> of(String place, Object value) {
    List<SpecText> texts = new ArrayList<>();
    collect(place, value, texts);
    return texts;
  }

  private static void collect(String place, Object value, List<SpecText> texts) {
    if (value instanceof Optional<?> optional) {
      optional.ifPresent(present -> collect(place, present, texts));
    } else if (value instanceof List<?> list) {
      list.forEach(element -> collect(place + "[" + name(element) + "]", element, texts));
    } else if (isSpec(value)) {
      SpecAttribute.of(value).forEach(attribute -> collect(place, value, attribute, texts));
    }
  }

  private static void collect(
      String place, Object value, SpecAttribute attribute, List<SpecText> texts) {
    Optional<Format> format = attribute.annotation(Format.class);
    if (format.isPresent()) {
      add(join(place, attribute.name()), format.get(), attribute.read(value), texts);
    } else if (isModel(value)) {
      Object read = attribute.read(value);
      collect(place(place, attribute.name(), read), read, texts);
    }
  }

  private static boolean isSpec(Object value) {
    return isModel(value) || value instanceof ExposureSpec || value instanceof MeshSpec;
  }

  private static boolean isModel(Object value) {
    return value.getClass().getPackageName().equals(MODEL) && !(value instanceof Enum);
  }

  /** Returns the text that identifies an element of a list in a path. */
  private static String name(Object element) {
    return element instanceof ServiceAccount
            || element instanceof NetworkPeerSpec
            || !isSpec(element)
        ? element.toString()
        : SpecAttribute.of(element).get(0).read(element).toString();
  }

  private static String place(String place, String attribute, Object value) {
    Object present = value instanceof Optional<?> optional ? optional.orElse(null) : value;
    if (present instanceof HostSource || present instanceof ExposureNeeds) {
      return place;
    }
    if (present instanceof MetadataQuorum) {
      return join(place, present instanceof KraftSpec ? "kraft" : "zookeeper");
    }
    return join(place, attribute);
  }

  private static String join(String place, String attribute) {
    return place.isEmpty() ? attribute : place + "." + attribute;
  }

  private static void add(String place, Format format, Object texts, List<SpecText> found) {
    if (texts instanceof Optional<?> optional) {
      optional.ifPresent(text -> add(place, format.value(), text, found));
    } else if (texts instanceof List<?> list) {
      list.forEach(text -> add(place, format.value(), text, found));
    } else if (texts instanceof Map<?, ?> map) {
      map.forEach((key, text) -> {
        add(place, format.keys(), key, found);
        add(place + "[" + key + "]", format.value(), text, found);
      });
    } else {
      add(place, format.value(), texts, found);
    }
  }

  private static void add(String place, TextFormat format, Object text, List<SpecText> found) {
    if (format != TextFormat.SECRET
        && format != TextFormat.SETTING_VALUE
        && format != TextFormat.FREE_TEXT) {
      found.add(new SpecText(place, format, (String) text));
    }
  }
}

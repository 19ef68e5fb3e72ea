package dev.slipway.core.internal.mapper;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.slipway.core.internal.codec.SpecCodec;
import dev.slipway.core.internal.loading.ProviderSearch;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SpecKind;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** Converts specifications with {@link SpecJson}, as the property {@code spec} of a document. */
public final class SpecJsonCodec implements SpecCodec {
  private static final String SPEC = "spec";
  private static final JsonMapper TREES = new JsonMapper();

  /**
   * The last instance, since a new one analyzes all classes again. The reference is soft, so that
   * the class loader of a plug-in can be collected.
   */
  private static final AtomicReference<SoftReference<Cached>> LAST = new AtomicReference<>();

  private record Cached(List<?> providers, SpecJson json) {}

  /** Creates the provider. */
  public SpecJsonCodec() {}

  @Override
  public Object encode(Object spec) {
    try {
      Map<?, ?> document = TREES.readValue(json().write((ClusterSpec) spec), Map.class);
      return wrapMaps(Objects.requireNonNull(document.get(SPEC)));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(
          "The specification is too large for Jackson's limits on JSON documents.", e);
    }
  }

  @Override
  public Object decode(Object tree) {
    JsonNode document = TREES.valueToTree(Map.of("apiVersion", SpecJson.API_VERSION, SPEC, tree));
    return json().read(document.toString());
  }

  private static SpecJson json() {
    List<?> providers =
        ProviderSearch.of(SpecKind.class).all().stream().map(Object::getClass).toList();
    SoftReference<Cached> reference = LAST.get();
    Cached cached = reference == null ? null : reference.get();
    if (cached == null || !cached.providers.equals(providers)) {
      cached = new Cached(providers, SpecJson.create());
      LAST.set(new SoftReference<>(cached));
    }
    return cached.json;
  }

  private static Object wrapMaps(Object value) {
    if (value instanceof Map<?, ?> map) {
      JsonObject object = new JsonObject();
      map.forEach((name, entry) -> object.properties().put(name.toString(), wrapMaps(entry)));
      return object;
    }
    return value instanceof List<?> list
        ? list.stream().map(SpecJsonCodec::wrapMaps).toList()
        : value;
  }

  /**
   * An object that is written completely. From a map, a mapper that omits empty values would drop
   * an empty {@code networkPolicies} or {@code storageClass}, which differ from absent ones.
   */
  static final class JsonObject {
    private final Map<String, Object> properties = new LinkedHashMap<>();

    @JsonAnyGetter
    @JsonInclude(content = JsonInclude.Include.NON_NULL)
    Map<String, Object> properties() {
      return properties;
    }
  }
}

package dev.slipway.core.model;

import com.fasterxml.jackson.databind.util.StdConverter;
import dev.slipway.core.internal.codec.SpecCodec;
import dev.slipway.core.internal.loading.ProviderSearch;

/** Converts a {@link ClusterSpec} for the mappers of applications and of the Kubernetes client. */
final class SpecConverter extends StdConverter<Object, ClusterSpec> {
  private static final SpecCodec CODEC =
      ProviderSearch.in(SpecCodec.class.getClassLoader(), SpecCodec.class)
          .first("a specification in another JSON mapper", "dev.slipway:slipway-core");

  static Object encode(ClusterSpec spec) {
    return CODEC.encode(spec);
  }

  @Override
  public ClusterSpec convert(Object tree) {
    return (ClusterSpec) CODEC.decode(tree);
  }
}

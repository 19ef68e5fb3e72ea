package dev.slipway.core.model;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.Optional;
import org.immutables.value.Value;

/** The memory and processors of one node. */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableResourcesSpec.class)
public abstract class ResourcesSpec {
  ResourcesSpec() {}

  /**
   * The maximum heap size of the JVM ({@code -Xmx}). If unspecified, half of {@link #memory()} or
   * else of {@link #memoryRequest()}, but at most 5 GiB. If these are unspecified too, the image
   * decides on Kubernetes, with about 1 GiB in the official images, and an embedded cluster gets a
   * heap according to its size.
   */
  public abstract Optional<DataSize> heap();

  /**
   * The memory limit of the container, and its default request. If unspecified, there is no limit.
   */
  public abstract Optional<DataSize> memory();

  /** The memory request of the container. If unspecified, {@link #memory()}. */
  public abstract Optional<DataSize> memoryRequest();

  /** The CPU request of the container. If unspecified, there is none. */
  public abstract Optional<Cpu> cpu();

  /** The CPU limit of the container. If unspecified, there is none. */
  public abstract Optional<Cpu> cpuLimit();

  /** Returns a specification without any requirement. */
  public static ResourcesSpec unspecified() {
    return builder().build();
  }

  /** Returns a new builder of resources. */
  public static Builder builder() {
    return ImmutableResourcesSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("ResourcesSpec")
        .optional("heap", heap())
        .optional("memory", memory())
        .optional("memoryRequest", memoryRequest())
        .optional("cpu", cpu())
        .optional("cpuLimit", cpuLimit())
        .toString();
  }

  /** Builds {@link ResourcesSpec}. */
  public interface Builder {
    /** Sets {@link ResourcesSpec#heap()}. */
    Builder heap(DataSize heap);

    /** Sets {@link ResourcesSpec#heap()} from a text such as {@code 512Mi}. */
    default Builder heap(String heap) {
      return heap(DataSize.of(heap));
    }

    /** Sets {@link ResourcesSpec#memory()}. */
    Builder memory(DataSize memory);

    /** Sets {@link ResourcesSpec#memory()} from a text such as {@code 2Gi}. */
    default Builder memory(String memory) {
      return memory(DataSize.of(memory));
    }

    /** Sets {@link ResourcesSpec#cpu()}. */
    Builder cpu(Cpu cpu);

    /** Sets {@link ResourcesSpec#cpu()} from a text such as {@code 500m}. */
    default Builder cpu(String cpu) {
      return cpu(Cpu.of(cpu));
    }

    /** Sets {@link ResourcesSpec#memoryRequest()}. */
    Builder memoryRequest(DataSize memory);

    /** Sets {@link ResourcesSpec#memoryRequest()} from a text such as {@code 2Gi}. */
    default Builder memoryRequest(String memory) {
      return memoryRequest(DataSize.of(memory));
    }

    /** Sets {@link ResourcesSpec#cpuLimit()}. */
    Builder cpuLimit(Cpu cpu);

    /** Sets {@link ResourcesSpec#cpuLimit()} from a text such as {@code 2}. */
    default Builder cpuLimit(String cpu) {
      return cpuLimit(Cpu.of(cpu));
    }

    /** Builds the value. */
    @CheckReturnValue
    ResourcesSpec build();
  }
}

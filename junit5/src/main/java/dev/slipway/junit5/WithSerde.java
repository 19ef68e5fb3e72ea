package dev.slipway.junit5;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apache.kafka.common.serialization.Serde;

/**
 * Sets the serde that injected producers and consumers use for keys and values of your own type. If
 * unspecified, they support the types of Kafka's {@code Serdes}, such as strings, numbers, bytes
 * and UUIDs.
 */
@Target({ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@Repeatable(WithSerde.All.class)
public @interface WithSerde {
  /** The type of keys or values. */
  Class<?> of();

  /**
   * The serde class, which needs a constructor without parameters. The serde is configured with the
   * client's settings if {@link ClientSettings} contains a key that is not a Kafka client setting,
   * such as the address of a schema registry, or if one runs beside the cluster.
   */
  @SuppressWarnings("rawtypes") // The class literal of a generic serde has a raw type.
  Class<? extends Serde> by();

  /** The container annotation for several {@link WithSerde}. */
  @Target({ElementType.TYPE, ElementType.METHOD, ElementType.ANNOTATION_TYPE})
  @Retention(RetentionPolicy.RUNTIME)
  @Documented
  @Inherited
  @interface All {
    /** The repeated annotations. */
    WithSerde[] value();
  }
}

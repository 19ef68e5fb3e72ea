package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.Map;
import java.util.Optional;
import org.immutables.value.Value;

/** The specification of the ZooKeeper servers of a cluster. */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableZooKeeperSpec.class)
@JsonTypeName("zookeeper")
@JsonPropertyOrder({"servers", "version", "image"})
public abstract non-sealed class ZooKeeperSpec extends VersionedSpec implements MetadataQuorum {
  /** The default version: the last one that is tested with Kafka 3.9. */
  public static final String DEFAULT_VERSION = "3.9.4";

  /**
   * The largest number of servers that a plan accepts. ZooKeeper requires that a server's id
   * "should have a value between 1 and 255".
   *
   * @see <a
   *     href="https://zookeeper.apache.org/doc/r3.9.4/zookeeperAdmin.html#sc_zkMulitServerSetup">ZooKeeper:
   *     clustered setup</a>
   */
  public static final int MOST_SERVERS = 255;

  ZooKeeperSpec() {}

  /** The number of servers. It should be odd, since a quorum is more than half of them. */
  public abstract int servers();

  /** {@inheritDoc} See {@link #servers()}. */
  @Override
  public int count() {
    return servers();
  }

  /** The ZooKeeper version. If unspecified, {@value #DEFAULT_VERSION}. */
  @Value.Default
  @Override
  @Format(TextFormat.VERSION) public String version() {
    return DEFAULT_VERSION;
  }

  /** The container image. If unspecified, {@code zookeeper:<version>}. */
  @Override
  @Format(TextFormat.IMAGE) public abstract Optional<String> image();

  /**
   * The ZooKeeper node below which Kafka stores its metadata, such as {@code /kafka}. If
   * unspecified, the root, which is written as the empty text.
   *
   * @see <a href="https://kafka.apache.org/39/documentation.html#brokerconfigs_zookeeper.connect">
   *     Kafka: zookeeper.connect</a>
   */
  @Value.Default
  @Format(TextFormat.CHROOT) public String chroot() {
    return "";
  }

  /**
   * The exposure by which clients outside the Kubernetes cluster reach each server. Such clients
   * can change the metadata of all brokers, unless ZooKeeper has access control lists. If
   * unspecified, the servers can't be reached from outside.
   */
  public abstract Optional<ExposureSpec> exposure();

  /**
   * The settings in {@code zoo.cfg}. They override Slipway's defaults.
   *
   * @see <a
   *     href="https://zookeeper.apache.org/doc/r3.9.4/zookeeperAdmin.html#sc_configuration">ZooKeeper:
   *     configuration parameters</a>
   */
  @Override
  @Format(keys = TextFormat.SETTING_NAME, value = TextFormat.SETTING_VALUE) public abstract Map<String, String> settings();

  @Value.Check
  ZooKeeperSpec check() {
    Require.atLeast(1, "zookeeper.servers", servers());
    return Normalizer.normalize(this, ImmutableZooKeeperSpec.builder());
  }

  /** Returns a new builder of ZooKeeper servers. */
  public static Builder builder() {
    return ImmutableZooKeeperSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones. Elements of lists and entries of maps are added.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    SpecPrinter text =
        SpecPrinter.of("ZooKeeperSpec")
            .value("servers", servers())
            .value("version", version())
            .optional("image", image())
            .unless("", "chroot", chroot())
            .optional("exposure", exposure());
    return describe(text).toString();
  }

  /** Builds {@link ZooKeeperSpec}. */
  public interface Builder extends VersionedSpec.Builder<ZooKeeperSpec.Builder> {
    /** Sets {@link ZooKeeperSpec#servers()}. */
    Builder servers(int servers);

    /** Sets {@link ZooKeeperSpec#chroot()}. */
    Builder chroot(String chroot);

    /** Sets {@link ZooKeeperSpec#exposure()}. */
    Builder exposure(ExposureSpec exposure);

    /** Sets {@link ZooKeeperSpec#exposure()}. This is an alias of {@link #exposure}. */
    default Builder expose(ExposureSpec exposure) {
      return exposure(exposure);
    }

    /** Builds the value. */
    @CheckReturnValue
    ZooKeeperSpec build();
  }
}

package dev.slipway.it.embedded;

import dev.slipway.testing.Repeat;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that topics stay available when brokers are added to a cluster. */
class BrokerCountsTest {
  @Test
  @Tag("thorough")
  void toleratesStoppedBrokerAfterAddingBrokers(@TempDir Path folder) throws Exception {
    new BrokerCounts(folder, MetadataMode.ZOOKEEPER, 1).run(List.of(2, 3));
  }

  @Repeat
  @Tag("thorough")
  @ParameterizedTest
  @EnumSource(names = {"ZOOKEEPER", "CONTROLLERS"})
  void keepsTopicsOfEveryClusterSizeAvailable(MetadataMode mode, @TempDir Path folder)
      throws Exception {
    new BrokerCounts(folder, mode, 2).run(List.of(1, 2, 1, 3, 4));
  }
}

package dev.slipway.it.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that clusters which are started at the same time don't disturb each other. */
@Tag("thorough")
class ConcurrentClustersTest {
  private static final int CLUSTERS = 3;

  @Test
  void startsSeveralClustersAtOnce() throws Exception {
    assertThat(ConcurrentClusters.run(CLUSTERS)).isEqualTo(2 * CLUSTERS);
  }
}

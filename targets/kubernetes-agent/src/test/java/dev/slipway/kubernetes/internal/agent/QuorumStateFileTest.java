package dev.slipway.kubernetes.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumStateFileTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "broker|0.log|''|false",
        "broker|0.index|entries|false",
        "broker|0.log|records|true",
        "broker|9-1.checkpoint|records|true",
        "controller|0.log|''|true",
        "broker,controller|0.log|''|true"
      })
  void deletesOnlyStateOfBrokerWithoutMetadata(
      String roles, String name, String content, boolean stays, @TempDir Path logs)
      throws IOException {
    Map<String, String> settings = Map.of("process.roles", roles, "log.dirs", logs.toString());
    QuorumStateFile.discardIfUnusable(settings);
    Path folder = Files.createDirectory(logs.resolve("__cluster_metadata-0"));
    Path state = Files.writeString(folder.resolve("quorum-state"), "{}");
    Files.writeString(folder.resolve(name), content);

    QuorumStateFile.discardIfUnusable(settings);

    assertThat(Files.exists(state)).isEqualTo(stays);
  }
}

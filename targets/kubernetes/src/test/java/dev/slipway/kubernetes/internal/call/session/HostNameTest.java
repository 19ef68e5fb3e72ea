package dev.slipway.kubernetes.internal.call.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class HostNameTest {
  @Test
  void identifiesNoComputerByItsNameAlone(@TempDir Path emptyProc) {
    String first = HostName.ofProcesses(emptyProc);

    assertThat(HostName.ofProcesses(emptyProc)).isNotIn(first, HostName.own());
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "reads /proc")
  void identifiesProcessNamespaceOnLinux() {
    String first = HostName.ofProcesses();

    assertThat(HostName.ofProcesses()).isEqualTo(first).contains("pid:[");
  }
}

package dev.slipway.monitoring.internal;

import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.common.FlowStyle;

/** Formats maps, lists and plain values as readable YAML. */
final class Yaml {
  private static final int NEVER_BROKEN = 4_096;

  private Yaml() {}

  static String text(Object tree) {
    DumpSettings settings =
        DumpSettings.builder().setDefaultFlowStyle(FlowStyle.BLOCK).setWidth(NEVER_BROKEN).build();
    return new Dump(settings).dumpToString(tree);
  }
}

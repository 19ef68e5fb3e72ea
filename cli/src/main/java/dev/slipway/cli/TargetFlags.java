package dev.slipway.cli;

import dev.slipway.core.model.DataSize;
import dev.slipway.kubernetes.KubernetesTarget;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The flags for the options of {@link KubernetesTarget}. Each has the name of its method, but
 * {@code --finalize} leaves out {@code keepHold()}.
 */
final class TargetFlags {
  static final String HOLD = "--hold-before-finalizing";
  static final String FINALIZE = "--finalize";
  static final String UNDO = "--undo-manual-changes";
  private static final String THROTTLE = "--throttle-replication";
  static final String KEEP = "--keep-old-listeners-for";
  static final String DELETE = "--delete-emptied-volumes";
  static final String DISCARD = "--discard-metadata-differences";
  static final String FORCE = "--force-conflicts";
  static final String DOMAIN = "--cluster-domain";
  private static final String PORTS = "--node-ports";
  static final String READY = "--ready-within";
  private static final Pattern RANGE = Pattern.compile("(\\d{1,5})-(\\d{1,5})");

  private TargetFlags() {}

  static void addForChanges(CommandSpec command) {
    command
        .addOption(Flags.flag(HOLD, "Stop an upgrade or a migration while it can be undone."))
        .addOption(
            Flags.flag(
                FINALIZE, "Finalize a held upgrade or migration. By default, the hold stays."))
        .addOption(
            Flags.text(
                    UNDO,
                    "NAME",
                    "Undo the manual changes of topic/NAME, user/NAME or brokers, also if that deletes records or ends a lock-out. Repeat the flag for more names.")
                .type(String[].class)
                .build())
        .addOption(Flags.duration(KEEP, "Keep a replaced exposure open for this time."))
        .addOption(Flags.flag(DELETE, "Delete the volumes of removed brokers."))
        .addOption(
            Flags.flag(DISCARD, "Migrate although ZooKeeper and KRaft have different metadata."))
        .addOption(Flags.flag(FORCE, "Take over fields that another field manager owns."))
        .addOption(
            Flags.text(DOMAIN, "DOMAIN", "The DNS domain of the Kubernetes cluster.").build())
        .addOption(Flags.text(PORTS, "FIRST-LAST", "The range of NodePorts.").build());
    addThrottle(command);
    addLimit(command);
  }

  static void addThrottle(CommandSpec command) {
    command.addOption(
        Flags.text(
                THROTTLE,
                "SIZE",
                "Limit each broker's moves of partitions, such as to 50Mi a second.")
            .build());
  }

  static void addLimit(CommandSpec command) {
    command.addOption(
        Flags.duration(READY, "Fail after this time without progress; by default 5m."));
  }

  static KubernetesTarget apply(Invocation call, KubernetesTarget plain) {
    if (call.has(HOLD) && call.has(FINALIZE)) {
      throw new CommandException(
          "A call can't both hold and finalize.", "leave out " + HOLD + " or " + FINALIZE);
    }
    KubernetesTarget target = call.has(FINALIZE) ? plain : plain.keepHold();
    target = call.has(HOLD) ? target.holdBeforeFinalizing() : target;
    target = target.undoManualChanges(call.texts(UNDO).toArray(String[]::new));
    target = call.has(DELETE) ? target.deleteEmptiedVolumes() : target;
    target = call.has(DISCARD) ? target.discardMetadataDifferences() : target;
    target = call.has(FORCE) ? target.forceConflicts() : target;
    target =
        call.text(THROTTLE).map(TargetFlags::size).map(target::throttleReplication).orElse(target);
    target = call.value(KEEP, Duration.class).map(target::keepOldListenersFor).orElse(target);
    target = call.value(READY, Duration.class).map(target::readyWithin).orElse(target);
    target = call.text(DOMAIN).map(target::clusterDomain).orElse(target);
    return call.text(PORTS).isEmpty() ? target : withPorts(target, call.text(PORTS).get());
  }

  private static DataSize size(String text) {
    try {
      return DataSize.of(text);
    } catch (IllegalArgumentException e) {
      throw new CommandException(THROTTLE + ": " + e.getMessage(), "pass a size such as 50Mi");
    }
  }

  private static KubernetesTarget withPorts(KubernetesTarget target, String text) {
    Matcher range = RANGE.matcher(text);
    if (!range.matches()) {
      throw new CommandException(
          PORTS + ": '" + text + "' is no range.", "pass two ports, such as 30000-32767");
    }
    return target.nodePorts(Integer.parseInt(range.group(1)), Integer.parseInt(range.group(2)));
  }
}

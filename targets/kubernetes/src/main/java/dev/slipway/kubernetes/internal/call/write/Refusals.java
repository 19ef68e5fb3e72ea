package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The failures for requests that aren't admitted. */
record Refusals(WriteScope scope) {

  private static final int MAX_EFFECTS = 10;

  private String prefix() {
    return "Cluster '" + scope.cluster() + "': ";
  }

  ApplyException withoutLease() {
    return new ApplyException(
        FailureCode.CONCURRENT_CHANGE,
        prefix()
            + "the change has stopped, since this call does not hold the cluster's lock (a Lease); completed steps remain\n  fix: repeat the call to continue");
  }

  ApplyException outside(HasMetadata object) {
    return new ApplyException(
        FailureCode.NOT_OWNED,
        prefix()
            + named(object)
            + " was not changed, since it is outside the namespaces of the cluster ("
            + String.join(", ", scope.own())
            + "); completed steps remain\n  fix: remove the patch or the plug-in that names this object");
  }

  ApplyException outsideUpdate(HasMetadata object) {
    return outsideUpdate(Stream.of("change " + named(object)), 1);
  }

  ApplyException outsideUpdate(List<Delta> deltas) {
    return outsideUpdate(deltas.stream().map(Refusals::text), deltas.size());
  }

  private ApplyException outsideUpdate(Stream<String> changes, int count) {
    return new ApplyException(
        FailureCode.NOT_APPROVED,
        prefix()
            + "the update has stopped before changes outside the difference that its function made; completed steps remain"
            + ShortList.lines("\n  - ", changes, count, MAX_EFFECTS)
            + "\n  fix: to make these changes, deploy the whole specification");
  }

  ApplyException notAccepted(List<Effect> effects) {
    return new ApplyException(
        FailureCode.NOT_APPROVED,
        prefix()
            + "the call has stopped before changes that its caller has not accepted; completed steps remain"
            + ShortList.lines("\n  - ", effects.stream().map(Refusals::text).toList(), MAX_EFFECTS)
            + "\n  The comparison did not list them with these values. The cluster may have changed since then, or this part may have been unreadable."
            + "\n  fix: review the result of "
            + Operation.DIFF
            + ". To keep a present value, add it to the specification. To make these changes, repeat the call with the new approval or the accepted risks");
  }

  private static String text(Effect effect) {
    if (effect instanceof Effect.Deletion deletion) {
      return "delete " + named(deletion.object());
    }
    if (effect instanceof Effect.Expansion expansion) {
      return "enlarge " + named(expansion.claim());
    }
    if (effect instanceof Effect.Value value) {
      return text(value.delta())
          + value.risks().stream()
              .sorted()
              .map(RiskCode::consequence)
              .map(consequence -> "; " + consequence)
              .collect(Collectors.joining());
    }
    return switch (((Effect.Operation) effect).kind()) {
      case FEATURES -> "raise the feature versions, after which a downgrade is not possible";
      case UNCLEAN_ELECTION -> "elect leaders that are not in sync";
      case ZNODES -> "write to ZooKeeper";
      case GROUP_OFFSETS -> "set the offsets of a consumer group";
      case CLIENT_SETTINGS -> "change the settings of a group or of a client metrics subscription";
      case VALUES, ROLES -> "change Kafka";
    };
  }

  private static String text(Delta delta) {
    String name = PrintableText.of(delta.subject().name());
    String verb = delta.after().isEmpty() ? "delete " : "add ";
    if (delta.subject() instanceof Subject.Acl) {
      return verb + "an ACL of " + name + " (" + delta.after().or(delta::before).orElse("") + ")";
    }
    if (delta.subject() instanceof Subject.Password) {
      return verb + "the password of " + name;
    }
    if (delta.subject() instanceof Subject.Quotas) {
      return "change a quota of " + name;
    }
    if (delta.path().equals(Subject.Topic.WHOLE)) {
      return verb + "topic " + name;
    }
    return (delta.after().isEmpty() ? "delete " : "change ")
        + PrintableText.of(delta.path())
        + (delta.subject() instanceof Subject.Topic ? " of topic " + name : " of the brokers")
        + delta
            .before()
            .map(value -> (delta.after().isEmpty() ? ", now " : " from ") + value(delta, value))
            .orElse("")
        + delta.after().map(value -> " to " + value(delta, value)).orElse("");
  }

  private static String value(Delta delta, String value) {
    return PrintableText.of(Secrets.masked(delta.path(), value));
  }

  private static String named(HasMetadata object) {
    String namespace = object.getMetadata().getNamespace();
    return object.getKind()
        + " "
        + (namespace == null ? "" : namespace + "/")
        + object.getMetadata().getName();
  }
}

package dev.slipway.kubernetes.internal.call.changeset;

import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.ChangeValue;
import dev.slipway.kubernetes.internal.change.detail.Statement;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes an approval from codes, names and values. The wording of a diff has no effect on it. */
public final class ChangeDigest {
  private static final int LENGTH = 20;

  private final MessageDigest digest;

  private ChangeDigest() {
    try {
      digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("This JVM has no SHA-256. Check its security providers.", e);
    }
  }

  /**
   * Returns the digest of some steps.
   *
   * @param state the documents and ids that identify the state before and after the steps
   */
  public static String of(Stream<String> state, List<ChangeStep> steps) {
    ChangeDigest all = new ChangeDigest();
    state.forEachOrdered(all::add);
    for (ChangeStep step : steps) {
      all.add(step.kind(), step.changes().size());
      for (ChangeItem change : step.changes()) {
        all.add(change.action(), change.causes().size());
        all.addSubject(change.subject());
        change.causes().forEach(all::addCause);
      }
    }
    return HexFormat.of().formatHex(all.digest.digest()).substring(0, LENGTH);
  }

  private void addSubject(ChangeSubject subject) {
    subject.resource().ifPresent(object -> add(object.kind(), object.namespace(), object.name()));
    if (subject instanceof ChangeSubject.Part part) {
      add(part);
    } else if (subject instanceof ChangeSubject.Named named) {
      add(named.text());
    } else if (subject instanceof ChangeSubject.InKafka entity) {
      add(entity.subject().name());
      if (entity.subject() instanceof Subject.Acl entry) {
        AclPlan acl = entry.acl();
        add(
            acl.isDenied(),
            acl.operation(),
            acl.resource(),
            acl.name(),
            acl.isPrefix(),
            acl.host());
      }
    }
  }

  private void addCause(Cause cause) {
    if (cause instanceof ValueChange value) {
      add(value.kind(), value.path().size());
      value.path().segments().forEach(segment -> add(segment.name()));
      addValue(value.before());
      addValue(value.after());
    } else if (cause instanceof Statement statement) {
      add(statement.reason());
      if (statement.reason() != ChangeReason.DESCRIBED) {
        statement.arguments().forEach(this::add);
      }
    }
  }

  private void addValue(Optional<ChangeValue> value) {
    add(value.isPresent());
    value.ifPresent(present -> add(present.type(), present.text()));
  }

  /** Adds each field with its length, so that no field can imitate two others. */
  private void add(Object... fields) {
    for (Object field : fields) {
      String text = String.valueOf(field);
      digest.update((text.length() + ":" + text).getBytes(StandardCharsets.UTF_8));
    }
  }
}

package dev.slipway.core.internal.restore;

import dev.slipway.core.backup.Restore;

/** The further methods of the {@link Restore} in {@code slipway-backup}. */
public interface ExtendedRestore extends Restore {

  /** Returns the same restore, which submits each changing request before it sends it. */
  Restore subjectTo(RestoreAdmission admission);
}

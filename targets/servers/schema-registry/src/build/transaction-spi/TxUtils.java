package org.jboss.tm;

import com.arjuna.ats.internal.arjuna.coordinator.ReaperWorkerThread;

/** Answers a question of Agroal. */
public final class TxUtils {
  private TxUtils() {}

  /** Returns whether this thread rolls back transactions that have timed out. */
  public static boolean isTransactionManagerTimeoutThread() {
    return Thread.currentThread() instanceof ReaperWorkerThread;
  }
}

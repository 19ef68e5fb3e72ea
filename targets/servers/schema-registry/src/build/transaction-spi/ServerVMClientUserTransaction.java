package org.jboss.tm.usertx.client;

/** A flag of each thread, which Quarkus saves and restores around a transactional method. */
public final class ServerVMClientUserTransaction {
  private static final ThreadLocal<Boolean> AVAILABLE = ThreadLocal.withInitial(() -> true);

  private ServerVMClientUserTransaction() {}

  public static boolean isAvailable() {
    return AVAILABLE.get();
  }

  public static void setAvailability(boolean available) {
    AVAILABLE.set(available);
  }
}

package dev.slipway.core.problem;

/**
 * An exception for backups that can't be created, read or restored. The message contains the reason
 * and a suggested fix.
 */
public final class BackupException extends ProvisioningException {
  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception for a backup.
   *
   * @param message the problem with the backup, the cluster or the storage, and a suggested fix
   */
  public BackupException(String message) {
    super(message);
  }

  /** Creates an exception for a backup, with a cause. */
  public BackupException(String message, Throwable cause) {
    super(message, cause);
  }

  @Override
  public FailureCode code() {
    return FailureCode.BACKUP_FAILED;
  }

  /** Checks whether the cause is temporary, such as brokers that don't respond. */
  @Override
  public boolean isRetryable() {
    return getCause() instanceof ProvisioningException cause && cause.isRetryable();
  }
}

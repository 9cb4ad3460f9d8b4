package io.seatkeeper.replication.storage;

import org.jspecify.annotations.Nullable;

/**
 * Thrown for an unusable file or directory. The message is one line for the operator: which file,
 * where in it, what is wrong and what to do.
 */
public final class StorageException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final String ALONE =
      " Restore the whole data directory from a backup, or start with an empty one.";
  private static final String MEMBER =
      " Start this node with an empty data directory: after 'seatkeeper admin join' it gets"
          + " everything from the others.";

  /** The problem alone, if its remedy depends on whether the node has peers. */
  private final @Nullable String loss;

  public StorageException(String message) {
    this(message, null);
  }

  public StorageException(String message, @Nullable Throwable cause) {
    super(message, cause);
    this.loss = null;
  }

  private StorageException(String loss, String remedy, @Nullable Throwable cause) {
    super(loss + remedy, cause);
    this.loss = loss;
  }

  /** Data is missing or corrupt, and nothing else in the directory replaces it. */
  public static StorageException dataLoss(String problem) {
    return dataLoss(problem, null);
  }

  public static StorageException dataLoss(String problem, @Nullable Throwable cause) {
    return new StorageException(problem, ALONE, cause);
  }

  /**
   * The message for the operator.
   *
   * @param member whether the node is in a cluster, where restoring an older copy would lose sales
   */
  public String operatorMessage(boolean member) {
    return member && loss != null ? loss + MEMBER : String.valueOf(getMessage());
  }
}

package io.seatkeeper.replication.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * Identifies a file by its inode number and birth time. Neither can be chosen, so a copy differs in
 * at least one.
 *
 * @param inode the file's number; 0 where the system has none
 * @param birthNanos when it was made, since the epoch; 0 where the file system does not keep that
 */
record FileIdentity(long inode, long birthNanos) {
  /** Renumbers inodes at every mount. gVisor reports this type for a container's volumes. */
  private static final String NUMBERS_ANEW = "9p";

  private static final FileIdentity UNKNOWN = new FileIdentity(0, 0);

  /** Matches no file. */
  static final FileIdentity NOWHERE = new FileIdentity(-1, 0);

  private static final FileTime LONG_AGO = FileTime.from(Instant.EPOCH);

  /** The identity of a file that was just created. */
  static FileIdentity ofNew(Path file) throws IOException {
    long inode = inode(file);
    if (inode == 0) {
      return UNKNOWN;
    }
    FileTime modifiedTime = Files.getLastModifiedTime(file);
    Files.setLastModifiedTime(file, LONG_AGO);
    // Where the birth is not kept, Java tells the last change instead.
    boolean keepsBirth = birthNanos(file) != LONG_AGO.to(TimeUnit.NANOSECONDS);
    Files.setLastModifiedTime(file, modifiedTime);
    return new FileIdentity(inode, keepsBirth ? birthNanos(file) : 0);
  }

  boolean matches(Path file) throws IOException {
    return matches(file, fileSystemType(file));
  }

  boolean matches(Path file, String type) throws IOException {
    if (inode == 0) {
      return true;
    }
    return birthNanos == 0
        ? inode == inode(file)
        : birthNanos == birthNanos(file) && (inode == inode(file) || type.equals(NUMBERS_ANEW));
  }

  /** Whether this identity still matches its file after a restart, on this type of file system. */
  boolean survivesRestart(String type) {
    return inode == 0 || birthNanos != 0 || !type.equals(NUMBERS_ANEW);
  }

  /**
   * Rejects a file system on which identities change: a cluster's node would look like a copy of
   * itself at every start.
   *
   * @param file one that was made just now
   */
  static void requireStableFileSystem(Path file) throws IOException {
    String type = fileSystemType(file);
    if (!ofNew(file).survivesRestart(type)) {
      throw new StorageException(
          "The file system of "
              + file.getParent()
              + " ("
              + type
              + ") changes inode numbers at each start and does not keep birth times, so the data"
              + " cannot be told from a copy. Use a volume with ext4, XFS or Btrfs; with gVisor,"
              + " use a runsc that reports birth times, or another runtime.");
    }
  }

  /** The type of the file system that a file is on; empty if unknown. */
  static String fileSystemType(Path file) {
    try {
      return Files.getFileStore(file).type();
    } catch (IOException | SecurityException _) {
      return "";
    }
  }

  private static long inode(Path file) throws IOException {
    try {
      return Files.getAttribute(file, "unix:ino") instanceof Long inode ? inode : 0;
    } catch (UnsupportedOperationException | IllegalArgumentException _) {
      return 0;
    }
  }

  private static long birthNanos(Path file) throws IOException {
    return Files.getAttribute(file, "creationTime") instanceof FileTime birth
        ? birth.to(TimeUnit.NANOSECONDS)
        : 0;
  }
}

package io.seatkeeper.replication.storage;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restricts access to folders with buyers' names or key material. Other users of the machine cannot
 * enter them, whatever the umask, so the modes of the files inside do not matter.
 */
public final class PrivateFolder {
  private static final Logger LOGGER = LoggerFactory.getLogger(PrivateFolder.class);
  private static final String MODE = "unix:mode";
  private static final int BITS = 07777;

  /** Gives new files the folder's group. */
  private static final int SETGID = 02000;

  /** Folders such as /tmp, in which each user has files. */
  private static final int STICKY = 01000;

  private static final int OWNER = 0700;
  private static final int EVERYBODY = 0007;
  private static final int READING_GROUP = 0050;

  private PrivateFolder() {}

  /**
   * Creates a folder for this process's user only, or restricts an existing one. Group access is
   * kept unless the folder was open to everybody.
   */
  public static void createForOwner(Path folder) throws IOException {
    if (hasNoModes(folder)) {
      DurableFiles.createDirectories(folder);
      return;
    }
    DurableFiles.createDirectories(folder.toAbsolutePath().resolveSibling(""));
    if (!createIfMissing(folder, OWNER)) {
      restrictAccess(folder, OWNER);
    }
  }

  /**
   * Creates a backup folder, or restricts an existing one that is open to everybody. The group may
   * read it if the parent, which must exist, is open to the group but not to everybody.
   */
  public static void createForBackup(Path folder) throws IOException {
    if (hasNoModes(folder)) {
      DurableFiles.createDirectories(folder);
      return;
    }
    int parentMode = mode(folder.toAbsolutePath().resolveSibling(""));
    boolean meant = (parentMode & EVERYBODY) == 0 && (parentMode & READING_GROUP) == READING_GROUP;
    int permissions = meant ? OWNER | READING_GROUP : OWNER;
    if (!createIfMissing(folder, permissions)) {
      restrictAccess(folder, permissions);
    }
  }

  private static boolean hasNoModes(Path folder) {
    return !folder.getFileSystem().supportedFileAttributeViews().contains("unix");
  }

  /** Returns false if it already existed. */
  private static boolean createIfMissing(Path folder, int mode) throws IOException {
    if (Files.isDirectory(folder)) {
      return false;
    }
    String permissions = mode == OWNER ? "rwx------" : "rwxr-x---";
    try {
      Files.createDirectory(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions)));
    } catch (FileAlreadyExistsException e) {
      if (Files.isDirectory(folder)) {
        return false;
      }
      throw e;
    }
    DurableFiles.syncDirectory(folder.toAbsolutePath().resolveSibling(""));
    return true;
  }

  private static int mode(Path folder) throws IOException {
    return (int) Files.getAttribute(folder, MODE) & BITS;
  }

  /** Only its owner can change a folder's mode, and some file systems have one mode for all. */
  private static void restrictAccess(Path folder, int permissions) throws IOException {
    int mode = mode(folder);
    if ((mode & EVERYBODY) == 0) {
      return;
    }
    String reason = "it is a shared directory";
    if ((mode & STICKY) == 0) {
      try {
        Files.setAttribute(folder, MODE, (mode & SETGID) | permissions);
        if ((mode(folder) & EVERYBODY) == 0) {
          return;
        }
        reason = "its file system does not store modes";
      } catch (FileSystemException e) {
        reason = Objects.requireNonNullElse(e.getReason(), "refused");
      }
    }
    LOGGER.warn(
        "Could not protect {} from other users of this machine ({}; mode {}): they may be able to"
            + " read the personal data in it. Only this node's user needs access.",
        folder,
        reason,
        Integer.toOctalString(mode));
  }
}

package io.seatkeeper.replication.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A private folder for a backup's plain text, which lasts as long as a command. It is locked
 * meanwhile, so that the next command can tell the remains of a killed one from a running one's.
 */
public final class ScratchFolder implements AutoCloseable {
  private static final String PREFIX = "seatkeeper-scratch-";
  private static final String FILES = "files";

  private final Path folder;
  private final FileChannel lock;

  private ScratchFolder(Path folder, FileChannel lock) {
    this.folder = folder;
    this.lock = lock;
  }

  /**
   * Creates one that only this user can enter, in an existing directory, and deletes the user's
   * abandoned ones there. Those of others are not touched, because anybody can write to /tmp.
   */
  public static ScratchFolder createIn(Path parent) throws IOException {
    Path folder = Files.createTempDirectory(parent, PREFIX);
    deleteAbandoned(parent, Files.getOwner(folder));
    ScratchFolder scratch = new ScratchFolder(folder, DirectoryLock.acquire(folder));
    Files.createDirectory(scratch.path());
    return scratch;
  }

  /** Deletes those in a private directory whose processes have ended. */
  public static void deleteAbandoned(Path parent) throws IOException {
    deleteAbandoned(parent, null);
  }

  private static void deleteAbandoned(Path parent, @Nullable UserPrincipal owner)
      throws IOException {
    for (Path folder : Files.isReadable(parent) ? DurableFiles.list(parent) : List.<Path>of()) {
      // One without files may not be locked yet.
      if (String.valueOf(folder.getFileName()).startsWith(PREFIX)
          && Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
          && Files.exists(folder.resolve(FILES))) {
        try {
          if (owner == null || owner.equals(Files.getOwner(folder, LinkOption.NOFOLLOW_LINKS))) {
            new ScratchFolder(folder, DirectoryLock.acquire(folder)).close();
          }
        } catch (StorageException | NoSuchFileException _) {
          // Its command is still running, or another one has just deleted it.
        }
      }
    }
  }

  public Path path() {
    return folder.resolve(FILES);
  }

  @Override
  public synchronized void close() throws IOException {
    try (lock) {
      DurableFiles.deleteTree(path());
    }
    DurableFiles.deleteTree(folder);
  }
}

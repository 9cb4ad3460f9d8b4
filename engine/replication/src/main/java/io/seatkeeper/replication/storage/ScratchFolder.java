package io.seatkeeper.replication.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;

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

  /** Creates one that only this user can enter, in an existing directory. */
  public static ScratchFolder createIn(Path parent) throws IOException {
    Path folder = Files.createTempDirectory(parent, PREFIX);
    ScratchFolder scratch = new ScratchFolder(folder, DirectoryLock.acquire(folder));
    Files.createDirectory(scratch.path());
    return scratch;
  }

  /** Deletes those in a directory whose processes have ended. */
  public static void deleteAbandoned(Path parent) throws IOException {
    for (Path folder : Files.isReadable(parent) ? DurableFiles.list(parent) : List.<Path>of()) {
      // One without files may not be locked yet.
      if (String.valueOf(folder.getFileName()).startsWith(PREFIX)
          && Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)
          && Files.exists(folder.resolve(FILES))) {
        try {
          new ScratchFolder(folder, DirectoryLock.acquire(folder)).close();
        } catch (StorageException _) {
          // Its command is still running.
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

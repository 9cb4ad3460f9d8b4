package io.seatkeeper.testbed.faults;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Mounts a small file system on a directory and can fill it completely, so that writes fail with
 * the kernel's "no space left on device".
 *
 * <p>The file system is in memory. Its name contains this process's id; mounts left by a dead
 * process are removed by the next process that opens an injector.
 */
public final class FullDiskInjector implements AutoCloseable {
  private static final String NAME = "seatkeeper-disk-";
  private static final Path MOUNTS = Path.of("/proc/self/mounts");
  private static final Pattern MOUNT =
      Pattern.compile("^" + NAME + "(\\d+) (\\S+) ", Pattern.MULTILINE);
  private static final int PAGE = 4096;

  private final Path directory;

  private FullDiskInjector(Path directory) {
    this.directory = directory;
  }

  /**
   * Puts a file system under an empty directory.
   *
   * @throws FaultUnavailableException where this user may not
   */
  public static FullDiskInjector mount(Path directory, int megabytes)
      throws IOException, FaultUnavailableException {
    Path mount = SystemCommand.findExecutable("mount", "mount");
    SystemCommand.findExecutable("umount", "mount");
    unmountLeftovers();
    Files.createDirectories(directory);
    try {
      SystemCommand.run(
          "",
          mount.toString(),
          "-t",
          "tmpfs",
          "-o",
          "size=" + megabytes + "m",
          NAME + ProcessHandle.current().pid(),
          directory.toString());
    } catch (SystemCommand.FailedException e) {
      throw new FaultUnavailableException(
          "this user may not mount file systems: " + e.getMessage());
    }
    return new FullDiskInjector(directory);
  }

  private static void unmountLeftovers() throws IOException {
    if (!Files.isReadable(MOUNTS)) {
      return;
    }
    Matcher matcher = MOUNT.matcher(Files.readString(MOUNTS, UTF_8));
    while (matcher.find()) {
      if (ProcessHandle.of(Long.parseLong(matcher.group(1))).isEmpty()) {
        SystemCommand.runIgnoringFailure("umount", "-l", matcher.group(2));
      }
    }
  }

  public void fill() throws IOException {
    ByteBuffer page = ByteBuffer.allocate(PAGE);
    try (FileChannel file =
        FileChannel.open(fillerFile(), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      while (tryWrite(file, page.clear())) {
        // Page by page, until the kernel has no more.
      }
    }
  }

  private static boolean tryWrite(FileChannel file, ByteBuffer page) {
    try {
      return file.write(page) > 0;
    } catch (IOException _) {
      return false;
    }
  }

  public void makeRoom() throws IOException {
    Files.deleteIfExists(fillerFile());
  }

  /** The file may disappear when the directory is emptied. */
  private Path fillerFile() {
    return directory.resolve("filler");
  }

  /** Unmounts the file system, discarding its content. */
  @Override
  public void close() {
    SystemCommand.runIgnoringFailure("umount", "-l", directory.toString());
  }

  /** Puts a copy of everything in a directory into another one, which is empty or not there. */
  public static void copy(Path directory, Path target) throws IOException {
    try (var files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        Path copy = target.resolve(directory.relativize(file).toString());
        if (Files.isDirectory(file)) {
          Files.createDirectories(copy);
        } else {
          Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES);
        }
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Removes everything in a directory, and leaves the directory. */
  public static void empty(Path directory) throws IOException {
    try (var files = Files.walk(directory)) {
      List<Path> deepestFirst =
          files.filter(file -> !file.equals(directory)).sorted((a, b) -> b.compareTo(a)).toList();
      for (Path file : deepestFirst) {
        Files.delete(file);
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}

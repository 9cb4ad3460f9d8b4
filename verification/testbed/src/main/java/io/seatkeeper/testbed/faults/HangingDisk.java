package io.seatkeeper.testbed.faults;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Mounts a small file system on a directory and can freeze it. Writes and flushes then block until
 * it is thawed, and the blocked process cannot even be killed.
 *
 * <p>It is backed by a file next to the directory, whose name contains this process's id. Mounts
 * left by a dead process are thawed and removed by the next process that opens an injector.
 */
public final class HangingDisk implements AutoCloseable {
  private static final String NAME = "seatkeeper-hanging-disk-";
  private static final Pattern IMAGE =
      Pattern.compile(".*/" + NAME + "(\\d+)( \\(deleted\\))?\\s*");
  private static final Path DEVICES = Path.of("/sys/block");

  /**
   * A shell of its own, out of reach of Ctrl-C: the disk goes on even if this process is killed.
   */
  private static final String HANG =
      "\"$0\" --freeze \"$1\" && { sleep \"$2\"; \"$0\" --unfreeze \"$1\"; }";

  private final Path directory;
  private final String freeze;

  private HangingDisk(Path directory, String freeze) {
    this.directory = directory;
    this.freeze = freeze;
  }

  /**
   * Puts a file system under an empty directory.
   *
   * @throws FaultUnavailableException where this user may not, or a program is missing
   */
  public static HangingDisk mount(Path directory, int megabytes)
      throws IOException, FaultUnavailableException {
    String format = SystemCommand.findExecutable("mkfs.ext4", "e2fsprogs").toString();
    String mount = SystemCommand.findExecutable("mount", "mount").toString();
    String freeze = SystemCommand.findExecutable("fsfreeze", "util-linux").toString();
    unmountLeftovers(freeze);
    Files.createDirectories(directory);
    Path image = directory.resolveSibling(NAME + ProcessHandle.current().pid());
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(megabytes * 1024L * 1024);
    }
    HangingDisk disk = new HangingDisk(directory, freeze);
    try {
      SystemCommand.run("", format, "-q", "-F", "-m", "0", image.toString());
      SystemCommand.run("", mount, "-o", "loop", image.toString(), directory.toString());
      disk.hang(0);
      Files.deleteIfExists(directory.resolve("lost+found"));
      return disk;
    } catch (SystemCommand.FailedException | IOException e) {
      disk.close();
      Files.deleteIfExists(image);
      throw new FaultUnavailableException(
          "this user may not mount file systems and freeze them: " + e.getMessage());
    }
  }

  /**
   * Has every write wait for a while, and returns when it is over.
   *
   * @throws IOException when the disk did not hang
   */
  public void hang(long millis) throws IOException {
    String seconds = String.format(Locale.ROOT, "%.3f", millis / 1000.0);
    try {
      SystemCommand.run(
          "", "setsid", "--wait", "sh", "-c", HANG, freeze, directory.toString(), seconds);
    } catch (SystemCommand.FailedException e) {
      throw new IOException(directory + " cannot be frozen: " + e.getMessage(), e);
    }
  }

  private static void unmountLeftovers(String freeze) throws IOException {
    if (!Files.isDirectory(DEVICES)) {
      return;
    }
    try (DirectoryStream<Path> devices = Files.newDirectoryStream(DEVICES, "loop*")) {
      for (Path device : devices) {
        Path backing = device.resolve("loop").resolve("backing_file");
        Matcher image = IMAGE.matcher(Files.isReadable(backing) ? Files.readString(backing) : "");
        if (image.matches() && ProcessHandle.of(Long.parseLong(image.group(1))).isEmpty()) {
          String mountPoint =
              SystemCommand.runIgnoringFailure(
                      "findmnt", "-n", "-o", "TARGET", "/dev/" + device.getFileName())
                  .strip();
          thawAndUnmount(freeze, mountPoint);
        }
      }
    }
  }

  private static void thawAndUnmount(String freeze, String mountPoint) {
    SystemCommand.runIgnoringFailure(freeze, "--unfreeze", mountPoint);
    SystemCommand.runIgnoringFailure("umount", "-l", mountPoint);
  }

  @Override
  public void close() {
    thawAndUnmount(freeze, directory.toString());
  }
}

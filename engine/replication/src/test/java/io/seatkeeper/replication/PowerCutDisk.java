package io.seatkeeper.replication;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.opentest4j.AssertionFailedError;

/**
 * A file system in a file, which shows what a power cut would leave of it: what the kernel has not
 * written yet is not in the file.
 *
 * <p>Where the machine does not let the test mount one, the test is skipped with the reason.
 */
public final class PowerCutDisk implements AutoCloseable {
  private static final long BYTES = 48L * 1024 * 1024;

  /** The kernel writes names by itself after this while, which no test reaches. */
  private static final String JOURNAL = "loop,commit=300";

  private final Path image;
  private final Path mountPoint;
  private final String options;

  private PowerCutDisk(Path image, Path mountPoint, String options) {
    this.image = image;
    this.mountPoint = mountPoint;
    this.options = options;
  }

  /** An empty one. */
  public static PowerCutDisk mount(Path folder) throws IOException {
    return format(folder, JOURNAL);
  }

  /**
   * An empty one that goes on after a write that failed. It cannot be {@linkplain #cut}: without a
   * journal a power cut can leave names that lead to other files.
   */
  static PowerCutDisk withoutJournal(Path folder) throws IOException {
    return format(folder, "loop", "-O", "^has_journal");
  }

  private static PowerCutDisk format(Path folder, String options, String... features)
      throws IOException {
    Files.createDirectories(folder);
    Path image = folder.resolve("image");
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(BYTES);
    }
    List<String> command = new ArrayList<>(List.of("mkfs.ext4", "-q", "-F"));
    command.addAll(List.of(features));
    command.add(image.toString());
    TinyDisk.skipUnless(TinyDisk.run(command.toArray(String[]::new)));
    return mount(folder, image, options);
  }

  private static PowerCutDisk mount(Path folder, Path image, String options) throws IOException {
    Path mountPoint = folder.resolve("mounted");
    Files.createDirectories(mountPoint);
    TinyDisk.skipUnless(
        TinyDisk.run("mount", "-o", options, image.toString(), mountPoint.toString()));
    return new PowerCutDisk(image, mountPoint, options);
  }

  public Path path() {
    return mountPoint;
  }

  /** What would be there after a power cut now; this one goes on. */
  public PowerCutDisk cut(Path folder) throws IOException {
    Files.createDirectories(folder);
    Path left = Files.copy(image, folder.resolve("image"));
    return mount(folder, left, options);
  }

  /** Reads a folder's files from the disk from now on: what it does not have is gone. */
  static void forgetWhatWasRead(Path folder) {
    for (Path file : Nodes.files(folder, ".*")) {
      TinyDisk.skipUnless(TinyDisk.run("dd", "if=" + file, "iflag=nocache", "count=0"));
    }
  }

  /** Gives back the room under everything that is zero: writing there needs room below again. */
  void giveZerosBack() {
    TinyDisk.skipUnless(TinyDisk.run("fallocate", "--dig-holes", image.toString()));
  }

  @Override
  public void close() {
    String failure = TinyDisk.run("umount", "-l", mountPoint.toString());
    if (!failure.isEmpty()) {
      throw new AssertionFailedError(failure);
    }
  }
}

package io.seatkeeper.testbed.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Measures how fast a disk syncs small writes. Results for a durable log are meaningless without
 * this figure, because disks differ a hundredfold.
 */
public final class FsyncProbe {
  private static final int BLOCK_BYTES = 4096;
  private static final int MAX_BLOCKS = 10_000;
  private static final long PROBE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private FsyncProbe() {}

  /**
   * Appends blocks of 4 KiB to a new file in a folder for 200 ms, each made durable before the
   * next.
   *
   * @return blocks a second
   */
  public static long durableWritesPerSecond(Path folder) throws IOException {
    Path file = Files.createTempFile(folder, "disk-probe-", "");
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      long startNanos = System.nanoTime();
      long elapsedNanos = 0;
      int blocks = 0;
      while (elapsedNanos < PROBE_NANOS && blocks < MAX_BLOCKS) {
        channel.write(ByteBuffer.allocate(BLOCK_BYTES));
        channel.force(false);
        blocks++;
        elapsedNanos = System.nanoTime() - startNanos;
      }
      return blocks * TimeUnit.SECONDS.toNanos(1) / Math.max(1, elapsedNanos);
    } finally {
      Files.delete(file);
    }
  }

  /** Describes the machine of a benchmark, with a probe from before it and one from now. */
  public static String describeMachine(long before, Path folder) throws IOException {
    long after = durableWritesPerSecond(folder);
    return String.format(
        Locale.ROOT,
        "%n%d cores, shared with the clients; the disk does %,d to %,d fsyncs per second",
        Runtime.getRuntime().availableProcessors(),
        Math.min(before, after),
        Math.max(before, after));
  }
}

package io.seatkeeper.replication.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Rewrites a log file before any response is based on it.
 *
 * <p>Linux marks pages as clean after a failed flush: they can still be read and the next flush
 * succeeds, but a power failure loses them. Only rewritten bytes are certain to be durable after a
 * flush.
 */
final class LogRewrite {
  /** A name that neither Ratis nor {@link LogVerifier} takes for a part of the log. */
  static final String COPY = "rewritten.tmp";

  private LogRewrite() {}

  /** Writes a file again, as a whole: a crash leaves the old one or the new one. */
  static void rewrite(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    int end = endOfContent(bytes);
    Path copy = file.resolveSibling(COPY);
    Files.deleteIfExists(copy);
    if (tryWriteCopy(copy, bytes, end)) {
      DurableFiles.syncFile(copy);
      DurableFiles.rename(copy, file);
    } else {
      Files.deleteIfExists(copy);
      rewriteInPlace(file, bytes, end);
    }
  }

  /** The library writes zeros ahead of its entries: they take no room in the copy. */
  private static int endOfContent(byte[] bytes) {
    int end = bytes.length;
    while (end > 0 && bytes[end - 1] == 0) {
      end--;
    }
    return end;
  }

  private static boolean tryWriteCopy(Path copy, byte[] bytes, int end) throws IOException {
    try (FileChannel channel =
        FileChannel.open(copy, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      try {
        DurableFiles.writeFully(channel, ByteBuffer.wrap(bytes, 0, end));
        if (end < bytes.length) {
          channel.write(ByteBuffer.allocate(1), bytes.length - 1L);
        }
        return true;
      } catch (IOException _) {
        // Whether the disk is broken as well will show when it is flushed.
        return false;
      }
    }
  }

  /** Every sector gets the bytes that it has or should have: a crash in between spoils none. */
  private static void rewriteInPlace(Path file, byte[] bytes, int end) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      DurableFiles.writeFully(channel, ByteBuffer.wrap(bytes, 0, end));
      channel.force(true);
    }
  }
}

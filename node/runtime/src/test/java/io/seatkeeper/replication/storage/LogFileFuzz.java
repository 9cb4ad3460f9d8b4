package io.seatkeeper.replication.storage;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;

/** A Raft log's file, as it is read before the log is opened; the bytes come after its header. */
public final class LogFileFuzz {
  private LogFileFuzz() {}

  public static void fuzzerTestOneInput(byte[] entries) {
    byte[] file =
        Arrays.copyOf(LogEntryScanner.HEADER, LogEntryScanner.HEADER.length + entries.length);
    System.arraycopy(entries, 0, file, LogEntryScanner.HEADER.length, entries.length);
    byte[] before = file.clone();
    LogEntryScanner scanner = new LogEntryScanner(file);
    long index = 1;
    while (scanner.nextEntry(index)) {
      index++;
    }
    boolean ended = scanner.isAtEnd() || scanner.isTorn(index);
    if (scanner.position() > file.length || !Arrays.equals(file, before)) {
      throw new AssertionError("reading went too far or changed the bytes; ended " + ended);
    }
  }

  /** Two entries, whole and torn. */
  public static List<byte[]> seeds() {
    byte[] whole = new byte[64];
    ByteBuffer entries = ByteBuffer.wrap(whole);
    entry(entries, 1, 20);
    entry(entries, 2, 10);
    byte[] used = Arrays.copyOf(whole, entries.position());
    return List.of(used, Arrays.copyOf(used, used.length - 6), whole);
  }

  private static void entry(ByteBuffer to, int index, int contentBytes) {
    int start = to.position();
    to.put((byte) (4 + contentBytes)).put((byte) 8).put((byte) 1).put((byte) 16).put((byte) index);
    for (int at = 0; at < contentBytes; at++) {
      to.put((byte) (at + 1));
    }
    CRC32C check = new CRC32C();
    check.update(to.duplicate().flip().position(start));
    to.putInt((int) check.getValue());
  }
}

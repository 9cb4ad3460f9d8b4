package io.seatkeeper.replication.snapshot;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The file format of a snapshot.
 *
 * <pre>
 * "SKSNAP01"                              8 bytes
 * frames: length, CRC32C of the bytes     4 + 4 bytes
 *         bytes
 * -1                                      4 bytes
 * SHA-256 of everything before            32 bytes
 * </pre>
 */
public final class SnapshotFile {
  public static final int MAX_FRAME_BYTES = 4 * 1024 * 1024;

  private static final byte[] MAGIC = "SKSNAP01".getBytes(US_ASCII);
  private static final int DIGEST_BYTES = 32;
  private static final int BUFFER_BYTES = 256 * 1024;

  private SnapshotFile() {}

  /** Writes and syncs a file, but not its directory entry. */
  public static void write(Path file, FrameWriter content) throws IOException {
    try (FileChannel channel =
        FileChannel.open(
            file,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE)) {
      Writer writer = new Writer(channel);
      writer.out.write(MAGIC);
      content.writeTo(writer);
      writer.finish();
      channel.force(true);
    }
  }

  /**
   * Checks a file's checksums.
   *
   * @throws DamagedSnapshotException when one does not match
   */
  public static void verify(Path file) throws IOException {
    try (Reader reader = new Reader(file)) {
      while (reader.nextFrame() != null) {
        // Each step verifies a frame, the last one the whole file.
      }
    }
  }

  private static final class Writer implements FrameWriter.Sink {
    private final MessageDigest digest = sha256();
    private final DataOutputStream out;
    private final DigestOutputStream digesting;

    /** Personal data has a small frame for each record, which must not cost a system call. */
    Writer(FileChannel channel) {
      this.digesting = new DigestOutputStream(Channels.newOutputStream(channel), digest);
      this.out = new DataOutputStream(new BufferedOutputStream(digesting, BUFFER_BYTES));
    }

    @Override
    public void frame(byte[] bytes) throws IOException {
      if (bytes.length > MAX_FRAME_BYTES) {
        throw new IllegalArgumentException("a frame of " + bytes.length + " bytes");
      }
      out.writeInt(bytes.length);
      out.writeInt(crc(bytes, bytes.length));
      out.write(bytes);
    }

    void finish() throws IOException {
      out.writeInt(-1);
      out.flush();
      digesting.on(false);
      digesting.write(digest.digest());
    }
  }

  /** Reads a file's frames in order, and throws at the first corruption. */
  public static final class Reader implements Closeable {
    private final Path file;
    private final DataInputStream in;
    private final MessageDigest digest = sha256();
    private long position;
    private boolean ended;

    /** Opens a file and checks how it begins. */
    public Reader(Path file) throws IOException {
      this.file = file;
      this.in =
          new DataInputStream(new BufferedInputStream(Files.newInputStream(file), BUFFER_BYTES));
      try {
        if (!MessageDigest.isEqual(MAGIC, readBytes(MAGIC.length))) {
          throw corruptionError(0, "it has no snapshot header");
        }
      } catch (IOException | RuntimeException e) {
        in.close();
        throw e;
      }
    }

    /** The next frame, or null after the last one, when the whole file has been verified. */
    public byte @Nullable [] nextFrame() throws IOException {
      if (ended) {
        return null;
      }
      long start = position;
      int length = ByteBuffer.wrap(readBytes(4)).getInt();
      if (length == -1) {
        verifyTrailer();
        return null;
      }
      if (length < 0 || length > MAX_FRAME_BYTES) {
        throw corruptionError(start, "a frame cannot have " + length + " bytes");
      }
      int crc = ByteBuffer.wrap(readBytes(4)).getInt();
      byte[] bytes = readBytes(length);
      if (crc(bytes, length) != crc) {
        throw corruptionError(start, "a frame's checksum does not match");
      }
      return bytes;
    }

    private void verifyTrailer() throws IOException {
      ended = true;
      byte[] expected = digest.digest();
      if (!MessageDigest.isEqual(expected, readBytes(DIGEST_BYTES))) {
        throw corruptionError(position - DIGEST_BYTES, "its SHA-256 does not match");
      }
      if (in.read() >= 0) {
        throw corruptionError(position, "it has trailing bytes");
      }
    }

    private byte[] readBytes(int length) throws IOException {
      byte[] bytes = new byte[length];
      try {
        in.readFully(bytes);
      } catch (EOFException e) {
        throw corruptionError(Files.size(file), "it is truncated");
      }
      digest.update(bytes);
      position += length;
      return bytes;
    }

    private DamagedSnapshotException corruptionError(long place, String problem) {
      return new DamagedSnapshotException(
          file + " is damaged at byte " + place + ": " + problem + ".");
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }

  private static int crc(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}

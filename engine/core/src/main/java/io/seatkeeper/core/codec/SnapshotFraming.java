package io.seatkeeper.core.codec;

import io.seatkeeper.core.codec.format.FrameSink;
import io.seatkeeper.core.codec.format.FrameSource;
import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * Splits a byte stream into frames: a format byte, a four-byte frame number starting at 0, the
 * payload, and a four-byte CRC32C of all of these. Numbers are big-endian.
 */
public final class SnapshotFraming {
  public static final int MAX_BYTES = 1 << 20;

  private static final int FORMAT = 1;
  private static final int HEAD_BYTES = 5;
  private static final int CHECK_BYTES = 4;

  private SnapshotFraming() {}

  private static int checksum(byte[] frame) {
    CRC32C check = new CRC32C();
    check.update(frame, 0, frame.length - CHECK_BYTES);
    return (int) check.getValue();
  }

  /** Splits its output into frames; closing it emits the last one. */
  static final class Output extends OutputStream {
    private final FrameSink sink;
    private final byte[] content = new byte[MAX_BYTES - HEAD_BYTES - CHECK_BYTES];
    private int used;
    private int number;

    Output(FrameSink sink) {
      this.sink = sink;
    }

    @Override
    public void write(int oneByte) throws IOException {
      if (used == content.length) {
        emitFrame();
      }
      content[used++] = (byte) oneByte;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      int from = offset;
      int left = length;
      while (left > 0) {
        if (used == content.length) {
          emitFrame();
        }
        int count = Math.min(left, content.length - used);
        System.arraycopy(bytes, from, content, used, count);
        used += count;
        from += count;
        left -= count;
      }
    }

    @Override
    public void close() throws IOException {
      if (used > 0) {
        emitFrame();
      }
    }

    private void emitFrame() throws IOException {
      byte[] frame = new byte[HEAD_BYTES + used + CHECK_BYTES];
      ByteBuffer.wrap(frame).put((byte) FORMAT).putInt(number++).put(content, 0, used);
      ByteBuffer.wrap(frame).putInt(frame.length - CHECK_BYTES, checksum(frame));
      used = 0;
      sink.writeFrame(frame);
    }
  }

  /** Joins frames again; ends where the source does. */
  static final class Input extends InputStream {
    private final FrameSource source;
    private byte[] frame = {};
    private int position;
    private int end;
    private int number;

    Input(FrameSource source) {
      this.source = source;
    }

    @Override
    public int read() throws IOException {
      return position < end || readFrame() ? frame[position++] & 0xFF : -1;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      if (length == 0) {
        return 0;
      }
      if (position == end && !readFrame()) {
        return -1;
      }
      int count = Math.min(length, end - position);
      System.arraycopy(frame, position, bytes, offset, count);
      position += count;
      return count;
    }

    boolean isAtFrameEnd() {
      return position == end;
    }

    private boolean readFrame() throws IOException {
      byte[] bytes = source.nextFrame();
      if (bytes == null) {
        return false;
      }
      String name = "frame " + number + " of the snapshot";
      if (bytes.length <= HEAD_BYTES + CHECK_BYTES || bytes.length > MAX_BYTES) {
        throw new UnreadableException(name + " cannot have " + bytes.length + " bytes");
      }
      if (bytes[0] != FORMAT) {
        throw new UnknownFormatException(
            name + " is in format " + bytes[0] + ", but this build reads format " + FORMAT);
      }
      ByteBuffer fields = ByteBuffer.wrap(bytes);
      if (fields.getInt(bytes.length - CHECK_BYTES) != checksum(bytes)) {
        throw new UnreadableException(name + " is damaged: its check sum does not fit");
      }
      int frameNumber = fields.getInt(1);
      if (frameNumber != number) {
        throw new UnreadableException(name + " is missing: frame " + frameNumber + " came instead");
      }
      number++;
      frame = bytes;
      position = HEAD_BYTES;
      end = bytes.length - CHECK_BYTES;
      return true;
    }
  }
}

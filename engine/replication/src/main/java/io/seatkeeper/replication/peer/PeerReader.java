package io.seatkeeper.replication.peer;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Reads a message between nodes. Every method throws {@link PeerRejectedException} if the message
 * is malformed.
 */
public final class PeerReader {
  private final ByteBuffer in;

  public PeerReader(byte[] message) {
    this.in = ByteBuffer.wrap(message);
  }

  public boolean hasMore() {
    return in.hasRemaining();
  }

  public long number() {
    return readChecked(buffer -> buffer.getLong());
  }

  public boolean bool() {
    return readChecked(buffer -> buffer.get() != 0);
  }

  public String text() {
    return new String(bytes(), StandardCharsets.UTF_8);
  }

  public byte[] bytes() {
    int length = readLength();
    return readChecked(buffer -> {
      byte[] bytes = new byte[length];
      buffer.get(bytes);
      return bytes;
    });
  }

  public <T> List<T> list(Function<PeerReader, T> elementReader) {
    int length = readLength();
    List<T> values = new ArrayList<>(length);
    for (int i = 0; i < length; i++) {
      values.add(elementReader.apply(this));
    }
    return values;
  }

  private int readLength() {
    int length = readChecked(buffer -> buffer.getInt());
    if (length < 0 || length > in.remaining()) {
      throw malformedError();
    }
    return length;
  }

  private <T> T readChecked(Function<ByteBuffer, T> step) {
    try {
      return step.apply(in);
    } catch (BufferUnderflowException e) {
      throw malformedError();
    }
  }

  private static PeerRejectedException malformedError() {
    return new PeerRejectedException(
        "The message cannot be read: the nodes run incompatible builds.");
  }
}

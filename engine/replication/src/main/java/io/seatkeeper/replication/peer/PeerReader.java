package io.seatkeeper.replication.peer;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Reads a message between nodes. Every method throws {@link PeerRefusedException} if the message is
 * malformed.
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
    return guarded(buffer -> buffer.getLong());
  }

  public boolean yes() {
    return guarded(buffer -> buffer.get() != 0);
  }

  public String text() {
    return new String(bytes(), StandardCharsets.UTF_8);
  }

  public byte[] bytes() {
    int length = length();
    return guarded(
        buffer -> {
          byte[] bytes = new byte[length];
          buffer.get(bytes);
          return bytes;
        });
  }

  public <T> List<T> list(Function<PeerReader, T> one) {
    int length = length();
    List<T> values = new ArrayList<>(length);
    for (int at = 0; at < length; at++) {
      values.add(one.apply(this));
    }
    return values;
  }

  private int length() {
    int length = guarded(buffer -> buffer.getInt());
    if (length < 0 || length > in.remaining()) {
      throw unreadable();
    }
    return length;
  }

  private <T> T guarded(Function<ByteBuffer, T> step) {
    try {
      return step.apply(in);
    } catch (BufferUnderflowException e) {
      throw unreadable();
    }
  }

  private static PeerRefusedException unreadable() {
    return new PeerRefusedException(
        "The message cannot be read: the nodes run incompatible builds.");
  }
}

package io.seatkeeper.server.tickets.checkin;

import io.seatkeeper.server.tickets.TicketCode;
import java.nio.ByteBuffer;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * One ticket scan by a check-in phone, in {@value #BYTES} bytes, big-endian: object (3), ordinal
 * (2), order (5), Unix seconds (4), and one byte with the step in its low two bits.
 *
 * @param object the venue index
 * @param ordinal as in {@link TicketCode}
 * @param order as in {@link TicketCode}
 * @param seconds by the node's clock, as well as the phone knew it
 * @param byHand whether somebody was let in without a scan, or despite a rejection
 * @param clockSuspect whether the phone's clock was found to be wrong since its last contact with
 *     the node
 */
public record Scan(
    int object,
    int ordinal,
    long order,
    long seconds,
    Step step,
    boolean byHand,
    boolean clockSuspect) {
  public static final int BYTES = 15;

  /** The length of a scan in base64url. */
  public static final int CHARACTERS = 20;

  private static final int STEP_BITS = 0x03;
  private static final int BY_HAND = 0x40;
  private static final int UNSURE = 0x80;

  /** The kind of scan. The numbers are stored. */
  public enum Step {
    IN(0),
    /** Somebody went out, and may come back. */
    OUT(1),
    /** This phone's last step for this ticket was a mistake. */
    UNDONE(2);

    private final int number;

    Step(int number) {
      this.number = number;
    }
  }

  /** Returns null if the text is malformed. */
  public static @Nullable Scan parse(String text) {
    if (text.length() != CHARACTERS) {
      return null;
    }
    try {
      return read(ByteBuffer.wrap(Base64.getUrlDecoder().decode(text)));
    } catch (IllegalArgumentException e) {
      return null;
    }
  }

  /** The next scan; null when its step is unknown. */
  static @Nullable Scan read(ByteBuffer bytes) {
    int object = (int) TicketCode.readUnsigned(bytes, 3);
    int ordinal = (int) TicketCode.readUnsigned(bytes, 2);
    long order = TicketCode.readUnsigned(bytes, 5);
    long seconds = TicketCode.readUnsigned(bytes, 4);
    int flags = bytes.get();
    int step = flags & STEP_BITS;
    return step >= Step.values().length
        ? null
        : new Scan(
            object,
            ordinal,
            order,
            seconds,
            Step.values()[step],
            (flags & BY_HAND) != 0,
            (flags & UNSURE) != 0);
  }

  void write(ByteBuffer bytes) {
    TicketCode.writeUnsigned(bytes, object, 3);
    TicketCode.writeUnsigned(bytes, ordinal, 2);
    TicketCode.writeUnsigned(bytes, order, 5);
    TicketCode.writeUnsigned(bytes, seconds, 4);
    bytes.put((byte) (step.number | (byHand ? BY_HAND : 0) | (clockSuspect ? UNSURE : 0)));
  }

  /** The text that phones send and get. */
  public String toBase64() {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    write(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
  }
}

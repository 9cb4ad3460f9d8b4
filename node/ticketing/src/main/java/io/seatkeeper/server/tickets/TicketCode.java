package io.seatkeeper.server.tickets;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.auth.SigningKey;
import io.seatkeeper.server.auth.WorkspaceKeys;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.security.PublicKey;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The content of a ticket's barcode. A ticket admits one person and is identified by event, object,
 * ordinal and order.
 *
 * <p>The code is the digit 1, then 200 digits: 19 bytes of content and 64 of signature as one
 * number. It is on printed tickets, so this format must never change; a new format starts with
 * another digit.
 *
 * @param event the first 4 bytes of SHA-256 of the event's key
 * @param object the venue index
 * @param ordinal counts the people of this object in this order from 0; 0 for a seat
 * @param order the first 5 bytes of SHA-256 of the order's reference
 * @param ticketType its place in the event's list of ticket types; {@link #NO_TICKET_TYPE} for none
 * @param seconds Unix time at which the order came into the state in which it has the place
 */
public record TicketCode(
    long event, int object, int ordinal, long order, int ticketType, long seconds) {
  /** Stands for no ticket type, or one that the event does not know. */
  public static final int NO_TICKET_TYPE = 255;

  private static final String FORMAT = "1";
  private static final int DIGITS = 200;
  private static final int CONTENT_BYTES = 19;
  private static final int SIGNATURE_BYTES = 64;
  private static final byte[] PURPOSE = "seatkeeper ticket 1".getBytes(US_ASCII);

  public TicketCode {
    requireBytes(event, 4);
    requireBytes(object, 3);
    requireBytes(ordinal, 2);
    requireBytes(order, 5);
    requireBytes(ticketType, 1);
    requireBytes(seconds, 4);
  }

  public static long eventNumber(String eventKey) {
    return truncatedHash(eventKey, 4);
  }

  /** Hashes an order's reference, or the identifier under which a shop's server booked. */
  public static long orderNumber(String reference) {
    return truncatedHash(reference, 5);
  }

  /** The digits that the QR code shows, always the same for the same content. */
  public String signed(SigningKey key) {
    ByteBuffer code = ByteBuffer.allocate(CONTENT_BYTES + SIGNATURE_BYTES);
    writeUnsigned(code, event, 4);
    writeUnsigned(code, object, 3);
    writeUnsigned(code, ordinal, 2);
    writeUnsigned(code, order, 5);
    writeUnsigned(code, ticketType, 1);
    writeUnsigned(code, seconds, 4);
    code.put(key.sign(signingInput(Arrays.copyOf(code.array(), CONTENT_BYTES))));
    String number = new BigInteger(1, code.array()).toString();
    return FORMAT + "0".repeat(DIGITS - number.length()) + number;
  }

  /** Decodes a code; null if it is malformed or its signature is invalid. */
  public static @Nullable TicketCode verify(String text, PublicKey key) {
    byte[] code = decodeDigits(text);
    if (code == null) {
      return null;
    }
    byte[] message = signingInput(Arrays.copyOf(code, CONTENT_BYTES));
    byte[] signature = Arrays.copyOfRange(code, CONTENT_BYTES, code.length);
    if (!SigningKey.verify(key, message, signature)) {
      return null;
    }
    ByteBuffer content = ByteBuffer.wrap(code);
    return new TicketCode(
        readUnsigned(content, 4),
        (int) readUnsigned(content, 3),
        (int) readUnsigned(content, 2),
        readUnsigned(content, 5),
        (int) readUnsigned(content, 1),
        readUnsigned(content, 4));
  }

  /** Whether a text has the length and the digits of a code. */
  static boolean isWellFormed(String text) {
    return text.length() == FORMAT.length() + DIGITS
        && text.startsWith(FORMAT)
        && text.chars().allMatch(letter -> letter >= '0' && letter <= '9');
  }

  /** The bytes of a code, which may still be forged; null if it is malformed. */
  static byte @Nullable [] decodeDigits(String text) {
    if (!isWellFormed(text)) {
      return null;
    }
    BigInteger number = new BigInteger(text.substring(FORMAT.length()));
    int length = CONTENT_BYTES + SIGNATURE_BYTES;
    if (number.bitLength() > length * Byte.SIZE) {
      return null;
    }
    // The array may have a leading zero byte for the sign, or be shorter.
    byte[] magnitude = number.toByteArray();
    int count = Math.min(magnitude.length, length);
    byte[] bytes = new byte[length];
    System.arraycopy(magnitude, magnitude.length - count, bytes, length - count, count);
    return bytes;
  }

  private static byte[] signingInput(byte[] content) {
    return ByteBuffer.allocate(PURPOSE.length + content.length).put(PURPOSE).put(content).array();
  }

  private static long truncatedHash(String text, int bytes) {
    byte[] hash = WorkspaceKeys.sha256().digest(text.getBytes(UTF_8));
    return readUnsigned(ByteBuffer.wrap(hash), bytes);
  }

  private static void requireBytes(long value, int bytes) {
    if (value < 0 || value >>> (bytes * Byte.SIZE) != 0) {
      throw new IllegalArgumentException(value + " does not fit into " + bytes + " bytes");
    }
  }

  public static void writeUnsigned(ByteBuffer buffer, long value, int bytes) {
    for (int i = bytes - 1; i >= 0; i--) {
      buffer.put((byte) (value >>> (i * Byte.SIZE)));
    }
  }

  public static long readUnsigned(ByteBuffer buffer, int bytes) {
    long value = 0;
    for (int i = 0; i < bytes; i++) {
      value = (value << Byte.SIZE) | (buffer.get() & 0xFF);
    }
    return value;
  }
}

package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.server.text.NormalizedText;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Pattern;
import javax.crypto.spec.SecretKeySpec;

/**
 * Derives one workspace's order references, and the keys with which buyers access their orders,
 * from the workspace's secret, so no node has to store them.
 */
public final class OrderKeys {
  private static final int KEY_BYTES = 16;

  /** No two of these look alike. */
  static final String ALPHABET = "234679ACDEFGHJKMNPQRTUVWXY";

  private static final int HALF = 4;
  private static final Pattern TYPED = Pattern.compile("[A-Z0-9]{8}");

  private final SecretKeySpec secret;

  public OrderKeys(byte[] tokenSecret) {
    this.secret = Hmac.key(tokenSecret);
  }

  /**
   * The identifiers of a new order, which are the same when its request is retried.
   *
   * @param reference for people: {@code XXXX-XXXX}
   * @param idempotencyId for the payment provider: 32 hexadecimal digits
   */
  public record OrderIds(String reference, String idempotencyId) {}

  /**
   * Derives the identifiers of the order that a request opens in a placement group.
   *
   * @param attempt starts at 0, and is raised while the reference collides with another order's
   */
  public OrderIds deriveIds(String group, RequestKey requestKey, int attempt) {
    ByteBuffer identity = ByteBuffer.allocate(20);
    identity.putLong(requestKey.identityHigh()).putLong(requestKey.identityLow()).putInt(attempt);
    ByteBuffer made = ByteBuffer.wrap(sign("order", group, identity.array()));
    StringBuilder reference = new StringBuilder(2 * HALF + 1);
    long number = made.getLong() >>> 1;
    for (int at = 0; at < 2 * HALF; at++) {
      reference.append(at == HALF ? "-" : "");
      reference.append(ALPHABET.charAt((int) (number % ALPHABET.length())));
      number /= ALPHABET.length();
    }
    byte[] payment = new byte[KEY_BYTES];
    made.get(payment);
    return new OrderIds(reference.toString(), HexFormat.of().formatHex(payment));
  }

  /** Returns a typed reference in its stored form, and any other text unchanged. */
  public static String normaliseReference(String typed) {
    String plain = NormalizedText.fold(typed).replace("-", "").replace(" ", "");
    return TYPED.matcher(plain).matches()
        ? plain.substring(0, HALF) + "-" + plain.substring(HALF)
        : typed;
  }

  /** The key to an order, 22 characters that fit into a link. */
  public String orderKey(String group, String reference) {
    byte[] signature = sign("order-key", group, reference.getBytes(UTF_8));
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(Arrays.copyOf(signature, KEY_BYTES));
  }

  /** Whether a text is the key to an order. */
  public boolean isOrderKey(String group, String reference, String text) {
    byte[] right = orderKey(group, reference).getBytes(US_ASCII);
    return MessageDigest.isEqual(right, text.getBytes(UTF_8));
  }

  /**
   * The key to one ticket of an order, for its link: it shows neither the order nor other tickets.
   *
   * @param place which ticket it is, in a form that never changes
   */
  public String ticketKey(String group, String reference, String place) {
    return deriveCode("ticket-key", group, reference, place);
  }

  /** Whether a text is the key to one ticket of an order. */
  public boolean isTicketKey(String group, String reference, String place, String text) {
    return constantTimeEquals(ticketKey(group, reference, place), text);
  }

  /**
   * Returns the message ID of an email about an order, which is the same when it is resent.
   *
   * @param letter distinguishes the order's emails
   */
  public String mailId(String group, String reference, String letter) {
    byte[] signature = sign("mail", group, (reference + '\0' + letter).getBytes(UTF_8));
    return HexFormat.of().formatHex(signature, 0, KEY_BYTES);
  }

  /** Returns the code in an order's email that proves that the buyer owns the address. */
  public String mailCode(String group, String reference, String address) {
    return deriveCode("mail-code", group, reference, address);
  }

  public boolean isMailCode(String group, String reference, String address, String text) {
    return constantTimeEquals(mailCode(group, reference, address), text);
  }

  /** Identifies an address within an event, for the keys of records that must not contain it. */
  public String addressId(String event, String address) {
    return HexFormat.of().formatHex(sign("address", event, address.getBytes(UTF_8)), 0, KEY_BYTES);
  }

  /** Returns a URL-safe key to one part of an order. */
  private String deriveCode(String purpose, String group, String reference, String what) {
    byte[] signature = sign(purpose, group, (reference + '\0' + what).getBytes(UTF_8));
    return Base64.getUrlEncoder()
        .withoutPadding()
        .encodeToString(Arrays.copyOf(signature, KEY_BYTES));
  }

  private static boolean constantTimeEquals(String right, String text) {
    return MessageDigest.isEqual(right.getBytes(US_ASCII), text.getBytes(UTF_8));
  }

  /**
   * Signs for one purpose; what hold tokens sign begins with a byte that no purpose begins with.
   */
  private byte[] sign(String purpose, String group, byte[] content) {
    byte[] end = {0};
    return Hmac.sign(secret, purpose.getBytes(US_ASCII), end, group.getBytes(UTF_8), end, content);
  }
}

package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.state.OrderView;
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

  /** An order's current key, 22 characters that fit into a link. */
  public String orderKey(OrderView order) {
    return orderKey(order.group(), order.reference(), order.link().generation());
  }

  /** The key to an order after so many reissues. A booking without an order has none. */
  public String orderKey(String group, String reference, int generation) {
    return generation == 0
        ? encode(sign("order-key", group, reference.getBytes(UTF_8)))
        : deriveCode("reissued-order-key", group, reference, Integer.toString(generation));
  }

  /** Whether a text is the key of an order's link. A stored hash needs no secret. */
  public boolean isOrderKey(String group, String reference, OrderLink link, String text) {
    return constantTimeEquals(orderKey(group, reference, link.generation()), text)
        || constantTimeEquals(link.keyHash(), hashOf(text));
  }

  /** The link that a reissue stores. */
  public OrderLink reissuedLink(OrderView order, int generation, long codesFromSeconds) {
    String key = orderKey(order.group(), order.reference(), generation);
    return new OrderLink(generation, hashOf(key), codesFromSeconds, false);
  }

  private static String hashOf(String key) {
    return HexFormat.of()
        .formatHex(WorkspaceKeys.sha256().digest(key.getBytes(UTF_8)), 0, KEY_BYTES);
  }

  /**
   * The key to one ticket of an order, for its link: it shows neither the order nor other tickets.
   *
   * @param generation that of the order's link; 0 for a transferred ticket, which no reissue
   *     affects
   * @param place which ticket it is, in a form that never changes
   */
  public String ticketKey(String group, String reference, int generation, String place) {
    return generation == 0
        ? deriveCode("ticket-key", group, reference, place)
        : deriveCode("reissued-ticket-key", group, reference, generation + "/" + place);
  }

  /** Whether a text is the key to one ticket of an order. */
  public boolean isTicketKey(
      String group, String reference, int generation, String place, String text) {
    return constantTimeEquals(ticketKey(group, reference, generation, place), text);
  }

  /** What a payment provider gets in place of the key. It shows only the payment's result. */
  public String returnToken(String group, String reference) {
    return deriveCode("return-token", group, reference, "");
  }

  public boolean isReturnToken(String group, String reference, String text) {
    return constantTimeEquals(returnToken(group, reference), text);
  }

  /** Whether a payment returns to this order. Earlier releases sent the order's key. */
  public boolean isReturnUrl(String group, String reference, String url) {
    return url.contains(returnToken(group, reference))
        || url.contains(orderKey(group, reference, 0));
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
    return encode(sign(purpose, group, (reference + '\0' + what).getBytes(UTF_8)));
  }

  private static String encode(byte[] signature) {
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

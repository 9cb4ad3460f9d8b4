package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.server.keys.Hmac;
import io.seatkeeper.server.keys.SigningKeys;
import io.seatkeeper.server.text.NormalizedText;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Derives one workspace's order references, and the keys with which buyers access their orders, so
 * no node has to store them.
 *
 * <p>An order's idempotency id names the version of the signing key under which it was opened, and
 * ends with a hash of its first key. So no earlier version opens it, and a node that has lost that
 * version can still recognise the key (ADR 0079).
 */
public final class OrderKeys {
  private static final int KEY_BYTES = 16;

  /** No two of these look alike. */
  static final String ALPHABET = "234679ACDEFGHJKMNPQRTUVWXY";

  private static final int HALF = 4;
  private static final Pattern TYPED = Pattern.compile("[A-Z0-9]{8}");

  // The parts of an idempotency id, in hexadecimal digits. Orders of the original key have 32
  // digits that depend on the request alone.
  private static final int REQUEST_DIGITS = 16;
  private static final int VERSION_DIGITS = 8;
  private static final int HASH_DIGITS = 24;

  private final SigningKeys keys;
  private final SecretKeySpec salt;

  public OrderKeys(SigningKeys keys) {
    this.keys = keys;
    this.salt = Hmac.key(keys.salt());
  }

  /**
   * The fields of an order from which its keys are derived.
   *
   * @param idempotencyId empty for a booking without an order
   */
  public record Subject(String group, String reference, String idempotencyId, OrderLink link) {
    public static Subject of(OrderView order) {
      return new Subject(order.group(), order.reference(), order.idempotencyId(), order.link());
    }

    public static Subject of(String group, String reference, @Nullable OrderView order) {
      return order == null
          ? new Subject(group, reference, "", OrderLink.ORIGINAL)
          : new Subject(group, reference, order.idempotencyId(), order.link());
    }

    public Subject inGeneration(int generation) {
      return new Subject(group, reference, idempotencyId, new OrderLink(generation, "", 0, false));
    }

    /** The {@link #storedForm} of the current key; empty if none is stored. */
    private String storedKey() {
      return link.generation() > 0 ? link.keyHash() : firstKey();
    }

    private String firstKey() {
      return idempotencyId.length() == REQUEST_DIGITS + VERSION_DIGITS + HASH_DIGITS
          ? idempotencyId.substring(REQUEST_DIGITS)
          : "";
    }

    /** The version that has signed the current key, or else the first one. */
    private String version() {
      String key = storedKey().isEmpty() ? firstKey() : storedKey();
      return key.isEmpty() ? SigningKeys.ORIGINAL : key.substring(0, VERSION_DIGITS);
    }
  }

  /**
   * The identifiers of a new order, which are the same when its request is retried.
   *
   * @param reference for people: {@code XXXX-XXXX}
   * @param idempotencyId for the payment provider: up to 48 hexadecimal digits
   */
  public record OrderIds(String reference, String idempotencyId) {
    /** Whether the same request opened an order, if under another version of the signing key. */
    public boolean opened(String storedIdempotencyId) {
      return storedIdempotencyId.regionMatches(0, idempotencyId, 0, REQUEST_DIGITS);
    }

    /** Returns the identifiers that an existing order has, if the same request opened it. */
    public OrderIds orThoseOf(@Nullable OrderView order) {
      return order != null && opened(order.idempotencyId())
          ? new OrderIds(reference, order.idempotencyId())
          : this;
    }
  }

  /**
   * Derives the identifiers of the order that a request opens in a placement group.
   *
   * @param attempt starts at 0, and is raised while the reference collides with another order's
   */
  public OrderIds deriveIds(String group, RequestKey requestKey, int attempt) {
    ByteBuffer identity = ByteBuffer.allocate(20);
    identity.putLong(requestKey.identityHigh()).putLong(requestKey.identityLow()).putInt(attempt);
    ByteBuffer digest = ByteBuffer.wrap(sign(salt, "order", group, identity.array()));
    StringBuilder reference = new StringBuilder(2 * HALF + 1);
    long number = digest.getLong() >>> 1;
    for (int i = 0; i < 2 * HALF; i++) {
      reference.append(i == HALF ? "-" : "");
      reference.append(ALPHABET.charAt((int) (number % ALPHABET.length())));
      number /= ALPHABET.length();
    }
    byte[] payment = new byte[KEY_BYTES];
    digest.get(payment);
    String id = HexFormat.of().formatHex(payment);
    SigningKeys.Version version = keys.current();
    if (!version.id().equals(SigningKeys.ORIGINAL)) {
      String key = orderKey(version, Subject.of(group, reference.toString(), null));
      id = id.substring(0, REQUEST_DIGITS) + storedForm(version, key);
    }
    return new OrderIds(reference.toString(), id);
  }

  /** Returns a typed reference in its stored form, and any other text unchanged. */
  public static String normaliseReference(String input) {
    String reference = NormalizedText.fold(input).replace("-", "").replace(" ", "");
    return TYPED.matcher(reference).matches()
        ? reference.substring(0, HALF) + "-" + reference.substring(HALF)
        : input;
  }

  /** An order's current key, 22 characters that fit into a link. */
  public String orderKey(OrderView order) {
    return orderKey(Subject.of(order));
  }

  public String orderKey(Subject order) {
    return orderKey(issuer(order), order);
  }

  private static String orderKey(SigningKeys.Version version, Subject order) {
    int generation = order.link.generation();
    return generation == 0
        ? encode(sign(secretOf(version), "order-key", order.group, order.reference.getBytes(UTF_8)))
        : deriveCode(
            version,
            "reissued-order-key",
            order.group,
            order.reference,
            Integer.toString(generation));
  }

  /** Whether a text is the key of an order's current link. */
  public boolean isOrderKey(Subject order, String text) {
    return versionsOf(order)
        .anyMatch(version ->
            version.isUsable()
                ? constantTimeEquals(orderKey(version, order), text)
                : order.storedKey().equals(storedForm(version, text)));
  }

  /** The versions that may have signed an order's keys and have not ended, the oldest first. */
  private Stream<SigningKeys.Version> versionsOf(Subject order) {
    List<SigningKeys.Version> versions = keys.versions();
    int first =
        Math.max(
            0, versions.stream().map(SigningKeys.Version::id).toList().indexOf(order.version()));
    boolean mayBeOriginal =
        order.version().equals(SigningKeys.ORIGINAL) && order.link.generation() == 0;
    return versions.stream()
        .skip(first)
        .filter(version -> !version.ended())
        .filter(version -> mayBeOriginal || !version.id().equals(SigningKeys.ORIGINAL));
  }

  /** The oldest version that can sign for an order, so that a rotation does not change its keys. */
  private SigningKeys.Version issuer(Subject order) {
    return versionsOf(order)
        .filter(SigningKeys.Version::isUsable)
        .findFirst()
        .orElseThrow(SigningKeys::unavailable);
  }

  /**
   * Whether the owner has ended the signing key of the link and tickets that an order's buyer has.
   */
  public boolean hasEndedKey(OrderView view) {
    String signer = Subject.of(view).version();
    return keys.versions().stream()
        .anyMatch(version -> version.ended() && version.id().equals(signer));
  }

  /** The link that a reissue stores. */
  public OrderLink reissuedLink(OrderView order, int generation, long codesFromSeconds) {
    Subject next = Subject.of(order).inGeneration(generation);
    SigningKeys.Version version = issuer(next);
    return new OrderLink(
        generation, storedForm(version, orderKey(version, next)), codesFromSeconds, false);
  }

  /** The stored form of an order key: the version that has signed it, and a hash. */
  private static String storedForm(SigningKeys.Version version, String key) {
    byte[] hash = WorkspaceKeys.sha256().digest(key.getBytes(UTF_8));
    return version.id() + HexFormat.of().formatHex(hash, 0, HASH_DIGITS / 2);
  }

  /**
   * The key to one ticket of an order, for its link: it shows neither the order nor other tickets.
   *
   * @param order in generation 0 for a transferred ticket, which no reissue affects
   * @param place which ticket it is, in a form that never changes
   */
  public String ticketKey(Subject order, String place) {
    return ticketKey(issuer(order), order, place);
  }

  private static String ticketKey(SigningKeys.Version version, Subject order, String place) {
    int generation = order.link.generation();
    return generation == 0
        ? deriveCode(version, "ticket-key", order.group, order.reference, place)
        : deriveCode(
            version, "reissued-ticket-key", order.group, order.reference, generation + "/" + place);
  }

  /** Whether a text is the key to one ticket of an order. */
  public boolean isTicketKey(Subject order, String place, String text) {
    return versionsOf(order)
        .filter(SigningKeys.Version::isUsable)
        .anyMatch(version -> constantTimeEquals(ticketKey(version, order, place), text));
  }

  /**
   * The token that a payment provider gets in place of the key. It shows only the payment's result.
   * A restore recognises its payments by it, so it needs no sealing key.
   */
  public String returnToken(String group, String reference) {
    return encode(sign(salt, "return-token", group, (reference + '\0').getBytes(UTF_8)));
  }

  public boolean isReturnToken(String group, String reference, String text) {
    return constantTimeEquals(returnToken(group, reference), text);
  }

  /** Whether a payment returns to this order. Earlier releases sent the order's key. */
  public boolean isReturnUrl(String group, String reference, String url) {
    return url.contains(returnToken(group, reference))
        || keys.versions().stream()
            .filter(version -> version.secret() != null)
            .anyMatch(
                version -> url.contains(orderKey(version, Subject.of(group, reference, null))));
  }

  /**
   * Returns the message ID of an email about an order, which is the same when it is resent.
   *
   * @param letter distinguishes the order's emails
   */
  public String mailId(String group, String reference, String letter) {
    byte[] signature = sign(salt, "mail", group, (reference + '\0' + letter).getBytes(UTF_8));
    return HexFormat.of().formatHex(signature, 0, KEY_BYTES);
  }

  /** Returns the code in an order's email that proves that the buyer owns the address. */
  public String mailCode(String group, String reference, String address) {
    return deriveCode(keys.current(), "mail-code", group, reference, address);
  }

  public boolean isMailCode(String group, String reference, String address, String text) {
    return keys.accepted()
        .map(version -> deriveCode(version, "mail-code", group, reference, address))
        .anyMatch(code -> constantTimeEquals(code, text));
  }

  /** Identifies an address within an event, for the keys of records that must not contain it. */
  public String addressId(String event, String address) {
    return HexFormat.of()
        .formatHex(sign(salt, "address", event, address.getBytes(UTF_8)), 0, KEY_BYTES);
  }

  /** Returns a URL-safe key to one part of an order. */
  private static String deriveCode(
      SigningKeys.Version version, String purpose, String group, String reference, String subject) {
    return encode(
        sign(secretOf(version), purpose, group, (reference + '\0' + subject).getBytes(UTF_8)));
  }

  private static SecretKeySpec secretOf(SigningKeys.Version version) {
    return Hmac.key(version.secretBytes());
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
  private static byte[] sign(SecretKeySpec secret, String purpose, String group, byte[] content) {
    byte[] end = {0};
    return Hmac.sign(secret, purpose.getBytes(US_ASCII), end, group.getBytes(UTF_8), end, content);
  }
}

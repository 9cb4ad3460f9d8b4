package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.keys.Hmac;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import javax.crypto.spec.SecretKeySpec;

/**
 * Verifies that a workspace's shop has signed a buyer's pseudonym, so that a browser can identify
 * its buyer but cannot invent one.
 *
 * <p>A signature is the hexadecimal HMAC-SHA-256 of the pseudonym's UTF-8 bytes. The HMAC key is
 * the SHA-256 of the secret key as 64 lower-case ASCII characters, which the node stores sealed.
 */
public final class BuyerSignatures {
  public static final int SIGNATURE_LENGTH = 64;

  private static final String JWT_HEADER = "{\"alg\":\"HS256\",\"typ\":\"JWT\"}";
  private static final Base64.Encoder BASE64 = Base64.getUrlEncoder().withoutPadding();

  private final Supplier<List<String>> keys;

  /** Signatures by the shop that has the secret key with this hash. */
  public BuyerSignatures(String secretKeyHash) {
    this(() -> List.of(secretKeyHash));
  }

  /** Signatures by the shop that has the secret keys with these hashes. */
  BuyerSignatures(Supplier<List<String>> secretKeyHashes) {
    this.keys = secretKeyHashes;
  }

  /** The signature of a pseudonym, with the first key. */
  public String sign(String buyer) {
    return sign(keys.get().getFirst(), buyer);
  }

  private static SecretKeySpec hmacKey(String secretKeyHash) {
    return Hmac.key(secretKeyHash.getBytes(US_ASCII));
  }

  private static String sign(String key, String buyer) {
    return HexFormat.of().formatHex(Hmac.sign(hmacKey(key), buyer.getBytes(UTF_8)));
  }

  /**
   * Issues a JSON Web Token that proves a buyer's admission to the shop's own pages. It is signed
   * with the same key as buyers.
   *
   * @param untilSeconds the expiry, in Unix seconds
   * @return empty after a restore without the sealing key, until the shop has used its key again
   */
  public String issueAdmissionJwt(String event, long untilSeconds) {
    List<String> secrets = keys.get();
    if (secrets.isEmpty()) {
      return "";
    }
    // An event's key needs no escapes.
    String claims = "{\"event\":\"" + event + "\",\"exp\":" + untilSeconds + "}";
    String signingInput = toBase64Url(JWT_HEADER) + "." + toBase64Url(claims);
    byte[] signature = Hmac.sign(hmacKey(secrets.getFirst()), signingInput.getBytes(US_ASCII));
    return signingInput + "." + BASE64.encodeToString(signature);
  }

  private static String toBase64Url(String json) {
    return BASE64.encodeToString(json.getBytes(US_ASCII));
  }

  /** Whether the shop has signed a pseudonym, with any of its keys. */
  public boolean verify(String buyer, String signature) {
    byte[] actual = signature.toLowerCase(Locale.ROOT).getBytes(US_ASCII);
    return keys.get().stream()
        .anyMatch(key -> MessageDigest.isEqual(sign(key, buyer).getBytes(US_ASCII), actual));
  }
}

package io.seatkeeper.server.payment.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.keys.Hmac;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Verifies the signature of a message that claims to come from Stripe. */
final class StripeSignature {
  static final String HEADER = "stripe-signature";

  private static final long MAX_AGE_SECONDS = 300;
  private static final Pattern SECONDS = Pattern.compile("\\d{1,12}");

  private StripeSignature() {}

  /**
   * Returns a sentence that says why a signature is invalid; null if it matches one of the secrets.
   *
   * @param header such as {@code t=1790000000,v1=5257…}; may hold several signatures
   * @param body the raw bytes: reformatted JSON has a different signature
   */
  static @Nullable String verify(
      @Nullable String header, byte[] body, List<String> secrets, long nowSeconds) {
    if (secrets.isEmpty()) {
      return "This node has no signing secret. Add it to the Stripe keys file as webhook.";
    }
    String time = "";
    List<byte[]> signatures = new ArrayList<>();
    for (String part : (header == null ? "" : header).split(",", -1)) {
      String item = part.strip();
      if (item.startsWith("t=")) {
        time = item.substring(2);
      } else if (item.startsWith("v1=")) {
        signatures.add(item.substring(3).getBytes(UTF_8));
      }
    }
    if (!SECONDS.matcher(time).matches() || signatures.isEmpty()) {
      return "The Stripe-Signature header is missing, or lacks a timestamp and signature.";
    }
    boolean right = false;
    for (String secret : secrets) {
      byte[] expected = sign(secret, time, body).getBytes(UTF_8);
      for (byte[] signature : signatures) {
        right |= MessageDigest.isEqual(expected, signature);
      }
    }
    if (!right) {
      return "The signature matches none of this node's signing secrets, or the body was changed in"
          + " transit.";
    }
    return nowSeconds - Long.parseLong(time) > MAX_AGE_SECONDS
        ? "The message was signed more than five minutes ago. Check this node's clock."
        : null;
  }

  private static String sign(String secret, String time, byte[] body) {
    byte[] prefix = (time + ".").getBytes(UTF_8);
    return HexFormat.of().formatHex(Hmac.sign(Hmac.key(secret.getBytes(UTF_8)), prefix, body));
  }
}

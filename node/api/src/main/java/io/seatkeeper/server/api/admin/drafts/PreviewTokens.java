package io.seatkeeper.server.api.admin.drafts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.Hmac;
import io.seatkeeper.server.auth.HoldTokenSigner;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Signs and verifies the tokens that show one draft until they expire. */
public record PreviewTokens(ApiKeyCache keys, TimeSource time) {
  private static final Duration LIFETIME = Duration.ofDays(7);
  private static final Pattern FORM = Pattern.compile("([0-9]{1,12})\\.[\\w-]{43}");

  record Token(String text, Instant expiresAt) {}

  /** May block. */
  Token issue(EventMetadata event) {
    long expirySeconds = time.millis() / 1000 + LIFETIME.toSeconds();
    return new Token(sign(event, expirySeconds), Instant.ofEpochSecond(expirySeconds));
  }

  /** May block. */
  boolean isValid(EventMetadata event, String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return false;
    }
    long expirySeconds = Long.parseLong(parts.group(1));
    return time.millis() / 1000 < expirySeconds
        && MessageDigest.isEqual(text.getBytes(UTF_8), sign(event, expirySeconds).getBytes(UTF_8));
  }

  /** The number keeps a link from opening a later event with the same key. */
  private String sign(EventMetadata event, long expirySeconds) {
    HoldTokenSigner signer = keys.signerOf(event.workspace());
    byte[] signature =
        Hmac.sign(
            Hmac.key(signer.deriveSecret("draft preview")),
            (event.key() + " " + event.number() + " " + expirySeconds).getBytes(UTF_8));
    return expirySeconds + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(signature);
  }
}

package io.seatkeeper.server.events.drafts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.drafts.DraftPosters.Draft;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.server.keys.Hmac;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.keys.SigningKeys;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Signs and verifies the tokens that show one draft until they expire. */
public record PreviewTokens(Keyring keyring, TimeSource time) {
  private static final Duration LIFETIME = Duration.ofDays(7);
  private static final Pattern FORM = Pattern.compile("([0-9]{1,12})\\.[\\w-]{43}");

  record Token(String text, Instant expiresAt) {}

  /** May block. */
  Token issue(Draft event) {
    long expirySeconds = time.millis() / 1000 + LIFETIME.toSeconds();
    return new Token(
        sign(keysOf(event).current(), event, expirySeconds), Instant.ofEpochSecond(expirySeconds));
  }

  /** May block. */
  boolean isValid(Draft event, String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      return false;
    }
    long expirySeconds = Long.parseLong(parts.group(1));
    return time.millis() / 1000 < expirySeconds
        && keysOf(event)
            .accepted(LIFETIME)
            .map(key -> sign(key, event, expirySeconds))
            .anyMatch(right -> MessageDigest.isEqual(text.getBytes(UTF_8), right.getBytes(UTF_8)));
  }

  private SigningKeys keysOf(Draft event) {
    return keyring.of(event.workspace());
  }

  /** The number keeps a link from opening a later event with the same key. */
  private static String sign(SigningKeys.Version key, Draft event, long expirySeconds) {
    byte[] signature =
        Hmac.sign(
            Hmac.key(Hmac.sign(key, "draft preview".getBytes(UTF_8))),
            (event.key() + " " + event.number() + " " + expirySeconds).getBytes(UTF_8));
    return expirySeconds + "." + Base64Url.of(signature);
  }
}

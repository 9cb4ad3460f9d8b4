package io.seatkeeper.server.keys;

import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An encrypted secret as it is stored: {@code sealed:KEY:CIPHERTEXT}. It takes the place of the
 * plain text that earlier feature versions stored.
 *
 * @param wasPlain whether the secret was stored unsealed before, so that older backups have it.
 *     Such a text begins with {@code resealed}
 * @param key the id of the sealing key
 * @param ciphertext in base64
 */
record SealedText(boolean wasPlain, String key, String ciphertext) {
  private static final Pattern FORM = Pattern.compile("(re)?sealed:([0-9a-f]{16}):([\\w+/=]+)");

  /** Returns null for a plain text. */
  static @Nullable SealedText parse(String text) {
    Matcher parts = FORM.matcher(text);
    return parts.matches()
        ? new SealedText(parts.group(1) != null, parts.group(2), parts.group(3))
        : null;
  }

  byte[] bytes() {
    return Base64.getDecoder().decode(ciphertext);
  }

  String format() {
    return (wasPlain ? "resealed:" : "sealed:") + key + ":" + ciphertext;
  }
}

package io.seatkeeper.server.auth;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.seatkeeper.server.keys.Hmac;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import javax.crypto.spec.SecretKeySpec;

/**
 * The promo codes of one list: {@code NNNN-SSSS-SSSS}, a number and its signature. A node verifies
 * them with the list's key, so none has to be stored.
 */
public final class SignedPromoCodes {
  /** The number of codes available to all lists of an event together: 26 to the power of 4. */
  public static final int MAX_CODES = 456_976;

  /** The length of a code without its dashes. */
  public static final int CODE_LENGTH = 12;

  private static final int GROUP = 4;
  private static final int KEY_BYTES = 24;

  private final SecretKeySpec key;

  /** The codes of the list with a key that {@link #newKey} made. */
  public SignedPromoCodes(String key) {
    this.key = Hmac.key(Base64.getUrlDecoder().decode(key));
  }

  public static String newKey(SecureRandom random) {
    byte[] bytes = new byte[KEY_BYTES];
    random.nextBytes(bytes);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  public String code(int number) {
    byte[] signature = Hmac.sign(key, ByteBuffer.allocate(Integer.BYTES).putInt(number).array());
    String digits = encodeNumber(ByteBuffer.wrap(signature).getLong() >>> 1, 2 * GROUP);
    return String.join(
        "-", encodeNumber(number, GROUP), digits.substring(0, GROUP), digits.substring(GROUP));
  }

  /** Whether a text without dashes is the code with the number that it says. */
  public boolean isValid(String plainCode) {
    byte[] right = code(parseNumber(plainCode)).replace("-", "").getBytes(US_ASCII);
    return MessageDigest.isEqual(right, plainCode.getBytes(US_ASCII));
  }

  /** The number that a text without dashes begins with; -1 when it cannot be such a code. */
  public static int parseNumber(String plainCode) {
    if (plainCode.length() != CODE_LENGTH) {
      return -1;
    }
    int number = 0;
    for (int i = 0; i < GROUP; i++) {
      int digit = OrderKeys.ALPHABET.indexOf(plainCode.charAt(i));
      if (digit < 0) {
        return -1;
      }
      number = number * OrderKeys.ALPHABET.length() + digit;
    }
    return number;
  }

  private static String encodeNumber(long value, int count) {
    char[] letters = new char[count];
    long rest = value;
    for (int i = count - 1; i >= 0; i--) {
      letters[i] = OrderKeys.ALPHABET.charAt((int) (rest % OrderKeys.ALPHABET.length()));
      rest /= OrderKeys.ALPHABET.length();
    }
    return new String(letters);
  }
}

package io.seatkeeper.server.payment.paylater;

import java.math.BigInteger;
import java.util.Locale;
import java.util.regex.Pattern;

/** International bank account numbers (ISO 13616). */
final class Iban {
  private static final Pattern FORM = Pattern.compile("[A-Z]{2}\\d{2}[A-Z0-9]{11,30}");
  private static final BigInteger CHECK = BigInteger.valueOf(97);

  private Iban() {}

  /** Returns the electronic format: upper case, without spaces. */
  static String normalise(String input) {
    return input.replaceAll("[\\s\\u00a0-]", "").toUpperCase(Locale.ROOT);
  }

  /** Checks the format and check digits of a normalised IBAN. */
  static boolean isValid(String iban) {
    if (!FORM.matcher(iban).matches()) {
      return false;
    }
    StringBuilder digits = new StringBuilder();
    for (char sign : (iban.substring(4) + iban.substring(0, 4)).toCharArray()) {
      digits.append(Character.digit(sign, Character.MAX_RADIX));
    }
    return new BigInteger(digits.toString()).mod(CHECK).intValue() == 1;
  }

  /** Returns the print format, in groups of four. */
  static String formatInGroups(String iban) {
    return iban.replaceAll("(.{4})(?=.)", "$1 ");
  }
}

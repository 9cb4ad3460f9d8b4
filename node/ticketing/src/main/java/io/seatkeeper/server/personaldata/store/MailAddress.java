package io.seatkeeper.server.personaldata.store;

import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.text.NormalizedText;
import java.util.Locale;
import java.util.regex.Pattern;

/** Email addresses as people type them. */
public final class MailAddress {
  private static final Pattern SINGLE_ADDRESS =
      Pattern.compile("[^\\s\\p{C}<>(),;:\"@]+@[^\\s\\p{C}<>(),;:\"@]+");
  private static final Pattern FORMATTING = Pattern.compile("\\p{Cf}");

  private MailAddress() {}

  /** Normalises a typed address, and removes the invisible characters that pasting can add. */
  public static String normalise(String text) {
    return FORMATTING.matcher(NormalizedText.stripInvisible(text)).replaceAll("");
  }

  /** The mailbox that an address reaches: lower case, and without what follows a plus. */
  public static String mailbox(String mail) {
    int at = mail.lastIndexOf('@');
    int plus = mail.indexOf('+');
    String person = plus > 0 && plus < at ? mail.substring(0, plus) + mail.substring(at) : mail;
    return person.toLowerCase(Locale.ROOT);
  }

  /**
   * A typed address, or empty.
   *
   * @throws io.seatkeeper.server.problem.ProblemException when it is not a single address
   */
  public static String parseOptional(String text, String place) {
    String mail = normalise(text.strip());
    if (!mail.isEmpty() && !isValid(mail)) {
      throw Problems.invalidValue(place, "Enter a single email address, such as name@example.org.");
    }
    return mail;
  }

  public static boolean isValid(String text) {
    return SINGLE_ADDRESS.matcher(text).matches();
  }

  /** Like {@link #parseOptional}, but also rejects an empty address. */
  public static String parseRequired(String text, String place) {
    String mail = parseOptional(text, place);
    if (mail.isEmpty()) {
      throw Problems.invalidValue(place, "Enter an email address.");
    }
    return mail;
  }
}

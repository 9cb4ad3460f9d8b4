package io.seatkeeper.server.ticketing.personaldata;

import io.seatkeeper.server.text.NormalizedText;
import java.util.regex.Pattern;

/** Email addresses as people type them. */
public final class MailAddress {
  private static final Pattern ONE =
      Pattern.compile("[^\\s\\p{C}<>(),;:\"@]+@[^\\s\\p{C}<>(),;:\"@]+");

  private MailAddress() {}

  /** A typed one as it is kept; none has joiners, but pasted ones bring them. */
  public static String typed(String text) {
    return NormalizedText.clean(text).replaceAll("\\p{Cf}", "");
  }

  /** Whether a text is one address, and nothing else. */
  public static boolean isOne(String text) {
    return ONE.matcher(text).matches();
  }
}

package io.seatkeeper.server.api.admin.imports;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** The normalised status of a row in another system's export. */
enum RowStatus {
  /** Paid, confirmed or free of charge; also no status at all. */
  VALID,
  UNPAID,
  /** Cancelled, refunded, expired or declined. */
  ENDED,
  UNKNOWN;

  private static final Pattern ENDED_WORDS =
      Pattern.compile(
          "(order|fully)?(cancel|refunded|refunddue|expired|void|deleted)|notattending|notgoing|declin|reject|failed|waitlist|waitinglist|chargeback|revoked|returned|inactive|disabled|storn|(ruck)?erstattet|abgelaufen|abgesagt|abgelehnt|warteliste|zuruckgegeben|annul|rembours|expire|refuse|anulad|reembols|caducad|rechazad|rimbors|scadut|rifiutat");

  private static final Set<String> VALID_WORDS =
      splitWords(
          "paid sold booked confirmed complete completed valid active ok attending checkedin"
              + " captured approved going accepted acquired issued registered free comp"
              + " complimentary guest yes true bezahlt verkauft gebucht bestatigt gultig aktiv"
              + " zugesagt frei ja paye payee vendu confirme oui pagado vendido confirmado pagato"
              + " venduto confermato si");

  private static final Set<String> UNPAID_WORDS =
      splitWords(
          "pending reserved open unpaid notpaid due invoiced awaitingpayment paymentpending"
              + " tobepaid offen reserviert unbezahlt ausstehend enattente reserve pendiente"
              + " reservado inattesa prenotato");

  private static final Set<String> YES =
      splitWords("yes y true 1 x ja j wahr oui vrai si verdadero vero");
  private static final Pattern NO =
      Pattern.compile(
          "no|n|false|0+|nein|falsch|non|faux|falso|not(void|cancel|refund|use|redeem).*");
  private static final Pattern SIGNS = Pattern.compile("[^\\p{L}\\p{N}]+");

  /** No status is longer, and longer cells are not worth normalising. */
  private static final int MAX_LENGTH = 40;

  private static Set<String> splitWords(String list) {
    return Set.of(list.split(" ", -1));
  }

  /** A cell in lower case, without accents and signs. */
  static String normalise(String cell) {
    String start = cell.substring(0, Math.min(cell.length(), MAX_LENGTH));
    return SIGNS
        .matcher(Normalizer.normalize(start, Normalizer.Form.NFKD))
        .replaceAll("")
        .toLowerCase(Locale.ROOT);
  }

  static RowStatus of(String cell) {
    String word = normalise(cell);
    if (word.isEmpty() || VALID_WORDS.contains(word)) {
      return VALID;
    }
    return ENDED_WORDS.matcher(word).lookingAt()
        ? ENDED
        : UNPAID_WORDS.contains(word) ? UNPAID : UNKNOWN;
  }

  static boolean isYes(String cell) {
    return YES.contains(normalise(cell));
  }

  /** Also an amount of zero. */
  static boolean isNo(String cell) {
    return NO.matcher(normalise(cell)).matches();
  }
}

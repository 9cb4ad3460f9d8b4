package io.seatkeeper.server.imports.columns;

import io.seatkeeper.server.sheets.columns.CellWords;
import java.util.Set;
import java.util.regex.Pattern;

/** The normalised status of a row in another system's export. */
public enum RowStatus {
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

  private static final Pattern SPENT =
      Pattern.compile("used|usedup|redeemed|spent|eingelost|verbraucht");

  private static Set<String> splitWords(String list) {
    return Set.of(list.split(" ", -1));
  }

  static RowStatus of(String cell) {
    String word = CellWords.normalise(cell);
    if (word.isEmpty() || VALID_WORDS.contains(word)) {
      return VALID;
    }
    return ENDED_WORDS.matcher(word).lookingAt()
        ? ENDED
        : UNPAID_WORDS.contains(word) ? UNPAID : UNKNOWN;
  }

  /** Whether a value says that its row is cancelled, refunded, expired or declined. */
  public static boolean hasEnded(String cell) {
    return of(cell) == ENDED;
  }

  /** Whether a value says that its row is cancelled, unpaid or used up. */
  public static boolean isWarning(String cell) {
    return of(cell) == ENDED || of(cell) == UNPAID || isUsedUp(cell);
  }

  /** Whether it is the status of a code without any uses left. */
  static boolean isUsedUp(String cell) {
    return SPENT.matcher(CellWords.normalise(cell)).matches();
  }
}

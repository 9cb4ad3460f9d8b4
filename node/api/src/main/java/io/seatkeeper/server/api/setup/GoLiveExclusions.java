package io.seatkeeper.server.api.setup;

import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The data that stays in the test workspace on going live, with the reasons. Every other kind of
 * document and personal data is copied, so a new kind is included unless it is listed here.
 */
final class GoLiveExclusions {
  private GoLiveExclusions() {}

  /** Why something is not copied. */
  enum Reason {
    /** Orders with their buyers, mails, receipts and disputes: no money was real. */
    SALES,
    /** Announced openings and waiting rooms: nothing goes on sale by itself. */
    SCHEDULES,
    TILLS,
    /** Passes and scans belong to the trial's tickets. */
    DOOR,
    /** Keys and sessions: a key that was passed around for testing must not open live sales. */
    KEYS,
    /** Live payments need live keys. Mail server and address hold for all workspaces. */
    CARD_KEYS,
    /** Every event becomes a draft that is not cancelled; deleted ones are not made again. */
    ENDED_EVENTS,
    /** It is made anew for the live workspace, or is of use only within the trial. */
    NOTHING_LOST;

    String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** By the folder of a paper. */
  static final Map<String, Reason> PAPERS =
      Map.ofEntries(
          Map.entry("dispute", Reason.SALES),
          Map.entry("wording", Reason.SALES),
          Map.entry("series", Reason.SALES),
          Map.entry("later", Reason.SALES),
          Map.entry("prefix", Reason.SALES),
          Map.entry("message", Reason.SALES),
          Map.entry("till", Reason.TILLS),
          Map.entry("collected", Reason.TILLS),
          Map.entry("doors", Reason.DOOR),
          Map.entry("scan", Reason.DOOR),
          Map.entry("barcodes", Reason.DOOR),
          Map.entry("revoked", Reason.KEYS),
          Map.entry("sessions", Reason.KEYS),
          Map.entry("connection", Reason.CARD_KEYS),
          Map.entry("calledoff", Reason.ENDED_EVENTS),
          Map.entry("deleted", Reason.ENDED_EVENTS),
          Map.entry("taxes", Reason.NOTHING_LOST),
          Map.entry("webhook", Reason.NOTHING_LOST),
          Map.entry("deliveries", Reason.NOTHING_LOST),
          Map.entry("response", Reason.NOTHING_LOST),
          Map.entry("restore", Reason.NOTHING_LOST),
          Map.entry("trial", Reason.NOTHING_LOST));

  /** By the kind of a record of personal data. */
  static final Map<String, Reason> PEOPLE =
      Map.of(
          "order",
          Reason.SALES,
          "recipient",
          Reason.SALES,
          "mail",
          Reason.SALES,
          "undelivered",
          Reason.SALES,
          "purchase",
          Reason.SALES,
          "consent",
          Reason.SALES,
          "waiting",
          Reason.SALES,
          "transfer",
          Reason.SALES);

  static boolean isCopied(StoredDocument document) {
    return !PAPERS.containsKey(document.name().substring(0, document.name().indexOf('/')));
  }

  static boolean isCopied(PersonalDataRecord record) {
    return !PEOPLE.containsKey(record.kind());
  }

  /** What stays behind, in words of the API. */
  static List<String> staysBehind() {
    return Stream.of(Reason.values())
        .filter(each -> each != Reason.NOTHING_LOST)
        .map(Reason::word)
        .toList();
  }
}

package io.seatkeeper.server.api.setup;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.events.EventsPart;
import io.seatkeeper.server.api.receipts.ReceiptsPart;
import io.seatkeeper.server.api.shows.ShowsPart;
import io.seatkeeper.server.api.texts.TextsPart;
import io.seatkeeper.server.auth.KeyRing;
import io.seatkeeper.server.certificate.CertificateKeeper;
import io.seatkeeper.server.work.Upkeep;
import java.util.List;

/** What the owner sets for a real sale. */
public final class SetupPart extends ApiPart {
  private static final long EVERY_MILLIS = 500;

  /** What a trial has written that holds for the real sale, too. Taxes go by events' numbers. */
  private static final List<String> MOVED_PAPERS =
      List.of(
          "drawing/",
          "picture/",
          "text/",
          "seller/",
          "profile/",
          "show/",
          "ways/",
          "reminder/",
          "asked/",
          "codes/");

  public final CertificateKeeper certificates;

  /**
   * @param keys is told of the real workspace
   */
  public SetupPart(
      Ground ground,
      TextsPart texts,
      ShowsPart shows,
      ReceiptsPart receipts,
      EventsPart events,
      KeyRing keys,
      OutsideSettings outside) {
    ConnectionBook book = new ConnectionBook(ground, outside);
    certificates = new CertificateKeeper(outside.acme(), book, ground.time());
    TrialMove move =
        new TrialMove(ground, keys, new TrialEvents(ground, events, receipts.taxes), MOVED_PAPERS);
    answers(new ConnectionEndpoints(ground, book, certificates, move).routes(keys));
    answers(new ConnectionTests(ground, texts.texts.pages(), shows.profiles).routes(keys));
    answers(move.route());
    book.refresh();
    repeats(scheduler -> Upkeep.every(scheduler, EVERY_MILLIS, "connections", book::refresh));
    repeats(scheduler -> Upkeep.every(scheduler, EVERY_MILLIS, "certificate", certificates::look));
  }
}

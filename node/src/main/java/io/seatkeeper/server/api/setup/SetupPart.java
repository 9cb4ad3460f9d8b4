package io.seatkeeper.server.api.setup;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.events.EventsPart;
import io.seatkeeper.server.api.orders.OrdersPart;
import io.seatkeeper.server.api.receipts.ReceiptsPart;
import io.seatkeeper.server.api.shows.ShowsPart;
import io.seatkeeper.server.api.texts.TextsPart;
import io.seatkeeper.server.auth.KeyRing;
import io.seatkeeper.server.certificate.CertificateKeeper;
import io.seatkeeper.server.work.Upkeep;

/** What the owner sets for a real sale. */
public final class SetupPart extends ApiPart {
  private static final long EVERY_MILLIS = 500;

  public final CertificateKeeper certificates;

  /** Takes something to the live workspace that cannot be copied as it is. */
  @FunctionalInterface
  public interface CarryOver {
    void carry(String trial, String live) throws InterruptedException;
  }

  /**
   * @param keys is told of the real workspace
   */
  public SetupPart(
      Ground ground,
      TextsPart texts,
      ShowsPart shows,
      OrdersPart orders,
      ReceiptsPart receipts,
      EventsPart events,
      KeyRing keys,
      OutsideSettings outside,
      CarryOver webhooks) {
    ConnectionBook book = new ConnectionBook(ground, outside);
    certificates = new CertificateKeeper(outside.acme(), book, ground.time());
    TrialMove move =
        new TrialMove(
            ground, keys, new TrialEvents(ground, events, orders, receipts.taxes), webhooks);
    answers(new ConnectionEndpoints(ground, book, certificates, move).routes(keys));
    answers(new ConnectionTests(ground, texts.texts.pages(), shows.profiles).routes(keys));
    answers(move.route());
    book.refresh();
    repeats(scheduler -> Upkeep.every(scheduler, EVERY_MILLIS, "connections", book::refresh));
    repeats(scheduler -> Upkeep.every(scheduler, EVERY_MILLIS, "certificate", certificates::look));
  }
}

package io.seatkeeper.server.api.changes;

import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.shows.ShowsPart;
import io.seatkeeper.server.api.tickets.TicketsPart;
import io.seatkeeper.server.webhook.Courier;
import io.seatkeeper.server.webhook.Destinations;

/** Changes that shops follow, and their webhooks. */
public final class ChangesPart extends ApiPart {
  private final WebhookEndpoints webhooks;

  public ChangesPart(
      Ground ground, ShowsPart shows, TicketsPart tickets, Destinations destinations) {
    ChangeFeed feed =
        new ChangeFeed(
            ground.shards(),
            new PaperStrand.Books(
                ground.catalogue(), ground.events(), shows.book, shows.calledOff, tickets.scans),
            new TrailWords(ground.past(), ground.trail()));
    ChangeEndpoints changes = new ChangeEndpoints(feed, ground.events(), ground.time());
    ends(changes::close);
    answers(changes.routes());
    Courier courier = new Courier(destinations, ground.time());
    ends(courier::close);
    WebhookBook book = new WebhookBook(ground, courier);
    webhooks = new WebhookEndpoints(book, feed, destinations, ground.time());
    answers(webhooks.routes());
    WebhookSender sender =
        new WebhookSender(book, feed, ground.catalogue(), ground.meters(), ground.time());
    ends(sender::close);
    repeats(sender::start);
  }

  /** Gives the live workspace the webhooks of the trial. */
  public void carryOver(String trial, String live) throws InterruptedException {
    webhooks.carryOver(trial, live);
  }
}

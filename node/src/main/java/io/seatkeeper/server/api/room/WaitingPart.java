package io.seatkeeper.server.api.room;

import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.ask.ApiPart;
import io.seatkeeper.server.api.ask.Ground;
import io.seatkeeper.server.api.ask.Scope;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.api.shows.CallOffDocuments.CalledOff;
import io.seatkeeper.server.api.shows.ShowsPart;
import io.seatkeeper.server.api.terms.TermsPart;
import io.seatkeeper.server.api.texts.TextsPart;
import io.seatkeeper.server.metrics.CommandRates;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.room.BeaconReader;
import io.seatkeeper.server.room.RecentSlips;
import io.seatkeeper.server.room.RoomKeeper;
import io.seatkeeper.server.room.SlipIntake;
import io.seatkeeper.server.webhook.Courier;
import io.seatkeeper.server.webhook.Destinations;
import io.seatkeeper.server.work.Upkeep;
import java.util.function.IntFunction;

/** Waiting rooms. */
public final class WaitingPart extends ApiPart {
  /** A hold that takes longer is too slow. */
  private static final int GOAL_MICROS = 300_000;

  public WaitingPart(
      Ground ground, TermsPart terms, ShowsPart shows, TextsPart texts, Destinations destinations) {
    LineKeys keys = new LineKeys(ground.events(), ground.catalogue(), ground.time());
    LineBook book = new LineBook(ground);
    keeps(book);
    SlipIntake slips =
        new SlipIntake(
            (event, command) -> logged(ground.sender(), event, command), keys::sign, ground.time());
    ends(slips::close);
    RecentSlips recent = new RecentSlips(ground.time());
    repeats(
        scheduler ->
            Upkeep.every(scheduler, RecentSlips.BEFORE_MILLIS, "recent-slips", recent::tidy));
    Courier courier = new Courier(destinations, ground.time());
    ends(courier::close);
    LinkSender links =
        new LinkSender(
            ground.mail(), courier, keys, texts.texts.pages(), shows.profiles, ground.time());
    ends(links::close);

    LineBoard board =
        new LineBoard(
            ground.events(),
            event -> {
              CalledOff off = shows.calledOff.of(event.workspace(), event.key());
              return new LineDocuments.Beside(
                  terms.codes.of(event).hidden(), book.of(event), off == null ? null : off.note());
            },
            keys,
            ground.time());
    answers(
        new LineEndpoints(
                board, ground.sender(), ground.leases(), ground.signedBuyers(), ground.time())
            .routes());
    answers(new JoinEndpoint(board, slips, recent, ground.signedBuyers(), ground.time()).route());
    answers(
        new RoomEndpoints(
                ground.events(),
                ground.sender(),
                ground.leases(),
                book,
                destinations,
                ground.time())
            .routes());
    answers(
        new RegistrationEndpoints(ground, shows.calledOff, book, keys, links, destinations)
            .routes());
    answers(new DrawEndpoints(ground.events(), keys, ground.time()).routes());

    RoomKeeper rooms =
        new RoomKeeper(
            ground.shards().ofEvents(),
            () -> isQuick(ground.meters().commandRates()),
            new BeaconReader(courier, ground.time()),
            ground.time());
    starts(rooms::start);
    ends(rooms::close);
  }

  private static Outcome logged(Sender sender, String event, IntFunction<RoomCommand> command)
      throws InterruptedException {
    Reply reply =
        sender.ask(Scope.any(), event, about -> Request.unkeyed(command.apply(about.number())));
    if (reply.outcome() instanceof Outcome.Refused refused) {
      throw Problem.of(refused).thrown();
    }
    return reply.outcome();
  }

  /** Whether nearly all commands of the last second were answered in time. */
  private static boolean isQuick(CommandRates rates) {
    return rates.series(1).slowMicros().getFirst() <= GOAL_MICROS;
  }
}

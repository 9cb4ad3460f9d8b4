package io.seatkeeper.server.api.room;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.SlipProof;
import io.seatkeeper.core.outcome.Outcome.Entered;
import io.seatkeeper.core.room.DrawHashes;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.Leases;
import io.seatkeeper.server.api.ask.PublicKeys;
import io.seatkeeper.server.api.ask.Sender;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.HoldToken;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.json.Says;
import java.security.SecureRandom;
import java.util.List;

/** The line in front of an event: read by everybody, and left through the door. */
public final class LineEndpoints {
  private static final String PATH = "/v1/events/{event}/line";
  private static final JsonBody<LineRequests.Entry> ENTRY = JsonBody.of(LineRequests.Entry.class);

  private final TimeSource time;
  private final LineBoard board;
  private final Sender sender;
  private final Leases leases;
  private final boolean signedBuyers;
  private final SecureRandom random = new SecureRandom();

  LineEndpoints(
      LineBoard board, Sender sender, Leases leases, boolean signedBuyers, TimeSource time) {
    this.time = time;
    this.board = board;
    this.sender = sender;
    this.leases = leases;
    this.signedBuyers = signedBuyers;
  }

  public List<Route> routes() {
    return List.of(
        Route.get(
            PATH,
            Access.OPEN,
            exchange ->
                board.with(
                    exchange, exchange.param("event"), notice -> exchange.answer(notice.answer()))),
        Route.ask(PATH + "/entries", Access.PUBLIC, this::enter).allowing(BOX_OFFICE));
  }

  /** Somebody who was let in. */
  @io.avaje.jsonb.Json
  @Answered
  record LetIn(
      @Says("Holds places of the event.") String holdToken,
      @Says("How long it holds.") long remainingMillis,
      @Says("A JSON Web Token that says the same to your own pages.") String pass) {
    static LetIn of(
        Credential credential, String event, HoldToken token, long leftMillis, long nowMillis) {
      long until = Math.ceilDiv(nowMillis + leftMillis, 1000);
      return new LetIn(token.text(), leftMillis, credential.buyers().pass(event, until));
    }
  }

  private void enter(Exchange exchange) {
    LineRequests.Entry body = exchange.body(ENTRY);
    String key = exchange.param("event");
    Bytes path = Bytes.copyOf(LineRequests.bytes(body.path(), "/path"));
    byte[] secret = LineRequests.bytes(body.secret(), "/secret");
    Bytes slip = Bytes.copyOf(new DrawHashes().slip(key, secret));
    SlipProof proof = new SlipProof(body.batch(), body.leaf(), path);
    String signed = PublicKeys.buyer(exchange.credential(), body.buyer(), body.buyerSignature());
    board.with(
        exchange,
        key,
        notice -> {
          KnownEvent event = notice.event();
          event.permit(exchange.credential());
          String registered = notice.registrations().buyerOf(secret);
          if (signedBuyers && registered == null) {
            PublicKeys.requireSignature(exchange.credential(), event.mode(), body.buyerSignature());
          }
          String buyer = signed.isEmpty() && registered != null ? registered : signed;
          long inside = notice.insideMillis();
          HoldToken token =
              exchange
                  .credential()
                  .tokens()
                  .make(random, leases.nowMillis(), Math.max(1, inside), buyer);
          sender.send(
              exchange,
              List.of(event),
              shard ->
                  Request.unkeyed(new Enter(event.number(), leases.in(shard, token), slip, proof)),
              reply -> entered(exchange, token, buyer, reply));
        });
  }

  /** Who comes in once more gets the token again that was let in first. */
  private Answer entered(Exchange exchange, HoldToken token, String buyer, Reply reply) {
    Entered entered = (Entered) reply.outcome();
    long left = Math.max(1, entered.deadlineLogMillis() - reply.logMillis());
    HoldToken first =
        entered.token() == token.lease().token()
            ? token
            : exchange
                .credential()
                .tokens()
                .again(entered.token(), leases.nowMillis(), left, buyer);
    return Answer.json(
        201,
        Json.type(LetIn.class),
        LetIn.of(exchange.credential(), exchange.param("event"), first, left, time.millis()));
  }
}

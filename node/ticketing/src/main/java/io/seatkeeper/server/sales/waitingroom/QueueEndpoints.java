package io.seatkeeper.server.sales.waitingroom;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.OPEN;
import static io.seatkeeper.server.route.RouteAccess.PUBLIC;
import static io.seatkeeper.server.route.RouteScope.EVENT;
import static io.seatkeeper.server.route.RouteTrait.RETURNS_TOKEN;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RoomCommand.Enter;
import io.seatkeeper.core.command.RoomCommand.MerkleProof;
import io.seatkeeper.core.outcome.Outcome.Entered;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.auth.holdtokens.HoldToken;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seats.PublicKeyRestrictions;
import io.seatkeeper.server.sales.waitingroom.QueueBodies.Line;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.TokenLeaseConverter;
import java.security.SecureRandom;
import java.util.List;

/**
 * Endpoints that serve the public status of an event's queue, and admit buyers from it to the sale.
 */
public final class QueueEndpoints {
  private static final String PATH = "/v1/events/{event}/line";

  private final TimeSource time;
  private final QueueStatusCache cache;
  private final CommandDispatcher dispatcher;
  private final TokenLeaseConverter tokenLeaseConverter;
  private final boolean signedBuyers;
  private final SecureRandom random = new SecureRandom();

  QueueEndpoints(
      QueueStatusCache cache,
      CommandDispatcher dispatcher,
      TokenLeaseConverter tokenLeaseConverter,
      boolean signedBuyers,
      TimeSource time) {
    this.cache = cache;
    this.dispatcher = dispatcher;
    this.tokenLeaseConverter = tokenLeaseConverter;
    this.signedBuyers = signedBuyers;
    this.time = time;
  }

  public List<Route> routes() {
    return List.of(
        Route.get(PATH, EVENT, OPEN)
            .returning(200, Line.class)
            .handleOnLoop(exchange ->
                cache.withStatus(
                    exchange,
                    exchange.param("event"),
                    status -> exchange.respond(status.response()))),
        Route.postUnkeyed(PATH + "/entries", EVENT, PUBLIC)
            .allowing(BOX_OFFICE)
            .with(RETURNS_TOKEN)
            .accepting(QueueRequests.Entry.class)
            .returning(201, LetIn.class)
            .handleOnLoop(this::admit));
  }

  /** An admission to the sale. */
  @io.avaje.jsonb.Json
  @ResponseSchema
  record LetIn(
      @ApiDoc("A hold token for the event.") String holdToken,
      @ApiDoc("Time until the token expires.") long remainingMillis,
      @ApiDoc("A JSON Web Token that proves the admission to your own pages.") String pass) {
    static LetIn of(
        Credential credential, String event, HoldToken token, long leftMillis, long nowMillis) {
      long until = Math.ceilDiv(nowMillis + leftMillis, 1000);
      return new LetIn(
          token.text(), leftMillis, credential.buyers().issueAdmissionJwt(event, until));
    }
  }

  private void admit(Exchange exchange) {
    QueueRequests.Entry body = exchange.body(QueueRequests.Entry.class);
    String key = exchange.param("event");
    Bytes path = Bytes.copyOf(QueueRequests.decodeBase64Url(body.path(), "/path"));
    byte[] secret = QueueRequests.decodeBase64Url(body.secret(), "/secret");
    Bytes slip = Bytes.copyOf(new QueueDrawHasher().entryHash(key, secret));
    MerkleProof proof = new MerkleProof(body.batch(), body.leaf(), path);
    String signedBuyer =
        PublicKeyRestrictions.verifyBuyer(
            exchange.credential(), body.buyer(), body.buyerSignature());
    cache.withStatus(
        exchange,
        key,
        status -> {
          EventMetadata event = status.event();
          event.checkAccess(exchange.credential());
          String registrant = status.registrations().buyerOf(secret);
          if (signedBuyers && registrant == null) {
            PublicKeyRestrictions.requireSignature(
                exchange.credential(), event.mode(), body.buyerSignature());
          }
          String buyer = signedBuyer.isEmpty() && registrant != null ? registrant : signedBuyer;
          long insideMillis = status.insideMillis();
          HoldToken token =
              tokenLeaseConverter.issue(
                  exchange.credential().tokens(), random, Math.max(1, insideMillis), buyer);
          dispatcher.submitAsync(
              exchange,
              List.of(event),
              shard ->
                  Request.unkeyed(
                      new Enter(
                          event.number(), tokenLeaseConverter.toLease(shard, token), slip, proof)),
              reply -> admissionResponse(exchange, token, buyer, reply));
        });
  }

  /** A visitor who enters again gets the token of the first admission. */
  private ApiResponse admissionResponse(
      Exchange exchange, HoldToken token, String buyer, Reply reply) {
    Entered entry = (Entered) reply.outcome();
    long left = Math.max(1, entry.deadlineLogMillis() - reply.logMillis());
    HoldToken first =
        entry.token() == token.lease().token()
            ? token
            : tokenLeaseConverter.reissue(
                exchange.credential().tokens(), entry.token(), left, buyer);
    return ApiResponse.json(
        201, LetIn.of(exchange.credential(), exchange.param("event"), first, left, time.millis()));
  }
}

package io.seatkeeper.server.sales.waitingroom;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;
import static io.seatkeeper.server.route.RouteAccess.OPTIONAL;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.command.WaitingRoomSettings;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.sales.seats.PublicKeyRestrictions;
import io.seatkeeper.server.state.events.EventMetadata;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The route that joins an event's queue. */
public final class QueueJoinEndpoint {

  /** No new entries are accepted just before the draw closes, so nobody can choose the last one. */
  private static final long QUIET_MILLIS = 15_000;

  private static final int QUIET_PART = 8;

  private final TimeSource time;
  private final QueueStatusCache cache;
  private final QueueJoinBatcher batcher;
  private final RecentJoins recent;
  private final boolean signedBuyers;

  QueueJoinEndpoint(
      QueueStatusCache cache,
      QueueJoinBatcher batcher,
      RecentJoins recent,
      boolean signedBuyers,
      TimeSource time) {
    this.cache = cache;
    this.batcher = batcher;
    this.recent = recent;
    this.signedBuyers = signedBuyers;
    this.time = time;
  }

  Route route() {
    return Route.postUnkeyed("/v1/events/{event}/line", EVENT, OPTIONAL)
        .allowing(BOX_OFFICE)
        .accepting(QueueRequests.Join.class)
        .returning(201, Joined.class)
        .handleOnLoop(this::join);
  }

  /** A queue position. */
  @io.avaje.jsonb.Json
  @ResponseSchema(schemaName = "PlaceInLine")
  record Joined(
      int batch,
      int leaf,
      String path,
      @ApiDoc("How many people had joined before the batch.") long before,
      @ApiDoc("Whether the draw had already closed. If so, the queue position is before plus leaf.")
          boolean late,
      @ApiDoc("The secret of a signed or registered buyer; required for admission.")
          @Nullable String secret,
      @ApiDoc("Proof that you joined. Keep it.") PlaceInLine.Receipt receipt) {}

  private void join(Exchange exchange) {
    QueueRequests.Join body = exchange.body(QueueRequests.Join.class);
    String key = exchange.param("event");
    cache.withStatus(exchange, key, status -> join(exchange, key, status, body));
  }

  private void join(
      Exchange exchange, String key, QueueStatusCache.Status status, QueueRequests.Join body) {
    if (!status.settings().on() || status.saleClosed()) {
      throw Problem.of(Rejection.ROOM_NOT_OPEN, key).toException();
    }
    byte[] secret =
        body.buyer() != null
            ? signedBuyerSecret(exchange, status, body.buyer(), body.buyerSignature())
            : body.registration() != null ? verifyRegistration(status, body.registration()) : null;
    byte[] slip =
        secret == null
            ? verifyAnonymousEntry(exchange, status, body)
            : new QueueDrawHasher().entryHash(key, secret);
    String secretText = secret == null ? null : Base64Url.of(secret);
    int event = status.event().number();
    long leftMillis = status.drawAtWallMillis() - time.millis();
    if (leftMillis >= 0 && leftMillis < joinCutoffMillis(status.settings())) {
      RecentJoins.JoinResult result = recent.find(event, slip);
      if (result == null) {
        throw drawClosingError(leftMillis);
      }
      if (result.place() != null) {
        respondToJoin(exchange, result.place(), secretText, null);
        return;
      }
    }
    exchange.countAsQueueJoin();
    boolean taken =
        batcher.join(
            key,
            slip,
            (place, failure) -> {
              if (leftMillis >= 0 && leftMillis < RecentJoins.BEFORE_MILLIS) {
                recent.remember(event, slip, place);
              }
              exchange.loop().post(() -> respondToJoin(exchange, place, secretText, failure));
            });
    if (!taken) {
      throw Problems.overloaded(1).toException();
    }
  }

  private static byte[] verifyRegistration(QueueStatusCache.Status status, String registration) {
    byte[] secret = QueueRequests.decodeBase64Url(registration, "/registration");
    if (status.registrations().buyerOf(secret) == null) {
      throw Problem.of(
              ProblemCode.REGISTRATION_NEEDED,
              "This registration is not valid for this event. Open the full link, or register"
                  + " again.")
          .withPointer("/registration")
          .toException();
    }
    return secret;
  }

  private static void respondToJoin(
      Exchange exchange,
      @Nullable Supplier<PlaceInLine> placeSupplier,
      @Nullable String secret,
      @Nullable Throwable failure) {
    if (placeSupplier == null) {
      exchange.reject(failure == null ? new IllegalStateException("no queue position") : failure);
      return;
    }
    PlaceInLine place = placeSupplier.get();
    exchange.respond(
        ApiResponse.json(
            201,
            new Joined(
                place.batch(),
                place.leaf(),
                place.path(),
                place.before(),
                place.late(),
                secret,
                place.receipt())));
  }

  /** Returns an anonymous visitor's queue entry after verifying its proof of work. */
  private byte[] verifyAnonymousEntry(
      Exchange exchange, QueueStatusCache.Status status, QueueRequests.Join body) {
    EventMetadata event = status.event();
    Credential credential = exchange.credentialFor(event.workspace());
    if (credential != null && (signedBuyers || status.mustRegister())) {
      event.checkAccess(credential);
    }
    if (status.mustRegister() && (credential == null || !credential.secret())) {
      throw Problem.of(
              ProblemCode.REGISTRATION_NEEDED,
              "Register first, at POST /v1/events/{event}/line/registrations, and send the"
                  + " registration.")
          .withPointer("/registration")
          .toException();
    }
    if (signedBuyers) {
      // A signature without its buyer vouches for nobody.
      PublicKeyRestrictions.requireSignature(credential, event.mode(), null);
    }
    if (body.slip() == null) {
      throw Problems.missingField("/slip", "Send a slip, or a buyer signed by your shop.");
    }
    byte[] slip = QueueRequests.decodeBase64Url(body.slip(), "/slip");
    List<Long> answers = body.answers() == null ? List.of() : body.answers();
    if (!ProofOfWork.isSolved(status.settings(), slip, answers)) {
      throw Problem.of(
              ProblemCode.PUZZLE_NOT_SOLVED,
              "These answers are not a valid proof of work for this slip. Read the queue's puzzle"
                  + " again and solve it.")
          .withPointer("/answers")
          .toException();
    }
    return slip;
  }

  private static long joinCutoffMillis(WaitingRoomSettings settings) {
    return Math.min(QUIET_MILLIS, settings.drawBeforeMillis() / QUIET_PART);
  }

  private static RuntimeException drawClosingError(long leftMillis) {
    return Problem.of(
            ProblemCode.DRAW_CLOSING,
            "The draw is about to close. Retry once it has closed; you will queue behind those in"
                + " the draw.")
        .retryAfter((int) Math.ceilDiv(leftMillis, 1000) + 1)
        .toException();
  }

  /** Deterministic, so that a signed buyer has only one queue position. */
  private static byte[] signedBuyerSecret(
      Exchange exchange, QueueStatusCache.Status status, String buyer, @Nullable String signature) {
    EventMetadata event = status.event();
    Credential credential = exchange.credentialFor(event.workspace());
    if (credential == null) {
      throw Problem.of(
              ProblemCode.KEY_MISSING,
              "Send the key of the event's workspace with the buyer's signature.")
          .withField("Authorization")
          .toException();
    }
    event.checkAccess(credential);
    PublicKeyRestrictions.verifyBuyer(credential, buyer, signature);
    return status.registrations().secretForSignedBuyer(buyer);
  }
}

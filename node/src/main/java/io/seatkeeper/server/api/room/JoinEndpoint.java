package io.seatkeeper.server.api.room;

import static io.seatkeeper.core.command.KeyRole.BOX_OFFICE;

import io.seatkeeper.core.command.RoomPlan;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.room.DrawHashes;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.api.ask.KnownEvent;
import io.seatkeeper.server.api.ask.PublicKeys;
import io.seatkeeper.server.auth.Credential;
import io.seatkeeper.server.exchange.Access;
import io.seatkeeper.server.exchange.Answer;
import io.seatkeeper.server.exchange.Exchange;
import io.seatkeeper.server.exchange.Route;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.ByteText;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.json.Says;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.room.PlaceInLine;
import io.seatkeeper.server.room.Puzzle;
import io.seatkeeper.server.room.RecentSlips;
import io.seatkeeper.server.room.SlipIntake;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Where people join the line in front of an event. */
public final class JoinEndpoint {

  private static final JsonBody<LineRequests.Join> JOIN = JsonBody.of(LineRequests.Join.class);

  /** Nobody new is drawn in the last moments, so that nobody can choose the last slip. */
  private static final long QUIET_MILLIS = 15_000;

  private static final int QUIET_PART = 8;

  private final TimeSource time;
  private final LineBoard board;
  private final SlipIntake intake;
  private final RecentSlips recent;
  private final boolean signedBuyers;

  JoinEndpoint(
      LineBoard board,
      SlipIntake intake,
      RecentSlips recent,
      boolean signedBuyers,
      TimeSource time) {
    this.time = time;
    this.board = board;
    this.intake = intake;
    this.recent = recent;
    this.signedBuyers = signedBuyers;
  }

  Route route() {
    return Route.ask("/v1/events/{event}/line", Access.OPTIONAL, this::join).allowing(BOX_OFFICE);
  }

  /** A place in line. */
  @io.avaje.jsonb.Json
  @Answered(as = "PlaceInLine")
  record Joined(
      int batch,
      int leaf,
      String path,
      @Says("How many had joined before the batch.") long before,
      @Says("Whether the draw was closed: the place is then before and leaf together.")
          boolean late,
      @Says("Of a signed or registered buyer; needed to come in.") @Nullable String secret,
      @Says("Keep it: it proves that you joined.") PlaceInLine.Receipt receipt) {}

  private void join(Exchange exchange) {
    LineRequests.Join body = exchange.body(JOIN);
    String key = exchange.param("event");
    board.with(exchange, key, notice -> join(exchange, key, notice, body));
  }

  private void join(
      Exchange exchange, String key, LineBoard.Notice notice, LineRequests.Join body) {
    if (!notice.plan().on() || notice.over()) {
      throw Problem.of(Rejection.ROOM_NOT_OPEN, key).thrown();
    }
    byte[] secret =
        body.buyer() != null
            ? secretOf(exchange, notice.event(), body.buyer(), body.buyerSignature())
            : body.registration() != null ? registered(notice, body.registration()) : null;
    byte[] slip =
        secret == null ? solved(exchange, notice, body) : new DrawHashes().slip(key, secret);
    String own = secret == null ? null : ByteText.of(secret);
    int event = notice.event().number();
    long leftMillis = notice.drawAtWallMillis() - time.millis();
    if (leftMillis >= 0 && leftMillis < quietMillis(notice.plan())) {
      RecentSlips.Told told = recent.of(event, slip);
      if (told == null) {
        throw closing(leftMillis);
      }
      if (told.place() != null) {
        joined(exchange, told.place(), own, null);
        return;
      }
    }
    exchange.waitToJoin();
    boolean taken =
        intake.join(
            key,
            slip,
            (place, failure) -> {
              if (leftMillis >= 0 && leftMillis < RecentSlips.BEFORE_MILLIS) {
                recent.remember(event, slip, place);
              }
              exchange.loop().post(() -> joined(exchange, place, own, failure));
            });
    if (!taken) {
      throw Problems.overloaded(1).thrown();
    }
  }

  private static byte[] registered(LineBoard.Notice notice, String registration) {
    byte[] secret = LineRequests.bytes(registration, "/registration");
    if (notice.registrations().buyerOf(secret) == null) {
      throw Problem.of(
              ProblemCode.REGISTRATION_NEEDED,
              "This is no registration for this event. Open the whole link, or register again.")
          .at("/registration")
          .thrown();
    }
    return secret;
  }

  private static void joined(
      Exchange exchange,
      @Nullable Supplier<PlaceInLine> given,
      @Nullable String secret,
      @Nullable Throwable why) {
    if (given == null) {
      exchange.refuse(why == null ? new IllegalStateException("no place") : why);
      return;
    }
    PlaceInLine place = given.get();
    exchange.answer(
        Answer.json(
            201,
            Json.type(Joined.class),
            new Joined(
                place.batch(),
                place.leaf(),
                place.path(),
                place.before(),
                place.late(),
                secret,
                place.receipt())));
  }

  /** The slip of somebody whom no shop vouches for, and who has worked for it. */
  private byte[] solved(Exchange exchange, LineBoard.Notice notice, LineRequests.Join body) {
    KnownEvent event = notice.event();
    Credential credential = exchange.credentialAt(event.workspace());
    if (credential != null && (signedBuyers || notice.mustRegister())) {
      event.permit(credential);
    }
    if (notice.mustRegister() && (credential == null || !credential.secret())) {
      throw Problem.of(
              ProblemCode.REGISTRATION_NEEDED,
              "Register first, at POST /v1/events/{event}/line/registrations, and send the"
                  + " registration.")
          .at("/registration")
          .thrown();
    }
    if (signedBuyers) {
      // A signature without its buyer vouches for nobody.
      PublicKeys.requireSignature(credential, event.mode(), null);
    }
    if (body.slip() == null) {
      throw Problem.of(
              ProblemCode.FIELD_MISSING, "Send a slip, or a buyer whom your shop has signed.")
          .at("/slip")
          .thrown();
    }
    byte[] slip = LineRequests.bytes(body.slip(), "/slip");
    List<Long> answers = body.answers() == null ? List.of() : body.answers();
    if (!Puzzle.isSolved(notice.plan(), slip, answers)) {
      throw Problem.of(
              ProblemCode.PUZZLE_NOT_SOLVED,
              "These answers do not solve the puzzle of the line for this slip. Read the puzzle"
                  + " again and work it out.")
          .at("/answers")
          .thrown();
    }
    return slip;
  }

  private static long quietMillis(RoomPlan plan) {
    return Math.min(QUIET_MILLIS, plan.drawBeforeMillis() / QUIET_PART);
  }

  private static RuntimeException closing(long leftMillis) {
    return Problem.of(
            ProblemCode.DRAW_CLOSING,
            "The draw closes in a moment. Join right after it: you stand behind those who are"
                + " in it.")
        .retryAfter((int) Math.ceilDiv(leftMillis, 1000) + 1)
        .thrown();
  }

  /** The secret of a signed buyer: always the same, so that a buyer has one place. */
  private static byte[] secretOf(
      Exchange exchange, KnownEvent event, String buyer, @Nullable String signature) {
    Credential credential = exchange.credentialAt(event.workspace());
    if (credential == null) {
      throw Problem.of(
              ProblemCode.KEY_MISSING,
              "Send the key of the event's workspace with the buyer's signature.")
          .about("Authorization")
          .thrown();
    }
    event.permit(credential);
    PublicKeys.buyer(credential, buyer, signature);
    byte[] mac = credential.tokens().derive("line\n" + event.key() + "\n" + buyer);
    return Arrays.copyOf(mac, DrawHashes.SECRET_BYTES);
  }
}

package io.seatkeeper.server.api.room;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.auth.BuyerSignatures;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.Says;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.room.Puzzle;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies about waiting rooms and the lines in them. */
public final class LineRequests {
  static final int HASH = 43;
  static final int SECRET = 22;
  static final int PATH = 1024;
  static final long MONTH_MILLIS = 30L * 24 * 60 * 60 * 1000;

  static final String BUYER =
      "The buyer's pseudonym, which your shop gives. A buyer has one place in each line.";
  static final String SIGNATURE = "Your shop's signature of the pseudonym.";

  private LineRequests() {}

  /** The bytes of a field in base64url. */
  static byte[] bytes(String text, String at) {
    try {
      return Base64.getUrlDecoder().decode(text.getBytes(UTF_8));
    } catch (IllegalArgumentException e) {
      throw Problem.of(ProblemCode.VALUE_INVALID, "This is no base64url. Send it as it was given.")
          .at(at)
          .thrown();
    }
  }

  /** How a waiting room is to work. */
  @Json
  @Says("What is left out has its default.")
  public record WaitingRoom(
      @Says("Whether buyers must come in through it.") boolean on,
      @Says("How long before the sale people can join; an hour when left out.")
          @Bounds(most = MONTH_MILLIS)
          @Nullable Long opensBeforeMillis,
      @Says("How long before the sale the draw closes; two minutes when left out.")
          @Bounds(most = MONTH_MILLIS)
          @Nullable Long drawBeforeMillis,
      @Says("How long people may choose places once they are let in; ten minutes when left out.")
          @Bounds(least = 10_000, most = 86_400_000)
          @Nullable Long insideMillis,
      @Says("How hard the puzzle is that joining takes: one more doubles it. 0 for none.")
          @Bounds(most = 24)
          @Nullable Integer puzzleBits,
      @Says("A public source of chance that is mixed into the seed; none when left out.")
          @Nullable BeaconWish beacon) {}

  /** A beacon. */
  @Json
  @Says(
      "A drand network of the scheme bls-unchained-g1-rfc9380. What is left out is that of"
          + " quicknet.")
  public record BeaconWish(
      @Says("Where its rounds are, without /public/ and the number.") @Bounds(least = 1, most = 500)
          @Nullable String url,
      @Says("Hexadecimal.") @Bounds(least = 192, most = 192) @Nullable String publicKey,
      @Says("When its first round was, since 1970.") @Bounds(most = 10_000_000_000L)
          @Nullable Long genesisSeconds,
      @Says("From one round to the next.") @Bounds(least = 1, most = 60)
          @Nullable Integer periodSeconds) {}

  /** A word to all who wait. */
  @Json
  @Says
  public record LineMessage(@Says("Plain text; empty for none.") @Bounds(most = 500) String text) {}

  /** More time for all inside. */
  @Json
  @Says
  public record MoreTime(@Says("How much.") @Bounds(least = 1000, most = 86_400_000) long millis) {}

  /** Lets more people in. */
  @Json
  @Says
  public record MorePeople(
      @Says("How many are called.") @Bounds(least = 1, most = 100_000) int people) {}

  /** How people register. */
  @Json
  @Says(
      "With any way, only registered and signed buyers join. With none, anybody does. What is left"
          + " out stays.")
  public record RegistrationWays(
      @Says("By a link in a mail.") @Nullable Boolean mail,
      @Says("By a link in a text message, which this address of yours sends; empty for none.")
          @Bounds(most = 500)
          @Nullable String smsUrl,
      @Says("With a code that you hand out.") @Nullable Boolean code) {}

  /** More codes for a line. */
  @Json
  @Says
  public record NewLineCodes(@Says("How many.") @Bounds(least = 1, most = 100_000) int count) {}

  /** Registers for a line. */
  @Json
  @Says("One of mail, phone and code.")
  public record Registering(
      @Says("The address that gets the link.") @Bounds(least = 1, most = 254) @Nullable String mail,
      @Says("The number that gets the link, with its country: +49 170 1234567.")
          @Bounds(least = 1, most = 40)
          @Nullable String phone,
      @Says("A code of the organiser's.") @Bounds(least = 1, most = 40) @Nullable String code,
      @Says("Of the message, by two letters.") @Bounds(most = 35) @Nullable String language,
      @Says(
              "The shop's page to which the link is to lead after the line. Ignored unless"
                  + " http.allowed-origins lists its origin; above 200 characters only the origin"
                  + " is kept.")
          @Bounds(most = 1000)
          @Nullable String shop) {}

  /** How people are to be let in. */
  @Json
  @Says
  public record Door(
      @Says("Whether nobody is called now.") boolean paused,
      @Says("How many are called in a minute at most; as many as the sale serves when left out.")
          @Bounds(least = 1, most = 1_000_000)
          @Nullable Integer perMinute) {}

  /** Joins a line. */
  @Json
  @Says(
      "A slip with the answers to the puzzle, a buyer whom your shop has signed, or a"
          + " registration.")
  public record Join(
      @Says(
              "SHA-256 of the line \"seatkeeper slip\", the line of the event's key, and 16 bytes"
                  + " that only you know, in base64url.")
          @Bounds(least = HASH, most = HASH)
          @Nullable String slip,
      @Says(value = "What solves the puzzle.", each = "A number.") @Bounds(most = Puzzle.ANSWERS)
          @Nullable List<Long> answers,
      @Says("Whether the slip was sent before and the answer was lost.") @Nullable Boolean again,
      @Says(BUYER) @Bounds(least = 1, most = 64) @Nullable String buyer,
      @Says(SIGNATURE)
          @Bounds(least = BuyerSignatures.CHARACTERS, most = BuyerSignatures.CHARACTERS)
          @Nullable String buyerSignature,
      @Says("The secret of somebody who has registered.") @Bounds(least = SECRET, most = SECRET)
          @Nullable String registration) {}

  /** Comes in. */
  @Json
  @Says("The place as it was given, with the secret behind its slip.")
  public record Entry(
      @Says("The 16 bytes behind the slip, in base64url.") @Bounds(least = SECRET, most = SECRET)
          String secret,
      @Says("The place's batch.") int batch,
      @Says("The place's leaf.") int leaf,
      @Says("The place's path.") @Bounds(most = PATH) String path,
      @Says(BUYER) @Bounds(least = 1, most = 64) @Nullable String buyer,
      @Says(SIGNATURE)
          @Bounds(least = BuyerSignatures.CHARACTERS, most = BuyerSignatures.CHARACTERS)
          @Nullable String buyerSignature) {}

  /** Lets a guest in. */
  @Json
  @Says
  public record Guest(@Says(BUYER) @Bounds(least = 1, most = 64) @Nullable String buyer) {}
}

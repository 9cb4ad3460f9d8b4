package io.seatkeeper.server.api.waitingroom;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.auth.BuyerSignatures;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.ticketing.waitingroom.ProofOfWork;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request bodies of waiting rooms and their queues. */
public final class QueueRequests {
  static final int HASH = 43;
  static final int SECRET = 22;
  static final int PATH = 1024;
  static final long MONTH_MILLIS = 30L * 24 * 60 * 60 * 1000;

  static final String BUYER =
      "The buyer's pseudonym, which your shop gives. A buyer has one place in each line.";
  static final String SIGNATURE = "Your shop's signature of the pseudonym.";

  private QueueRequests() {}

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
  @ApiDoc("What is left out has its default.")
  public record WaitingRoom(
      @ApiDoc("Whether buyers must come in through it.") boolean on,
      @ApiDoc("How long before the sale people can join; an hour when left out.")
          @FieldLimits(most = MONTH_MILLIS)
          @Nullable Long opensBeforeMillis,
      @ApiDoc("How long before the sale the draw closes; two minutes when left out.")
          @FieldLimits(most = MONTH_MILLIS)
          @Nullable Long drawBeforeMillis,
      @ApiDoc("How long people may choose places once they are let in; ten minutes when left out.")
          @FieldLimits(least = 10_000, most = 86_400_000)
          @Nullable Long insideMillis,
      @ApiDoc("How hard the puzzle is that joining takes: one more doubles it. 0 for none.")
          @FieldLimits(most = 24)
          @Nullable Integer puzzleBits,
      @ApiDoc("A public source of chance that is mixed into the seed; none when left out.")
          @Nullable BeaconWish beacon) {}

  /** A beacon. */
  @Json
  @ApiDoc(
      "A drand network of the scheme bls-unchained-g1-rfc9380. What is left out is that of"
          + " quicknet.")
  public record BeaconWish(
      @ApiDoc("Where its rounds are, without /public/ and the number.")
          @FieldLimits(least = 1, most = 500)
          @Nullable String url,
      @ApiDoc("Hexadecimal.") @FieldLimits(least = 192, most = 192) @Nullable String publicKey,
      @ApiDoc("When its first round was, since 1970.") @FieldLimits(most = 10_000_000_000L)
          @Nullable Long genesisSeconds,
      @ApiDoc("From one round to the next.") @FieldLimits(least = 1, most = 60)
          @Nullable Integer periodSeconds) {}

  /** A word to all who wait. */
  @Json
  @ApiDoc
  public record LineMessage(
      @ApiDoc("Plain text; empty for none.") @FieldLimits(most = 500) String text) {}

  /** More time for all inside. */
  @Json
  @ApiDoc
  public record MoreTime(
      @ApiDoc("How much.") @FieldLimits(least = 1000, most = 86_400_000) long millis) {}

  /** Lets more people in. */
  @Json
  @ApiDoc
  public record MorePeople(
      @ApiDoc("How many are called.") @FieldLimits(least = 1, most = 100_000) int people) {}

  /** How people register. */
  @Json
  @ApiDoc(
      "With any way, only registered and signed buyers join. With none, anybody does. What is left"
          + " out stays.")
  public record RegistrationWays(
      @ApiDoc("By a link in a mail.") @Nullable Boolean mail,
      @ApiDoc("By a link in a text message, which this address of yours sends; empty for none.")
          @FieldLimits(most = 500)
          @Nullable String smsUrl,
      @ApiDoc("With a code that you hand out.") @Nullable Boolean code) {}

  /** More codes for a line. */
  @Json
  @ApiDoc
  public record NewLineCodes(
      @ApiDoc("How many.") @FieldLimits(least = 1, most = 100_000) int count) {}

  /** Registers for a line. */
  @Json
  @ApiDoc("One of mail, phone and code.")
  public record Registering(
      @ApiDoc("The address that gets the link.") @FieldLimits(least = 1, most = 254)
          @Nullable String mail,
      @ApiDoc("The number that gets the link, with its country: +49 170 1234567.")
          @FieldLimits(least = 1, most = 40)
          @Nullable String phone,
      @ApiDoc("A code of the organiser's.") @FieldLimits(least = 1, most = 40)
          @Nullable String code,
      @ApiDoc("Of the message, by two letters.") @FieldLimits(most = 35) @Nullable String language,
      @ApiDoc(
              "The shop's page to which the link is to lead after the line. Ignored unless"
                  + " http.allowed-origins lists its origin; above 200 characters only the origin"
                  + " is kept.")
          @FieldLimits(most = 1000)
          @Nullable String shop) {}

  /** How people are to be let in. */
  @Json
  @ApiDoc
  public record Door(
      @ApiDoc("Whether nobody is called now.") boolean paused,
      @ApiDoc("How many are called in a minute at most; as many as the sale serves when left out.")
          @FieldLimits(least = 1, most = 1_000_000)
          @Nullable Integer perMinute) {}

  /** Joins a line. */
  @Json
  @ApiDoc(
      "A slip with the answers to the puzzle, a buyer whom your shop has signed, or a"
          + " registration.")
  public record Join(
      @ApiDoc(
              "SHA-256 of the line \"seatkeeper slip\", the line of the event's key, and 16 bytes"
                  + " that only you know, in base64url.")
          @FieldLimits(least = HASH, most = HASH)
          @Nullable String slip,
      @ApiDoc(value = "What solves the puzzle.", each = "A number.")
          @FieldLimits(most = ProofOfWork.ANSWERS)
          @Nullable List<Long> answers,
      @ApiDoc("Whether the slip was sent before and the answer was lost.") @Nullable Boolean again,
      @ApiDoc(BUYER) @FieldLimits(least = 1, most = 64) @Nullable String buyer,
      @ApiDoc(SIGNATURE)
          @FieldLimits(least = BuyerSignatures.CHARACTERS, most = BuyerSignatures.CHARACTERS)
          @Nullable String buyerSignature,
      @ApiDoc("The secret of somebody who has registered.")
          @FieldLimits(least = SECRET, most = SECRET)
          @Nullable String registration) {}

  /** Comes in. */
  @Json
  @ApiDoc("The place as it was given, with the secret behind its slip.")
  public record Entry(
      @ApiDoc("The 16 bytes behind the slip, in base64url.")
          @FieldLimits(least = SECRET, most = SECRET)
          String secret,
      @ApiDoc("The place's batch.") int batch,
      @ApiDoc("The place's leaf.") int leaf,
      @ApiDoc("The place's path.") @FieldLimits(most = PATH) String path,
      @ApiDoc(BUYER) @FieldLimits(least = 1, most = 64) @Nullable String buyer,
      @ApiDoc(SIGNATURE)
          @FieldLimits(least = BuyerSignatures.CHARACTERS, most = BuyerSignatures.CHARACTERS)
          @Nullable String buyerSignature) {}

  /** Lets a guest in. */
  @Json
  @ApiDoc
  public record Guest(@ApiDoc(BUYER) @FieldLimits(least = 1, most = 64) @Nullable String buyer) {}
}

package io.seatkeeper.server.sales.waitingroom;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.auth.BuyerSignatures;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.problem.Problems;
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
      "Your shop's pseudonym for the buyer. A buyer has one position in each queue.";
  static final String SIGNATURE = "Your shop's signature of the pseudonym.";

  private QueueRequests() {}

  public static byte[] decodeBase64Url(String text, String at) {
    try {
      return Base64.getUrlDecoder().decode(text.getBytes(UTF_8));
    } catch (IllegalArgumentException e) {
      throw Problems.invalidValue(
          at, "The value is not valid base64url. Send it exactly as you received it.");
    }
  }

  /** A waiting room's settings. */
  @Json
  @ApiDoc("Omitted fields take their defaults.")
  public record WaitingRoom(
      @ApiDoc("Whether buyers must go through the waiting room.") boolean on,
      @ApiDoc("How long before the sale the queue opens; defaults to an hour.")
          @FieldLimits(max = MONTH_MILLIS)
          @Nullable Long opensBeforeMillis,
      @ApiDoc("How long before the sale the draw closes; defaults to two minutes.")
          @FieldLimits(max = MONTH_MILLIS)
          @Nullable Long drawBeforeMillis,
      @ApiDoc("How long admitted buyers have to choose places; defaults to ten minutes.")
          @FieldLimits(min = 10_000, max = 86_400_000)
          @Nullable Long insideMillis,
      @ApiDoc(
              "The difficulty of the proof of work needed to join. Each additional bit doubles it;"
                  + " 0 for none.")
          @FieldLimits(max = 24)
          @Nullable Integer puzzleBits,
      @ApiDoc("A public randomness beacon that is mixed into the seed; none by default.")
          @Nullable BeaconWish beacon) {}

  /** A randomness beacon's settings. */
  @Json
  @ApiDoc(
      "A drand network with the scheme bls-unchained-g1-rfc9380. Omitted fields default to those of"
          + " quicknet.")
  public record BeaconWish(
      @ApiDoc("The base URL of its rounds, without /public/ and the round number.")
          @FieldLimits(min = 1, max = 500)
          @Nullable String url,
      @ApiDoc("Hexadecimal.") @FieldLimits(min = 192, max = 192) @Nullable String publicKey,
      @ApiDoc("The time of its first round, in Unix time.") @FieldLimits(max = 10_000_000_000L)
          @Nullable Long genesisSeconds,
      @ApiDoc("The interval between rounds.") @FieldLimits(min = 1, max = 60)
          @Nullable Integer periodSeconds) {}

  /** A message to everyone in the queue. */
  @Json
  @ApiDoc
  public record LineMessage(
      @ApiDoc("Plain text; empty for none.") @FieldLimits(max = 500) String text) {}

  /** Extra time for all admitted visitors. */
  @Json
  @ApiDoc
  public record MoreTime(
      @ApiDoc("The time to add.") @FieldLimits(min = 1000, max = 86_400_000) long millis) {}

  /** A request to admit more visitors. */
  @Json
  @ApiDoc
  public record MorePeople(
      @ApiDoc("The number of people to admit.") @FieldLimits(min = 1, max = 100_000) int people) {}

  /** The registration methods to enable. */
  @Json
  @ApiDoc(
      "If any method is enabled, only registered and signed buyers can join; otherwise anyone can."
          + " Omitted fields are unchanged.")
  public record RegistrationWays(
      @ApiDoc("Registration by a link in an email.") @Nullable Boolean mail,
      @ApiDoc(
              "Registration by a link in a text message, sent by your service at this URL; empty to"
                  + " disable.")
          @FieldLimits(max = 500)
          @Nullable String smsUrl,
      @ApiDoc("Registration with a code that you distribute.") @Nullable Boolean code) {}

  /** A request for more registration codes. */
  @Json
  @ApiDoc
  public record NewLineCodes(
      @ApiDoc("The number of codes.") @FieldLimits(min = 1, max = 100_000) int count) {}

  /** A registration for a queue. */
  @Json
  @ApiDoc("One of mail, phone and code.")
  public record Registering(
      @ApiDoc("The email address to send the link to.") @FieldLimits(min = 1, max = 254)
          @Nullable String mail,
      @ApiDoc("The phone number to send the link to, with its country code: +49 170 1234567.")
          @FieldLimits(min = 1, max = 40)
          @Nullable String phone,
      @ApiDoc("A registration code from the organiser.") @FieldLimits(min = 1, max = 40)
          @Nullable String code,
      @ApiDoc("The two-letter language code for the message.") @FieldLimits(max = 35)
          @Nullable String language,
      @ApiDoc(
              "The shop page that the link leads to after the queue. Ignored unless"
                  + " http.allowed-origins lists its origin; above 200 characters, only the origin"
                  + " is kept.")
          @FieldLimits(max = 1000)
          @Nullable String shop) {}

  /** The admission policy. */
  @Json
  @ApiDoc
  public record Door(
      @ApiDoc("Whether admission is paused.") boolean paused,
      @ApiDoc(
              "The maximum number of people admitted per minute; defaults to as many as the sale"
                  + " can serve.")
          @FieldLimits(min = 1, max = 1_000_000)
          @Nullable Integer perMinute) {}

  /** A request to join a queue. */
  @Json
  @ApiDoc("A slip with its proof of work, a buyer signed by your shop, or a registration.")
  public record Join(
      @ApiDoc(
              "The hashed queue entry, in base64url: the SHA-256 of the line \"seatkeeper slip\", a"
                  + " line with the event's key, and 16 bytes that only you know.")
          @FieldLimits(min = HASH, max = HASH)
          @Nullable String slip,
      @ApiDoc(value = "The solutions to the proof of work.", itemDescription = "A number.")
          @FieldLimits(max = ProofOfWork.ANSWERS)
          @Nullable List<Long> answers,
      @ApiDoc("Whether this is a retry of a slip whose response was lost.") @Nullable Boolean again,
      @ApiDoc(BUYER) @FieldLimits(min = 1, max = 64) @Nullable String buyer,
      @ApiDoc(SIGNATURE)
          @FieldLimits(
              min = BuyerSignatures.SIGNATURE_LENGTH,
              max = BuyerSignatures.SIGNATURE_LENGTH)
          @Nullable String buyerSignature,
      @ApiDoc("The secret of a registered buyer.") @FieldLimits(min = SECRET, max = SECRET)
          @Nullable String registration) {}

  /** A request for admission from the queue. */
  @Json
  @ApiDoc("The queue entry as returned on joining, with the secret behind its slip.")
  public record Entry(
      @ApiDoc("The 16 bytes behind the slip, in base64url.")
          @FieldLimits(min = SECRET, max = SECRET)
          String secret,
      @ApiDoc("The entry's batch.") int batch,
      @ApiDoc("The entry's leaf.") int leaf,
      @ApiDoc("The entry's Merkle path.") @FieldLimits(max = PATH) String path,
      @ApiDoc(BUYER) @FieldLimits(min = 1, max = 64) @Nullable String buyer,
      @ApiDoc(SIGNATURE)
          @FieldLimits(
              min = BuyerSignatures.SIGNATURE_LENGTH,
              max = BuyerSignatures.SIGNATURE_LENGTH)
          @Nullable String buyerSignature) {}

  /** A request to admit a guest. */
  @Json
  @ApiDoc
  public record Guest(@ApiDoc(BUYER) @FieldLimits(min = 1, max = 64) @Nullable String buyer) {}
}

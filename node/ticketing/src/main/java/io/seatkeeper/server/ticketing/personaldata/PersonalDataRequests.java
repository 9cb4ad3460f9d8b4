package io.seatkeeper.server.ticketing.personaldata;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies about buyers. */
public final class PersonalDataRequests {
  static final int NAME = 200;
  static final int MAIL = 254;

  private PersonalDataRequests() {}

  /** Who buys an order. */
  @Json
  @ApiDoc("Without name and address, what is kept of the buyer is forgotten.")
  public record NewBuyer(
      @ApiDoc("What the buyer is called.") @FieldLimits(most = NAME) @Nullable String name,
      @ApiDoc("Where mail goes to.") @FieldLimits(most = MAIL) @Nullable String mail,
      @ApiDoc("The language of that mail: `de`, `en`, `es`, `fr` or `it`.")
          @FieldLimits(words = {"de", "en", "es", "fr", "it"})
          @Nullable String language,
      @ApiDoc("The order's key, with which its buyer says this. A shop leaves it out.")
          @FieldLimits(least = 1, most = 64)
          @Nullable String key) {}

  /** A buyer as kept; all but the order is empty when nothing is. */
  @Json
  @ResponseSchema
  public record KeptBuyer(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The order's reference.") String order,
      @ApiDoc("What the buyer is called; empty when that was not said.") String name,
      @ApiDoc("Where mail goes to; empty for nowhere.") String mail,
      @ApiDoc("The language of that mail; empty for English.") String language,
      @ApiDoc("When it is forgotten by itself; left out when nothing is kept.")
          @Nullable String keptUntil,
      @ApiDoc(
              "What became of the mails about the order, the newest of each kind; for the shop"
                  + " only, and only where the node sends mail.")
          @Nullable List<BuyerMail> mails) {}

  /**
   * What an event's page asks its buyers for.
   *
   * @param mailOptional whether they may leave out the mail address
   */
  @Json
  public record AskedOfBuyers(boolean mailOptional) {
    /** Where the organiser has said nothing. */
    public static final AskedOfBuyers USUAL = new AskedOfBuyers(false);
  }

  /** Words to find orders by. */
  @Json
  @ApiDoc("It is a body so that no name gets into an address, and from there into logs.")
  public record Search(
      @ApiDoc(
              "Parts of a name, a mail address or an order's reference. Case and accents do not"
                  + " matter.")
          @FieldLimits(least = 1, most = MAIL)
          String text) {}

  /** The orders that were found, at most 100. */
  @Json
  @ResponseSchema
  public record FoundBuyers(@ApiDoc("The orders that were found.") List<KeptBuyer> items) {}

  /** Whom something is about. */
  @Json
  @ApiDoc
  public record Person(
      @ApiDoc("The person's mail address.") @FieldLimits(least = 3, most = MAIL) String mail) {}

  /** How much was forgotten. */
  @Json
  @ResponseSchema
  public record Forgotten(@ApiDoc("How many records that were.") int records) {}

  /** How long buyers are kept. */
  @Json
  @ApiDoc
  public record KeepingRule(
      @ApiDoc("Days after the show. 30 where nothing else was said.")
          @FieldLimits(least = 1, most = 3650)
          int days) {}
}

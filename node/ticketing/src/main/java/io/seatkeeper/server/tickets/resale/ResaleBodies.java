package io.seatkeeper.server.tickets.resale;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ApiEnum;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.orders.OrderBodies;
import io.seatkeeper.server.tickets.TicketBodies;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of waiting lists, returns and transfers. */
public final class ResaleBodies {
  static final String LANGUAGE = "The language for emails: `de`, `en`, `es`, `fr` or `it`.";
  static final String STATE =
      "`off`: the event has no waiting list. `paused`: fans can join, but no offers are made.";

  private ResaleBodies() {}

  @Json
  @ApiDoc
  public record NewEntry(
      @ApiDoc("The fan's email address. An event's list has one entry per address.")
          @FieldLimits(min = 3, max = 254)
          String mail,
      @ApiDoc("The number of tickets.") @FieldLimits(min = 1, max = Limits.PARTY_SIZE) int quantity,
      @ApiDoc(itemDescription = "The key of an acceptable category. Defaults to any.")
          @FieldLimits(max = Limits.CHART_CATEGORIES, maxItemLength = 128)
          @Nullable List<String> categories,
      @ApiDoc("Whether the party accepts seats that are not adjacent. Defaults to false.")
          @Nullable Boolean split,
      @ApiDoc(LANGUAGE) @FieldLimits(allowed = {"de", "en", "es", "fr", "it"})
          @Nullable String language,
      @Nullable QueuePlace queue) {}

  @Json
  @ApiDoc("The fan's place in the event's waiting room, whose position the waiting list keeps.")
  public record QueuePlace(
      @ApiDoc("The secret with which the fan joined the queue.") @FieldLimits(min = 22, max = 22)
          String secret,
      @ApiDoc("From the response to joining the queue.") @FieldLimits(max = Limits.JOIN_BATCHES)
          int batch,
      @ApiDoc("From the response to joining the queue.") @FieldLimits(max = Limits.JOINS_PER_BATCH)
          int leaf,
      @ApiDoc("From the response to joining the queue.") @FieldLimits(max = 2000) String path) {}

  /** The key from an email's link. */
  @Json
  @ApiDoc
  public record EntryKey(
      @ApiDoc("The entry's key, from its link. A shop omits it.") @FieldLimits(min = 1, max = 64)
          @Nullable String key) {}

  /** The key that authorises a change to a ticket. */
  @Json
  @ApiDoc
  public record TicketKey(
      @ApiDoc("The order's key, or the transfer's key to accept it. A shop omits the order's key.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String key,
      @ApiDoc("Only to accept a transfer: the recipient's name, by which staff find the ticket.")
          @FieldLimits(max = 200)
          @Nullable String name) {}

  /** The engine's statuses of an entry, and one for an entry whose address is not confirmed. */
  @ApiEnum
  public enum EntryStatus {
    UNCONFIRMED,
    WAITING,
    ALLOCATED,
    OFFERED,
    PURCHASED,
    EXPIRED,
    DECLINED,
    LEFT
  }

  @Json
  @ResponseSchema(schemaName = "WaitingListEntry")
  public record Entry(
      @ApiDoc("The entry's id.") String entry,
      @ApiDoc(
              "`allocated`: places are held, but the offer's time has not started. `offered`: it"
                  + " has.")
          EntryStatus status,
      @ApiDoc("The number of tickets.") int quantity,
      @ApiDoc("The keys of the acceptable categories; empty for any.") List<String> categories,
      @ApiDoc("Whether the party accepts seats that are not adjacent.") boolean split,
      @ApiDoc("The position among all waiting entries, from 1; only while it waits.")
          @Nullable Integer position,
      @Nullable EntryOffer offer,
      @ApiDoc("The URL of the entry's page, including its key.") String url) {}

  /** The places held for an entry. */
  @Json
  @ResponseSchema(schemaName = "WaitingListOffer")
  public record EntryOffer(
      @ApiDoc("The held seats and standing places.") List<OfferedPlace> places,
      @ApiDoc(
              value = "When the offer expires; absent until its time has started.",
              format = "date-time")
          @Nullable String expiresAt,
      @ApiDoc("The hold token with which to open the order; only in the response to a claim.")
          @Nullable String holdToken,
      @ApiDoc("The fan's address, for the checkout; only in the response to a claim.")
          @Nullable String mail,
      @Nullable OfferPrice price) {}

  @Json
  @ResponseSchema("The offer at today's prices; absent while it cannot be bought.")
  public record OfferPrice(
      @ApiDoc("The tickets at their current prices.") List<OrderBodies.Line> lines,
      @ApiDoc("With all fees, in minor units.") long total,
      @ApiDoc("ISO 4217; empty for a free event.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits) {}

  @Json
  @ResponseSchema
  public record OfferedPlace(
      @ApiDoc("The object's label.") String label,
      @ApiDoc("The label that buyers see.") String displayedLabel,
      @ApiDoc("The category's display name.") String categoryName,
      @ApiDoc("The number of tickets.") int quantity) {}

  /** The engine's modes of a waiting list, and one for an event that has none. */
  @ApiEnum
  public enum ListState {
    OFF,
    OPEN,
    PAUSED,
    CLOSED
  }

  /** The public state of a waiting list. */
  @Json
  @ResponseSchema(schemaName = "WaitingList")
  public record ListStatus(
      @ApiDoc("The event's display name.") String eventName,
      @ApiDoc("The time zone in which the event's times are shown.") String timeZone,
      @ApiDoc(STATE) ListState state,
      @ApiDoc("The most tickets that an entry may ask for.") int maxQuantity,
      @ApiDoc("Whether the event has seats, as opposed to only standing areas.") boolean seated,
      @ApiDoc("The event's categories.") List<ListCategory> categories) {}

  @Json
  @ResponseSchema(schemaName = "WaitingListCategory")
  public record ListCategory(
      @ApiDoc("The category's key.") String category, @ApiDoc("Its display name.") String name) {}

  /** The organiser's report. */
  @Json
  @ResponseSchema(schemaName = "WaitingListDemand")
  public record ListDemand(
      @ApiDoc(STATE) ListState state,
      @ApiDoc(
              "Why those who wait get no offer; absent if nobody waits. `no-fit`: the places set"
                  + " aside suit nobody yet.")
          @FieldLimits(allowed = {"closed", "paused", "not-on-sale", "mail", "no-fit", "no-places"})
          @Nullable String blockedBy,
      @ApiDoc("The number of waiting entries.") int waiting,
      @ApiDoc("The number of entries that have an offer.") int offers,
      @ApiDoc("The number of entries that bought their offer.") int purchased,
      @ApiDoc("The number of entries whose offer expired or was declined.") int lapsed,
      @ApiDoc("An entry counts in each category that it accepts.") List<CategoryDemand> categories,
      @ApiDoc("The number of tickets offered for return.") int returnsOffered,
      @ApiDoc("The number of returned tickets that were resold.") int resold,
      @ApiDoc("The number of transfers.") int transfers,
      @ApiDoc("Whether a mail server is set up, which the waiting list and transfers need.")
          boolean sendsMail) {}

  @Json
  @ResponseSchema
  public record CategoryDemand(
      @ApiDoc("The category's key.") String category,
      @ApiDoc("Its display name.") String name,
      @ApiDoc("The tickets that waiting entries want.") int wanted,
      @ApiDoc("The places that are set aside, and not offered yet.") int setAside) {}

  /** A ticket's recipient. */
  @Json
  @ApiDoc
  public record NewTransfer(
      @ApiDoc("The recipient's email address.") @FieldLimits(min = 3, max = 254) String mail,
      @ApiDoc(LANGUAGE) @FieldLimits(allowed = {"de", "en", "es", "fr", "it"})
          @Nullable String language,
      @ApiDoc("The order's key, or the key of a received ticket. A shop omits it.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String key) {}

  /** A transfer as its recipient sees it. */
  @Json
  @ResponseSchema(schemaName = "TicketTransfer")
  public record Transfer(
      @ApiDoc("The event's display name.") String eventName,
      @ApiDoc("The label of the seat or standing area that buyers see.") String displayedLabel,
      @ApiDoc("The path of the recipient's ticket page; absent until the transfer is accepted.")
          @Nullable String link,
      @ApiDoc("The sender's name; empty if unknown, and once accepted.") String sender,
      TicketBodies.TicketShow show,
      @ApiDoc("The organiser's name; empty if not set.") String house,
      @ApiDoc("The picture name of the organiser's logo; empty for none.") String logo) {}
}

package io.seatkeeper.server.api.events;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The response bodies about events. */
public final class EventResponses {
  private EventResponses() {}

  /** An event. */
  @Json
  @ResponseSchema
  public record Event(
      @ApiDoc("The event's key.") String key,
      @ApiDoc("What people read.") String name,
      @ApiDoc("The chart's key.") String chart,
      @ApiDoc("The version it is pinned to.") int chartVersion,
      @ApiDoc("The placement group.") String group,
      @ApiDoc("The workspace's mode.") @FieldLimits(words = {"test", "live"}) String mode,
      @ApiDoc("Raised by one with every change.") long version,
      @ApiDoc("Objects; an area is one.") int objects,
      @ApiDoc("Places: objects, and the capacities of areas.") long seats,
      @ApiDoc("Whether it stopped selling because an invariant broke.") boolean fenced,
      @ApiDoc(value = "When it was created, for display.", format = "date-time") String createdAt,
      @ApiDoc("Whether buyers may take places.")
          @FieldLimits(words = {"draft", "scheduled", "on-sale", "paused", "closed"})
          String saleState,
      @ApiDoc(
              "Whether the sale is stopped for everybody, the shop's servers too. The state is"
                  + " paused then.")
          boolean saleStopped,
      @ApiDoc(
              "Seats sold to an order while another had them, as this node has seen since it was"
                  + " started: 0.")
          long soldTwice,
      EventRules settings,
      @ApiDoc(value = "When its show begins; absent when nobody has said it.", format = "date-time")
          @Nullable String startsAt,
      @ApiDoc("In which that time is told.") @Nullable String timeZone,
      @ApiDoc("True when its show does not take place; otherwise absent.")
          @Nullable Boolean calledOff) {}

  /** An event as it stands, in places, in money, and as it went on this node. */
  @Json
  @ResponseSchema
  public record Figures(
      @ApiDoc("The event's version it shows.") long version,
      @ApiDoc("Places in all.") long seats,
      @ApiDoc("Held ones.") long held,
      @ApiDoc("Sold ones.") long booked,
      @ApiDoc("Those with a status of the shop's own.") long other,
      @ApiDoc("Those that would be free, but are blocked.") long blocked,
      @ApiDoc("Those that would be free, but are not for sale.") long notForSale,
      @ApiDoc("What can be had.") long free,
      @ApiDoc(
              "Seats sold to an order while another had them, as this node has seen since it was"
                  + " started: 0.")
          long soldTwice,
      Money money,
      @ApiDoc("Who watches on this node.") int watchers,
      Series series,
      @ApiDoc(
              "What everybody can buy now: free and kept for no channel. 0 while the event is not"
                  + " on sale.")
          long onSale,
      @ApiDoc(
              "For how long nothing was sold although places are left and people ask for them; 0"
                  + " when it sells, when few ask, and while the event is not on sale.")
          long standstillMillis,
      @ApiDoc(
              "Of orders in another currency: the event had it when they were made. Absent when"
                  + " there are none.")
          @Nullable List<Money> otherMoney) {}

  /** Money of an event's orders, in minor units; the currency is empty in a free event. */
  @Json
  @ResponseSchema
  public record Money(
      @ApiDoc("ISO 4217; empty in a free event.") String currency,
      @ApiDoc("Digits after the point: amounts are in minor units.") int currencyDigits,
      @ApiDoc("Of orders that are open.") long open,
      @ApiDoc("Of confirmed orders whose money was not taken yet.") long authorised,
      @ApiDoc("Of orders whose money was taken.") long captured,
      @ApiDoc("To be returned.") long refundDue,
      @ApiDoc("Returned.") long refunded,
      @ApiDoc("Kept for places that were given back; absent when there is none.")
          @Nullable Long kept,
      @ApiDoc("Still to be paid for changed orders; absent when there is none.")
          @Nullable Long owed) {}

  /** Counts of equal times, the oldest first; the last one ended at {@code until}. */
  @Json
  @ResponseSchema
  public record Series(
      @ApiDoc("How long each count is.") int everyMillis,
      @ApiDoc("When the last count ended, in UTC.") String until,
      @ApiDoc("Places sold, the oldest first.") List<Integer> sold,
      @ApiDoc("Requests to hold or to book, on this node.") List<Integer> attempts,
      @ApiDoc("Those of them that were refused or not answered.") List<Integer> refusals,
      @ApiDoc("Places held.") List<Integer> held,
      @ApiDoc("Places whose hold ended before they were paid.") List<Integer> expired,
      @ApiDoc(
              "Requests to hold that this node told to come back later, because more came than it"
                  + " lets in. They are in no other count.")
          List<Integer> askedToWait) {}

  /** An event's rules. */
  @Json
  @ResponseSchema
  public record EventRules(
      @ApiDoc("People one buyer may have; 0 for no limit.") int purchaseLimit,
      @ApiDoc("People one hold token may hold at once.") int objectsPerToken,
      @ApiDoc("The longest lease the event accepts.") long maxHoldMillis,
      @ApiDoc("How often a hold token may be extended.") int maxExtensions,
      @ApiDoc("By how much in all.") long maxExtendedMillis,
      @ApiDoc("Whether buyers may leave no single free seat where they need not.")
          boolean refuseLoneSeats,
      @ApiDoc("Whether buyers may leave out their mail address on the event's own page.")
          boolean mailOptional) {
    static EventRules of(EventSettings settings, boolean mailOptional) {
      return new EventRules(
          settings.purchaseLimit(),
          settings.objectsPerToken(),
          settings.maxHoldMillis(),
          settings.maxExtensions(),
          settings.maxExtendedMillis(),
          settings.refusesLoneSeats(),
          mailOptional);
    }
  }

  /** A page of events; {@code next} goes on from here, null at the end. */
  @Json
  @ResponseSchema
  public record Events(
      @ApiDoc("Events by key.") List<Event> items,
      @ApiDoc("Send it as after for the next page; absent at the end.") @Nullable String next) {}

  /** One change of an event's trail. */
  @Json
  @ResponseSchema
  public record AuditItem(
      @ApiDoc("The event's version after it.") long version,
      @ApiDoc("The log entry.") long index,
      @ApiDoc("The shard's elapsed time.") long logMillis,
      @ApiDoc(value = "When, for display.", format = "date-time") String at,
      @ApiDoc(
              "held, booked, released, expired, status_changed, updated, or event-created,"
                  + " event-updated, event-deleted, event-fenced, event-moved_here (from here on"
                  + " index and logMillis are another shard's).")
          String what,
      @ApiDoc("The object.") @Nullable String label,
      @ApiDoc("Its status before.") @Nullable String previousStatus,
      @ApiDoc("Its status after.") @Nullable String status,
      @ApiDoc("After.") @Nullable Boolean forSale,
      @ApiDoc("After.") @Nullable Boolean blocked,
      @ApiDoc("People moved, in areas; otherwise 1.") @Nullable Integer quantity,
      @ApiDoc("Held in the area after.") @Nullable Integer areaHeld,
      @ApiDoc("Booked in the area after.") @Nullable Integer areaBooked,
      @ApiDoc("Tells tokens apart.") @Nullable String token,
      @ApiDoc("The order.") @Nullable String order,
      @ApiDoc("The event's key, or what broke.") @Nullable String detail,
      @ApiDoc(
              "The name of the secret key with which it was done. Missing for buyers, for what came"
                  + " by itself, and for changes before behaviour version 10.")
          @Nullable String key) {}

  /** A page of a trail; {@code next} goes on from here, null at the end. */
  @Json
  @ResponseSchema
  public record Audit(
      @ApiDoc("Changes in order.") List<AuditItem> items,
      @ApiDoc("Send it as after for the next page; absent at the end for now.")
          @Nullable Long next) {}
}

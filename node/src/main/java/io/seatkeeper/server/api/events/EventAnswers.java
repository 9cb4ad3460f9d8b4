package io.seatkeeper.server.api.events;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.Says;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Answers about events. */
public final class EventAnswers {
  private EventAnswers() {}

  /** An event. */
  @Json
  @Answered
  public record Event(
      @Says("The event's key.") String key,
      @Says("What people read.") String name,
      @Says("The chart's key.") String chart,
      @Says("The version it is pinned to.") int chartVersion,
      @Says("The placement group.") String group,
      @Says("The workspace's mode.") @Bounds(words = {"test", "live"}) String mode,
      @Says("Raised by one with every change.") long version,
      @Says("Objects; an area is one.") int objects,
      @Says("Places: objects, and the capacities of areas.") long seats,
      @Says("Whether it stopped selling because an invariant broke.") boolean fenced,
      @Says(value = "When it was created, for display.", format = "date-time") String createdAt,
      @Says("Whether buyers may take places.")
          @Bounds(words = {"draft", "scheduled", "on-sale", "paused", "closed"})
          String saleState,
      @Says(
              "Whether the sale is stopped for everybody, the shop's servers too. The state is"
                  + " paused then.")
          boolean saleStopped,
      @Says(
              "Seats sold to an order while another had them, as this node has seen since it was"
                  + " started: 0.")
          long soldTwice,
      EventRules settings,
      @Says(value = "When its show begins; absent when nobody has said it.", format = "date-time")
          @Nullable String startsAt,
      @Says("In which that time is told.") @Nullable String timeZone,
      @Says("True when its show does not take place; otherwise absent.")
          @Nullable Boolean calledOff) {}

  /** An event as it stands, in places, in money, and as it went on this node. */
  @Json
  @Answered
  public record Figures(
      @Says("The event's version it shows.") long version,
      @Says("Places in all.") long seats,
      @Says("Held ones.") long held,
      @Says("Sold ones.") long booked,
      @Says("Those with a status of the shop's own.") long other,
      @Says("Those that would be free, but are blocked.") long blocked,
      @Says("Those that would be free, but are not for sale.") long notForSale,
      @Says("What can be had.") long free,
      @Says(
              "Seats sold to an order while another had them, as this node has seen since it was"
                  + " started: 0.")
          long soldTwice,
      Money money,
      @Says("Who watches on this node.") int watchers,
      Series series,
      @Says(
              "What everybody can buy now: free and kept for no channel. 0 while the event is not"
                  + " on sale.")
          long onSale,
      @Says(
              "For how long nothing was sold although places are left and people ask for them; 0"
                  + " when it sells, when few ask, and while the event is not on sale.")
          long standstillMillis,
      @Says(
              "Of orders in another currency: the event had it when they were made. Absent when"
                  + " there are none.")
          @Nullable List<Money> otherMoney) {}

  /** Money of an event's orders, in minor units; the currency is empty in a free event. */
  @Json
  @Answered
  public record Money(
      @Says("ISO 4217; empty in a free event.") String currency,
      @Says("Digits after the point: amounts are in minor units.") int currencyDigits,
      @Says("Of orders that are open.") long open,
      @Says("Of confirmed orders whose money was not taken yet.") long authorised,
      @Says("Of orders whose money was taken.") long captured,
      @Says("To be returned.") long refundDue,
      @Says("Returned.") long refunded,
      @Says("Kept for places that were given back; absent when there is none.") @Nullable Long kept,
      @Says("Still to be paid for changed orders; absent when there is none.")
          @Nullable Long owed) {}

  /** Counts of equal times, the oldest first; the last one ended at {@code until}. */
  @Json
  @Answered
  public record Series(
      @Says("How long each count is.") int everyMillis,
      @Says("When the last count ended, in UTC.") String until,
      @Says("Places sold, the oldest first.") List<Integer> sold,
      @Says("Requests to hold or to book, on this node.") List<Integer> attempts,
      @Says("Those of them that were refused or not answered.") List<Integer> refusals,
      @Says("Places held.") List<Integer> held,
      @Says("Places whose hold ended before they were paid.") List<Integer> expired,
      @Says(
              "Requests to hold that this node told to come back later, because more came than it"
                  + " lets in. They are in no other count.")
          List<Integer> askedToWait) {}

  /** An event's rules. */
  @Json
  @Answered
  public record EventRules(
      @Says("People one buyer may have; 0 for no limit.") int purchaseLimit,
      @Says("People one hold token may hold at once.") int objectsPerToken,
      @Says("The longest lease the event accepts.") long maxHoldMillis,
      @Says("How often a hold token may be extended.") int maxExtensions,
      @Says("By how much in all.") long maxExtendedMillis,
      @Says("Whether buyers may leave no single free seat where they need not.")
          boolean refuseLoneSeats,
      @Says("Whether buyers may leave out their mail address on the event's own page.")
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
  @Answered
  public record Events(
      @Says("Events by key.") List<Event> items,
      @Says("Send it as after for the next page; absent at the end.") @Nullable String next) {}

  /** One change of an event's trail. */
  @Json
  @Answered
  public record AuditItem(
      @Says("The event's version after it.") long version,
      @Says("The log entry.") long index,
      @Says("The shard's elapsed time.") long logMillis,
      @Says(value = "When, for display.", format = "date-time") String at,
      @Says(
              "held, booked, released, expired, status_changed, updated, or event-created,"
                  + " event-updated, event-deleted, event-fenced, event-moved_here (from here on"
                  + " index and logMillis are another shard's).")
          String what,
      @Says("The object.") @Nullable String label,
      @Says("Its status before.") @Nullable String previousStatus,
      @Says("Its status after.") @Nullable String status,
      @Says("After.") @Nullable Boolean forSale,
      @Says("After.") @Nullable Boolean blocked,
      @Says("People moved, in areas; otherwise 1.") @Nullable Integer quantity,
      @Says("Held in the area after.") @Nullable Integer areaHeld,
      @Says("Booked in the area after.") @Nullable Integer areaBooked,
      @Says("Tells tokens apart.") @Nullable String token,
      @Says("The order.") @Nullable String order,
      @Says("The event's key, or what broke.") @Nullable String detail,
      @Says(
              "The name of the secret key with which it was done. Missing for buyers, for what came"
                  + " by itself, and for changes before behaviour version 10.")
          @Nullable String key) {}

  /** A page of a trail; {@code next} goes on from here, null at the end. */
  @Json
  @Answered
  public record Audit(
      @Says("Changes in order.") List<AuditItem> items,
      @Says("Send it as after for the next page; absent at the end for now.")
          @Nullable Long next) {}
}

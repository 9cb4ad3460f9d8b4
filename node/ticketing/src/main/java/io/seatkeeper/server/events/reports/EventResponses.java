package io.seatkeeper.server.events.reports;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Response bodies for events. */
public final class EventResponses {
  private EventResponses() {}

  @Json
  @ResponseSchema
  public record Event(
      @ApiDoc("The event's key.") String key,
      @ApiDoc("The display name.") String name,
      @ApiDoc("The chart's key.") String chart,
      @ApiDoc("The chart version that the event is pinned to.") int chartVersion,
      @ApiDoc("The placement group.") String group,
      @ApiDoc("The workspace's mode.") @FieldLimits(allowed = {"test", "live"}) String mode,
      @ApiDoc("Increases by one with every change.") long version,
      @ApiDoc("The number of objects; an area counts as one.") int objects,
      @ApiDoc("The number of places: objects plus the capacities of areas.") long seats,
      @ApiDoc("Whether it stopped selling because an invariant was violated.") boolean fenced,
      @ApiDoc(value = "When it was created, for display.", format = "date-time") String createdAt,
      @ApiDoc("The state of the sale.") SaleState saleState,
      @ApiDoc(
              "Whether the sale is stopped for everyone, including the shop's servers. If so, the"
                  + " state is paused.")
          boolean saleStopped,
      @ApiDoc(
              "Seats sold to an order while another order had them, as seen by this node since it"
                  + " started. Should always be 0.")
          long soldTwice,
      EventRules settings,
      @ApiDoc(value = "The event's start time; absent if not set.", format = "date-time")
          @Nullable String startsAt,
      @ApiDoc("The time zone for displaying the start time.") @Nullable String timeZone,
      @ApiDoc("True if the event is cancelled; otherwise absent.") @Nullable Boolean calledOff,
      @ApiDoc("The cell that stores it; absent in a cluster without cells.") @Nullable String cell,
      @ApiDoc(value = "The end time; absent if not set.", format = "date-time")
          @Nullable String endsAt) {}

  /** An event's places, revenue and recent activity on this node. */
  @Json
  @ResponseSchema
  public record Figures(
      @ApiDoc("The event version that this response reflects.") long version,
      @ApiDoc("The total number of places.") long seats,
      @ApiDoc("Held places.") long held,
      @ApiDoc("Booked places.") long booked,
      @ApiDoc("Places with a custom status.") long other,
      @ApiDoc("Places that would be available but are blocked.") long blocked,
      @ApiDoc("Places that would be available but are not for sale.") long notForSale,
      @ApiDoc("Available places.") long free,
      @ApiDoc(
              "Seats sold to an order while another order had them, as seen by this node since it"
                  + " started. Should always be 0.")
          long soldTwice,
      Money money,
      @ApiDoc("The number of clients watching on this node.") int watchers,
      Series series,
      @ApiDoc(
              "Places that anyone can buy now: available and not assigned to a channel. 0 while the"
                  + " event is not on sale.")
          long onSale,
      @ApiDoc(
              "How long sales have stalled although places are available and in demand. 0 while"
                  + " tickets are selling, when demand is low, and while the event is not on sale.")
          long standstillMillis,
      @ApiDoc(
              "Totals for orders placed in a currency that the event used earlier. Absent if there"
                  + " are none.")
          @Nullable List<Money> otherMoney,
      @ApiDoc(
              "Sold places: the booked ones, and those whose ticket is offered for return. The"
                  + " latter also count as available or held.")
          long sold,
      @ApiDoc(
              "Whether the payment provider has not responded to the latest payments on this node."
                  + " Always false for a free event.")
          boolean providerDown) {}

  @Json
  @ResponseSchema
  public record Money(
      @ApiDoc("ISO 4217; empty for a free event.") String currency,
      @ApiDoc("The currency's number of decimal places. Amounts are in minor units.")
          int currencyDigits,
      @ApiDoc("The total of open orders.") long open,
      @ApiDoc("The total of confirmed orders whose payment is not captured yet.") long authorised,
      @ApiDoc("The total of orders whose payment was captured.") long captured,
      @ApiDoc("Refunds due.") long refundDue,
      @ApiDoc("Refunds made.") long refunded,
      @ApiDoc("The amount retained for returned tickets; absent if there is none.")
          @Nullable Long kept,
      @ApiDoc("The amount still owed on changed orders; absent if there is none.")
          @Nullable Long owed,
      @ApiDoc("The money received, less refunds made: captured, kept and refundDue together.")
          long revenue) {}

  /** Counts per interval, oldest first. */
  @Json
  @ResponseSchema
  public record Series(
      @ApiDoc("The length of each interval.") int everyMillis,
      @ApiDoc("When the last interval ended, in UTC.") String until,
      @ApiDoc("Places sold per interval, oldest first.") List<Integer> sold,
      @ApiDoc("Hold and booking requests on this node.") List<Integer> attempts,
      @ApiDoc("The attempts that were rejected or got no response.") List<Integer> refusals,
      @ApiDoc("Places held.") List<Integer> held,
      @ApiDoc("Places whose hold expired before payment.") List<Integer> expired,
      @ApiDoc(
              "Hold requests that this node told to retry later because it was over its admission"
                  + " limit. Not included in any other count.")
          List<Integer> askedToWait) {}

  @Json
  @ResponseSchema
  public record EventRules(
      @ApiDoc("The maximum number of places per buyer; 0 for no limit.") int purchaseLimit,
      @ApiDoc("The maximum number of places that one hold token may hold at once.")
          int objectsPerToken,
      @ApiDoc("The maximum hold duration that the event accepts.") long maxHoldMillis,
      @ApiDoc("How many times a hold token may be extended.") int maxExtensions,
      @ApiDoc("The maximum total extension.") long maxExtendedMillis,
      @ApiDoc("Whether buyers are prevented from leaving avoidable single-seat gaps.")
          boolean refuseLoneSeats,
      @ApiDoc("Whether buyers may omit their email address on the event's own page.")
          boolean mailOptional) {
    public static EventRules of(EventSettings settings, boolean mailOptional) {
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

  @Json
  @ResponseSchema
  public record Events(
      @ApiDoc("The events, sorted by key or by date.") List<Event> items,
      @ApiDoc("Pass it as after to get the next page; absent on the last page.")
          @Nullable String next) {}

  @Json
  @ResponseSchema
  public record ReachableEvents(
      @ApiDoc("The events, sorted by date.") List<Event> items,
      @ApiDoc("Pass it as after to get the next page; absent on the last page.")
          @Nullable String next,
      @ApiDoc("The cells whose events are missing from this page.")
          List<String> unreachableCells) {}

  @Json
  @ResponseSchema
  public record AuditItem(
      @ApiDoc("The event's version after the change.") long version,
      @ApiDoc("The index of the log entry.") long index,
      @ApiDoc("The shard's elapsed time.") long logMillis,
      @ApiDoc(value = "The time of the change, for display.", format = "date-time") String at,
      @ApiDoc(
              "held, booked, released, expired, status_changed, updated, or event-created,"
                  + " event-updated, event-deleted, event-fenced, event-moved_here (from then on,"
                  + " index and logMillis refer to another shard).")
          String what,
      @ApiDoc("The object.") @Nullable String label,
      @ApiDoc("Its status before.") @Nullable String previousStatus,
      @ApiDoc("Its status after.") @Nullable String status,
      @ApiDoc("The value after the change.") @Nullable Boolean forSale,
      @ApiDoc("The value after the change.") @Nullable Boolean blocked,
      @ApiDoc("For areas, the number of places affected; otherwise 1.") @Nullable Integer quantity,
      @ApiDoc("Held places in the area after the change.") @Nullable Integer areaHeld,
      @ApiDoc("Booked places in the area after the change.") @Nullable Integer areaBooked,
      @ApiDoc("An identifier that distinguishes hold tokens.") @Nullable String token,
      @ApiDoc("The order.") @Nullable String order,
      @ApiDoc("The event's key, or the violated invariant.") @Nullable String detail,
      @ApiDoc(
              "The name of the secret key that made the change. Absent for buyers' actions,"
                  + " automatic changes, and changes before feature version 10.")
          @Nullable String key,
      @ApiDoc("For a change of an order, its total afterwards, in minor units.")
          @Nullable Long total) {}

  @Json
  @ResponseSchema
  public record Audit(
      @ApiDoc("Changes in order.") List<AuditItem> items,
      @ApiDoc("Pass it as after to get the next page; absent if there are no more items yet.")
          @Nullable Long next) {}
}

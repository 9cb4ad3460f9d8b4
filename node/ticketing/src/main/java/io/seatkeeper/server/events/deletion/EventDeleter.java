package io.seatkeeper.server.events.deletion;

import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.details.EventSchedule;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Deletes an event, unless buyers still depend on it. */
public final class EventDeleter {
  private final CommandDispatcher dispatcher;
  private final EventDetailsStore eventDetails;
  private final TimeSource time;

  public EventDeleter(
      CommandDispatcher dispatcher, EventDetailsStore eventDetails, TimeSource time) {
    this.dispatcher = dispatcher;
    this.eventDetails = eventDetails;
    this.time = time;
  }

  /**
   * Deletes an event. A rejected deletion changes nothing.
   *
   * @param over the caller's claim that the event is over, which its date must not contradict
   */
  public Reply delete(EventMetadata event, boolean over) throws InterruptedException {
    Instant end = endOf(event);
    if (over
        && isAhead(end)
        && event
            .shard()
            .read(view -> view.orders(event.number()).stream().anyMatch(OrderView::isPaid))) {
      throw Problem.of(
              ProblemCode.SHOW_TO_COME,
              "Event %s has paid orders and does not end until %s. If it will not"
                      .formatted(event.key(), end)
                  + " take place, cancel it, which refunds the buyers. If only its date is wrong,"
                  + " correct that first.")
          .toException();
    }
    return submit(event, over, over && !end.isAfter(time.instant()));
  }

  /**
   * Deletes an event for a client that has no way to end its sale first. Only a date that lies
   * ahead then protects its bookings.
   *
   * @param clientsEnd the end by the client's own date; {@link Instant#MAX} for none
   */
  public void deleteAndEndSale(EventMetadata event, Instant clientsEnd)
      throws InterruptedException {
    submit(event, false, !isAhead(endOf(event)) && !isAhead(clientsEnd));
  }

  private Instant endOf(EventMetadata event) {
    return EventSchedule.endTime(eventDetails.get(event.workspace(), event.key()).record());
  }

  private boolean isAhead(Instant end) {
    return !end.equals(Instant.MAX) && end.isAfter(time.instant());
  }

  /** The engine checks the sale last, so it is paused only if nothing else is in the way. */
  private Reply submit(EventMetadata event, boolean over, boolean endsSale)
      throws InterruptedException {
    Request delete = Request.unkeyed(new DeleteEvent(event.number(), over));
    try {
      return dispatcher.submit(event, delete);
    } catch (ProblemException e) {
      if (!endsSale || !e.problem().is(Rejection.EVENT_SELLS)) {
        throw e;
      }
    }
    pauseSale(dispatcher, event);
    return dispatcher.submit(event, delete);
  }

  /** Pauses the sale if it is open or scheduled. Unlike a closed sale, it can be resumed. */
  public static void pauseSale(CommandDispatcher dispatcher, EventMetadata event)
      throws InterruptedException {
    if (event.shard().read(view -> isSelling(view.event(event.number())))) {
      dispatcher.submit(event, Request.unkeyed(new SetSaleState(event.number(), SaleState.PAUSED)));
    }
  }

  private static boolean isSelling(@Nullable EventView event) {
    return event != null
        && (event.sale().state() == SaleState.ON_SALE
            || event.sale().state() == SaleState.SCHEDULED);
  }
}

package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.BringEventBack;
import io.seatkeeper.core.command.Command.CatalogueCommand;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.command.Command.ChangeObjectStatus;
import io.seatkeeper.core.command.Command.ChangePlaces;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.EndToken;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.ForgetEvent;
import io.seatkeeper.core.command.Command.GroupCommand;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.PlacementCommand;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.ShardCommand;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.ObjectStatusStep;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.RoomCommand;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.outcome.Change.EventFact;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventState;
import io.seatkeeper.core.state.InvariantBrokenException;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardState;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Stops the sales of events whose state is corrupt, so that one poisoned event cannot halt every
 * replica at the same command for ever. The command's partial changes are kept for investigation;
 * readers are notified of the fence and reload the event.
 */
final class EventFence {
  /** No event has this number. */
  static final int NO_EVENT = 0;

  private final ShardState state;
  private final ChangeLog changes;

  EventFence(ShardState state, ChangeLog changes) {
    this.state = state;
    this.changes = changes;
  }

  /**
   * Fences every event a command names.
   *
   * @throws RuntimeException {@code failure} itself, when the command names no event
   */
  Outcome fence(Command command, RuntimeException failure) {
    String first = "";
    for (int number : eventsNamedBy(command)) {
      EventState event = state.event(number);
      if (event != null) {
        first = first.isEmpty() ? event.key() : first;
        fence(event, failure);
      }
    }
    if (first.isEmpty()) {
      throw failure;
    }
    return new Rejected(Rejection.EVENT_FENCED, first);
  }

  void fence(EventState event, RuntimeException failure) {
    if (!event.isFenced()) {
      event.fence();
      changes.addEventChange(event, EventFact.FENCED, describeFailure(failure));
    }
    state.rehash();
  }

  /** The same text on every replica, so it contains no message from the JVM. */
  private static String describeFailure(RuntimeException failure) {
    return failure instanceof InvariantBrokenException violation
        ? violation.invariant()
        : "no unexpected " + failure.getClass().getSimpleName();
  }

  /** The first event a command names; {@link #NO_EVENT} when it names none. */
  static int firstEventOf(Command command) {
    return switch (command) {
      case HoldObjects hold -> hold.selections().getFirst().event();
      case BookObjects book -> book.selections().getFirst().event();
      case ReleaseObjects release -> release.selections().getFirst().event();
      case ChangeObjectStatus change -> change.selections().getFirst().event();
      case OrderCommand order -> order.event();
      default -> {
        int[] events = eventsOf(command);
        yield events.length == 0 ? NO_EVENT : events[0];
      }
    };
  }

  private int[] eventsNamedBy(Command command) {
    if (command instanceof OrderCommand step) {
      EventState event = state.event(step.event());
      OrderView order = event == null ? null : state.orders().find(event.group(), step.order());
      if (order != null) {
        return order.events().stream().mapToInt(Integer::intValue).toArray();
      }
    }
    return eventsOf(command);
  }

  private static int[] eventsOf(Command command) {
    return switch (command) {
      case HoldObjects hold -> eventsOf(hold.selections());
      case BookObjects book -> eventsOf(book.selections());
      case ReleaseObjects release -> eventsOf(release.selections());
      case ChangeObjectStatus change -> eventsOf(change.selections());
      case ChangePlaces change ->
          change.steps().stream().mapToInt(ObjectStatusStep::event).distinct().toArray();
      case Command.RestoreBookings restore -> new int[] {restore.event()};
      case HoldBestAvailable best -> new int[] {best.event()};
      case UpdateEvent update -> new int[] {update.event()};
      case UpdateObjects update -> new int[] {update.event()};
      case DeleteEvent delete -> new int[] {delete.event()};
      case BringEventBack request -> new int[] {request.event()};
      case ForgetEvent forget -> new int[] {forget.event()};
      case ChangeChart change -> new int[] {change.event()};
      case CreateEvent create -> new int[0];
      case EndToken end -> new int[0];
      case Command.SetTokenDeadline set -> new int[0];
      case ExtendToken extend -> new int[0];
      case SetPrices prices -> new int[] {prices.event()};
      case ScheduleSale schedule -> new int[] {schedule.event()};
      case SetSaleState sale -> new int[] {sale.event()};
      case StopSale stop -> new int[] {stop.event()};
      case Command.SetSaleEnded end -> new int[] {end.event()};
      case OpenOrder opening ->
          IntStream.concat(
                  IntStream.of(opening.event()),
                  opening.items().stream().mapToInt(OrderItem::event))
              .distinct()
              .toArray();
      case OrderCommand.StartPurchase start ->
          IntStream.concat(
                  IntStream.of(eventsOf(start.open())), IntStream.of(eventsOf(start.hold())))
              .distinct()
              .toArray();
      case OrderCommand order -> new int[] {order.event()};
      case WaitingListCommand list -> new int[] {list.event()};
      case RoomCommand room -> new int[] {room.event()};
      case PlacementCommand placement -> new int[0];
      case GroupCommand group -> new int[0];
      case CatalogueCommand catalogue -> new int[0];
      case ShardCommand shard -> new int[0];
      case ArchiveCommand archive -> new int[0];
    };
  }

  private static int[] eventsOf(List<Selection> selections) {
    return selections.size() == 1
        ? new int[] {selections.getFirst().event()}
        : selections.stream().mapToInt(Selection::event).distinct().toArray();
  }
}

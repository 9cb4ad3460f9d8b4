package io.seatkeeper.server.api.admin.events;

import static io.seatkeeper.server.api.inventory.context.CommandDispatcher.allowRejection;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.ReleaseObjects;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.EventView.AreaShareView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.server.api.inventory.context.CommandDispatcher;
import io.seatkeeper.server.api.inventory.context.EventMetadata;
import io.seatkeeper.server.problem.ProblemException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Deletes an event that may still be on sale. */
public final class EventDeleter {
  private final CommandDispatcher dispatcher;

  public EventDeleter(CommandDispatcher dispatcher) {
    this.dispatcher = dispatcher;
  }

  /**
   * Deletes the event; pauses its sale and releases its holds if they prevent that. The engine
   * checks the orders first, so a deletion that is rejected because of them changes nothing.
   *
   * @param over whether the event may have paid orders
   */
  public Reply delete(EventMetadata event, boolean over) throws InterruptedException {
    DeleteEvent delete = new DeleteEvent(event.number(), over);
    try {
      return submit(event, delete);
    } catch (ProblemException refused) {
      if (!refused.problem().is(Rejection.EVENT_SELLS)
          && !refused.problem().is(Rejection.PLACES_HELD)) {
        throw refused;
      }
    }
    pauseSale(event);
    // A released offer would count as declined, and the list would hold its places again.
    if (event.shard().read(view -> hasOpenWaitingList(view.event(event.number())))) {
      submit(event, new WaitingListCommand.SetWaitingList(event.number(), Mode.CLOSED));
    }
    for (ReleaseObjects release :
        event.shard().read(view -> holdReleases(view.event(event.number())))) {
      // A refusal means that the hold has ended meanwhile.
      var _ = allowRejection(() -> dispatcher.submit(event, _ -> Request.unkeyed(release)));
    }
    return submit(event, delete);
  }

  /** Pauses the sale if it is open or scheduled. Unlike a closed sale, it can be resumed. */
  public void pauseSale(EventMetadata event) throws InterruptedException {
    if (event.shard().read(view -> isSelling(view.event(event.number())))) {
      submit(event, new SetSaleState(event.number(), SaleState.PAUSED));
    }
  }

  private static boolean hasOpenWaitingList(@Nullable EventView event) {
    return event != null && event.waitingList().header().mode() != Mode.CLOSED;
  }

  private static boolean isSelling(@Nullable EventView event) {
    return event != null
        && (event.sale().state() == SaleState.ON_SALE
            || event.sale().state() == SaleState.SCHEDULED);
  }

  private static List<ReleaseObjects> holdReleases(@Nullable EventView event) {
    List<ReleaseObjects> releases = new ArrayList<>();
    for (int object = 0; event != null && object < event.venue().objectCount(); object++) {
      if (event.venue().areaOf(object) >= 0) {
        for (AreaShareView share : event.areaShares(object)) {
          if (share.token() != 0) {
            releases.add(releaseCommand(event, share.token(), object, share.quantity()));
          }
        }
      } else if (event.token(object) != 0) {
        releases.add(releaseCommand(event, event.token(object), object, 1));
      }
    }
    return releases;
  }

  private static ReleaseObjects releaseCommand(
      EventView event, long token, int object, int quantity) {
    Selection selection =
        Selection.withQuantities(event.event(), new int[] {object}, new int[] {quantity});
    return new ReleaseObjects(token, "", List.of(selection));
  }

  private Reply submit(EventMetadata event, Command command) throws InterruptedException {
    return dispatcher.submit(event, Request.unkeyed(command));
  }
}

package io.seatkeeper.server.sales.schedule;

import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.EventSale;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.WaitingRoomView;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Warnings for the organiser about a sale that was just changed. */
public final class SaleWarnings {
  private SaleWarnings() {}

  /**
   * Returns the warnings after a sale command.
   *
   * @param now the wall time against which presales are checked
   */
  public static List<String> of(EventView event, Command command, EventSale before, long now) {
    EventSale sale = event.sale();
    List<String> notes = new ArrayList<>();
    if (command instanceof ScheduleSale) {
      emptyChannels(event).forEach(channel -> notes.add(emptyChannelWarning(channel)));
      if (removesActiveCode(before.schedule(), sale, now)) {
        notes.add(
            "A presale code that was in use has been removed. Buyers who hold places with it cannot"
                + " order them until the sale opens.");
      }
    } else if ((sale.state() == SaleState.PAUSED || sale.state() == SaleState.CLOSED)
        && event.counts().held() > 0) {
      notes.add("Holds remain until they expire, and open orders can still be paid.");
    }
    WaitingRoomView room = event.room();
    if (room != null && room.settings().on()) {
      addQueueWarnings(room, sale, command instanceof ScheduleSale, now, notes);
    }
    return notes;
  }

  private static void addQueueWarnings(
      WaitingRoomView room, EventSale sale, boolean announced, long now, List<String> notes) {
    if (sale.state() == SaleState.PAUSED && room.joinedCount() > 0) {
      notes.add(
          "The pause affects "
              + (room.joinedCount() - room.calledCount())
              + " people in the queue. They keep their positions, and the timers of those already"
              + " admitted are paused.");
    } else if (announced
        && !room.latestDraw().closed()
        && room.drawClosesAtWallMillis(sale.opensAtWallMillis()) <= now) {
      notes.add("The waiting room's draw closes now. Later arrivals join the back of the queue.");
    } else if (announced && !room.latestDraw().closed() && room.draws().size() > 1) {
      notes.add(
          "People in the queue keep their positions. Those who join from now on enter a separate"
              + " draw and queue behind them.");
    }
  }

  private static String emptyChannelWarning(String channel) {
    return channel.isEmpty()
        ? "Every seat belongs to a channel, so the presale without a channel has nothing to sell."
        : "No seat belongs to the channel "
            + channel
            + ", so its presale has nothing to sell. Assign seats to it.";
  }

  /** The channels with a presale that has nothing to sell. */
  private static Set<String> emptyChannels(EventView event) {
    Set<String> channels = new HashSet<>();
    event.sale().schedule().presales().forEach(window -> channels.add(window.channel()));
    Venue venue = event.venue();
    for (int object = 0; object < venue.objectCount() && !channels.isEmpty(); object++) {
      if (venue.object(object).isRemoved()) {
        continue;
      }
      if (venue.areaOf(object) < 0) {
        channels.remove(event.channel(object));
      } else {
        event.allotments(object).stream()
            .filter(part -> part.capacity() > 0)
            .forEach(part -> channels.remove(part.channel()));
      }
    }
    return channels;
  }

  private static boolean removesActiveCode(SaleSchedule before, EventSale sale, long now) {
    List<String> hashes = sale.schedule().presales().stream().map(PresaleWindow::codeHash).toList();
    return sale.state() == SaleState.SCHEDULED
        && before.presales().stream()
            .filter(window -> window.fromWallMillis() <= now)
            .anyMatch(window -> !hashes.contains(window.codeHash()));
  }
}

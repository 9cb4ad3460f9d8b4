package io.seatkeeper.server.cluster.status;

import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.WaitingRoomView;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The scheduled times at which a crowd arrives for an event. */
public final class SaleOpenings {
  /** Nodes begin to warm up this long before an opening. */
  public static final Duration WARM_UP_LEAD = Duration.ofMinutes(15);

  private SaleOpenings() {}

  /** When its sale, presales and waiting room open or opened, in epoch milliseconds. */
  public static List<Long> of(ShardView view, int number) {
    EventView event = view.event(number);
    if (event == null || event.deleted() || event.sale().state() == SaleState.CLOSED) {
      return List.of();
    }
    SaleSchedule schedule = event.sale().schedule();
    List<Long> times = new ArrayList<>();
    schedule.presales().forEach(presale -> times.add(presale.fromWallMillis()));
    long onSale = schedule.onSaleWallMillis();
    boolean openedEarly = event.sale().opened() && onSale > view.wallMillis();
    if (onSale > 0 && !openedEarly) {
      times.add(onSale);
      WaitingRoomView room = event.room();
      if (room != null && room.settings().on()) {
        times.add(onSale - room.settings().opensBeforeMillis());
      }
    }
    return times;
  }
}

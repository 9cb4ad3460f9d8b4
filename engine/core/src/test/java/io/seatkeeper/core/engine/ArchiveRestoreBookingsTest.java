package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredBooking;
import io.seatkeeper.core.command.Command.RestoredOrder;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.Rejection;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A restore must not take an archived event for one that is gone. */
final class ArchiveRestoreBookingsTest {
  private final ArchiveFixture archives = new ArchiveFixture();
  private final EngineFixture shard = archives.shard;
  private final int gala = archives.orders.priced("gala");
  private final int past = archives.orders.priced("past");

  @Test
  void shouldRequireTheArchiveOfABookingsEvent() {
    archives.archiveGroup("past");
    Command restore =
        new RestoreBookings(gala, List.of(), List.of(new RestoredBooking(past, 0, "withheld", 1)));

    assertThat(shard.rejected(restore, Rejection.ARCHIVED)).isEqualTo("group/past");
  }

  @Test
  void shouldNotRestoreAnOrderWithASeatInAnArchivedGroup() {
    // In the abandoned history, the archived event's number belongs to the order's group.
    ArchiveFixture abandoned = new ArchiveFixture();
    abandoned.orders.priced("gala");
    abandoned.orders.priced("gala.late");
    abandoned.shard.done(
        EngineFixture.hold(abandoned.shard.lease(1), Selection.of(gala, 0), Selection.of(past, 0)));
    abandoned.shard.done(abandoned.orders.open(gala, "o1", 1));
    abandoned.shard.done(OrderFixture.confirm(gala, "o1"));
    Bytes order = OrderCodec.encode(abandoned.orders.order(gala, "o1"));
    Command restore = new RestoreBookings(gala, List.of(new RestoredOrder(order, 0)), List.of());
    shard.rejected(restore, Rejection.EVENTS_IN_DIFFERENT_GROUPS);

    archives.archiveGroup("past");

    assertThat(shard.rejected(restore, Rejection.ARCHIVED)).isEqualTo("group/past");
  }
}

package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static io.seatkeeper.core.engine.OrderFixture.seat;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Snapshots have all that corrections made of an order, in bytes that stay. */
class GoldenCorrectionTest {
  private static final String FILE = "behaviour-9/snapshot.txt";

  @Test
  void shouldWriteAndRestoreTheGoldenSnapshot() throws IOException {
    OrderFixture orders = new OrderFixture();
    EngineFixture shard = orders.shard;
    int event = orders.priced("show");
    shard.done(new SwitchFeatureVersion(VersionedFeature.CORRECTING.sinceVersion()));
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    shard.done(confirm(event, "o1"));
    shard.done(paid(event, "o1"));
    NewPlace other = new NewPlace(seat(event, 2, "child"), 7000);
    shard.done(
        new CorrectOrder(event, "o1", 0, List.of(seat(event, 0, "")), List.of(other), 500, 100));
    shard.done(new RecordPayment(event, "o1", "till-1", true, 2000));

    Golden.assertSame(FILE, Golden.snapshot(shard.engine));
    SeatEngine restored = Golden.restore(FILE);

    assertThat(restored.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
    assertThat(restored.view().revenue(event))
        .isEqualTo(new EventRevenueView(0, 0, 12_000, 0, 0, 500, 250));
    restored.verify();
  }
}

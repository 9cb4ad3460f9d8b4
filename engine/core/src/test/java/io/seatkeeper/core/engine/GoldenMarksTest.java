package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static io.seatkeeper.core.engine.OrderFixture.paid;
import static io.seatkeeper.core.engine.OrderFixture.refunded;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.order.PromoCodeUsage;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Snapshots have codes, more time, receipts and failed refunds of orders, in bytes that stay. */
class GoldenMarksTest {
  private static final String FILE = "behaviour-10/snapshot.txt";

  @Test
  void shouldWriteAndRestoreTheGoldenSnapshot() throws IOException {
    OrderFixture orders = new OrderFixture();
    EngineFixture shard = orders.shard;
    int event = orders.priced("show");
    shard.done(new SwitchFeatureVersion(VersionedFeature.ORDER_ANNOTATIONS.sinceVersion()));
    OrderCode code = new OrderCode("friends", 5, 10, 0, List.of());
    long payBy = shard.now + OrderFixture.PAY_MILLIS;
    shard.done(shard.hold(1, event, 0));
    shard.done(new OpenOrder(event, "o1", 1, List.of(), payBy, "idem-o1", Caller.ORGANISER, code));
    shard.done(new ProlongOrder(event, "o1", payBy + 60_000));
    orders.openTwoSeats(event, "o2", 2, 1, 2);
    shard.done(confirm(event, "o2"));
    shard.done(paid(event, "o2"));
    shard.done(cancel(event, "o2"));
    shard.done(refunded(event, "o2"));
    shard.done(new RecordRefundFailure(event, "o2", "refund-o2"));

    Golden.assertSame(FILE, Golden.snapshot(shard.engine));
    SeatEngine restored = Golden.restore(FILE);

    assertThat(restored.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
    assertThat(restored.view().orders(event)).isEqualTo(shard.engine.view().orders(event));
    assertThat(restored.view().event(event)).isNotNull();
    assertThat(restored.view().events().getFirst().codesUsed())
        .containsExactly(new PromoCodeUsage("friends", 1, 500));
    restored.verify();
  }
}

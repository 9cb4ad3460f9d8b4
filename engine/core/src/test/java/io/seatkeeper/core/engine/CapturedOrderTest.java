package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.cancel;
import static io.seatkeeper.core.engine.OrderFixture.confirm;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Money that is taken under another reference than it was reserved. */
final class CapturedOrderTest {
  private static final long TOTAL = 10_500;

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("show");

  @BeforeEach
  void reserve() {
    orders.openTwoSeats(event, "o1", 1, 0, 1);
    shard.done(confirm(event, "o1"));
  }

  private Command captured(String payment, long taken) {
    return new RecordPayment(event, "o1", payment, true, taken);
  }

  private void assertStands(OrderState state, String payment, long due) {
    orders.assertState(event, "o1", state);
    assertThat(orders.order(event, "o1").payment()).isEqualTo(payment);
    assertThat(orders.order(event, "o1").refundDue()).isEqualTo(due);
    shard.engine.verify();
  }

  @Test
  void shouldPayTheOrderOnceWhateverItsReference() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.CAPTURING.sinceVersion()));

    shard.done(captured("capture-1", 0));
    shard.done(captured("capture-1", TOTAL));
    assertStands(OrderState.CAPTURED, "capture-1", 0);

    shard.done(captured("capture-2", 0));
    assertStands(OrderState.CAPTURED, "capture-1", TOTAL);
  }

  @Test
  void shouldOweARefundForACaptureAfterTheOrderEnded() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.CAPTURING.sinceVersion()));
    shard.done(cancel(event, "o1"));

    shard.done(captured("capture-1", 0));

    assertStands(OrderState.REFUND_DUE, "capture-1", TOTAL);
  }

  @Test
  void shouldKeepTheOldCaptureRuleAtAnOlderFeatureVersion() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.SOFT_DELETION.sinceVersion()));

    shard.done(captured("capture-1", 0));

    assertStands(OrderState.CONFIRMED, "pay-o1", TOTAL);
  }

  /** The file says what the first build with feature version 12 wrote. */
  @Test
  void shouldWriteTheSameBytesAndHashes() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.CAPTURING.sinceVersion()));
    List<String> written = new ArrayList<>();
    for (Command command : List.of(captured("capture-1", TOTAL), captured("capture-2", 0))) {
      ApplyResult applied = shard.apply(command);
      written.add(Golden.line(command, applied, shard.engine));
    }

    Golden.assertSame("behaviour-12/payments.txt", written);
  }
}

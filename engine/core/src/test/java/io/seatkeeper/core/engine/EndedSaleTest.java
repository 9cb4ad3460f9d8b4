package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Command.SetSaleEnded;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.Outcome.SaleStateSet;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A sale that its end time has closed. */
final class EndedSaleTest {
  private static final String FILE = "behaviour-32/snapshot.txt";

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = shard.event("show");

  @BeforeEach
  void switchFeatureVersion() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.SAFE_CHANGES.sinceVersion()));
  }

  private void end() {
    shard.done(new SetSaleEnded(event, true));
  }

  private void assertReopensAs(SaleState state) {
    assertThat(shard.done(new SetSaleEnded(event, false)))
        .isEqualTo(new SaleStateSet(event, state));
  }

  @Test
  void shouldSellToBuyersOnlyAfterReopening() {
    end();
    shard.rejected(orders.holdByBuyer(1, event, "", 0), Rejection.SALE_CLOSED);

    assertReopensAs(SaleState.ON_SALE);

    shard.done(orders.holdByBuyer(1, event, "", 0));
  }

  @Test
  void shouldNotResumeAPausedSale() {
    shard.done(new SetSaleState(event, SaleState.PAUSED));
    end();
    end();

    assertReopensAs(SaleState.PAUSED);
  }

  @Test
  void shouldNotReopenASaleThatTheOrganiserClosedBefore() {
    shard.done(new SetSaleState(event, SaleState.CLOSED));
    end();

    assertReopensAs(SaleState.CLOSED);
  }

  @Test
  void shouldNotReopenASaleThatTheOrganiserClosedAfterwards() {
    end();
    shard.done(new SetSaleState(event, SaleState.CLOSED));

    assertReopensAs(SaleState.CLOSED);
  }

  @Test
  void shouldReopenAsPausedAfterAStopThatWasLifted() {
    end();
    shard.done(new StopSale(event));
    shard.done(new SetSaleState(event, SaleState.CLOSED));

    assertReopensAs(SaleState.PAUSED);
  }

  @Test
  void shouldWriteAndRestoreTheSnapshotOfItsVersion() throws IOException {
    end();

    Golden.assertSame(FILE, Golden.snapshot(shard.engine));
    SeatEngine restored = Golden.restore(FILE);
    assertThat(restored.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
  }
}

package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BringEventBack;
import io.seatkeeper.core.command.Command.ChangeChart;
import io.seatkeeper.core.command.Command.DeleteEvent;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The engine says beforehand why it would reject a change of an event. */
final class DryRunTest {
  private static final int UNKNOWN = 99;

  private final OrderFixture orders = new OrderFixture();
  private final EngineFixture shard = orders.shard;
  private final int event = orders.priced("gala");

  @Test
  void shouldGiveTheRejectionThatTheCommandGets() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.newestVersion()));

    for (Command command :
        List.of(
            new UpdateEvent(UNKNOWN, "Name", SettingsChange.NONE),
            new SetPrices(UNKNOWN, OrderFixture.PRICES),
            new ScheduleSale(UNKNOWN, SaleSchedule.NONE),
            new ChangeChart(UNKNOWN, 1),
            new DeleteEvent(UNKNOWN, true),
            new BringEventBack(UNKNOWN))) {
      Rejected rejected = Objects.requireNonNull(shard.engine.precheckRejection(command));
      shard.rejected(command, rejected.rejection());
    }
  }

  @Test
  void shouldChangeNothing() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.newestVersion()));
    long hash = shard.engine.view().stateHash();

    assertThat(shard.engine.precheckRejection(new DeleteEvent(event, true))).isNull();
    assertThat(shard.engine.precheckRejection(new Tick())).isNull();

    assertThat(shard.engine.view().stateHash()).isEqualTo(hash);
  }
}

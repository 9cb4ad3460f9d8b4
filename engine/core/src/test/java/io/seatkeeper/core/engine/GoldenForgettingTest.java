package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.codec.OutcomeCodec;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.snapshot.PlacementGroupExport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * A sale with a full request log as the first build with feature version 6 logged it, with the
 * snapshot and the group that it left.
 *
 * <p>A line of the log has index, log time, the state hash after it; the bytes of request and
 * outcome; and the command for people.
 */
class GoldenForgettingTest {
  private static final HexFormat HEX = HexFormat.of();
  private static final String FOLDER = "behaviour-6/";

  private final EngineFixture shard = new EngineFixture();
  private final int event = shard.event("season.first");
  private final List<String> lines = new ArrayList<>();
  private long index = 100;

  @Test
  void shouldEvictOutcomesAsRecorded() throws IOException {
    step(new Command.SwitchFeatureVersion(6));
    step(new Command.ConfigureShard(shard.engine.view().requestCount() + 7, 50_000));
    for (int seat = 0; seat < 6; seat++) {
      step(shard.hold(1 + seat, event, seat));
      if (seat % 2 == 0) {
        step(EngineFixture.bookHeld(1 + seat, "o" + seat, Selection.of(event, seat)));
      }
    }
    step(EngineFixture.releaseHeld(2, Selection.of(event, 1)));
    step(new Command.FreezeGroup("season", 2, "s2"));

    Golden.assertSame(FOLDER + "log.txt", lines);
    Golden.assertSame(FOLDER + "snapshot.txt", Golden.snapshot(shard.engine));
    Golden.assertSame(FOLDER + "group.txt", List.of(group(shard.engine)));
  }

  @Test
  void shouldRestoreTheSnapshotThatWasWritten() throws IOException {
    SeatEngine restored = Golden.restore(FOLDER + "snapshot.txt");

    restored.verify();
    assertThat(restored.view().pinnedRequestCount()).isLessThan(restored.view().requestCount());
    assertThat(Golden.snapshot(restored)).isEqualTo(Golden.lines(FOLDER + "snapshot.txt"));
    assertThat(group(restored)).isEqualTo(Golden.lines(FOLDER + "group.txt").getFirst());
  }

  private void step(Command command) {
    index++;
    shard.now += 7;
    Request request = new Request(command, new RequestKey(index, -index, 1000 + index, 1L << 60));
    ApplyResult applied = shard.engine.apply(index, shard.now, shard.now, request);
    lines.add(
        String.join(
            " ",
            Long.toString(index),
            Long.toString(shard.now),
            "%016x".formatted(shard.engine.view().stateHash()),
            HEX.formatHex(CommandCodec.encode(request)),
            HEX.formatHex(OutcomeCodec.encode(applied.outcome())),
            Golden.printable(command)));
  }

  private static String group(SeatEngine engine) {
    return HEX.formatHex(
        Objects.requireNonNull(PlacementGroupExport.capture(engine, "season", 2)).bytes());
  }
}

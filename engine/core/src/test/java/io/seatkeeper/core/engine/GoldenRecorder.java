package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.codec.ChangeCodec;
import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.codec.OutcomeCodec;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.outcome.ApplyResult;
import io.seatkeeper.core.snapshot.PlacementGroupExport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Records a log in which the group "season" is frozen, with the export and the snapshot of that
 * moment.
 */
final class GoldenRecorder {
  private static final HexFormat HEX = HexFormat.of();

  private final List<String> lines = new ArrayList<>();
  private List<String> exported = List.of();
  private List<String> snapshot = List.of();

  /**
   * A line of a log: the position, the state hash after the request, the bytes of request, outcome
   * and changes, and the command for people.
   */
  static String line(String position, SeatEngine engine, Request request, ApplyResult applied) {
    return String.join(
        " ",
        position,
        "%016x".formatted(engine.view().stateHash()),
        HEX.formatHex(CommandCodec.encode(request)),
        HEX.formatHex(OutcomeCodec.encode(applied.outcome())),
        applied.changes().stream()
            .map(change -> HEX.formatHex(ChangeCodec.encode(change)))
            .collect(Collectors.joining(",", "[", "]")),
        Golden.printable(request.command()));
  }

  /** Records a request that an engine has just applied. */
  void add(String position, SeatEngine engine, Request request, ApplyResult applied)
      throws IOException {
    assertThat(engine.computeStateHash()).isEqualTo(engine.view().stateHash());
    lines.add(line(position, engine, request, applied));
    if (request.command() instanceof Command.FreezeGroup freeze) {
      PlacementGroupExport export =
          Objects.requireNonNull(
              PlacementGroupExport.capture(engine, freeze.group(), freeze.epoch()));
      exported = List.of(HEX.formatHex(export.bytes()));
      snapshot = Golden.snapshot(engine);
    }
  }

  /** Compares what was recorded with a log, and with the export and the snapshot in its folder. */
  void assertSame(String log) throws IOException {
    String folder = log.substring(0, log.indexOf('/'));
    Golden.assertSame(log, lines);
    Golden.assertSame(folder + "/group.txt", exported);
    Golden.assertSame(folder + "/snapshot.txt", snapshot);
    SeatEngine restored = Golden.restore(folder + "/snapshot.txt");
    restored.verify();
    PlacementGroupExport again =
        Objects.requireNonNull(PlacementGroupExport.capture(restored, "season", 2));
    assertThat(HEX.formatHex(again.bytes())).isEqualTo(exported.getFirst());
  }
}

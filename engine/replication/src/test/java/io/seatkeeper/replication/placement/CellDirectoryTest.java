package io.seatkeeper.replication.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.NumberEvents;
import io.seatkeeper.replication.coordination.ShardSetup;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class CellDirectoryTest {
  private static final String STORED =
      """
      2
      0 eu 00000000-0000-0000-0000-000000000001 7 4 active north,south [::1]:7101,n2:7101 []
      2 us 00000000-0000-0000-0000-000000000002 8 4 joining west n4:7101 [5,6]
      """;

  @Test
  void shouldKeepItsStoredForm() {
    CellDirectory directory = CellDirectory.parse(STORED);

    assertThat(directory.own())
        .isEqualTo(
            new Cell(
                2,
                "us",
                new UUID(0, 2),
                8,
                4,
                false,
                List.of("west"),
                List.of("n4:7101"),
                List.of(5L, 6L)));
    assertThat(directory.toText()).isEqualTo(STORED);
  }

  @Test
  void shouldNotDependOnACellThatIsStillJoining() {
    assertThat(new CellDirectory(0, CellDirectory.parse(STORED).all()).isDivided()).isFalse();
  }

  @Test
  void shouldHaveEventNumbersForEveryCell() {
    assertThat(ShardSetup.eventNumbers(Cell.MAX_CELLS - 1, NodeIdentity.MAX_SHARDS))
        .isEqualTo(new NumberEvents(2014 << 20, (2015 << 20) - 1));
  }
}

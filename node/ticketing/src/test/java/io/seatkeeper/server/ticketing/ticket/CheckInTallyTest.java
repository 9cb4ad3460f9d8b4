package io.seatkeeper.server.ticketing.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.ticketing.ticket.CheckInTally.Entrance;
import io.seatkeeper.server.ticketing.ticket.Scan.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckInTallyTest {
  private static final long ORDER = 645_416_595_842L;

  private static Scan scan(int object, long seconds, Step step) {
    return new Scan(object, 0, ORDER, seconds, step, false, false);
  }

  private static PhoneScans phone(String entrance, Scan... scans) {
    return new PhoneScans("phone at " + entrance, entrance, List.of(scans));
  }

  @Test
  void shouldCountWhoIsInside() {
    CheckInTally tally =
        CheckInTally.of(
            List.of(
                phone("North", scan(1, 10, Step.IN), scan(2, 11, Step.IN)),
                phone("South", scan(1, 20, Step.OUT), scan(1, 30, Step.IN), scan(2, 40, Step.OUT))),
            Map.of());

    assertThat(tally.inside()).isEqualTo(1);
    assertThat(tally.duplicates()).isEmpty();
    assertThat(tally.entrances())
        .containsExactly(
            new Entrance("North", 1, 2, 0, 0, 11), new Entrance("South", 1, 1, 2, 0, 40));
  }

  @Test
  void shouldTellWhoCameInTwice() {
    CheckInTally tally =
        CheckInTally.of(
            List.of(phone("North", scan(1, 50, Step.IN)), phone("South", scan(1, 40, Step.IN))),
            Map.of());

    assertThat(tally.inside()).isEqualTo(1);
    assertThat(tally.duplicates())
        .singleElement()
        .satisfies(
            twice -> {
              assertThat(twice.first().entrance()).isEqualTo("South");
              assertThat(twice.second().entrance()).isEqualTo("North");
            });
  }

  @Test
  void shouldKnowWhoIsInsideAfterAMoveToAnotherSeat() {
    PhoneScans.Ticket before = new PhoneScans.Ticket(1, 0, ORDER);
    PhoneScans.Ticket now = new PhoneScans.Ticket(5, 0, ORDER);

    CheckInTally tally =
        CheckInTally.of(
            List.of(phone("North", scan(1, 10, Step.IN)), phone("South", scan(5, 20, Step.IN))),
            Map.of(before, now));

    assertThat(tally.inside()).isEqualTo(1);
    assertThat(tally.duplicates())
        .extracting(CheckInTally.DuplicateEntry::ticket)
        .containsExactly(now);
  }

  @Test
  void shouldForgetWhatAPhoneHasUndone() {
    CheckInTally tally =
        CheckInTally.of(
            List.of(
                phone("North", scan(1, 10, Step.IN)),
                phone(
                    "South",
                    scan(1, 20, Step.IN),
                    scan(2, 21, Step.IN),
                    scan(1, 22, Step.UNDONE),
                    scan(3, 23, Step.UNDONE))),
            Map.of());

    assertThat(tally.inside()).isEqualTo(2);
    assertThat(tally.duplicates()).isEmpty();
  }

  @Test
  void shouldKeepScansInFewBytes() {
    List<Scan> scans = new ArrayList<>();
    for (int number = 0; number < ScanChunk.MAX_SCANS + 10; number++) {
      scans.add(new Scan(0xFFFFFF, 0xFFFF, ORDER, 0xFFFFFFFFL, Step.OUT, true, number % 2 == 0));
    }

    ScanChunk chunk = new ScanChunk("Süd", List.of()).withScans(scans);
    byte[] stored = chunk.write();

    assertThat(chunk.scans()).isEqualTo(scans.subList(0, ScanChunk.MAX_SCANS));
    assertThat(stored).hasSize(2 + 4 + 15 * ScanChunk.MAX_SCANS);
    assertThat(ScanChunk.read(stored)).isEqualTo(chunk);
    assertThat(Scan.parse(scans.getFirst().toBase64())).isEqualTo(scans.getFirst());
  }

  @ParameterizedTest
  @CsvSource({"01, '', 9", "02, 010700, 7", "02, 01ac0200, 300"})
  void shouldReadSheetsOfEachVersion(String version, String revisions, long revision) {
    byte[] stored =
        HexFormat.of().parseHex(version + "0141" + revisions + "000005000100000000020000000a01");

    ScanChunk chunk = ScanChunk.read(stored);

    assertThat(chunk.entrance()).isEqualTo("A");
    assertThat(chunk.scans()).containsExactly(new Scan(5, 1, 2, 10, Step.OUT, false, false));
    assertThat(chunk.revisionOf(0, 9)).isEqualTo(revision);
    assertThat(chunk.write()).isEqualTo(stored);
  }

  @Test
  void shouldKeepWhichPaperFirstHadEachScan() {
    List<Long> revisions = List.of(128L, 128L, 129L, 1L << 40, 1L << 40);
    ScanChunk chunk = new ScanChunk("A", Collections.nCopies(6, scan(1, 10, Step.IN)), revisions);

    assertThat(ScanChunk.read(chunk.write())).isEqualTo(chunk);
  }

  @Test
  void shouldTakeNoOtherTextForAScan() {
    String right = scan(1, 10, Step.IN).toBase64();

    assertThat(Scan.parse(right.substring(1))).isNull();
    assertThat(Scan.parse("*" + right.substring(1))).isNull();
    assertThat(Scan.parse(right.substring(0, right.length() - 1) + "D"))
        .as("a fourth step")
        .isNull();
  }
}

package io.seatkeeper.server.ticket;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.ticket.DoorCount.Entrance;
import io.seatkeeper.server.ticket.Scan.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoorCountTest {
  private static final long ORDER = 645_416_595_842L;

  private static Scan scan(int object, long seconds, Step step) {
    return new Scan(object, 0, ORDER, seconds, step, false, false);
  }

  private static PhoneScans phone(String entrance, Scan... scans) {
    return new PhoneScans("phone at " + entrance, entrance, List.of(scans));
  }

  @Test
  void shouldCountWhoIsInside() {
    DoorCount count =
        DoorCount.of(
            List.of(
                phone("North", scan(1, 10, Step.IN), scan(2, 11, Step.IN)),
                phone("South", scan(1, 20, Step.OUT), scan(1, 30, Step.IN), scan(2, 40, Step.OUT))),
            Map.of());

    assertThat(count.inside()).isEqualTo(1);
    assertThat(count.twice()).isEmpty();
    assertThat(count.entrances())
        .containsExactly(
            new Entrance("North", 1, 2, 0, 0, 11), new Entrance("South", 1, 1, 2, 0, 40));
  }

  @Test
  void shouldTellWhoCameInTwice() {
    DoorCount count =
        DoorCount.of(
            List.of(phone("North", scan(1, 50, Step.IN)), phone("South", scan(1, 40, Step.IN))),
            Map.of());

    assertThat(count.inside()).isEqualTo(1);
    assertThat(count.twice())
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

    DoorCount count =
        DoorCount.of(
            List.of(phone("North", scan(1, 10, Step.IN)), phone("South", scan(5, 20, Step.IN))),
            Map.of(before, now));

    assertThat(count.inside()).isEqualTo(1);
    assertThat(count.twice()).extracting(DoorCount.Twice::ticket).containsExactly(now);
  }

  @Test
  void shouldForgetWhatAPhoneHasUndone() {
    DoorCount count =
        DoorCount.of(
            List.of(
                phone("North", scan(1, 10, Step.IN)),
                phone(
                    "South",
                    scan(1, 20, Step.IN),
                    scan(2, 21, Step.IN),
                    scan(1, 22, Step.UNDONE),
                    scan(3, 23, Step.UNDONE))),
            Map.of());

    assertThat(count.inside()).isEqualTo(2);
    assertThat(count.twice()).isEmpty();
  }

  @Test
  void shouldKeepScansInFewBytes() {
    List<Scan> scans = new ArrayList<>();
    for (int number = 0; number < ScanSheet.MOST + 10; number++) {
      scans.add(new Scan(0xFFFFFF, 0xFFFF, ORDER, 0xFFFFFFFFL, Step.OUT, true, number % 2 == 0));
    }

    ScanSheet sheet = new ScanSheet("Süd", List.of()).with(scans);
    byte[] stored = sheet.write();

    assertThat(sheet.scans()).isEqualTo(scans.subList(0, ScanSheet.MOST));
    assertThat(stored).hasSize(2 + 4 + 15 * ScanSheet.MOST);
    assertThat(ScanSheet.read(stored)).isEqualTo(sheet);
    assertThat(Scan.of(scans.getFirst().text())).isEqualTo(scans.getFirst());
  }

  @ParameterizedTest
  @CsvSource({"01, '', 9", "02, 010700, 7", "02, 01ac0200, 300"})
  void shouldReadSheetsOfEachVersion(String version, String revisions, long revision) {
    byte[] stored =
        HexFormat.of().parseHex(version + "0141" + revisions + "000005000100000000020000000a01");

    ScanSheet sheet = ScanSheet.read(stored);

    assertThat(sheet.entrance()).isEqualTo("A");
    assertThat(sheet.scans()).containsExactly(new Scan(5, 1, 2, 10, Step.OUT, false, false));
    assertThat(sheet.revisionOf(0, 9)).isEqualTo(revision);
    assertThat(sheet.write()).isEqualTo(stored);
  }

  @Test
  void shouldKeepWhichPaperFirstHadEachScan() {
    List<Long> revisions = List.of(128L, 128L, 129L, 1L << 40, 1L << 40);
    ScanSheet sheet = new ScanSheet("A", Collections.nCopies(6, scan(1, 10, Step.IN)), revisions);

    assertThat(ScanSheet.read(sheet.write())).isEqualTo(sheet);
  }

  @Test
  void shouldTakeNoOtherTextForAScan() {
    String right = scan(1, 10, Step.IN).text();

    assertThat(Scan.of(right.substring(1))).isNull();
    assertThat(Scan.of("*" + right.substring(1))).isNull();
    assertThat(Scan.of(right.substring(0, right.length() - 1) + "D")).as("a fourth step").isNull();
  }
}

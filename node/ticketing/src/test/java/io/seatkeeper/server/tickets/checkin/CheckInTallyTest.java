package io.seatkeeper.server.tickets.checkin;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.http.SharedVectors;
import io.seatkeeper.server.tickets.checkin.CheckInTally.Entrance;
import io.seatkeeper.server.tickets.checkin.PhoneScans.Ticket;
import io.seatkeeper.server.tickets.checkin.Scan.Step;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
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

  @TestFactory
  Stream<DynamicTest> shouldMergeScansAsTheCheckInPageDoes() throws IOException {
    return SharedVectors.test(
        "check-in",
        vector -> {
          JsonObject phones = vector.getJsonObject("phones");
          Map<Ticket, Ticket> moved = new HashMap<>();
          for (Object pair : vector.getJsonArray("moved")) {
            moved.put(ticket((JsonArray) pair, 0), ticket((JsonArray) pair, 1));
          }

          CheckInTally tally =
              CheckInTally.of(
                  phones.fieldNames().stream()
                      .map(name -> phone(name, parseScans(phones.getJsonArray(name))))
                      .toList(),
                  moved);

          assertThat(tally.inside()).isEqualTo(vector.getInteger("inside"));
          assertThat(tally.entrances().stream().collect(toMap(Entrance::name, Entrance::in)))
              .isEqualTo(vector.getJsonObject("entries").getMap());
          assertThat(tally.duplicates())
              .map(CheckInTallyTest::describe)
              .isEqualTo(vector.getJsonArray("twice").getList());
        });
  }

  private static Ticket ticket(JsonArray objects, int index) {
    return new Ticket(objects.getInteger(index), 0, ORDER);
  }

  /** Each scan is a step, an object and a second, as in {@code IN 1 at 10}. */
  private static Scan[] parseScans(JsonArray scans) {
    return scans.stream()
        .map(scan -> scan.toString().split(" ", -1))
        .map(words ->
            scan(Integer.parseInt(words[1]), Long.parseLong(words[3]), Step.valueOf(words[0])))
        .toArray(Scan[]::new);
  }

  private static String describe(CheckInTally.DuplicateEntry twice) {
    return "%d: %s, %s"
        .formatted(twice.ticket().object(), twice.first().entrance(), twice.second().entrance());
  }

  @Test
  void shouldTotalEachEntrance() {
    CheckInTally tally =
        CheckInTally.of(
            List.of(
                phone("North", scan(1, 10, Step.IN), scan(2, 11, Step.IN)),
                phone("South", scan(1, 20, Step.OUT), scan(1, 30, Step.IN), scan(2, 40, Step.OUT))),
            Map.of());

    assertThat(tally.entrances())
        .containsExactly(
            new Entrance("North", 1, 2, 0, 0, 11), new Entrance("South", 1, 1, 2, 0, 40));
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
  void shouldKeepTheFirstDocumentRevisionOfEachScan() {
    List<Long> revisions = List.of(128L, 128L, 129L, 1L << 40, 1L << 40);
    ScanChunk chunk = new ScanChunk("A", Collections.nCopies(6, scan(1, 10, Step.IN)), revisions);

    assertThat(ScanChunk.read(chunk.write())).isEqualTo(chunk);
  }

  @Test
  void shouldNotMistakeOtherTextForAScan() {
    String right = scan(1, 10, Step.IN).toBase64();

    assertThat(Scan.parse(right.substring(1))).isNull();
    assertThat(Scan.parse("*" + right.substring(1))).isNull();
    assertThat(Scan.parse(right.substring(0, right.length() - 1) + "D"))
        .as("a fourth step")
        .isNull();
  }
}

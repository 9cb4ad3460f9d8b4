package io.seatkeeper.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a start makes of a torn log, also if the power fails again meanwhile. */
class LogRepairTest {
  private static final int SECTOR_BYTES = 512;
  private static final String OPEN = "log_inprogress_0";

  @TempDir private Path folder;

  /**
   * A log with bytes that did not reach the disk.
   *
   * @param ends the byte after each entry
   * @param kept how many entries a start keeps
   */
  record Tear(String name, List<Integer> ends, List<Integer> lost, int kept) {
    byte[] torn() throws IOException {
      byte[] log = log(ends);
      assertThat(lost).anyMatch(at -> log[at] != 0);
      lost.forEach(at -> log[at] = 0);
      return log;
    }

    byte[] repaired() throws IOException {
      return Arrays.copyOf(log(ends), ends.get(kept - 1));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Tear> tears() {
    return Stream.of(
        new Tear("a length of one byte", List.of(511, 600), List.of(511), 2),
        new Tear("the first of two bytes of a length", List.of(511, 1200), List.of(511), 2),
        new Tear("the first of three bytes of a length", List.of(511, 20_000), List.of(511), 2),
        new Tear("a whole length", List.of(510, 1200), range(510, 512), 1),
        new Tear("a sector in the middle", List.of(300, 1200), range(512, 1024), 1),
        new Tear("two first bytes", List.of(511, 1535, 2000), List.of(511, 1535), 3),
        new Tear("a first byte before a whole entry", List.of(511, 900, 1200), List.of(511), 3),
        new Tear(
            "a first byte before a torn entry",
            List.of(511, 900, 2000),
            Stream.concat(Stream.of(511), range(1024, 1536).stream()).toList(),
            2),
        new Tear("a last byte", List.of(300, 1025), List.of(1024), 2),
        new Tear("a last byte and the next entry", List.of(300, 1025, 2000), range(1024, 1536), 2));
  }

  @ParameterizedTest
  @MethodSource("tears")
  void shouldKeepEveryEntryThatItsChecksumCompletes(Tear tear) throws IOException {
    Path file = Files.write(folder.resolve(OPEN), tear.torn());
    List<byte[]> read = new ArrayList<>();
    StoredLog.read(folder, 0, read::add);

    assertThat(read).hasSize(tear.kept());
    assertThat(start()).isEqualTo(tear.kept() - 1);
    assertThat(file).hasBinaryContent(tear.repaired());
  }

  @ParameterizedTest
  @MethodSource("tears")
  void shouldEndInTheSameLogAfterAnInterruptedRepair(Tear tear) throws IOException {
    byte[] repaired = tear.repaired();
    for (byte[] left : interruptions(tear.torn(), repaired)) {
      Path file = Files.write(folder.resolve(OPEN), left);
      Files.write(folder.resolve(LogRewrite.COPY), Arrays.copyOf(repaired, repaired.length / 2));

      assertThat(start()).isEqualTo(tear.kept() - 1);

      byte[] log = Files.readAllBytes(file);
      assertThat(log).isEqualTo(Arrays.copyOf(repaired, Math.max(log.length, repaired.length)));
      assertThat(DurableFiles.list(folder)).containsExactly(file);
    }
  }

  @Test
  void shouldReportAMissingFirstByteInAClosedSegment() throws IOException {
    byte[] log = Arrays.copyOf(log(List.of(511, 900)), 900);
    log[511] = 0;

    assertReported("log_0-1", log, "log entry 1 is corrupt");
  }

  @Test
  void shouldReportAMissingFirstByteInAWrittenSector() throws IOException {
    byte[] log = log(List.of(500, 900));
    log[500] = 0;

    assertReported(OPEN, log, "log entry 1 is corrupt");
  }

  @Test
  void shouldReportAMissingLastByteInAWrittenSector() throws IOException {
    byte[] log = log(List.of(300, 1025, 1200));
    log[1024] = 0;

    assertReported(OPEN, log, "log entry 1 is corrupt");
  }

  @Test
  void shouldReportAHoleBetweenACompletedEntryAndAWholeOne() throws IOException {
    byte[] log = log(List.of(511, 900, 2000, 2200));
    log[511] = 0;
    Arrays.fill(log, 1024, 1536, (byte) 0);

    assertReported(OPEN, log, "log entry 2 is corrupt");
  }

  private void assertReported(String name, byte[] log, String message) throws IOException {
    Path file = Files.write(folder.resolve(name), log);

    assertThatThrownBy(this::start)
        .isInstanceOf(StorageException.class)
        .hasMessageContaining(message);
    assertThat(file).hasBinaryContent(log);
  }

  /** Treats the log as a starting node does, and returns the index compared with the marker. */
  private long start() throws IOException {
    LogVerifier.VerifiedLog log = LogVerifier.verify(folder);
    if (log.tornTail() != null) {
      log.tornTail().repair();
    }
    LogVerifier.makeDurable(folder);
    return log.last();
  }

  /**
   * What a power cut can leave of a repair, in whatever order the disk works: any of the changed
   * sectors, in a file that is as long as before, has a zeroed rest of its last sector, or is cut.
   */
  private static List<byte[]> interruptions(byte[] torn, byte[] repaired) {
    int end = repaired.length;
    byte[] zeroed = torn.clone();
    Arrays.fill(zeroed, end, Math.ceilDiv(end, SECTOR_BYTES) * SECTOR_BYTES, (byte) 0);
    List<byte[]> states = new ArrayList<>(List.of(torn, zeroed, Arrays.copyOf(torn, end)));
    for (int from = 0; from < end; from += SECTOR_BYTES) {
      int to = Math.min(end, from + SECTOR_BYTES);
      if (!Arrays.equals(torn, from, to, repaired, from, to)) {
        for (byte[] state : List.copyOf(states)) {
          byte[] written = state.clone();
          System.arraycopy(repaired, from, written, from, to - from);
          states.add(written);
        }
      }
    }
    return states;
  }

  private static List<Integer> range(int from, int to) {
    return IntStream.range(from, to).boxed().toList();
  }

  /** A segment whose entries end before the given bytes, with room after them. */
  private static byte[] log(List<Integer> ends) throws IOException {
    ByteBuffer log = ByteBuffer.allocate(ends.getLast() + 2 * SECTOR_BYTES);
    log.put(LogEntryScanner.HEADER);
    for (int index = 0; index < ends.size(); index++) {
      int size = ends.get(index) - log.position();
      int data = size;
      while (entry(index, data).length > size) {
        data--;
      }
      assertThat(log.put(entry(index, data)).position()).isEqualTo(ends.get(index));
    }
    return log.array();
  }

  private static byte[] entry(int index, int dataBytes) throws IOException {
    ByteString data = ByteString.copyFromUtf8("x".repeat(dataBytes));
    LogEntryProto entry =
        LogEntryProto.newBuilder()
            .setTerm(1)
            .setIndex(index)
            .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(data))
            .build();
    int size = CodedOutputStream.computeMessageSizeNoTag(entry);
    byte[] bytes = new byte[size + Integer.BYTES];
    CodedOutputStream.newInstance(bytes).writeMessageNoTag(entry);
    CRC32C checksum = new CRC32C();
    checksum.update(bytes, 0, size);
    return ByteBuffer.wrap(bytes).putInt(size, (int) checksum.getValue()).array();
  }
}

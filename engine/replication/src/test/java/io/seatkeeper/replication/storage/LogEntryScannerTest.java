package io.seatkeeper.replication.storage;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Torn writes and damage in an entry that begins shortly before the end of a sector. */
class LogEntryScannerTest {
  private static final int SECTOR_BYTES = 512;

  /** An entry has two bytes for its length and four for its checksum. */
  private static final int FRAME_BYTES = 6;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 100})
  void shouldTreatALastEntryWithoutItsFirstSectorAsTorn(int bytesInSector) {
    int start = SECTOR_BYTES - bytesInSector;
    byte[] log = log(start, 2);
    Arrays.fill(log, start, SECTOR_BYTES, (byte) 0);

    assertThat(isSecondEntryTorn(log)).isTrue();
  }

  @Test
  void shouldTreatAZeroedByteAsDamageIfTheRestOfItsSectorWasWritten() {
    byte[] log = log(SECTOR_BYTES - 2, 2);
    log[SECTOR_BYTES - 2] = 0;

    assertThat(isSecondEntryTorn(log)).isFalse();
  }

  @Test
  void shouldTreatAMissingFirstSectorAsDamageIfAnotherEntryFollows() {
    byte[] log = log(SECTOR_BYTES - 1, 3);
    log[SECTOR_BYTES - 1] = 0;

    assertThat(isSecondEntryTorn(log)).isFalse();
  }

  /** The entry may have been acknowledged before the byte was damaged. */
  @Test
  void shouldKeepALastEntryThatLacksOnlyItsFirstByte(@TempDir Path folder) throws IOException {
    byte[] whole = log(SECTOR_BYTES - 1, 2);
    byte[] log = whole.clone();
    log[SECTOR_BYTES - 1] = 0;

    assertThat(lastIndexAfterRepair(folder, log)).isEqualTo(1);
    assertThat(whole).startsWith(Files.readAllBytes(folder.resolve("log_inprogress_0")));
  }

  @Test
  void shouldRemoveALastEntryThatLacksMore(@TempDir Path folder) throws IOException {
    byte[] log = log(SECTOR_BYTES - 3, 2);
    Arrays.fill(log, SECTOR_BYTES - 3, SECTOR_BYTES, (byte) 0);

    assertThat(lastIndexAfterRepair(folder, log)).isZero();
  }

  /** The marker and the snapshot are compared with this index before anything is repaired. */
  @Test
  void shouldCountAnEntryThatWillBeCompleted(@TempDir Path folder) throws IOException {
    byte[] log = log(SECTOR_BYTES - 1, 2);
    log[SECTOR_BYTES - 1] = 0;
    Files.write(folder.resolve("log_inprogress_0"), log);

    assertThat(LogVerifier.verify(folder).last()).isEqualTo(1);
  }

  @Test
  void shouldReadAnEntryThatLacksOnlyItsFirstByte(@TempDir Path folder) throws IOException {
    byte[] log = log(SECTOR_BYTES - 1, 2);
    log[SECTOR_BYTES - 1] = 0;
    Path file = Files.write(folder.resolve("log_inprogress_0"), log);
    List<byte[]> entries = new ArrayList<>();

    StoredLog.read(folder, 0, entries::add);

    assertThat(entries).hasSize(2);
    assertThat(file).hasBinaryContent(log);
  }

  @Test
  void shouldReportADamagedEntryAfterOneThatLacksItsFirstByte(@TempDir Path folder)
      throws IOException {
    byte[] log = log(SECTOR_BYTES - 1, 3);
    log[SECTOR_BYTES - 1] = 0;
    log[2 * SECTOR_BYTES + 100] ^= 1;
    Files.write(folder.resolve("log_inprogress_0"), log);

    assertThatThrownBy(() -> LogVerifier.verify(folder))
        .isInstanceOf(StorageException.class)
        .hasMessageContaining("log entry 2 is corrupt");
  }

  @Test
  void shouldRemoveATornEntryAfterOneThatLacksItsFirstByte(@TempDir Path folder)
      throws IOException {
    byte[] log = log(SECTOR_BYTES - 1, 3);
    log[SECTOR_BYTES - 1] = 0;
    Arrays.fill(log, 2 * SECTOR_BYTES, log.length, (byte) 0);

    assertThat(lastIndexAfterRepair(folder, log)).isEqualTo(1);
  }

  private static long lastIndexAfterRepair(Path folder, byte[] log) throws IOException {
    Files.write(folder.resolve("log_inprogress_0"), log);
    requireNonNull(LogVerifier.verify(folder).tornTail()).repair();
    LogVerifier.VerifiedLog repaired = LogVerifier.verify(folder);
    assertThat(repaired.tornTail()).isNull();
    return repaired.last();
  }

  private static boolean isSecondEntryTorn(byte[] log) {
    LogEntryScanner scanner = new LogEntryScanner(log);
    assertThat(scanner.nextEntry(0)).isTrue();
    assertThat(scanner.nextEntry(1)).isFalse();
    return scanner.isTorn(1);
  }

  /** A segment of equally long entries, of which the second begins at the given byte. */
  private static byte[] log(int secondStart, int entries) {
    ByteBuffer log = ByteBuffer.allocate(4 * SECTOR_BYTES).put(LogEntryScanner.HEADER);
    int length = secondStart - log.position() - FRAME_BYTES;
    for (int index = 0; index < entries; index++) {
      int start = log.position();
      byte[] content = new byte[length];
      Arrays.fill(content, (byte) 'x');
      // The Protobuf fields for term 1 and the index, and an unknown one with the remaining bytes.
      int rest = length - 7;
      ByteBuffer.wrap(content)
          .put(new byte[] {8, 1, 16, (byte) index, 122, (byte) (rest | 0x80), (byte) (rest >> 7)});
      log.put((byte) (length | 0x80)).put((byte) (length >> 7)).put(content);
      CRC32C checksum = new CRC32C();
      checksum.update(log.array(), start, log.position() - start);
      log.putInt((int) checksum.getValue());
    }
    return log.array();
  }
}

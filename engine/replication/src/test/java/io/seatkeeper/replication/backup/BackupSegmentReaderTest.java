package io.seatkeeper.replication.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.entry.EntryFormat;
import io.seatkeeper.replication.snapshot.SnapshotId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackupSegmentReaderTest {
  private static final int ENTRY_BYTES = 24 + EntryFormat.HEADER_BYTES;

  private Path file;
  private byte[] intact;

  @BeforeEach
  void write(@TempDir Path folder) throws IOException {
    file = folder.resolve("entries");
    try (BackupSegment.Writer writer =
        new BackupSegment.Writer(file, 7, BackupEncryption.NONE, (_, _) -> {})) {
      for (int index = 0; index < 3; index++) {
        writer.add(
            new BackupSegment.Entry(new SnapshotId(1, index), EntryFormat.write(5, 6, List.of())));
      }
      writer.force();
    }
    intact = Files.readAllBytes(file);
  }

  @Test
  void shouldReportEveryWrongBitAndStillReadTheOtherEntries() throws IOException {
    for (int bit = 8 * BackupSegment.HEAD_BYTES; bit < 8 * intact.length; bit++) {
      byte[] bytes = intact.clone();
      bytes[bit / 8] ^= (byte) (1 << (bit % 8));
      int hit = (bit / 8 - BackupSegment.HEAD_BYTES) / ENTRY_BYTES;

      assertThat(read(bytes)).as("bit %d", bit).isEqualTo("012".replace("" + hit, "!"));
    }
  }

  @Test
  void shouldTreatEveryTruncationAsATornWrite() throws IOException {
    for (int length = 0; length <= intact.length; length++) {
      int whole = (length - BackupSegment.HEAD_BYTES) / ENTRY_BYTES;

      assertThat(read(Arrays.copyOf(intact, length))).isEqualTo("012".substring(0, whole));
    }
  }

  /** The indexes that are read, with an exclamation mark for damage. */
  private String read(byte[] bytes) throws IOException {
    StringBuilder summary = new StringBuilder();
    try (BackupSegmentReader reader = new BackupSegmentReader(Files.write(file, bytes), 7)) {
      BackupSegment.Entry entry;
      do {
        entry = reader.nextEntry();
        summary
            .append(reader.skippedDamage() ? "!" : "")
            .append(entry == null ? "" : entry.position().index());
      } while (entry != null);
    }
    return summary.toString();
  }
}

package io.seatkeeper.replication.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurableMarkerTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({"-1, 0", "-1, 4096", "0, 0", "0, 4096", "77, 0", "77, 4096"})
  void shouldReadItsIndexFromEitherSlotFromTheStart(long index, int torn) throws IOException {
    Path file = directory.resolve("marker");
    DurableMarker.create(file, index);
    byte[] bytes = Files.readAllBytes(file);
    bytes[torn + 20] ^= 1;
    Files.write(file, bytes);

    assertThat(DurableMarker.open(file).index()).isEqualTo(index);
  }

  @Test
  void shouldNotReportTheOriginalFileAsACopy() throws IOException {
    Path file = directory.resolve("marker");
    DurableMarker.create(file, 7).advance(8);

    assertThat(DurableMarker.open(file).isCopied()).isFalse();
  }

  @Test
  void shouldBeACopyWhereAnOlderOneIsWrittenIntoTheFile() throws IOException {
    Path file = directory.resolve("marker");
    DurableMarker marker = DurableMarker.create(file, 7);
    byte[] older = Files.readAllBytes(file);
    marker.renew();

    Files.write(file, older);

    assertThat(DurableMarker.open(file).isCopied()).isTrue();
  }

  @Test
  void shouldDetectACopyUnderAnotherFileName() throws IOException {
    Path file = directory.resolve("marker");
    DurableMarker.create(file, 7);

    Path copy = Files.copy(file, directory.resolve("copy"), StandardCopyOption.COPY_ATTRIBUTES);

    assertThat(DurableMarker.open(copy).isCopied()).isTrue();
  }

  @Test
  void shouldCountAsACopyOnceItIsDisowned() throws IOException {
    Path file = directory.resolve("marker");
    DurableMarker marker = DurableMarker.create(file, 7);

    marker.markAsCopy();
    marker.advance(8);

    assertThat(DurableMarker.open(file).isCopied()).isTrue();
  }

  @Test
  void shouldIncreaseItsAgeDurablyWithEachRenewal() throws IOException {
    Path file = directory.resolve("marker");
    DurableMarker marker = DurableMarker.create(file, 7);
    long age = marker.age();

    marker.renew();

    assertThat(marker.age()).isGreaterThan(age);
    assertThat(DurableMarker.open(file).age()).isEqualTo(marker.age());
  }

  /** Builds before this one know two slots, and write them in turn into the file that is there. */
  @Test
  void shouldNotMistakeAnEarlierBuildsMarkerForACopy() throws IOException {
    Path file = directory.resolve("marker");
    DurableMarker.create(file, 7);
    ByteBuffer slot = ByteBuffer.allocate(28);
    slot.putLong(0x534b4d41524b3031L).putLong(99).putLong(12);
    CRC32C checksum = new CRC32C();
    checksum.update(slot.array(), 0, 24);
    slot.putInt((int) checksum.getValue()).flip();
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.write(slot, 4096);
    }

    DurableMarker marker = DurableMarker.open(file);

    assertThat(marker.index()).isEqualTo(12);
    assertThat(marker.isCopied()).isFalse();
  }
}

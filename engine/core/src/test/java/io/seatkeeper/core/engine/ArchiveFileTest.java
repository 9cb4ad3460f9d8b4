package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.WORKSPACE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.codec.ArchiveCodec;
import io.seatkeeper.core.codec.ArchiveIndex;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveGroup;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ArchiveContent;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A damaged file is never taken for an archive's content. */
final class ArchiveFileTest {
  private final ArchiveFixture archives = new ArchiveFixture();
  private final EngineFixture shard = archives.shard;

  private Archive archive(String kind) {
    archives.sell(archives.orders.priced("gala"), "o1", 0);
    archives.store("scan/gala.P1", "show/gala");
    return kind.equals("group") ? archives.archiveGroup("gala") : archives.archiveDocuments("gala");
  }

  private static void verify(Archive archive, byte[] bytes) {
    ArchiveIndex.File file = ArchiveIndex.File.of(bytes);
    ArchiveIndex.read(file, archive.name(), archive.contentHash()).verify(file);
  }

  /** Both the engine and the check of checksums alone must reject it. */
  private void assertRejected(Archive archive, byte[] file, String damage) {
    assertThat(archives.upload(archive, file))
        .as(damage)
        .isEqualTo(new Rejected(Rejection.ARCHIVE_UNREADABLE, archive.name()));
    assertThatThrownBy(() -> verify(archive, file), damage).isInstanceOf(UnreadableException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"group", "documents"})
  void shouldRejectEveryFlippedBit(String kind) {
    Archive archive = archive(kind);
    byte[] file = archives.file(archive);
    verify(archive, file);

    for (int bit = 0; bit < 8 * file.length; bit++) {
      byte[] damaged = file.clone();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));
      assertRejected(archive, damaged, "bit " + bit);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"group", "documents"})
  void shouldRejectEveryTruncation(String kind) {
    Archive archive = archive(kind);
    byte[] file = archives.file(archive);

    for (int length = 1; length < file.length; length++) {
      assertRejected(archive, Arrays.copyOf(file, length), "length " + length);
    }
  }

  @Test
  void shouldRejectBytesAfterTheEnd() {
    Archive archive = archive("group");
    byte[] file = archives.file(archive);

    assertRejected(archive, Arrays.copyOf(file, file.length + 1), "one more byte");
  }

  @Test
  void shouldRejectTheFileOfAnotherArchive() {
    Archive group = archive("group");

    assertRejected(group, archives.file(archives.archiveDocuments("gala")), "another file");
  }

  @Test
  void shouldRejectOtherContentWithValidChecksums() {
    archives.sell(archives.orders.priced("gala"), "o1", 0);
    ArchiveContent content =
        requireNonNull(shard.engine.archiveContent(new ArchiveGroup("gala", 0)));
    Archive archive = archives.archiveGroup("gala");
    byte[] withoutOrders =
        ArchiveCodec.encode(
            new ArchiveContent(archive, content.events(), content.charts(), List.of(), List.of()));

    assertThat(archives.upload(archive, withoutOrders))
        .isEqualTo(new Rejected(Rejection.ARCHIVE_UNREADABLE, archive.name()));
  }

  @Test
  void shouldSendALargeFileInChunksThatTheEngineAccepts() {
    // Random bytes do not compress.
    byte[] picture = new byte[3 * Limits.GROUP_CHUNK_BYTES];
    new Random(1).nextBytes(picture);
    shard.done(new StoreDocument(WORKSPACE, "show/gala", 0, Bytes.copyOf(picture)));
    Archive archive = archives.archiveDocuments("gala");

    archives.unarchive(archive);

    assertThat(ArchiveCodec.toUnarchiveChunks(archive, archives.file(archive))).hasSize(4);
    assertThat(requireNonNull(shard.engine.view().document(WORKSPACE, "show/gala")).bytes())
        .isEqualTo(Bytes.copyOf(picture));
  }

  @Test
  void shouldWriteTheSameFileAfterASnapshot() {
    int event = archives.orders.priced("gala");
    archives.sellAndRefund(event, "o1", 0);
    archives.sell(event, "o2", 1);
    SeatEngine restored = shard.restored().engine;

    byte[] file = archives.file(archives.archiveGroup("gala"));

    assertThat(
            ArchiveCodec.encode(
                requireNonNull(restored.archiveContent(new ArchiveGroup("gala", 0)))))
        .isEqualTo(file);
  }
}

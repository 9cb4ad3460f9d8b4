package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.WORKSPACE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.codec.ArchiveCodec;
import io.seatkeeper.core.codec.ArchiveDecoder;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RoomCommand.LetIn;
import io.seatkeeper.core.command.RoomCommand.SetRoom;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ShardView;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Archive files are never rewritten, so every later release must open those of version 19. The
 * snapshot has their summaries.
 */
final class GoldenArchiveTest {
  private static final HexFormat HEX = HexFormat.of();
  private static final String SNAPSHOT = "behaviour-19/snapshot.txt";
  private static final String GROUP = "behaviour-19/group-archive.txt";
  private static final String DOCUMENTS = "behaviour-19/documents-archive.txt";

  private final ArchiveFixture archives = new ArchiveFixture();
  private final EngineFixture shard = archives.shard;
  private final int first = archives.orders.priced("season.first");
  private final int second = archives.orders.priced("season.second");

  @BeforeEach
  void sell() {
    archives.sell(first, "o1", 0, new OrderCode("friends", 5, 10, 0, List.of()), "basket");
    // Enough for a second block of orders.
    for (int order = 0; order < 64; order++) {
      archives.sellAndRefund(second, "r" + order, 1);
    }
    shard.done(EngineFixture.bookFree("guests", "bea", EngineFixture.area(first, 3)));
    shard.done(EngineFixture.status("reserved", first, 1));
    shard.done(
        EngineFixture.update(
            first,
            EngineFixture.block(2, "broken"),
            EngineFixture.channel(3, "club"),
            EngineFixture.extraData(4, "{}")));
    shard.done(new SetRoom(second, RoomFixture.PLAN));
    shard.done(new LetIn(second, shard.lease(1)));
    archives.store("scan/season.P1", "scan/season.P2", "show/season");
    // Tokens and cached outcomes expire, which keeps the snapshot small.
    shard.advance(2 * shard.engine.view().requestWindowMillis());
  }

  private static SeatEngine restoreGolden() throws IOException {
    return Golden.restore(SNAPSHOT);
  }

  private void useGoldenFiles() {
    archives.files.put("group/season", Golden.bytes(GROUP));
    archives.files.put("documents/acme/season", Golden.bytes(DOCUMENTS));
  }

  @Test
  void shouldWriteTheGoldenGroupFile() {
    Golden.assertSame(
        GROUP, List.of(HEX.formatHex(archives.file(archives.archiveGroup("season")))));
  }

  @Test
  void shouldWriteTheGoldenDocumentsFile() {
    Golden.assertSame(
        DOCUMENTS, List.of(HEX.formatHex(archives.file(archives.archiveDocuments("season")))));
  }

  @Test
  void shouldWriteTheGoldenSnapshot() throws IOException {
    archives.archiveGroup("season");
    archives.archiveDocuments("season");

    Golden.assertSame(SNAPSHOT, Golden.snapshot(shard.engine));
  }

  @Test
  void shouldLoadTheGoldenFilesWhole() throws IOException {
    useGoldenFiles();
    EngineFixture restored = new EngineFixture(restoreGolden());
    List<Archive> summaries = restored.engine.view().indexes().archives();
    assertThat(summaries).hasSize(2);

    for (Archive archive : summaries) {
      ArchiveCodec.toUnarchiveChunks(archive, archives.file(archive))
          .forEach(chunk -> restored.apply(Request.unkeyed(chunk)));
    }

    assertThat(restored.engine.view().contentHash()).isEqualTo(shard.engine.view().contentHash());
  }

  @Test
  void shouldReadTheGoldenFilesBlockByBlock() throws IOException {
    useGoldenFiles();
    ShardView expected = shard.engine.view();

    ShardView view = restoreGolden().view(new ArchiveDecoder(archives));

    assertThat(view.documents(WORKSPACE, ""))
        .hasSize(3)
        .isEqualTo(expected.documents(WORKSPACE, ""));
    for (int event : List.of(first, second)) {
      assertThat(view.orders(event)).isNotEmpty().isEqualTo(expected.orders(event));
      assertThat(requireNonNull(view.event(event)).counts()).isEqualTo(shard.view(event).counts());
    }
  }
}

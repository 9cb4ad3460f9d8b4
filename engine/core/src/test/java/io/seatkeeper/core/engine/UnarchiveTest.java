package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.WORKSPACE;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.codec.ArchiveCodec;
import io.seatkeeper.core.command.ArchiveCommand.UnarchiveChunk;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.GroupChunkStored;
import io.seatkeeper.core.outcome.Outcome.Unarchived;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.EventRevenueView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.Indexes;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An archive's file brings its content back, and everything continues where it stopped. */
final class UnarchiveTest {
  private static final OrderCode TWICE = new OrderCode("friends", 2, 10, 0, List.of());

  private final ArchiveFixture archives = new ArchiveFixture();
  private final EngineFixture fixture = archives.shard;
  private final int event = archives.orders.priced("gala");

  private void roundTrip() {
    archives.unarchive(archives.archiveGroup("gala"));
  }

  @Test
  void shouldRestoreTheContentHash() {
    archives.sell(event, "o1", 0, TWICE, "basket");
    archives.sellAndRefund(event, "o2", 1);
    fixture.done(EngineFixture.bookFree("guests", "bea", EngineFixture.area(event, 3)));
    fixture.done(EngineFixture.status("reserved", event, 2));
    long hash = fixture.engine.view().contentHash();

    roundTrip();

    assertThat(fixture.engine.view().contentHash()).isEqualTo(hash);
    assertThat(fixture.engine.view().archiveTotals())
        .isEqualTo(new ShardView.ArchiveTotals(0, 0, 0));
  }

  @Test
  void shouldContinueReceiptNumbers() {
    archives.sell(event, "o1", 0);
    archives.sellAndRefund(event, "o2", 1);
    roundTrip();

    archives.sell(event, "o3", 1);

    assertThat(archives.orders.order(event, "o3").receipt()).isEqualTo(3);
  }

  @Test
  void shouldContinueToCountUsesOfAPromoCode() {
    archives.sell(event, "o1", 0, TWICE, "");
    roundTrip();

    archives.sell(event, "o2", 1, TWICE, "");

    fixture.rejected(archives.open(event, "o3", 2, TWICE, ""), Rejection.CODE_USED_UP);
  }

  @Test
  void shouldContinueToCountMoney() {
    ArchiveFixture never = new ArchiveFixture();
    never.orders.priced("gala");
    for (ArchiveFixture shard : List.of(never, archives)) {
      shard.sell(event, "o1", 0);
      shard.sellAndRefund(event, "o2", 1);
    }
    roundTrip();

    never.sell(event, "o3", 2);
    archives.sell(event, "o3", 2);

    assertThat(fixture.engine.view().revenue(event))
        .isEqualTo(never.view().revenue(event))
        .isNotEqualTo(EventRevenueView.NONE);
  }

  @Test
  void shouldKeepEventsAndOrdersOutOfTheJournals() {
    archives.sell(event, "o1", 0);
    Indexes indexes = fixture.engine.view().indexes();
    Cursor events = indexes.changedEvents(null).next();
    Cursor orders = indexes.changedOrders(null).next();

    roundTrip();

    assertThat(indexes.changedEvents(events).keys()).isEmpty();
    assertThat(indexes.changedOrders(orders).keys()).isEmpty();
  }

  @Test
  void shouldExceedTheLimitOfDocuments() {
    archives.store("show/gala");
    Archive archive = archives.archiveDocuments("gala");
    Bytes longest = Bytes.copyOf(new byte[Limits.DOCUMENT_BYTES]);
    for (int document = 0;
        document < Limits.ALL_DOCUMENT_BYTES / Limits.DOCUMENT_BYTES;
        document++) {
      fixture.applyUnchecked(new StoreDocument(WORKSPACE, "picture/" + document, 0, longest));
    }

    Outcome outcome =
        fixture
            .applyUnchecked(
                ArchiveCodec.toUnarchiveChunks(archive, archives.file(archive)).getFirst())
            .outcome();

    assertThat(outcome).isEqualTo(new Unarchived(archive.name()));
    assertThat(fixture.engine.view().indexes().usage().documentBytes())
        .isGreaterThan(Limits.ALL_DOCUMENT_BYTES);
  }

  @Test
  void shouldExceedTheLimitOfEvents() {
    Archive archive = archives.archiveGroup("gala");
    for (int other = 0; other < Limits.EVENTS; other++) {
      // Without keys: so many of the fixture's would collide in the idempotency cache.
      Command create =
          new CreateEvent(WORKSPACE, "e" + other, "A show", "hall", 0, EventSettings.DEFAULT);
      fixture.engine.apply(0, fixture.now, 0, Request.unkeyed(create));
    }

    fixture.applyUnchecked(
        ArchiveCodec.toUnarchiveChunks(archive, archives.file(archive)).getFirst());

    assertThat(fixture.engine.view().eventCount()).isEqualTo(Limits.EVENTS + 1);
  }

  @Test
  void shouldChangeNothingWhenRetried() {
    Archive archive = archives.archiveGroup("gala");
    archives.unarchive(archive);
    archives.sell(event, "o1", 0);
    long hash = fixture.engine.view().contentHash();

    archives.unarchive(archive);

    assertThat(fixture.engine.view().contentHash()).isEqualTo(hash);
  }

  @Test
  void shouldRejectTheFileOfAnEarlierArchive() {
    Archive earlier = archives.archiveGroup("gala");
    byte[] file = archives.file(earlier);
    archives.unarchive(earlier);
    archives.sell(event, "o1", 0);
    Archive current = archives.archiveGroup("gala");

    fixture.rejected(ArchiveCodec.toUnarchiveChunks(earlier, file).getFirst(), Rejection.ARCHIVED);
    fixture.rejected(
        ArchiveCodec.toUnarchiveChunks(current, file).getFirst(), Rejection.ARCHIVE_UNREADABLE);
  }

  @Test
  void shouldLoadNothingBeforeTheLastChunk() {
    Archive archive = archives.archiveGroup("gala");

    assertThat(fixture.done(archives.third(archive, 0)))
        .isEqualTo(new GroupChunkStored(archive.name(), 0));
    fixture.done(archives.third(archive, 1));
    assertThat(fixture.engine.view().eventCount()).isZero();

    assertThat(fixture.done(archives.third(archive, 2))).isEqualTo(new Unarchived(archive.name()));
  }

  @Test
  void shouldContinueAnUploadAfterARepeatedChunk() {
    Archive archive = archives.archiveGroup("gala");
    fixture.done(archives.third(archive, 0));
    fixture.done(archives.third(archive, 1));

    fixture.done(archives.third(archive, 0));

    assertThat(fixture.done(archives.third(archive, 2))).isInstanceOf(Unarchived.class);
  }

  @Test
  void shouldContinueAnUploadAfterASnapshot() {
    Archive archive = archives.archiveGroup("gala");
    fixture.done(archives.third(archive, 0));
    fixture.done(archives.third(archive, 1));

    assertThat(fixture.restored().done(archives.third(archive, 2))).isInstanceOf(Unarchived.class);
  }

  @Test
  void shouldRejectAChunkOutOfOrder() {
    Archive archive = archives.archiveGroup("gala");
    fixture.done(archives.third(archive, 0));

    fixture.rejected(archives.third(archive, 2), Rejection.GROUP_CHUNK_UNEXPECTED);
  }

  @Test
  void shouldRejectAnEmptyChunk() {
    Archive archive = archives.archiveGroup("gala");
    Bytes none = Bytes.copyOf(new byte[0]);

    fixture.rejected(
        new UnarchiveChunk(archive.name(), archive.contentHash(), 7, 0, 1, none),
        Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldRestartAnUploadThatExpired() {
    Archive archive = archives.archiveGroup("gala");
    fixture.done(archives.third(archive, 0));
    fixture.advance(Limits.UPLOAD_MILLIS + 1);

    fixture.done(archives.third(archive, 0));
    fixture.done(archives.third(archive, 1));

    assertThat(fixture.done(archives.third(archive, 2))).isInstanceOf(Unarchived.class);
  }
}

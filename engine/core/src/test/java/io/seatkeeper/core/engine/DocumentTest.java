package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.WORKSPACE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.CopyDocument;
import io.seatkeeper.core.command.Command.CreateWorkspace;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.RenameDocument;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.outcome.Outcome.DocumentRemoved;
import io.seatkeeper.core.outcome.Outcome.DocumentStored;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What organisers write. */
class DocumentTest {
  private static final String NAME = "drawing/hall";
  private static final Bytes FIRST = Bytes.copyOf(new byte[] {1, 2, 3});
  private static final Bytes SECOND = Bytes.copyOf(new byte[] {4, 5});

  private final EngineFixture shard = new EngineFixture();

  @BeforeEach
  void switchFeatureVersion() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.DOCUMENTS.sinceVersion()));
  }

  private long store(String name, long revision, Bytes bytes) {
    return ((DocumentStored) shard.done(new StoreDocument(WORKSPACE, name, revision, bytes)))
        .revision();
  }

  @Test
  void shouldStoreAWrittenDocument() {
    long revision = store(NAME, 0, FIRST);

    assertThat(revision).isPositive();
    assertThat(shard.engine.view().documents(WORKSPACE, NAME))
        .extracting(StoredDocument::revision, StoredDocument::bytes)
        .containsExactly(tuple(revision, FIRST));
    assertThat(shard.engine.view().document(WORKSPACE, NAME)).isNotNull();
    assertThat(shard.engine.view().document(WORKSPACE, "drawing/other")).isNull();
  }

  @Test
  void shouldRejectAWriteBasedOnAStaleRevision() {
    long first = store(NAME, 0, FIRST);
    long second = store(NAME, first, SECOND);

    shard.rejected(new StoreDocument(WORKSPACE, NAME, first, FIRST), Rejection.PAPER_CHANGED);
    shard.rejected(new StoreDocument(WORKSPACE, NAME, 0, FIRST), Rejection.PAPER_CHANGED);
    shard.rejected(new RemoveDocument(WORKSPACE, NAME, first), Rejection.PAPER_CHANGED);

    assertThat(second).isGreaterThan(first);
    assertThat(store(NAME, DocumentCommand.ANY_REVISION, FIRST)).isGreaterThan(second);
  }

  @Test
  void shouldDeleteARemovedDocument() {
    long revision = store(NAME, 0, FIRST);

    assertThat(shard.done(new RemoveDocument(WORKSPACE, NAME, revision)))
        .isEqualTo(new DocumentRemoved(NAME));

    assertThat(shard.engine.view().document(WORKSPACE, NAME)).isNull();
    shard.rejected(new RemoveDocument(WORKSPACE, NAME, revision), Rejection.PAPER_UNKNOWN);
    assertThat(store(NAME, 0, SECOND)).as("no revision comes twice").isGreaterThan(revision);
  }

  @Test
  void shouldListDocumentsOfOneKind() {
    store("show/gig", 0, FIRST);
    store("drawing/hall", 0, FIRST);
    store("drawing/club", 0, FIRST);

    assertThat(shard.engine.view().documents(WORKSPACE, "drawing/"))
        .extracting(StoredDocument::name)
        .containsExactly("drawing/club", "drawing/hall");
    assertThat(shard.engine.view().documents("nobody", "drawing/")).isEmpty();
  }

  @Test
  void shouldRejectInvalidDocuments() {
    Bytes nothing = Bytes.copyOf(new byte[0]);
    Bytes tooLong = Bytes.copyOf(new byte[Limits.DOCUMENT_BYTES + 1]);

    shard.rejected(new StoreDocument("nobody", NAME, 0, FIRST), Rejection.WORKSPACE_UNKNOWN);
    shard.rejected(new StoreDocument(WORKSPACE, "hall", 0, FIRST), Rejection.MALFORMED_COMMAND);
    shard.rejected(new StoreDocument(WORKSPACE, NAME, 0, nothing), Rejection.MALFORMED_COMMAND);
    shard.rejected(new StoreDocument(WORKSPACE, NAME, 0, tooLong), Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldLimitTheStoredBytes() {
    Bytes longest = Bytes.copyOf(new byte[Limits.DOCUMENT_BYTES]);
    long documents = Limits.LEGACY_ALL_DOCUMENT_BYTES / Limits.DOCUMENT_BYTES;
    // Hashing all documents after each one is quadratic: 16 GB. The sum is checked after the last.
    for (int document = 0; document < documents; document++) {
      StoreDocument store = new StoreDocument(WORKSPACE, "picture/" + document, 0, longest);
      assertThat(shard.applyUnchecked(store).outcome()).isInstanceOf(DocumentStored.class);
    }

    shard.rejected(new StoreDocument(WORKSPACE, NAME, 0, FIRST), Rejection.TOO_MUCH_STATE);

    store("picture/0", DocumentCommand.ANY_REVISION, FIRST);
    store(NAME, 0, FIRST);
  }

  @Test
  void shouldRenameInAFullStore() {
    shard.done(new SwitchFeatureVersion(VersionedFeature.DOCUMENT_RESERVE.sinceVersion()));
    Bytes longest = Bytes.copyOf(new byte[Limits.DOCUMENT_BYTES]);
    for (int document = 0;
        document < Limits.ALL_DOCUMENT_BYTES / Limits.DOCUMENT_BYTES;
        document++) {
      StoreDocument store = new StoreDocument(WORKSPACE, "picture/" + document, 0, longest);
      assertThat(shard.applyUnchecked(store).outcome()).isInstanceOf(DocumentStored.class);
    }
    shard.rejected(new StoreDocument(WORKSPACE, NAME, 0, FIRST), Rejection.TOO_MUCH_STATE);

    shard.done(new RenameDocument(WORKSPACE, "picture/0", DocumentCommand.ANY_REVISION, NAME));

    assertThat(shard.engine.view().document(WORKSPACE, "picture/0")).isNull();
    assertThat(shard.engine.view().document(WORKSPACE, NAME))
        .extracting(StoredDocument::bytes)
        .isEqualTo(longest);
  }

  @Test
  void shouldNotRenameBeforeVersion18() {
    long revision = store(NAME, 0, FIRST);

    shard.rejected(
        new RenameDocument(WORKSPACE, NAME, revision, "a/b"), Rejection.BEHAVIOUR_TOO_OLD);
  }

  @Test
  void shouldRejectDocumentsAtAnOlderFeatureVersion() {
    EngineFixture old = new EngineFixture();

    old.rejected(new StoreDocument(WORKSPACE, NAME, 0, FIRST), Rejection.BEHAVIOUR_TOO_OLD);
    old.rejected(new RemoveDocument(WORKSPACE, NAME, 0), Rejection.BEHAVIOUR_TOO_OLD);
  }

  /** The file says what the first build with feature version 8 wrote. */
  @Test
  void shouldWriteTheSameBytesAndHashes() throws IOException {
    SeatEngine engine = new SeatEngine();
    List<Command> commands =
        List.of(
            new SwitchFeatureVersion(VersionedFeature.DOCUMENTS.sinceVersion()),
            new CreateWorkspace("hall", Mode.LIVE, "a".repeat(64), "b".repeat(64), FIRST),
            new StoreDocument("hall", "drawing/hall", 0, FIRST),
            new StoreDocument("hall", "show/gig", DocumentCommand.ANY_REVISION, SECOND),
            new StoreDocument("hall", "drawing/club", 0, SECOND),
            new RemoveDocument("hall", "drawing/club", 5));

    SeatEngine restored = Golden.assertSameRun("behaviour-8/papers.txt", engine, commands);

    assertThat(restored.view().documents("hall", ""))
        .isEqualTo(engine.view().documents("hall", ""));
    assertThat(restored.view().documents("hall", "")).hasSize(2);
  }

  @Test
  void shouldKeepTheTimeOfACopiedDocument() {
    CopyDocument copy = new CopyDocument(WORKSPACE, NAME, 0, FIRST, 1234);
    shard.rejected(copy, Rejection.BEHAVIOUR_TOO_OLD);
    shard.done(new SwitchFeatureVersion(26));

    shard.done(copy);

    assertThat(shard.engine.view().document(WORKSPACE, NAME))
        .extracting(StoredDocument::storedWallMillis)
        .isEqualTo(1234L);
    shard.rejected(copy, Rejection.PAPER_CHANGED);
  }
}

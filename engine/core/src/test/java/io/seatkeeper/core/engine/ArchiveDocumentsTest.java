package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.WORKSPACE;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.RenameDocument;
import io.seatkeeper.core.outcome.Outcome.DocumentStored;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.StoredDocument;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The documents of one subject are archived together, and readers still find them. */
final class ArchiveDocumentsTest {
  private static final String NAME = "documents/acme/gala";
  private static final long ANY = DocumentCommand.ANY_REVISION;

  private final ArchiveFixture archives = new ArchiveFixture();
  private final EngineFixture shard = archives.shard;

  @BeforeEach
  void store() {
    archives.store("scan/gala.P2", "show/gala", "scan/gala", "scan/gala.P1.Px", "drawing/gala");
    archives.store("scan/gal", "scan/gala-2", "scan/gala.", "scan/gala.late", "shop/galas");
  }

  @Test
  void shouldTakeOnlyTheSubjectsDocumentsInTheGivenFolders() {
    archives.archiveDocuments("gala");

    assertThat(shard.engine.view().indexes().residentDocuments(WORKSPACE, ""))
        .extracting(StoredDocument::name)
        .containsExactly(
            "drawing/gala",
            "scan/gal",
            "scan/gala-2",
            "scan/gala.",
            "scan/gala.late",
            "shop/galas");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "s",
        "sh",
        "show",
        "scan/",
        "scan/g",
        "scan/gala",
        "scan/gala.",
        "scan/gala..",
        "scan/gala.P",
        "scan/gala.P1.P",
        "scan/gala.l",
        "scan/galax",
        "scan/.P",
        "drawing/",
        "other/",
        "/"
      })
  void shouldListTheSameDocumentsForAPrefix(String prefix) {
    archives.store("scan/gala..P1");
    List<StoredDocument> before = archives.view().documents(WORKSPACE, prefix);

    for (String subject : List.of("gala", "gal", "gala-2", "gala.", "gala.late")) {
      archives.archiveDocuments(subject);

      assertThat(archives.view().documents(WORKSPACE, prefix)).as(subject).isEqualTo(before);
    }
  }

  @Test
  void shouldFindEachDocumentByName() {
    List<StoredDocument> all = archives.view().documents(WORKSPACE, "");

    archives.archiveDocuments("gala");

    assertThat(all)
        .allSatisfy(document ->
            assertThat(archives.view().document(WORKSPACE, document.name())).isEqualTo(document));
    assertThat(archives.view().document(WORKSPACE, "scan/gala.P3")).isNull();
    assertThat(archives.view().document("other", "scan/gala")).isNull();
  }

  @Test
  void shouldReadNoFileForAnotherFolder() {
    archives.archiveDocuments("gala");

    assertThat(archives.view().documents(WORKSPACE, "drawing/")).hasSize(1);
    assertThat(archives.view().document(WORKSPACE, "shop/gala")).isNull();

    assertThat(archives.loaded).isEmpty();
  }

  @Test
  void shouldRestoreTheContentHash() {
    long hash = shard.engine.view().contentHash();

    archives.unarchive(archives.archiveDocuments("gala"));

    assertThat(shard.engine.view().contentHash()).isEqualTo(hash);
  }

  @Test
  void shouldKeepTheHighestRevisionInASnapshot() {
    archives.store("show/gala");
    long revision = shard.engine.view().documentRevision();

    archives.archiveDocuments("gala");

    assertThat(shard.restored().engine.view().documentRevision()).isEqualTo(revision);
  }

  @Test
  void shouldNameTheArchiveThatAChangeNeeds() {
    archives.archiveDocuments("gala");

    for (Command command :
        List.of(
            ArchiveFixture.storing("scan/gala.P3"),
            ArchiveFixture.storing("drawing/gala"),
            new RemoveDocument(WORKSPACE, "show/gala", ANY),
            new RenameDocument(WORKSPACE, "show/gala", ANY, "show/new"),
            new RenameDocument(WORKSPACE, "scan/gal", ANY, "show/gala"))) {
      assertThat(shard.rejected(command, Rejection.ARCHIVED)).isEqualTo(NAME);
    }
  }

  @Test
  void shouldChangeTheDocumentsOfAnotherSubject() {
    archives.archiveDocuments("gala");

    assertThat(shard.done(ArchiveFixture.storing("scan/gala.late")))
        .isInstanceOf(DocumentStored.class);
  }

  @Test
  void shouldRejectDocumentsThatChangedSinceTheirHashWasTaken() {
    Drop command =
        archives.current(new ArchiveDocuments(WORKSPACE, "gala", ArchiveFixture.FOLDERS, 0));
    archives.store("scan/gala.P3");

    assertThat(shard.rejected(command, Rejection.NOT_ARCHIVABLE)).isEqualTo(NAME);
  }

  @Test
  void shouldRejectASubjectWithoutDocuments() {
    assertNotArchivable("nobody", "scan/");
  }

  @Test
  void shouldRejectAPartOfASubject() {
    assertNotArchivable("gala.P2", "scan/");
  }

  @Test
  void shouldRejectAMalformedFolder() {
    assertNotArchivable("ala", "scan/g");
  }

  private void assertNotArchivable(String subject, String folder) {
    Drop command = new ArchiveDocuments(WORKSPACE, subject, List.of(folder), 0);
    assertThat(shard.engine.archiveContent(command)).isNull();
    shard.rejected(command, Rejection.NOT_ARCHIVABLE);
  }
}

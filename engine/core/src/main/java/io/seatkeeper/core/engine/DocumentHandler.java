package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.CopyDocument;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.RenameDocument;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.DocumentRemoved;
import io.seatkeeper.core.outcome.Outcome.DocumentStored;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.DocumentTable;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Stores organisers' documents, with revision checks that prevent lost updates. */
final class DocumentHandler implements Handler<DocumentCommand> {
  private static final Pattern NAME =
      Pattern.compile("[a-z]{1,32}/[A-Za-z0-9][A-Za-z0-9._-]{0,159}");

  private final ShardState state;
  private final DocumentTable documents;
  private final SelectionCheck check;

  DocumentHandler(ShardState state, SelectionCheck check) {
    this.state = state;
    this.documents = state.documents();
    this.check = check;
  }

  @Override
  public @Nullable Outcome check(DocumentCommand command) {
    Rejected rejection =
        check.checkFeature(
            switch (command) {
              case StoreDocument _, RemoveDocument _ -> VersionedFeature.DOCUMENTS;
              case RenameDocument _ -> VersionedFeature.DOCUMENT_RESERVE;
              case CopyDocument _ -> VersionedFeature.CELL_MOVES;
            });
    if (rejection != null) {
      return rejection;
    }
    if (!NAME.matcher(command.name()).matches()
        || (command instanceof RenameDocument rename
            && !NAME.matcher(rename.newName()).matches())) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "name");
    }
    if (state.catalogue().workspace(command.workspace()) == null) {
      return new Rejected(Rejection.WORKSPACE_UNKNOWN, command.workspace());
    }
    rejection = checkNotArchived(command.workspace(), command.name());
    if (rejection == null && command instanceof RenameDocument rename) {
      rejection = checkNotArchived(command.workspace(), rename.newName());
    }
    if (rejection != null) {
      return rejection;
    }
    StoredDocument document = documents.document(command.workspace(), command.name());
    Bytes content =
        switch (command) {
          case StoreDocument store -> store.bytes();
          case CopyDocument copy -> copy.bytes();
          case RenameDocument _, RemoveDocument _ -> null;
        };
    if (document == null && content == null) {
      return new Rejected(Rejection.PAPER_UNKNOWN, command.name());
    }
    long revision = document == null ? 0 : document.revision();
    if (command.revision() != DocumentCommand.ANY_REVISION && command.revision() != revision) {
      return new Rejected(Rejection.PAPER_CHANGED, command.name());
    }
    return content == null ? null : checkCapacity(content.length(), document);
  }

  private @Nullable Rejected checkNotArchived(String workspace, String name) {
    return ArchiveHandler.rejectionFor(
        state.archives().documents(workspace, ArchiveDocuments.subjectOf(name)));
  }

  private @Nullable Rejected checkCapacity(int length, @Nullable StoredDocument document) {

    if (length == 0 || length > Limits.DOCUMENT_BYTES) {
      return new Rejected(Rejection.MALFORMED_COMMAND, "bytes");
    }
    long others = documents.totalBytes() - (document == null ? 0 : document.bytes().length());
    int version = state.featureVersion();
    boolean full = others + length > Limits.maxDocumentBytes(version);
    return full || (document == null && documents.size() >= Limits.maxDocuments(version))
        ? new Rejected(Rejection.TOO_MUCH_STATE, "papers")
        : null;
  }

  @Override
  public Outcome apply(DocumentCommand command) {
    return switch (command) {
      case StoreDocument(String workspace, String name, long _, var bytes) ->
          store(workspace, name, bytes, state.wallMillis());
      case CopyDocument(String workspace, String name, long _, var bytes, long wallMillis) ->
          store(workspace, name, bytes, wallMillis);
      case RenameDocument(String workspace, String name, long _, String newName) -> {
        Bytes bytes = Objects.requireNonNull(documents.document(workspace, name)).bytes();
        documents.remove(workspace, name);
        yield store(workspace, newName, bytes, state.wallMillis());
      }
      case RemoveDocument(String workspace, String name, long _) -> {
        documents.remove(workspace, name);
        yield new DocumentRemoved(name);
      }
    };
  }

  private Outcome store(String workspace, String name, Bytes bytes, long wallMillis) {
    long revision = state.position();
    documents.put(new StoredDocument(workspace, name, revision, wallMillis, bytes));
    return new DocumentStored(name, revision);
  }
}

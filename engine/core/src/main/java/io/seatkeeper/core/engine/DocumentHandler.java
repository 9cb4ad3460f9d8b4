package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.CopyPaper;
import io.seatkeeper.core.command.Command.PaperCommand;
import io.seatkeeper.core.command.Command.RemovePaper;
import io.seatkeeper.core.command.Command.RenamePaper;
import io.seatkeeper.core.command.Command.StorePaper;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.PaperRemoved;
import io.seatkeeper.core.outcome.Outcome.PaperStored;
import io.seatkeeper.core.outcome.Outcome.Refused;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.DocumentTable;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Stores organisers' documents, with revision checks that prevent lost updates. */
final class DocumentHandler implements Handler<PaperCommand> {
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
  public @Nullable Outcome check(PaperCommand command) {
    Refused rejection =
        check.checkFeature(
            switch (command) {
              case StorePaper _, RemovePaper _ -> VersionedFeature.DOCUMENTS;
              case RenamePaper _ -> VersionedFeature.DOCUMENT_RESERVE;
              case CopyPaper _ -> VersionedFeature.CELL_MOVES;
            });
    if (rejection != null) {
      return rejection;
    }
    if (!NAME.matcher(command.name()).matches()
        || (command instanceof RenamePaper rename && !NAME.matcher(rename.newName()).matches())) {
      return new Refused(Rejection.MALFORMED_COMMAND, "name");
    }
    if (state.catalogue().workspace(command.workspace()) == null) {
      return new Refused(Rejection.WORKSPACE_UNKNOWN, command.workspace());
    }
    rejection = checkNotArchived(command.workspace(), command.name());
    if (rejection == null && command instanceof RenamePaper rename) {
      rejection = checkNotArchived(command.workspace(), rename.newName());
    }
    if (rejection != null) {
      return rejection;
    }
    StoredDocument document = documents.document(command.workspace(), command.name());
    Bytes content =
        switch (command) {
          case StorePaper store -> store.bytes();
          case CopyPaper copy -> copy.bytes();
          case RenamePaper _, RemovePaper _ -> null;
        };
    if (document == null && content == null) {
      return new Refused(Rejection.PAPER_UNKNOWN, command.name());
    }
    long revision = document == null ? 0 : document.revision();
    if (command.revision() != PaperCommand.ANY_REVISION && command.revision() != revision) {
      return new Refused(Rejection.PAPER_CHANGED, command.name());
    }
    return content == null ? null : checkCapacity(content.length(), document);
  }

  private @Nullable Refused checkNotArchived(String workspace, String name) {
    return ArchiveHandler.rejectionFor(
        state.archives().documents(workspace, ArchiveDocuments.subjectOf(name)));
  }

  private @Nullable Refused checkCapacity(int length, @Nullable StoredDocument document) {

    if (length == 0 || length > Limits.DOCUMENT_BYTES) {
      return new Refused(Rejection.MALFORMED_COMMAND, "bytes");
    }
    long others = documents.totalBytes() - (document == null ? 0 : document.bytes().length());
    int version = state.behaviourVersion();
    boolean full = others + length > Limits.maxDocumentBytes(version);
    return full || (document == null && documents.size() >= Limits.maxDocuments(version))
        ? new Refused(Rejection.TOO_MUCH_STATE, "papers")
        : null;
  }

  @Override
  public Outcome apply(PaperCommand command) {
    return switch (command) {
      case StorePaper(String workspace, String name, long _, var bytes) ->
          store(workspace, name, bytes, state.wallMillis());
      case CopyPaper(String workspace, String name, long _, var bytes, long wallMillis) ->
          store(workspace, name, bytes, wallMillis);
      case RenamePaper(String workspace, String name, long _, String newName) -> {
        Bytes bytes = Objects.requireNonNull(documents.document(workspace, name)).bytes();
        documents.remove(workspace, name);
        yield store(workspace, newName, bytes, state.wallMillis());
      }
      case RemovePaper(String workspace, String name, long _) -> {
        documents.remove(workspace, name);
        yield new PaperRemoved(name);
      }
    };
  }

  private Outcome store(String workspace, String name, Bytes bytes, long wallMillis) {
    long revision = state.position();
    documents.put(new StoredDocument(workspace, name, revision, wallMillis, bytes));
    return new PaperStored(name, revision);
  }
}

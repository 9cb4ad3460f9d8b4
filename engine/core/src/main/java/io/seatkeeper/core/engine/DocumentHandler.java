package io.seatkeeper.core.engine;

import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.Bytes;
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
  private final DocumentTable papers;
  private final SelectionCheck check;

  DocumentHandler(ShardState state, SelectionCheck check) {
    this.state = state;
    this.papers = state.papers();
    this.check = check;
  }

  @Override
  public @Nullable Outcome check(PaperCommand command) {
    Refused refused =
        check.behaviour(
            command instanceof RenamePaper
                ? VersionedFeature.DOCUMENT_RESERVE
                : VersionedFeature.PAPERS);
    if (refused != null) {
      return refused;
    }
    if (!NAME.matcher(command.name()).matches()
        || (command instanceof RenamePaper rename && !NAME.matcher(rename.newName()).matches())) {
      return new Refused(Rejection.MALFORMED_COMMAND, "name");
    }
    if (state.catalogue().workspace(command.workspace()) == null) {
      return new Refused(Rejection.WORKSPACE_UNKNOWN, command.workspace());
    }
    refused = archived(command.workspace(), command.name());
    if (refused == null && command instanceof RenamePaper rename) {
      refused = archived(command.workspace(), rename.newName());
    }
    if (refused != null) {
      return refused;
    }
    StoredDocument there = papers.paper(command.workspace(), command.name());
    if (there == null && !(command instanceof StorePaper)) {
      return new Refused(Rejection.PAPER_UNKNOWN, command.name());
    }
    long revision = there == null ? 0 : there.revision();
    if (command.revision() != PaperCommand.ANY_REVISION && command.revision() != revision) {
      return new Refused(Rejection.PAPER_CHANGED, command.name());
    }
    return command instanceof StorePaper store ? room(store, there) : null;
  }

  private @Nullable Refused archived(String workspace, String name) {
    return ArchiveHandler.refusalFor(
        state.archives().documents(workspace, ArchiveDocuments.subjectOf(name)));
  }

  private @Nullable Refused room(StorePaper command, @Nullable StoredDocument there) {
    int length = command.bytes().length();
    if (length == 0 || length > Limits.PAPER_BYTES) {
      return new Refused(Rejection.MALFORMED_COMMAND, "bytes");
    }
    long others = papers.bytes() - (there == null ? 0 : there.bytes().length());
    int version = state.behaviourVersion();
    boolean full = others + length > Limits.documentBytes(version);
    return full || (there == null && papers.size() >= Limits.documents(version))
        ? new Refused(Rejection.TOO_MUCH_STATE, "papers")
        : null;
  }

  @Override
  public Outcome carryOut(PaperCommand command) {
    return switch (command) {
      case StorePaper(String workspace, String name, long _, var bytes) ->
          store(workspace, name, bytes);
      case RenamePaper(String workspace, String name, long _, String newName) -> {
        Bytes bytes = Objects.requireNonNull(papers.paper(workspace, name)).bytes();
        papers.remove(workspace, name);
        yield store(workspace, newName, bytes);
      }
      case RemovePaper(String workspace, String name, long _) -> {
        papers.remove(workspace, name);
        yield new PaperRemoved(name);
      }
    };
  }

  private Outcome store(String workspace, String name, Bytes bytes) {
    long revision = state.position();
    papers.put(new StoredDocument(workspace, name, revision, state.wallMillis(), bytes));
    return new PaperStored(name, revision);
  }
}

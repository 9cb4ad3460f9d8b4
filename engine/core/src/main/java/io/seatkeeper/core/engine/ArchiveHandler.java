package io.seatkeeper.core.engine;

import io.seatkeeper.core.codec.ArchiveCodec;
import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveDocuments;
import io.seatkeeper.core.command.ArchiveCommand.ArchiveGroup;
import io.seatkeeper.core.command.ArchiveCommand.Drop;
import io.seatkeeper.core.command.ArchiveCommand.UnarchiveChunk;
import io.seatkeeper.core.command.Command.ActivateGroupChunk;
import io.seatkeeper.core.failure.UpgradeNeededException;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.outcome.Outcome.Archived;
import io.seatkeeper.core.outcome.Outcome.GroupChunkStored;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.outcome.Outcome.Unarchived;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.ArchiveContent;
import io.seatkeeper.core.state.ArchiveTransfer;
import io.seatkeeper.core.state.ArchivedGroup;
import io.seatkeeper.core.state.ChartVersion;
import io.seatkeeper.core.state.ShardState;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Archives placement groups and documents, and brings them back. Each command is idempotent. */
final class ArchiveHandler implements Handler<ArchiveCommand> {
  private static final Pattern PREFIX = Pattern.compile("[a-z]{1,32}/");

  private final ShardState state;
  private final ArchiveTransfer transfer;
  private final GroupUploads uploads;
  private @Nullable ArchiveContent checked;
  private @Nullable ArchiveContent dropped;

  ArchiveHandler(ShardState state) {
    this.state = state;
    this.transfer = new ArchiveTransfer(state);
    this.uploads = new GroupUploads(state);
  }

  /** The rejection of a command that needs an archive's content; null for no archive. */
  static @Nullable Rejected rejectionFor(@Nullable Archive archive) {
    return archive == null ? null : new Rejected(Rejection.ARCHIVED, archive.name());
  }

  /** The content that a command would archive, ignoring its hash; null if there is none. */
  @Nullable ArchiveContent contentToArchive(Drop command) {
    if (!VersionedFeature.ARCHIVE.isEnabledAt(state.featureVersion())
        || !isWellFormed(command)
        || state.archives().findByName(command.archive()) != null) {
      return null;
    }
    return switch (command) {
      case ArchiveGroup group -> transfer.copyGroup(group.group());
      case ArchiveDocuments documents -> transfer.copyDocuments(documents);
    };
  }

  private static boolean isWellFormed(Drop command) {
    return !(command instanceof ArchiveDocuments documents)
        || (!documents.subject().contains(ArchiveDocuments.PART)
            && documents.folders().stream().allMatch(PREFIX.asMatchPredicate()));
  }

  /** Removes and returns the content that was archived last; null if there is none. */
  @Nullable ArchiveContent takeArchived() {
    ArchiveContent content = dropped;
    dropped = null;
    return content;
  }

  @Override
  public @Nullable Outcome check(ArchiveCommand command) {
    checked = null;
    Rejected rejection = SelectionCheck.checkFeature(state, VersionedFeature.ARCHIVE);
    if (rejection != null) {
      return rejection;
    }
    Archive archive = state.archives().findByName(command.archive());
    if (archive != null && archive.contentHash() != command.contentHash()) {
      return command instanceof Drop ? notArchivable(command) : rejectionFor(archive);
    }
    return switch (command) {
      case Drop drop -> archive == null ? check(drop) : new Archived(command.archive());
      case UnarchiveChunk chunk ->
          archive == null ? new Unarchived(command.archive()) : check(chunk, archive);
    };
  }

  private @Nullable Rejected check(Drop command) {
    ArchiveContent content = contentToArchive(command);
    if (content == null || content.archive().contentHash() != command.contentHash()) {
      return notArchivable(command);
    }
    checked = content;
    return null;
  }

  private static Rejected notArchivable(ArchiveCommand command) {
    return new Rejected(Rejection.NOT_ARCHIVABLE, command.archive());
  }

  private @Nullable Outcome check(UnarchiveChunk command, Archive archive) {
    ActivateGroupChunk chunk = asUpload(command);
    Outcome earlyOutcome = GroupUploads.checkShape(chunk);
    if (earlyOutcome == null) {
      earlyOutcome = uploads.check(chunk);
    }
    if (earlyOutcome != null || !GroupUploads.isLastChunk(chunk)) {
      return earlyOutcome;
    }
    try {
      checked =
          ArchiveCodec.decode(archive, state.groups().assembleUpload(chunk), chartsOf(archive));
      return null;
    } catch (UnknownFormatException e) {
      throw new UpgradeNeededException(
          "an archive was written by a newer build: " + e.getMessage());
    } catch (UnreadableException _) {
      return new Rejected(Rejection.ARCHIVE_UNREADABLE, command.archive());
    }
  }

  private List<ChartVersion> chartsOf(Archive archive) {
    return archive instanceof ArchivedGroup group
        ? group.events().stream()
            .map(event ->
                state.catalogue().chart(event.workspace(), event.chart(), event.chartVersion()))
            .map(Objects::requireNonNull)
            .toList()
        : List.of();
  }

  /** Reuses the upload table of moves. No group has the name of an archive. */
  private static ActivateGroupChunk asUpload(UnarchiveChunk chunk) {
    return new ActivateGroupChunk(
        chunk.archive(),
        chunk.contentHash(),
        "",
        chunk.upload(),
        chunk.chunk(),
        chunk.chunks(),
        chunk.bytes());
  }

  @Override
  public Outcome apply(ArchiveCommand command) {
    ArchiveContent content = checked;
    checked = null;
    if (command instanceof UnarchiveChunk chunk) {
      if (!uploads.addChunk(asUpload(chunk))) {
        return new GroupChunkStored(chunk.archive(), chunk.chunk());
      }
      transfer.unarchive(Objects.requireNonNull(content));
      return new Unarchived(command.archive());
    }
    transfer.archive(Objects.requireNonNull(content));
    dropped = content;
    return new Archived(command.archive());
  }
}

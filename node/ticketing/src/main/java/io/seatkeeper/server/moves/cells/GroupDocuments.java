package io.seatkeeper.server.moves.cells;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.cellcalls.CellMoves;
import io.seatkeeper.server.cellcalls.MovingGroup;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.readmodel.DocumentMirror;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Finds a group's documents by the owners that their kinds declare, and keeps them from changing
 * after the freeze.
 *
 * <p>A write is checked again once it is applied. If it follows the freeze in the log, it may have
 * missed the copy, so its request is repeated at the destination.
 */
record GroupDocuments(DataKinds kinds, CellMoves moves) implements CommandDispatcher.BeforeCommand {
  /** Includes archived documents, except those of kinds that the filter rejects. */
  List<StoredDocument> list(
      Shard shard, String group, List<Integer> events, Predicate<DocumentKind<?>> filter) {
    List<StoredDocument> result = new ArrayList<>();
    for (DocumentKind<?> kind : kinds.filter(filter)) {
      switch (kind.owner()) {
        case DocumentOwner.EventKey _ -> result.addAll(named(shard, kind.prefix() + group));
        case DocumentOwner.EventNumber _ ->
            events.forEach(event -> result.addAll(named(shard, kind.prefix() + event)));
        case DocumentOwner.Group owner ->
            DocumentMirror.listResident(shard, kind.prefix()).stream()
                .filter(document -> group.equals(owner.groupOf().apply(document)))
                .forEach(result::add);
        case DocumentOwner.Chart _, DocumentOwner.Workspace _, DocumentOwner.Cluster _ -> {}
      }
    }
    return result;
  }

  private static List<StoredDocument> named(Shard shard, String name) {
    return shard.read(view ->
        view.workspaces().stream()
            .flatMap(
                workspace -> MovingGroup.documentsNamed(view, workspace.workspace(), name).stream())
            .toList());
  }

  @Override
  public @Nullable Rejected intercept(Shard shard, Command command) {
    verify(command);
    return null;
  }

  @Override
  public void verify(Command command) {
    CellMove move =
        command instanceof DocumentCommand write && !moves.all().isEmpty()
            ? kinds.kindOf(write.name()).map(kind -> moveOf(kind.owner(), write)).orElse(null)
            : null;
    if (move != null && !move.phase().isWritable()) {
      throw CellMoves.moving(move.group());
    }
  }

  private @Nullable CellMove moveOf(DocumentOwner owner, DocumentCommand write) {
    String first = DocumentOwner.firstPartOf(write.name());
    return switch (owner) {
      case DocumentOwner.EventKey _ -> moves.find(first);
      case DocumentOwner.EventNumber _ ->
          moves.all().stream()
              .filter(move -> move.events().stream().map(String::valueOf).anyMatch(first::equals))
              .findFirst()
              .orElse(null);
      // Removing these only frees space.
      case DocumentOwner.Group group ->
          write instanceof StoreDocument store
              ? Optional.ofNullable(
                      group
                          .groupOf()
                          .apply(
                              new StoredDocument(
                                  store.workspace(), store.name(), 0, 0, store.bytes())))
                  .map(moves::find)
                  .orElse(null)
              : null;
      case DocumentOwner.Chart _, DocumentOwner.Workspace _, DocumentOwner.Cluster _ -> null;
    };
  }
}

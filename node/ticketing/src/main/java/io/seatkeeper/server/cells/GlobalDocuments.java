package io.seatkeeper.server.cells;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.log.ChangeJournal.Changes;
import io.seatkeeper.core.log.ChangeJournal.Cursor;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.ShardView.DocumentKey;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.cellcalls.CellCall;
import io.seatkeeper.server.cellcalls.Cells;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.events.pictures.PictureStore;
import io.seatkeeper.server.keys.StoredSigningKey;
import io.seatkeeper.server.state.commands.IdempotentCommandSender;
import io.seatkeeper.server.state.readmodel.DocumentMirror;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The documents of all {@link Location#GLOBAL} kinds. */
final class GlobalDocuments implements GlobalData {
  private final Shard catalogue;
  private final IdempotentCommandSender sender;
  private final DataKinds kinds;
  private final CellCall<ReturnedKey, CellCall.Empty> returnKey;
  private @Nullable Cursor cursor;
  private Listing listing = Listing.of(List.of());

  /** A version of a signing key that only the calling cell has. */
  @io.avaje.jsonb.Json
  record ReturnedKey(String workspace, StoredSigningKey version) {}

  GlobalDocuments(Shard catalogue, IdempotentCommandSender sender, DataKinds kinds, Cells cells) {
    this.returnKey =
        cells.define(
            "return-signing-key",
            ReturnedKey.class,
            CellCall.Empty.class,
            key -> {
              sender.send(catalogue, key.version.storeCommand(key.workspace));
              return new CellCall.Empty();
            });
    this.catalogue = catalogue;
    this.sender = sender;
    this.kinds = kinds;
  }

  @Override
  public String name() {
    return "documents";
  }

  @Override
  public synchronized Listing list() {
    Changes<DocumentKey> changes = catalogue.read(view -> view.indexes().changedDocuments(cursor));
    List<DocumentKey> changedKeys = changes.keys();
    if (changedKeys == null || changedKeys.stream().anyMatch(key -> kinds.isGlobal(key.name()))) {
      // Revocations must not wait behind pictures.
      listing =
          Listing.of(
              kinds.filter(kind -> kind.location() == Location.GLOBAL).stream()
                  .sorted(Comparator.comparing(DocumentKind::quota, Comparator.reverseOrder()))
                  .flatMap(this::itemsOf)
                  .toList());
    }
    cursor = changes.next();
    return listing;
  }

  private Stream<Item> itemsOf(DocumentKind<?> kind) {
    if (!kind.equals(PictureStore.KIND)) {
      return DocumentMirror.listResident(catalogue, kind.prefix()).stream()
          .map(document ->
              Item.of(document.workspace(), document.name(), document.bytes().toArray()));
    }
    // Pictures are archived, and named by their content.
    return catalogue.read(ShardView::workspaces).stream()
        .map(WorkspaceView::workspace)
        .flatMap(workspace ->
            catalogue.read(view -> PictureStore.listNames(view, workspace, "")).stream()
                .map(name -> new Item(workspace, kind.prefix() + name, 0)));
  }

  @Override
  public byte @Nullable [] read(Item item) {
    StoredDocument document = catalogue.read(view -> view.document(item.workspace(), item.name()));
    return document == null ? null : document.bytes().toArray();
  }

  @Override
  public void store(Item item, byte[] content) throws InterruptedException {
    byte[] copy = StoredSigningKey.KIND.matches(item.name()) ? read(item) : null;
    if (copy != null && StoredSigningKey.parse(copy).supersedes(StoredSigningKey.parse(content))) {
      // The primary cell was restored to the middle of a rotation.
      returnToPrimary(item, StoredSigningKey.parse(copy));
      return;
    }
    // A kind from a later release is copied once this cell is upgraded.
    if (kinds.isGlobal(item.name())) {
      sender.send(
          catalogue,
          new StoreDocument(
              item.workspace(), item.name(), DocumentCommand.ANY_REVISION, Bytes.copyOf(content)));
    }
  }

  private void returnToPrimary(Item item, StoredSigningKey version) throws InterruptedException {
    var _ = returnKey.onPrimary(new ReturnedKey(item.workspace(), version));
  }

  @Override
  public void remove(Item item) throws InterruptedException {
    if (StoredSigningKey.KIND.matches(item.name())) {
      // One of the two cells was restored, and the tickets of this version must stay valid.
      returnToPrimary(item, StoredSigningKey.parse(Objects.requireNonNull(read(item))));
      return;
    }
    sender.send(
        catalogue, new RemoveDocument(item.workspace(), item.name(), DocumentCommand.ANY_REVISION));
  }
}

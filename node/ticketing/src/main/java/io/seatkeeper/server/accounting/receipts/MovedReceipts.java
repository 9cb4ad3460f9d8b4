package io.seatkeeper.server.accounting.receipts;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptSeller;
import io.seatkeeper.server.accounting.receipts.WordingHistory.WordingVersion;
import io.seatkeeper.server.cellcalls.MoveParticipant;
import io.seatkeeper.server.cellcalls.MovingGroup;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a group's receipts unchanged in another cell, which has its own prefixes and history of
 * sellers.
 */
public final class MovedReceipts implements MoveParticipant {
  /** The sellers on the receipts that a group has issued in other cells. */
  public static final DocumentKind<WordingHistory> SELLERS =
      new DocumentKind<>(
          "sellers/",
          WordingHistory.class,
          WordingHistory.NONE,
          new DocumentOwner.Group(document -> DocumentOwner.firstPartOf(document.name())),
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  private final DocumentStore<ReceiptNumbers.Series> prefixes;
  private final DocumentStore<WordingHistory> inherited;
  private final ReceiptWordingArchive archive;
  private final int cell;

  MovedReceipts(DocumentStores stores, ReceiptWordingArchive archive, int cell) {
    this.prefixes = stores.of(ReceiptNumbers.PREFIXES);
    this.inherited = stores.of(SELLERS);
    this.archive = archive;
    this.cell = cell;
  }

  @Override
  public List<StoredDocument> exportDocuments(MovingGroup group, String workspace) {
    ReceiptSeller current = archive.currentSeller(workspace);
    WordingHistory history = archive.sellerHistory(workspace);
    WordingHistory sellers = inherited.get(workspace, group.name()).record();
    for (WordingVersion version : history.versionsOf(group.name())) {
      sellers = sellers.withVersion(version);
    }
    if (history.requiresSeller()) {
      sellers = sellers.withSellerRequired();
    }
    sellers =
        sellers.withVersion(
            new WordingVersion(group.shard().read(ShardView::wallMillis), null, current));
    List<StoredDocument> documents =
        new ArrayList<>(List.of(inherited.toDocument(workspace, group.name(), sellers)));
    for (String name : prefixes.listNames(workspace, group.name() + ".")) {
      ReceiptNumbers.Series prefix = prefixes.get(workspace, name).record();
      if (prefix.cell() == null) {
        documents.add(
            prefixes.toDocument(workspace, name, new ReceiptNumbers.Series(prefix.series(), cell)));
      }
    }
    return documents;
  }

  /** Returns null while the order's receipts wait for a seller. */
  @Nullable ReceiptSeller sellerAt(OrderView order, long issuedWallMillis) {
    WordingHistory sellers = inherited.get(order.workspace(), order.group()).record();
    WordingVersion version = sellers.versionAt(issuedWallMillis);
    return version == null
        ? archive.sellerAt(order, issuedWallMillis, sellers.requiresSeller())
        : Objects.requireNonNull(version.seller());
  }
}

package io.seatkeeper.server.restore.laterchanges;

import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.server.accounting.receipts.ReceiptBodies.ReceiptSeller;
import io.seatkeeper.server.accounting.receipts.ReceiptWordingArchive;
import io.seatkeeper.server.accounting.receipts.WordingHistory;
import io.seatkeeper.server.accounting.receipts.WordingHistory.EventWording;
import io.seatkeeper.server.accounting.receipts.WordingHistory.WordingVersion;
import io.seatkeeper.server.accounting.seller.SellerEndpoints;
import io.seatkeeper.server.accounting.seller.SellerRequests.Seller;
import io.seatkeeper.server.accounting.taxes.TaxHistory;
import io.seatkeeper.server.accounting.taxes.TaxHistory.TaxVersion;
import io.seatkeeper.server.accounting.taxes.TaxStore;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.state.documents.DocumentStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Keeps the receipts that were issued after a restore point as they were, although the restore
 * takes their taxes, wording and seller back.
 *
 * @param restored the catalogue at the restore point
 * @param later the catalogue at the end of the backup
 */
public record LaterReceipts(ShardView restored, ShardView later) {
  /**
   * The documents for one event.
   *
   * @param event at the end of the backup
   * @param number its number in the restored cluster
   * @param lastIssuedMillis no receipt of the event is later
   */
  public List<StoreDocument> eventDocuments(EventView event, int number, long lastIssuedMillis) {
    String workspace = event.workspace();
    List<StoreDocument> documents = new ArrayList<>();
    Show show =
        DocumentStore.read(
            later, workspace, EventDetailsStore.KIND.prefix() + event.key(), Show.class);
    EventWording wording =
        ReceiptWordingArchive.eventWording(
            ReceiptWordingArchive.WordingSnapshot.of(event),
            Objects.requireNonNullElse(show, Show.NONE));
    documents.add(
        wordingDocument(
            workspace,
            Integer.toString(event.event()),
            Integer.toString(number),
            new WordingVersion(lastIssuedMillis, wording, null)));
    TaxHistory taxes =
        DocumentStore.read(
            later, workspace, TaxStore.KIND.prefix() + event.event(), TaxHistory.class);
    if (taxes != null) {
      String name = TaxStore.KIND.prefix() + number;
      TaxHistory before = DocumentStore.read(restored, workspace, name, TaxHistory.class);
      TaxVersion current = before == null ? null : before.latest();
      TaxVersion abandonedVersion = taxes.latest();
      if (current != null
          && abandonedVersion != null
          && !current.taxes().equals(abandonedVersion.taxes())) {
        long since = Math.max(lastIssuedMillis, abandonedVersion.sinceWallMillis()) + 1;
        taxes = taxes.withVersion(since, current.taxes());
      }
      documents.add(DocumentStore.replaceCommand(workspace, name, TaxHistory.class, taxes));
    }
    return documents;
  }

  /**
   * The workspaces whose earlier sales may have got their receipts after the restore point, when
   * the seller was entered.
   */
  public List<String> workspacesWithDeferredReceipts() {
    String name = ReceiptWordingArchive.KIND.prefix() + ReceiptWordingArchive.SELLER;
    return restored.workspaces().stream()
        .map(WorkspaceView::workspace)
        .filter(workspace -> {
          WordingHistory history =
              DocumentStore.read(restored, workspace, name, WordingHistory.class);
          return history != null && history.requiresSeller();
        })
        .toList();
  }

  /** The document for the seller of a workspace's receipts up to a time. */
  public StoreDocument sellerDocument(String workspace, long lastIssuedMillis) {
    Seller seller = DocumentStore.read(later, workspace, SellerEndpoints.DOCUMENT, Seller.class);
    ReceiptSeller wording =
        ReceiptWordingArchive.sellerWording(Objects.requireNonNullElse(seller, Seller.NONE));
    String name = ReceiptWordingArchive.SELLER;
    return wordingDocument(
        workspace, name, name, new WordingVersion(lastIssuedMillis, null, wording));
  }

  private StoreDocument wordingDocument(
      String workspace, String from, String to, WordingVersion last) {
    String prefix = ReceiptWordingArchive.KIND.prefix();
    WordingHistory history =
        DocumentStore.read(later, workspace, prefix + from, WordingHistory.class);
    return DocumentStore.replaceCommand(
        workspace,
        prefix + to,
        WordingHistory.class,
        Objects.requireNonNullElse(history, WordingHistory.NONE).withVersion(last));
  }
}

package io.seatkeeper.server.restore.laterchanges;

import io.seatkeeper.core.command.ArchiveCommand;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.state.Archive;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.server.api.kinds.StoredData;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.restore.laterchanges.BackupEvents.LocatedEvent;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Carries over the documents that record what happened outside: a restore cannot undo a check-in, a
 * dispute, a till's cash or a logout. All other documents return to the restore point.
 *
 * @param later the catalogue at the end of the backup
 */
public record LaterFacts(
    OfflineCluster cluster, BackupEvents laterEvents, ShardView later, LaterEvents events) {

  private static final List<String> OF_WORKSPACE = keptPrefixes(false);
  private static final List<String> OF_EVENT = keptPrefixes(true);

  private static List<String> keptPrefixes(boolean ofEvent) {
    return StoredData.KINDS.documents().stream()
        .filter(kind -> kind.onRestore() == OnRestore.KEEP_LATEST)
        .filter(kind -> (kind.owner() instanceof DocumentOwner.EventKey) == ofEvent)
        .map(DocumentKind::prefix)
        .toList();
  }

  public void carryOver(List<SaleDifference> differences) throws IOException {
    for (WorkspaceView workspace : cluster.catalogue().workspaces()) {
      for (String prefix : OF_WORKSPACE) {
        for (StoredDocument document : later.documents(workspace.workspace(), prefix)) {
          cluster.copyDocument(document, document.name());
        }
      }
    }
    for (LocatedEvent end : laterEvents.all()) {
      EventView event = end.event();
      if (events.isRestored(event.event()) && !event.deleted()) {
        copyEventDocuments(event);
      }
    }
    copyReceiptDocuments(differences);
  }

  private void copyEventDocuments(EventView event) throws IOException {
    String name = ArchiveCommand.nameOfDocuments(event.workspace(), event.key());
    Archive archive = later.indexes().archive(name);
    if (archive != null && archive.equals(cluster.catalogue().indexes().archive(name))) {
      return;
    }
    for (String prefix : OF_EVENT) {
      for (StoredDocument document :
          later.documentWithParts(event.workspace(), prefix + event.key())) {
        cluster.copyDocument(document, document.name());
      }
    }
  }

  private void copyReceiptDocuments(List<SaleDifference> differences) throws IOException {
    Map<Integer, Long> lastIssued = new TreeMap<>();
    Map<String, Long> lastOfWorkspace = new TreeMap<>();
    for (SaleDifference difference : differences) {
      for (int event : difference.events()) {
        if (difference.after() != null
            && events.isRestored(event)
            && laterEvents.find(event) != null) {
          lastIssued.merge(event, difference.changedMillis(), Math::max);
          lastOfWorkspace.merge(
              difference.event().workspace(), difference.changedMillis(), Math::max);
        }
      }
    }
    LaterReceipts receipts = new LaterReceipts(cluster.catalogue(), later);
    for (Map.Entry<Integer, Long> last : lastIssued.entrySet()) {
      EventView event = laterEvents.get(last.getKey()).event();
      for (StoreDocument document :
          receipts.eventDocuments(event, events.restoredNumber(event.event()), last.getValue())) {
        cluster.storeDocument(document);
      }
    }
    receipts
        .workspacesWithDeferredReceipts()
        .forEach(workspace -> lastOfWorkspace.merge(workspace, later.wallMillis(), Math::max));
    for (Map.Entry<String, Long> last : lastOfWorkspace.entrySet()) {
      cluster.storeDocument(receipts.sellerDocument(last.getKey(), last.getValue()));
    }
  }
}

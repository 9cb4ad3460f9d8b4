package io.seatkeeper.server.restore.offline;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.AddKey;
import io.seatkeeper.core.command.Command.DocumentCommand;
import io.seatkeeper.core.command.Command.RemoveDocument;
import io.seatkeeper.core.command.Command.RevokeKey;
import io.seatkeeper.core.command.Command.StoreDocument;
import io.seatkeeper.core.command.OrderCommand.AdvanceOrderLink;
import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.outcome.Outcome.Rejected;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.core.state.StoredDocument;
import io.seatkeeper.core.workspace.WorkspaceKey;
import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.placement.CellDirectory;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.server.auth.RevokedSessions;
import io.seatkeeper.server.auth.StaffGrants;
import io.seatkeeper.server.auth.WorkspaceKeys;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.restore.laterchanges.BackupEvents;
import io.seatkeeper.server.restore.laterchanges.BackupEvents.LocatedEvent;
import io.seatkeeper.server.restore.laterchanges.OfflineCluster;
import io.seatkeeper.server.state.events.Workspaces;
import io.seatkeeper.server.tickets.checkin.ScannerKeys;
import io.seatkeeper.server.tickets.checkin.ScannerRevocations;
import io.seatkeeper.server.workspace.connections.RestoredConnections;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Repeats the revocations that followed the restore point. Credentials that were created after it
 * are not restored, because an intruder may have created them.
 *
 * @param later the catalogue at the end of the backup
 */
record Revocations(OfflineCluster cluster, ShardView later) {
  void reapply(SealingKeys sealingKeys) throws IOException {
    for (WorkspaceView end : later.workspaces()) {
      WorkspaceView restoredWorkspace = Workspaces.findOrNull(cluster.catalogue(), end.workspace());
      if (restoredWorkspace == null) {
        cluster.losses.add(
            ("The workspace %s was created after the restore point, as going live does. Its events,"
                    + " sales and keys cannot be restored to an earlier time.")
                .formatted(end.workspace()));
      } else {
        revokeKeys(restoredWorkspace, end);
        revokeIntegrationSecrets(end.workspace(), sealingKeys);
      }
    }
  }

  /** Repeats the reissues of orders. An order that the restore point lacks keeps its later link. */
  void withdrawOrderLinks(BackupEvents restoredEvents, BackupEvents laterEvents)
      throws IOException {
    for (LocatedEvent end : laterEvents.all()) {
      LocatedEvent start = restoredEvents.find(end.event().event());
      if (start == null || start.isSameAs(end)) {
        continue;
      }
      for (OrderView after : end.orders().get()) {
        OrderView before =
            after.link().equals(OrderLink.ORIGINAL)
                ? null
                : start.shard().order(end.event().event(), after.reference());
        if (before != null
            && after.link().supersedes(before.link())
            && (start.log().isEmpty()
                || cluster.tryApply(
                        start.log(),
                        new AdvanceOrderLink(
                            end.event().event(),
                            after.reference(),
                            repetition(before.link(), after.link())))
                    instanceof Rejected)) {
          cluster.losses.add(
              "The order %s was reissued after the restore point, but its earlier link works again."
                  .formatted(after.reference()));
        }
      }
    }
  }

  /** The link to apply again. Codes that the later reissues have kept must stay valid. */
  private static OrderLink repetition(OrderLink before, OrderLink after) {
    return after.codesFromSeconds() == before.codesFromSeconds()
        ? new OrderLink(
            after.generation(),
            after.keyHash(),
            AdvanceOrderLink.KEEP_CODES,
            after.recipientErased())
        : after;
  }

  /**
   * Ends all scanner codes if the cluster could not tell the later ones from the others: its record
   * of them is full of later ones, or stays behind when their events move to another cell.
   */
  void revokeScannerCodes(long pointMillis, BackupEvents laterEvents) throws IOException {
    CellDirectory cells = CellDirectory.readFrom(later);
    int limit = cells.isDivided() ? 1 : ScannerRevocations.MAX_ENTRIES;
    for (WorkspaceView workspaceView : cluster.catalogue().workspaces()) {
      String workspace = workspaceView.workspace();
      if (ScannerKeys.countIssuedAfter(later, workspace, pointMillis, cells.isPrimary()) < limit) {
        continue;
      }
      for (LocatedEvent end : laterEvents.all()) {
        EventView event = end.event();
        if (event.workspace().equals(workspace) && !event.archived()) {
          cluster.storeDocument(ScannerKeys.revocationCommand(later, workspace, event.key()));
        }
      }
      cluster.notices.add("All scanner codes have ended. Make new ones under Check-in.");
    }
  }

  /** Sessions are not stored, so those from before the restore point end too. */
  void endSessions(long nowMillis) throws IOException {
    for (WorkspaceView workspace : cluster.catalogue().workspaces()) {
      String name = workspace.workspace();
      Bytes revocations =
          RevokedSessions.of(cluster.catalogue().document(name, RevokedSessions.DOCUMENT))
              .withAllBefore(nowMillis);
      cluster.storeDocument(
          new StoreDocument(
              name, RevokedSessions.DOCUMENT, DocumentCommand.ANY_REVISION, revocations));
    }
  }

  void revokeStaffAccess(long pointMillis) throws IOException {
    if (!CellDirectory.readFrom(later).isPrimary()) {
      // The accounts are in the primary cell, and were not rolled back.
      for (WorkspaceView workspace : cluster.catalogue().workspaces()) {
        for (StoredDocument grants :
            later.documents(workspace.workspace(), StaffGrants.KIND.prefix())) {
          cluster.copyDocument(grants, grants.name());
        }
      }
      return;
    }
    RestoredStaff.Changes changes =
        new RestoredStaff(cluster.catalogue(), later, pointMillis, cluster.notices::add)
            .planChanges(cluster.personalData());
    for (PersonalDataChange change : changes.personalData()) {
      cluster.apply(NodeIdentity.PEOPLE, change.toCommand());
    }
    for (DocumentCommand document : changes.documents()) {
      cluster.storeDocument(document);
    }
  }

  private void revokeKeys(WorkspaceView restoredWorkspace, WorkspaceView end) throws IOException {
    List<WorkspaceKey> revokedKeys = keysNotIn(restoredWorkspace.keys(), end.keys());
    boolean lockedOut =
        keysNotIn(restoredWorkspace.keys(), revokedKeys).stream()
            .noneMatch(WorkspaceKey::isOwnerKey);
    for (WorkspaceKey key : revokedKeys) {
      RevokeKey revoke = new RevokeKey(restoredWorkspace.workspace(), key.name());
      if (cluster.tryApply(DataDirectory.MAIN, revoke) instanceof Rejected) {
        // A workspace must have an owner's key, so it gets one that nobody has.
        String hash = WorkspaceKeys.storedHash("sk_" + UUID.randomUUID(), true);
        String name = "unusable-" + hash.substring(hash.length() - 8);
        cluster.apply(
            DataDirectory.MAIN, new AddKey(restoredWorkspace.workspace(), name, true, hash));
        cluster.apply(DataDirectory.MAIN, revoke);
      }
      cluster.notices.add("The key %s stays revoked.".formatted(key.name()));
    }
    for (WorkspaceKey key : keysNotIn(end.keys(), restoredWorkspace.keys())) {
      cluster.notices.add(
          "The key %s was created after the restore point, and is not restored."
              .formatted(key.name()));
    }
    if (lockedOut) {
      cluster.notices.add(
          "No owner key is left. Start the node, then run 'seatkeeper admin keys --add NAME'.");
    }
  }

  private static List<WorkspaceKey> keysNotIn(List<WorkspaceKey> keys, List<WorkspaceKey> others) {
    return keys.stream()
        .filter(key -> others.stream().noneMatch(other -> other.hash().equals(key.hash())))
        .toList();
  }

  private void revokeIntegrationSecrets(String workspace, SealingKeys keys) throws IOException {
    for (Map.Entry<String, String> entry :
        RestoredConnections.withdrawnSecrets(cluster.catalogue(), later, workspace, keys)
            .entrySet()) {
      cluster.storeDocument(
          new RemoveDocument(workspace, entry.getKey(), DocumentCommand.ANY_REVISION));
      cluster.notices.add(
          ("The secret for the %s was removed or replaced after the restore point. Set up the %1$s"
                  + " in the box office again.")
              .formatted(entry.getValue()));
    }
    for (StoreDocument update :
        new RestoredWebhooks(cluster.catalogue(), later)
            .documentUpdates(workspace, cluster.notices::add)) {
      cluster.storeDocument(update);
    }
  }
}

package io.seatkeeper.server.restore.offline;

import io.seatkeeper.core.workspace.WorkspaceView;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.auth.ApiKeyCache;
import io.seatkeeper.server.auth.SigningKey;
import io.seatkeeper.server.keys.Keyring;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.keys.StoredSigningKey;
import io.seatkeeper.server.restore.laterchanges.OfflineCluster;
import io.seatkeeper.server.workspace.signingkeys.KeyAudit;
import io.seatkeeper.server.workspace.staff.StaffStore;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Gives a restored cluster signing keys of its own, so that the original accepts nothing that it
 * issues, and reports the secrets that it cannot open (ADR 0079).
 *
 * @param given the sealing keys that the operator has supplied
 */
record RestoredKeys(OfflineCluster cluster, SealingKeys given, TimeSource time) {
  /**
   * @param fromMillis the end of the backup. Tickets from before keep their codes
   */
  void renew(Path dataDirectory, long fromMillis) throws IOException {
    Keyring keyring =
        new Keyring(() -> Keyring.Stored.read(cluster.catalogue()), dataDirectory, time);
    keyring.add(given);
    if (keyring.lacksSealingKey()) {
      cluster.notices.add(
          "The backup's secrets are sealed with a key that --sealing-keys did not supply. No sale"
              + " is lost, and issued tickets and order links work. Scanners need new codes, and"
              + " links to single tickets and waiting rooms have ended.");
    }
    List<WorkspaceView> workspaces = cluster.catalogue().workspaces();
    for (WorkspaceView workspaceView : workspaces) {
      StoredSigningKey version =
          keyring.newVersion(
              workspaceView.workspace(),
              fromMillis + 1,
              false,
              secret -> SigningKey.ofTickets(secret).publicKeyText());
      cluster.apply(
          DataDirectory.MAIN, version.activated().storeCommand(workspaceView.workspace()));
      keyring.refresh();
    }
    String workspace = ApiKeyCache.primaryWorkspace(workspaces).workspace();
    List<PersonalDataRecord> accounts =
        cluster.personalData().stream()
            .filter(
                record -> record.workspace().equals(workspace) && StaffStore.KIND.matches(record))
            .toList();
    KeyAudit.of(cluster.catalogue(), workspace, accounts, keyring.sealingKeys())
        .forEach(key -> cluster.notices.add(key.advice()));
  }
}

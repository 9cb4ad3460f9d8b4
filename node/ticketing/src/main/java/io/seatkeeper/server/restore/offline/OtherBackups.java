package io.seatkeeper.server.restore.offline;

import io.seatkeeper.replication.backup.BackupCondition;
import io.seatkeeper.replication.backup.BackupCopier;
import io.seatkeeper.replication.backup.BackupDecryption;
import io.seatkeeper.replication.backup.BackupSettings;
import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.cluster.BackupManifest;
import io.seatkeeper.replication.personaldata.PersonalDataView;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.server.restore.laterchanges.LaterErasures;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The backups that may record later erasures than the one that is restored: the node's continuous
 * backup, and those that lie beside the restored one.
 *
 * @param keys null if neither a private key nor sealing keys were given
 */
public record OtherBackups(Path restored, @Nullable Keys keys) {
  /**
   * The means to read encrypted backups, and to reject forged ones.
   *
   * @param identity null for none
   * @param scratch a private directory for the copies
   */
  public record Keys(@Nullable Path identity, BackupKeys signatures, Path scratch) {}

  /**
   * Reads their erasures. One that cannot be read is reported, and does not stop the restore.
   *
   * @param settings the node's continuous backup; null for none
   */
  public LaterErasures readErasures(@Nullable BackupSettings settings, BackupCondition condition)
      throws InterruptedException {
    LaterErasures erasures = new LaterErasures();
    Path ownPath = restored.toAbsolutePath().normalize();
    Set<Path> places = new LinkedHashSet<>(List.of(ownPath));
    if (settings != null) {
      places.add(settings.folder().toAbsolutePath().normalize());
    }
    Path parent = Objects.requireNonNullElse(ownPath.getParent(), ownPath);
    try {
      DurableFiles.list(parent).stream()
          .filter(place -> Files.isDirectory(place) && Files.isReadable(place))
          .sorted()
          .forEach(places::add);
    } catch (IOException e) {
      erasures.addUnreadable(parent, e.toString());
    }
    Set<Path> backups = new LinkedHashSet<>();
    for (Path place : places) {
      try {
        backups.addAll(RestorePoint.clusterFolders(place));
        if (!place.equals(ownPath) && mayBeLaterFullBackup(place, condition)) {
          backups.add(place);
        }
      } catch (IOException e) {
        erasures.addUnreadable(place, e.toString());
      }
    }
    for (Path backup : backups) {
      try {
        read(backup, erasures).forEach(erasures::add);
      } catch (IOException | RuntimeException e) {
        erasures.addUnreadable(backup, String.valueOf(e.getMessage()));
      }
    }
    return erasures;
  }

  /** Copying makes a file younger, so one that is older than the restored data has nothing new. */
  private boolean mayBeLaterFullBackup(Path place, BackupCondition condition) {
    long end = condition.intactUntil().getOrDefault(NodeIdentity.PEOPLE, 0L);
    long ownFile = BackupManifest.file(restored).toFile().lastModified();
    Path manifest = BackupManifest.file(place);
    return Files.isRegularFile(manifest)
        && manifest.toFile().lastModified() >= (ownFile == 0 ? end : Math.min(end, ownFile));
  }

  private List<PersonalDataView> read(Path backup, LaterErasures erasures)
      throws IOException, InterruptedException {
    if (RestorePoint.lacksPersonalData(backup)) {
      throw new IOException("it has no personal data log.");
    }
    BackupDecryption decryption = null;
    if (BackupDecryption.isNeeded(backup)) {
      if (keys == null || keys.identity == null) {
        throw new IOException("it is encrypted. Restore again with --identity FILE.");
      }
      decryption = new BackupDecryption(keys.identity);
    }
    Consumer<String> onUnreadable = reason -> erasures.addUnreadable(backup, reason);
    if (keys == null || (decryption == null && keys.signatures.isEmpty())) {
      return readPlain(backup, onUnreadable);
    }
    Path plainFolder = Files.createTempDirectory(keys.scratch, "backup");
    try {
      BackupCopier.Report report =
          new BackupCopier(decryption, keys.signatures).copyPersonalData(backup, plainFolder);
      report.rejected().forEach(onUnreadable);
      // What was rejected is damage in the copy too. And the operator cannot find the copy.
      String original = String.valueOf(backup.getParent());
      return readPlain(
          plainFolder,
          report.rejected().isEmpty()
              ? reason -> onUnreadable.accept(reason.replace(plainFolder.toString(), original))
              : _ -> {});
    } finally {
      DurableFiles.deleteTree(plainFolder);
    }
  }

  private static List<PersonalDataView> readPlain(Path backup, Consumer<String> onUnreadable)
      throws IOException, InterruptedException {
    return Files.exists(BackupManifest.file(backup))
        ? Stream.ofNullable(new FullBackup(backup).personalData()).toList()
        : RestorePoint.latestPersonalData(backup, onUnreadable);
  }
}

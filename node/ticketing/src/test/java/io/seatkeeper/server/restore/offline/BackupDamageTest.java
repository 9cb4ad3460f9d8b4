package io.seatkeeper.server.restore.offline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.replication.backup.BackupCondition;
import io.seatkeeper.replication.backup.BackupCopier;
import io.seatkeeper.replication.backup.BackupDecryption;
import io.seatkeeper.replication.backup.BackupEncryption;
import io.seatkeeper.replication.backup.BackupSource;
import io.seatkeeper.replication.backup.DamagedBackupException;
import io.seatkeeper.replication.backup.FullBackup;
import io.seatkeeper.replication.backup.RestorePoint;
import io.seatkeeper.replication.backup.RestoredLogs;
import io.seatkeeper.replication.backupfile.BackupKeys;
import io.seatkeeper.replication.storage.DataDirectory;
import io.seatkeeper.replication.storage.DurableFiles;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.storage.StorageException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.keys.SealingKeys;
import io.seatkeeper.server.restore.laterchanges.LaterErasures;
import io.seatkeeper.server.restore.offline.ClusterRestore.OnLoss;
import io.seatkeeper.testsupport.TestSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Damages one file of a backup and restores it. {@code -Dseatkeeper.seeds} sets the number of
 * trials.
 */
@Tag("integration")
class BackupDamageTest {
  @TempDir private static Path root;
  private static final List<Sample> SAMPLES = new ArrayList<>();

  private enum Damage {
    FLIP,
    TRUNCATE,
    DELETE
  }

  /** A backup, with what it restores to while it is intact. */
  private record Sample(Path folder, BackupKeys keys, boolean redundant, Restored intact) {}

  /**
   * The result of a restore.
   *
   * @param content a hash of each log's state and of each audit file; empty if it was rejected
   * @param times the wall time of each restored log
   * @param condition null if it was rejected
   */
  private record Restored(
      Map<String, Long> content, Map<String, Long> times, @Nullable BackupCondition condition) {
    boolean reportsLoss() {
      return condition == null || !condition.losses().isEmpty();
    }
  }

  @BeforeAll
  static void makeBackups() throws Exception {
    KeyPair keys = new X25519KeyPairGenerator().generateKeyPair();
    Files.writeString(root.resolve("identity"), keys.getPrivate().toString());
    for (BackupEncryption encryption :
        List.of(
            BackupEncryption.NONE, new BackupEncryption(List.of(keys.getPublic().toString())))) {
      SampleBackups backups =
          SampleBackups.make(root.resolve(encryption.isEnabled() ? "age" : "plain"), encryption);
      Path twice = backups.continuous().resolveSibling("twice");
      DurableFiles.copyTree(backups.continuous(), twice);
      Path node = twice.resolve(twice.relativize(files(twice, ".*").getFirst()).subpath(0, 2));
      DurableFiles.copyTree(node, node.resolveSibling("z" + node.getFileName()));
      for (Path folder : List.of(backups.full(), backups.continuous(), twice)) {
        SAMPLES.add(
            new Sample(
                folder, BackupKeys.NONE, folder.equals(twice), restore(folder, BackupKeys.NONE)));
      }
      BackupKeys signers = SealingKeys.readIn(twice.resolveSibling("data")).backupKeys();
      for (Path folder : List.of(backups.full(), backups.continuous())) {
        SAMPLES.add(new Sample(folder, signers, false, restore(folder, signers)));
      }
    }
  }

  @Test
  void shouldFindNoDamageInIntactBackupsWithEveryKindOfFile() throws IOException {
    for (Sample sample : SAMPLES) {
      assertThat(sample.intact.reportsLoss()).isFalse();
      assertThat(Objects.requireNonNull(sample.intact.condition).damage()).isEmpty();
      for (String kind :
          List.of("archive/", "deleted/", "00000002.segment", "people/s", "main/s")) {
        assertThat(files(sample.folder, ".*/" + kind + ".*")).as(kind).isNotEmpty();
      }
    }
  }

  @Test
  void shouldRestoreEverythingOrReportTheLoss() throws Exception {
    long first = TestSeed.first();
    for (long seed = first; seed < first + Integer.getInteger("seatkeeper.seeds", 60); seed++) {
      SplittableRandom random = new SplittableRandom(seed);
      Sample sample = SAMPLES.get(random.nextInt(SAMPLES.size()));
      List<Path> files =
          files(sample.folder, sample.keys.isEmpty() ? "(?!.*/signatures/).*" : ".*");
      Path file = files.get(random.nextInt(files.size()));
      Damage damage = Damage.values()[random.nextInt(Damage.values().length)];
      // Headers are small, and would hardly ever be hit.
      int at =
          random.nextInt(
              (int) Math.min(Files.size(file), random.nextInt(3) == 0 ? 48 : Long.MAX_VALUE));
      boolean losesNewest = damage != Damage.FLIP && isNewestEntries(file);
      String trial = "seed %d: %s at byte %d of %s".formatted(seed, damage, at, file);

      try (AutoCloseable _ = damaged(file, damage, at, random.nextInt(8))) {
        Restored restored = restore(sample.folder, sample.keys);
        if (sample.redundant) {
          assertThat(restored.reportsLoss()).as(trial).isFalse();
          assertThat(restored.content).as(trial).isEqualTo(sample.intact.content);
        } else if (!restored.reportsLoss() && !restored.content.equals(sample.intact.content)) {
          assertThat(losesNewest).as(trial).isTrue();
          assertThat(Objects.requireNonNull(restored.condition).intactUntil())
              .as(trial)
              .isEqualTo(restored.times);
        }
      } catch (RuntimeException | IOException e) {
        throw new AssertionError(trial, e);
      }
    }
  }

  @Test
  void shouldJoinTwoNodesCopiesThatAreDamagedInDifferentPlaces() throws Exception {
    Sample sample = SAMPLES.get(2);
    List<Path> entries = files(sample.folder, ".*/main/entries-.*");

    try (AutoCloseable _ = damaged(entries.getFirst(), Damage.FLIP, 30, 0);
        AutoCloseable _ = damaged(entries.getLast(), Damage.FLIP, 30, 0)) {
      Restored restored = restore(sample.folder, sample.keys);

      assertThat(restored.content).isEqualTo(sample.intact.content);
      assertThat(Objects.requireNonNull(restored.condition).damage()).hasSize(2);
    }
  }

  @Test
  void shouldRestoreUpToTheDamageOnlyWhenTheLossIsAccepted() throws Exception {
    Path folder = SAMPLES.get(1).folder;

    try (AutoCloseable _ =
        damaged(files(folder, ".*/people/entries-.*").getLast(), Damage.FLIP, 30, 0)) {
      assertThatThrownBy(() -> RestorePoint.find(folder, null))
          .hasMessageContaining("The log people is damaged");
      RestorePoint accepted = RestorePoint.find(folder, null, true);
      assertThat(
              ClusterRestore.restore(
                      accepted,
                      SealingKeys.NONE,
                      root.resolve("accepted"),
                      TimeSource.SYSTEM,
                      new LaterErasures(),
                      OnLoss.ACCEPT)
                  .complete())
          .isFalse();
    }
  }

  @Test
  void shouldRejectABackupThatLacksThePersonalDataLog(@TempDir Path folder) throws Exception {
    DurableFiles.copyTree(SAMPLES.get(1).folder, folder);
    DurableFiles.deleteTree(
        Objects.requireNonNull(files(folder, ".*/people/state-.*").getFirst().getParent()));

    assertThatThrownBy(() -> RestorePoint.find(folder, null))
        .hasMessageContaining("The log people is damaged");
  }

  private static boolean isNewestEntries(Path file) throws IOException {
    List<Path> entries =
        files(Objects.requireNonNull(file.getParent()), "(?!.*/signatures/).*/entries-.*");
    return !entries.isEmpty() && entries.getLast().equals(file);
  }

  /** Damages a file until the result is closed. */
  private static AutoCloseable damaged(Path file, Damage damage, int at, int bit)
      throws IOException {
    byte[] intact = Files.readAllBytes(file);
    byte[] flipped = intact.clone();
    flipped[at] ^= (byte) (1 << bit);
    switch (damage) {
      case FLIP -> Files.write(file, flipped);
      case TRUNCATE -> Files.write(file, Arrays.copyOf(intact, at));
      case DELETE -> Files.delete(file);
    }
    return () -> Files.write(file, intact);
  }

  private static Restored restore(Path backup, BackupKeys keys)
      throws IOException, InterruptedException {
    Path scratch = Files.createDirectory(root.resolve("scratch"));
    try {
      Path plain = backup;
      if (BackupDecryption.isNeeded(backup) || !keys.isEmpty()) {
        plain = scratch.resolve("plain");
        new BackupCopier(new BackupDecryption(root.resolve("identity")), keys)
            .copy(backup, plain, false);
      }
      BackupSource source =
          RestorePoint.isContinuousBackup(plain)
              ? RestorePoint.find(plain, null)
              : new FullBackup(plain);
      Restored restored = new Restored(new TreeMap<>(), new TreeMap<>(), source.condition());
      if (!restored.reportsLoss()) {
        source.restore(scratch.resolve("data"), directory -> read(directory, restored));
      }
      return restored;
    } catch (StorageException | DamagedBackupException | BackupCopier.UnsignedException _) {
      return new Restored(Map.of(), Map.of(), null);
    } finally {
      DurableFiles.deleteTree(scratch);
    }
  }

  private static void read(DataDirectory directory, Restored into) throws IOException {
    try (RestoredLogs logs = RestoredLogs.open(directory)) {
      Map<String, StateMachineProgressView> views = new TreeMap<>(logs.contents().logs());
      views.put(NodeIdentity.PEOPLE, Objects.requireNonNull(logs.personalData()));
      views.forEach((log, view) -> into.content.put(log, view.stateHash()));
      views.forEach((log, view) -> into.times.put(log, view.wallMillis()));
    }
    for (Path file : files(directory.group(DataDirectory.MAIN).audit(), ".*")) {
      into.content.put(file.toString(), (long) Arrays.hashCode(Files.readAllBytes(file)));
    }
  }

  private static List<Path> files(Path folder, String pattern) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(file -> Files.isRegularFile(file) && file.toString().matches(pattern))
          .sorted()
          .toList();
    }
  }
}

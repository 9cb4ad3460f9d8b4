package io.seatkeeper.replication.audit;

import io.seatkeeper.replication.AuditDamagedException;
import io.seatkeeper.replication.snapshot.DamagedSnapshotException;
import io.seatkeeper.replication.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/** Verifies every audit file that a snapshot depends on. A starting node reads only the newest. */
public final class AuditVerifier {
  private AuditVerifier() {}

  /** The names of those files that hold a deleted event. */
  public static List<String> deletedEventFiles(Path root, List<Path> files) {
    return files.stream()
        .filter(file -> file.startsWith(DeletedEventFiles.folder(root)))
        .map(file -> String.valueOf(file.getFileName()))
        .toList();
  }

  /**
   * A sentence for each damaged audit log, and each damaged or missing file of a deleted event.
   *
   * @param exists whether the snapshot has an event
   * @param expected from {@link #deletedEventFiles}, at the snapshot's time or later
   */
  public static List<String> findDamage(
      Path root, List<AuditHead> heads, IntPredicate exists, List<String> expected)
      throws IOException {
    List<String> damage = new ArrayList<>();
    Set<Integer> goneEvents = new HashSet<>();
    for (AuditHead head : heads) {
      if (!exists.test(head.event())) {
        goneEvents.add(head.event());
      }
      try {
        if (!AuditLogRecovery.wasSetAside(root, head.event())) {
          verify(root, head);
        }
      } catch (AuditDamagedException e) {
        damage.add(String.valueOf(e.getMessage()));
      }
    }
    for (Path file : new DeletedEventFiles(root).files(goneEvents::contains, expected)) {
      try {
        SnapshotFile.verify(file);
      } catch (NoSuchFileException _) {
        damage.add(file + " is missing.");
      } catch (DamagedSnapshotException e) {
        damage.add(String.valueOf(e.getMessage()));
      }
    }
    return damage;
  }

  /** Follows the hash chain backwards, from the snapshot's head to the first segment. */
  private static void verify(Path root, AuditHead head) throws IOException {
    HashChainLink expected = head.chain();
    for (int segment = head.segment(); segment >= 1; segment--) {
      long length = segment == head.segment() ? head.length() : AuditSegment.WHOLE;
      AuditSegment.BlockReader walk =
          new AuditSegment.BlockReader(root, head.event(), segment, length);
      while (walk.nextBlock() != null) {
        // Each step verifies a block.
      }
      if (!walk.lastLink().equals(expected)) {
        throw new AuditDamagedException(
            AuditSegment.file(root, head.event(), segment)
                + " is damaged: its last block is not the expected one.");
      }
      expected = walk.header().previous();
    }
  }
}

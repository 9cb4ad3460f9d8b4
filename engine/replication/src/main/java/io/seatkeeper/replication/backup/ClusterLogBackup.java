package io.seatkeeper.replication.backup;

import io.seatkeeper.core.log.StateMachineProgressView;
import io.seatkeeper.replication.audit.AuditVerifier;
import io.seatkeeper.replication.backup.EntryRange.LogPosition;
import io.seatkeeper.replication.backup.LogBackupFolder.State;
import io.seatkeeper.replication.state.OfflineState;
import io.seatkeeper.replication.storage.NodeIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All nodes' backups of one log. Where one is damaged or ends, another one continues it. */
final class ClusterLogBackup {
  private final String name;
  private final List<NodeLogBackup> nodes = new ArrayList<>();
  private final Set<String> damage = new LinkedHashSet<>();
  private final Map<State, LoadedState> loaded = new HashMap<>();

  /** Each copy with its last entry: by node, and the newest state first. */
  private final Map<BackedUpLog, LogPosition> copies = new LinkedHashMap<>();

  private final LogPosition end;

  /** A state's position, and the damage to the audit logs and archives that it needs. */
  private record LoadedState(LogPosition position, List<String> damage) {}

  ClusterLogBackup(ClusterBackupFolder cluster, String name)
      throws IOException, InterruptedException {
    this.name = name;
    for (Path node : cluster.nodeFolders()) {
      nodes.add(new NodeLogBackup(cluster.logFolder(node, name), cluster.incarnation()));
    }
    for (NodeLogBackup node : nodes) {
      damage.addAll(node.damage());
      for (State state : node.states().reversed()) {
        addLongestCopy(new BackedUpLog(node, state, List.of()));
      }
      if (node.rangeWith(0) != null) {
        addLongestCopy(new BackedUpLog(node, null, List.of()));
      }
      if (!node.states().isEmpty()) {
        var _ = loadState(new BackedUpLog(node, node.states().getLast(), List.of()));
      }
    }
    end = copies.values().stream().max(LogPosition.ORDER).orElse(LogPosition.START);
  }

  private void addLongestCopy(BackedUpLog begin) throws IOException, InterruptedException {
    List<EntryRange> ranges = new ArrayList<>();
    NodeLogBackup node = begin.node();
    LogPosition last = null;
    while (true) {
      EntryRange range =
          node.rangeWith((last == null ? begin.startPosition().index() : last.index()) + 1);
      if (range != null) {
        ranges.add(range);
        last =
            last == null || range.last().wallMillis() != 0
                ? range.last()
                : new LogPosition(range.last().term(), range.last().index(), last.wallMillis());
        continue;
      }
      last = last == null ? loadState(begin).position : last;
      NodeLogBackup other = nodeContinuingAfter(last);
      if (other == null && last.wallMillis() < begin.beginWallMillis()) {
        // Entries without commands have no time, so it may be known only to the state.
        long wallMillis = Math.max(last.wallMillis(), loadState(begin).position.wallMillis());
        last = new LogPosition(last.term(), last.index(), wallMillis);
        other = nodeContinuingAfter(last);
      }
      if (other == null) {
        copies.put(new BackedUpLog(begin.node(), begin.state(), List.copyOf(ranges)), last);
        return;
      }
      node = other;
    }
  }

  private @Nullable NodeLogBackup nodeContinuingAfter(LogPosition last)
      throws IOException, InterruptedException {
    for (NodeLogBackup node : nodes) {
      if (node.rangeWith(last.index() + 1) != null
          && (node.includes(last) || hasStateAt(node, last))) {
        return node;
      }
    }
    return null;
  }

  /** A new folder, as after a change of keys, begins with a state in place of the entry. */
  private boolean hasStateAt(NodeLogBackup node, LogPosition position) throws IOException {
    for (State state : node.states()) {
      if (state.after().index() == position.index()) {
        return loadState(new BackedUpLog(node, state, List.of())).position.equals(position);
      }
    }
    return false;
  }

  private LoadedState loadState(BackedUpLog copy) throws IOException {
    State state = copy.state();
    if (state == null) {
      return new LoadedState(LogPosition.START, List.of());
    }
    LoadedState result = loaded.get(state);
    if (result == null) {
      try (OfflineState offline = copy.openState(RestoredLogs.stateFactoryOf(name), null)) {
        long wallMillis = offline.readState(StateMachineProgressView::wallMillis);
        result =
            new LoadedState(
                new LogPosition(state.after().term(), state.after().index(), wallMillis),
                name.equals(NodeIdentity.PEOPLE) ? List.of() : verifyAudit(copy, offline));
      }
      loaded.put(state, result);
      damage.addAll(result.damage);
    }
    return result;
  }

  private static List<String> verifyAudit(BackedUpLog copy, OfflineState state) throws IOException {
    Path root = copy.folder().auditFolder();
    IntPredicate exists = event -> state.read(view -> view.event(event) != null);
    List<String> damage =
        new ArrayList<>(
            AuditVerifier.findDamage(root, state.auditHeads(), exists, copy.node().inventory()));
    for (String archive : state.damagedArchives()) {
      damage.add("%s has no intact file of the archive %s.".formatted(root, archive));
    }
    return damage;
  }

  /** The first copy whose audit logs and archives are intact, or else the first. */
  private @Nullable BackedUpLog preferIntactCopy(List<BackedUpLog> candidates) throws IOException {
    for (BackedUpLog copy : candidates) {
      if (hasIntactAudit(copy)) {
        return copy;
      }
    }
    return candidates.isEmpty() ? null : candidates.getFirst();
  }

  boolean hasIntactAudit(BackedUpLog copy) throws IOException {
    return loadState(copy).damage.isEmpty();
  }

  /** A copy that has a point in time; null for none. */
  @Nullable BackedUpLog copyCovering(long wallMillis) throws IOException {
    return preferIntactCopy(
        copies.keySet().stream()
            .filter(copy -> copy.beginWallMillis() <= wallMillis && wallMillis <= endMillisOf(copy))
            .toList());
  }

  /** A copy that reaches the end, with as much as possible of the time since a point. */
  @Nullable BackedUpLog copyToEndSince(long wallMillis) throws IOException {
    long begin =
        Math.max(
            wallMillis, furthestCopies().mapToLong(BackedUpLog::beginWallMillis).min().orElse(0));
    return preferIntactCopy(
        furthestCopies().filter(copy -> copy.beginWallMillis() <= begin).toList());
  }

  private Stream<BackedUpLog> furthestCopies() {
    return copies.keySet().stream().filter(copy -> end.equals(copies.get(copy)));
  }

  private long endMillisOf(BackedUpLog copy) {
    return end.equals(copies.get(copy)) ? restorableUntil() : copy.lastWallMillis();
  }

  /** The wall time up to which the log can be restored; 0 for not at all. */
  long restorableUntil() {
    return furthestCopies().mapToLong(BackedUpLog::lastWallMillis).max().orElse(0);
  }

  /** The wall time of the last intact entry, which may precede that of a snapshot. */
  long lastEntryMillis() {
    return end.wallMillis() == 0 ? restorableUntil() : end.wallMillis();
  }

  boolean isEmpty() {
    return copies.isEmpty();
  }

  /** Notes that the cluster had this log, although the backup has nothing of it. */
  void reportMissing() {
    damage.add("No node's backup has the log " + name + ".");
  }

  /** Whether the backup once reached further, so that its end is damage and not the log's end. */
  boolean isCutShort() {
    return (copies.isEmpty() && !damage.isEmpty())
        || nodes.stream().anyMatch(node -> !node.damage().isEmpty() && node.extendedBeyond(end));
  }

  /** A sentence for each damaged file, needed or not. */
  List<String> damage() {
    return List.copyOf(damage);
  }
}

package io.seatkeeper.server.restore.laterchanges;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.UpdateObjects;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.WaitingListCommand.JoinWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.LeaveWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.command.WaitingListCommand.SetWaitingList;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.state.TokenView;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import io.seatkeeper.core.waitinglist.WaitingListView;
import io.seatkeeper.server.restore.laterchanges.BackupEvents.LocatedEvent;
import io.seatkeeper.server.restore.reconciliation.WithheldSeats;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Takes one event's waiting list through a restore. Its places may have been sold since the restore
 * point, so the list is closed while later sales are withheld. It reopens before the cluster
 * starts, so the public never sees those places.
 */
public final class LaterWaitingList {
  private static final String BLOCK_REASON = "Restore of the waiting list";

  private final OfflineCluster cluster;
  private final String log;
  private final int number;
  private final Mode mode;
  private final List<WaitingListEntry> laterEntries;
  private final Set<Integer> held = new TreeSet<>();

  private LaterWaitingList(OfflineCluster cluster, LocatedEvent start, @Nullable LocatedEvent end) {
    this.cluster = cluster;
    this.log = start.log();
    this.number = start.event().event();
    this.mode = start.event().waitingList().header().mode();
    this.laterEntries = end == null ? List.of() : end.event().waitingList().snapshot().entries();
  }

  /** Closes every list that is open or paused. Each must be {@linkplain #reopen reopened}. */
  public static List<LaterWaitingList> closeAll(
      OfflineCluster cluster, BackupEvents restoredEvents, BackupEvents laterEvents)
      throws IOException {
    List<LaterWaitingList> lists = new ArrayList<>();
    for (LocatedEvent start : restoredEvents.all()) {
      EventView event = start.event();
      if (!event.archived()
          && !event.deleted()
          && event.waitingList().header().mode() != Mode.CLOSED) {
        LaterWaitingList list =
            new LaterWaitingList(cluster, start, laterEvents.find(event.event()));
        list.close();
        lists.add(list);
      }
    }
    return lists;
  }

  private void close() throws IOException {
    WaitingListView list = event().waitingList();
    collectHeldObjects(list.header().holdToken());
    list.offers().forEach(entry -> collectHeldObjects(entry.token()));
    tryApply(new SetWaitingList(number, Mode.CLOSED));
  }

  private void collectHeldObjects(long token) {
    TokenView holds = cluster.shard(log).token(token);
    for (Selection selection : holds == null ? List.<Selection>of() : holds.selections()) {
      for (int i = 0; selection.event() == number && i < selection.size(); i++) {
        held.add(selection.object(i));
      }
    }
  }

  /**
   * Gives the list its later entries, and its places as far as no later sale needs them. The engine
   * sets aside only places that come back, so they are blocked and unblocked.
   */
  public void reopen() throws IOException {
    List<Integer> places =
        held.stream().filter(object -> event().blockReason(object).isEmpty()).toList();
    setBlockReason(places, BLOCK_REASON);
    tryApply(new SetWaitingList(number, Mode.PAUSED));
    for (WaitingListEntry laterEntry :
        laterEntries.stream().sorted(WaitingListEntry::compareTurns).toList()) {
      carryOverEntry(laterEntry);
    }
    setBlockReason(places, "");
    tryApply(new SetWaitingList(number, mode));
  }

  /**
   * A fan whose offer expired later keeps the position: that may be the damage that the restore
   * undoes.
   */
  private void carryOverEntry(WaitingListEntry laterEntry) throws IOException {
    WaitingListEntry restoredEntry = event().waitingList().entry(laterEntry.id());
    boolean joinedLater =
        restoredEntry == null || restoredEntry.sequence() != laterEntry.sequence();
    if (restoredEntry != null
        && (joinedLater
            || !(laterEntry.status().isActive() || laterEntry.status() == Status.EXPIRED))) {
      tryApply(new LeaveWaitingList(number, laterEntry.id()));
    }
    if (joinedLater && laterEntry.status().isActive()) {
      tryApply(new JoinWaitingList(number, laterEntry.id(), laterEntry.demand()));
    }
  }

  private void setBlockReason(List<Integer> objects, String reason) throws IOException {
    for (UpdateObjects command : WithheldSeats.blockCommands(number, objects, reason)) {
      tryApply(command);
    }
  }

  /**
   * Ignores rejections: a fan whose entry is rejected because tickets are on sale can confirm
   * again.
   */
  private void tryApply(Command command) throws IOException {
    var _ = cluster.tryApply(log, command);
  }

  private EventView event() {
    return Objects.requireNonNull(cluster.shard(log).event(number));
  }
}

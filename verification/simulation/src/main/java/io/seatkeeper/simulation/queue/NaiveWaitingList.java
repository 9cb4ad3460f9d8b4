package io.seatkeeper.simulation.queue;

import io.seatkeeper.core.command.WaitingListCommand.Demand;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import io.seatkeeper.core.waitinglist.WaitingListSnapshot;
import io.seatkeeper.core.waitinglist.WaitingListSnapshot.Header;
import io.seatkeeper.core.waitinglist.WaitingListView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A waiting list in the reference model. Every query sorts and filters all entries. */
public final class NaiveWaitingList implements WaitingListView {
  public final List<WaitingListEntry> entries = new ArrayList<>();
  public final Set<Long> usedSlips = new TreeSet<>();
  public Header header = Header.NEW;

  public void put(WaitingListEntry entry) {
    entries.removeIf(other -> other.id() == entry.id());
    entries.add(entry);
    entries.sort(WaitingListEntry::compareTurns);
  }

  @Override
  public @Nullable WaitingListEntry offerOf(long token) {
    return offers().stream().filter(entry -> entry.token() == token).findFirst().orElse(null);
  }

  /** The waiting entries that accept a category, in turn. */
  public List<WaitingListEntry> waitingFor(String category) {
    return entries.stream()
        .filter(entry -> entry.status() == Status.WAITING)
        .filter(entry ->
            entry.demand().categories().isEmpty() || entry.demand().categories().contains(category))
        .toList();
  }

  @Override
  public Header header() {
    return header;
  }

  @Override
  public @Nullable WaitingListEntry entry(long id) {
    return entries.stream().filter(entry -> entry.id() == id).findFirst().orElse(null);
  }

  @Override
  public int position(WaitingListEntry entry) {
    return entries.stream().filter(item -> item.status() == Status.WAITING).toList().indexOf(entry)
        + 1;
  }

  @Override
  public List<WaitingListEntry> offers() {
    return entries.stream().filter(entry -> entry.token() != 0).toList();
  }

  @Override
  public int count(Status status) {
    return (int) entries.stream().filter(entry -> entry.status() == status).count();
  }

  @Override
  public int ticketsWanted(String category) {
    return waitingFor(category).stream().mapToInt(entry -> entry.demand().quantity()).sum();
  }

  @Override
  public List<WaitingListEntry> queueHeads(String category) {
    Set<Demand> seenDemands = new HashSet<>();
    return waitingFor(category).stream()
        .filter(entry ->
            seenDemands.add(
                new Demand(entry.demand().quantity(), List.of(), entry.demand().split())))
        .toList();
  }

  @Override
  public WaitingListSnapshot snapshot() {
    return new WaitingListSnapshot(
        header,
        entries.stream().sorted(Comparator.comparingLong(WaitingListEntry::id)).toList(),
        List.copyOf(usedSlips));
  }
}

package io.seatkeeper.core.waitinglist;

import io.seatkeeper.core.hash.StateHash;
import io.seatkeeper.core.waitinglist.WaitingListEntry.Status;
import io.seatkeeper.core.waitinglist.WaitingListSnapshot.Header;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The engine's state of a waiting list. Waiting entries are indexed by category and party size, so
 * the cost of finding the next offer does not depend on the length of the list.
 */
public final class WaitingList implements WaitingListView {
  private static final long HEADER = 0x7B;
  private static final long ENTRY = 0x7C;
  private static final long QUEUE_ENTRY = 0x7D;

  /** The index key of entries that accept any category. */
  private static final String ANY = "";

  /** Positions are counted in blocks of 1,024 ranks. */
  private static final int BLOCK_BITS = 10;

  private final StateHash hash;
  private final long salt;
  private final TreeMap<Long, WaitingListEntry> entries = new TreeMap<>();
  private final TreeSet<Long> usedQueueEntries = new TreeSet<>();
  private final TreeMap<Long, WaitingListEntry> offers = new TreeMap<>();
  private final TreeMap<String, TreeMap<Integer, NavigableSet<WaitingListEntry>>> queues =
      new TreeMap<>();
  private final TreeMap<Long, NavigableSet<WaitingListEntry>> blocks = new TreeMap<>();
  private final int[] counts = new int[Status.values().length];
  private Header header = Header.NEW;

  public WaitingList(StateHash hash, long salt) {
    this.hash = hash;
    this.salt = salt;
  }

  @Override
  public Header header() {
    return header;
  }

  public void setHeader(Header next) {
    hash.replace(hashTerm(header), hashTerm(next));
    header = next;
  }

  @Override
  public @Nullable WaitingListEntry entry(long id) {
    return entries.get(id);
  }

  /** The number of entries, ended ones included. */
  public int size() {
    return entries.size();
  }

  @Override
  public @Nullable WaitingListEntry offerOf(long token) {
    return offers.get(token);
  }

  @Override
  public List<WaitingListEntry> offers() {
    return offers.values().stream().sorted(WaitingListEntry::compareTurns).toList();
  }

  @Override
  public int count(Status status) {
    return counts[status.number()];
  }

  @Override
  public int position(WaitingListEntry entry) {
    long block = entry.rank() >> BLOCK_BITS;
    int position = 1;
    for (NavigableSet<WaitingListEntry> earlierBlock : blocks.headMap(block).values()) {
      position += earlierBlock.size();
    }
    NavigableSet<WaitingListEntry> ownBlock = blocks.get(block);
    return ownBlock == null ? position : position + ownBlock.headSet(entry).size();
  }

  @Override
  public int ticketsWanted(String category) {
    return queuesOf(category)
        .mapToInt(queue -> queue.size() * queue.first().demand().quantity())
        .sum();
  }

  @Override
  public List<WaitingListEntry> queueHeads(String category) {
    TreeMap<Integer, WaitingListEntry> first = new TreeMap<>();
    queuesOf(category)
        .map(NavigableSet::first)
        .forEach(entry ->
            first.merge(
                demandKey(entry), entry, BinaryOperator.minBy(WaitingListEntry::compareTurns)));
    return first.values().stream().sorted(WaitingListEntry::compareTurns).toList();
  }

  private Stream<NavigableSet<WaitingListEntry>> queuesOf(String category) {
    return Stream.of(ANY, category)
        .filter(queues::containsKey)
        .flatMap(key -> Objects.requireNonNull(queues.get(key)).values().stream());
  }

  /** Marks a waiting room entry as used; false if it was already. */
  public boolean useQueueEntry(long queueEntry) {
    boolean unused = usedQueueEntries.add(queueEntry);
    hash.add(unused ? queueEntryHashTerm(queueEntry) : 0);
    return unused;
  }

  /** Adds an entry, or replaces the one with its id. */
  public void put(WaitingListEntry entry) {
    WaitingListEntry before = entries.put(entry.id(), entry);
    if (before != null) {
      hash.remove(hashTerm(before));
      counts[before.status().number()]--;
      offers.remove(before.token());
      if (before.status() == Status.WAITING) {
        dequeue(before);
      }
    }
    hash.add(hashTerm(entry));
    counts[entry.status().number()]++;
    if (entry.status() == Status.WAITING) {
      enqueue(entry);
    } else if (entry.status().hasOffer()) {
      offers.put(entry.token(), entry);
    }
  }

  private void enqueue(WaitingListEntry entry) {
    add(blocks, entry.rank() >> BLOCK_BITS, entry);
    for (String category : categories(entry)) {
      add(queues.computeIfAbsent(category, _ -> new TreeMap<>()), demandKey(entry), entry);
    }
  }

  private void dequeue(WaitingListEntry entry) {
    remove(blocks, entry.rank() >> BLOCK_BITS, entry);
    for (String category : categories(entry)) {
      remove(Objects.requireNonNull(queues.get(category)), demandKey(entry), entry);
    }
  }

  private static <K> void add(
      Map<K, NavigableSet<WaitingListEntry>> index, K key, WaitingListEntry entry) {
    index.computeIfAbsent(key, _ -> new TreeSet<>(WaitingListEntry::compareTurns)).add(entry);
  }

  private static <K> void remove(
      Map<K, NavigableSet<WaitingListEntry>> index, K key, WaitingListEntry entry) {
    index.computeIfPresent(key, (_, set) -> set.remove(entry) && set.isEmpty() ? null : set);
  }

  private static List<String> categories(WaitingListEntry entry) {
    return entry.demand().categories().isEmpty() ? List.of(ANY) : entry.demand().categories();
  }

  /** Entries of one kind fit the same places, so only the first of them can be next. */
  private static int demandKey(WaitingListEntry entry) {
    return 2 * entry.demand().quantity() + (entry.demand().split() ? 1 : 0);
  }

  @Override
  public WaitingListSnapshot snapshot() {
    return new WaitingListSnapshot(
        header, List.copyOf(entries.values()), List.copyOf(usedQueueEntries));
  }

  public void restore(WaitingListSnapshot snapshot) {
    setHeader(snapshot.header());
    snapshot.entries().forEach(this::put);
    snapshot.usedQueueEntries().forEach(this::useQueueEntry);
  }

  public long sumHashTerms() {
    return hashTerm(header)
        + entries.values().stream().mapToLong(this::hashTerm).sum()
        + usedQueueEntries.stream().mapToLong(this::queueEntryHashTerm).sum();
  }

  private long hashTerm(Header header) {
    long term =
        StateHash.fold(StateHash.fold(salt ^ HEADER, header.mode().number()), header.holdToken());
    term = StateHash.fold(StateHash.fold(term, header.joins()), header.tokens());
    for (String type : header.hiddenTypes()) {
      term = StateHash.fold(term, StateHash.of(type));
    }
    return header.equals(Header.NEW) ? 0 : StateHash.mix(StateHash.fold(term, header.roomPeople()));
  }

  private long hashTerm(WaitingListEntry entry) {
    long term = StateHash.fold(StateHash.fold(salt ^ ENTRY, entry.id()), entry.sequence());
    term = StateHash.fold(StateHash.fold(term, entry.rank()), demandKey(entry));
    term = StateHash.fold(StateHash.fold(term, entry.status().number()), entry.passed());
    for (String category : entry.demand().categories()) {
      term = StateHash.fold(term, StateHash.of(category));
    }
    return StateHash.mix(StateHash.fold(term, entry.token()));
  }

  private long queueEntryHashTerm(long queueEntry) {
    return StateHash.mix(StateHash.fold(salt ^ QUEUE_ENTRY, queueEntry));
  }
}

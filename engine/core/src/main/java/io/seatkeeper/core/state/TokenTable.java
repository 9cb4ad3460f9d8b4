package io.seatkeeper.core.state;

import io.seatkeeper.core.hash.StateHash;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.Long2LongHashMap;

/**
 * The unexpired hold tokens that a shard has seen, each with its holdings in the order they were
 * first held.
 *
 * <p>A token is identified by its slot until it is removed. Slots are array indexes, not state.
 */
public final class TokenTable {
  /** The slot of a token the shard does not know. */
  public static final int UNKNOWN = -1;

  public static final int CAPACITY = 4_000_000;

  private static final String HOLDINGS_KNOWN = "tokens hold what the objects say";
  private static final int HOLDING = 3;
  private static final int[] NOTHING = {};

  private final StateHash hash;
  private final Long2LongHashMap slots = new Long2LongHashMap(UNKNOWN);
  private final IntArrayList freeSlots = new IntArrayList();
  private final DeadlineHeap heap = new DeadlineHeap(this);
  private long[] tokens = new long[16];
  private long[] deadlines = new long[16];
  private long[] terms = new long[16];
  private boolean[] ended = new boolean[16];
  private String[] workspaces = new String[16];
  private String[] buyers = new String[16];
  private TokenLifecycle[] lifecycles = new TokenLifecycle[16];
  private long[] ownHashes = new long[16];
  private int[][] holdings = new int[16][];
  private int[] holdingCounts = new int[16];
  private int end;

  TokenTable(StateHash hash) {
    this.hash = hash;
    Arrays.fill(holdings, NOTHING);
    Arrays.fill(workspaces, "");
    Arrays.fill(buyers, "");
    Arrays.fill(lifecycles, TokenLifecycle.NONE);
  }

  /** The slot of a token, or {@link #UNKNOWN}. */
  public int slotOf(long token) {
    return (int) slots.get(token);
  }

  public int size() {
    return slots.size();
  }

  public long token(int slot) {
    return tokens[slot];
  }

  public long deadline(int slot) {
    return deadlines[slot];
  }

  /** Whether the token was ended before its deadline. */
  public boolean isEnded(int slot) {
    return ended[slot];
  }

  public String workspace(int slot) {
    return workspaces[slot];
  }

  public String buyer(int slot) {
    return buyers[slot];
  }

  public TokenLifecycle lifecycle(int slot) {
    return lifecycles[slot];
  }

  /** The number of objects that the token holds; an area is one. */
  public int holdingCount(int slot) {
    return holdingCounts[slot];
  }

  public int holdingEvent(int slot, int position) {
    return holdings[slot][HOLDING * position];
  }

  public int holdingObject(int slot, int position) {
    return holdings[slot][HOLDING * position + 1];
  }

  public int holdingQuantity(int slot, int position) {
    return holdings[slot][HOLDING * position + 2];
  }

  public int quantityIn(int slot, int event) {
    int quantity = 0;
    int[] entries = holdings[slot];
    for (int i = 0; i < HOLDING * holdingCounts[slot]; i += HOLDING) {
      quantity += entries[i] == event ? entries[i + 2] : 0;
    }
    return quantity;
  }

  /** The slot of the token whose deadline is the first; {@link #UNKNOWN} when there is none. */
  public int nextToExpire() {
    return heap.first();
  }

  /** The first deadline; {@link Long#MAX_VALUE} when there is none. */
  public long firstDeadline() {
    int slot = heap.first();
    return slot == UNKNOWN ? Long.MAX_VALUE : deadlines[slot];
  }

  /** Registers a token, and returns its slot. */
  public int register(long token, String workspace, String buyer, long deadline) {
    int slot = freeSlots.isEmpty() ? end++ : freeSlots.removeAt(freeSlots.size() - 1);
    ensureCapacity(slot);
    tokens[slot] = token;
    deadlines[slot] = deadline;
    ended[slot] = false;
    workspaces[slot] = workspace;
    buyers[slot] = buyer;
    lifecycles[slot] = TokenLifecycle.NONE;
    ownHashes[slot] = ownHash(slot);
    holdingCounts[slot] = 0;
    slots.put(token, slot);
    heap.add(slot);
    terms[slot] = hashTerm(slot, ownHashes[slot]);
    hash.add(terms[slot]);
    return slot;
  }

  public void hold(int slot, int event, int object, int quantity) {
    int at = findHolding(slot, event, object);
    int count = holdingCounts[slot];
    if (at < 0) {
      at = HOLDING * count;
      if (at == holdings[slot].length) {
        holdings[slot] = Arrays.copyOf(holdings[slot], Math.max(4 * HOLDING, 2 * at));
      }
      holdings[slot][at] = event;
      holdings[slot][at + 1] = object;
      holdings[slot][at + 2] = 0;
      holdingCounts[slot] = count + 1;
    }
    holdings[slot][at + 2] += quantity;
    rehash(slot);
  }

  public void release(int slot, int event, int object, int quantity) {
    int at = findHolding(slot, event, object);
    int[] entries = holdings[slot];
    if (at < 0 || entries[at + 2] < quantity) {
      throw new InvariantBrokenException(HOLDINGS_KNOWN);
    }
    entries[at + 2] -= quantity;
    if (entries[at + 2] == 0) {
      int length = HOLDING * holdingCounts[slot]--;
      System.arraycopy(entries, at + HOLDING, entries, at, length - at - HOLDING);
    }
    rehash(slot);
  }

  /** Clears a token's holdings; the caller must release the objects. */
  public void releaseAll(int slot) {
    holdingCounts[slot] = 0;
    rehash(slot);
  }

  /** Keeps a token from ever holding again. */
  public void markEnded(int slot) {
    ended[slot] = true;
    ownHashes[slot] = ownHash(slot);
    rehash(slot);
  }

  /** Sets a token's lifecycle and its deadline, which must not be earlier. */
  public void prolong(int slot, long deadline, TokenLifecycle lifecycle) {
    deadlines[slot] = deadline;
    lifecycles[slot] = lifecycle;
    ownHashes[slot] = ownHash(slot);
    heap.onDeadlineLater(slot);
    rehash(slot);
  }

  /** Gives a token any other deadline. */
  public void reschedule(int slot, long deadline) {
    prolong(slot, deadline, lifecycles[slot]);
    heap.onDeadlineEarlier(slot);
  }

  public void removeNextToExpire() {
    int slot = heap.removeFirst();
    hash.remove(terms[slot]);
    slots.remove(tokens[slot]);
    holdings[slot] = NOTHING;
    holdingCounts[slot] = 0;
    workspaces[slot] = "";
    buyers[slot] = "";
    freeSlots.addInt(slot);
  }

  /** Removes all holdings in a purged event. */
  public void purgeEvent(int event) {
    for (int slot = 0; slot < end; slot++) {
      int keptLength = 0;
      int[] entries = holdings[slot];
      int length = HOLDING * holdingCounts[slot];
      for (int i = 0; i < length; i += HOLDING) {
        if (entries[i] != event) {
          System.arraycopy(entries, i, entries, keptLength, HOLDING);
          keptLength += HOLDING;
        }
      }
      if (keptLength != length) {
        holdingCounts[slot] = keptLength / HOLDING;
        rehash(slot);
      }
    }
  }

  /**
   * Removes a token's holdings in some events.
   *
   * @return event, object and quantity of each holding, in order
   */
  int[] takeHoldings(int slot, IntPredicate events) {
    int[] entries = holdings[slot];
    int length = HOLDING * holdingCounts[slot];
    int[] takenEntries = new int[length];
    int takenEnd = 0;
    int keptLength = 0;
    for (int i = 0; i < length; i += HOLDING) {
      if (events.test(entries[i])) {
        System.arraycopy(entries, i, takenEntries, takenEnd, HOLDING);
        takenEnd += HOLDING;
      } else {
        System.arraycopy(entries, i, entries, keptLength, HOLDING);
        keptLength += HOLDING;
      }
    }
    if (takenEnd > 0) {
      holdingCounts[slot] = keptLength / HOLDING;
      rehash(slot);
    }
    return Arrays.copyOf(takenEntries, takenEnd);
  }

  /** Event, object and quantity of each of a token's holdings, in order. */
  int[] copyHoldings(int slot) {
    return Arrays.copyOf(holdings[slot], HOLDING * holdingCounts[slot]);
  }

  /** Appends the result of {@link #takeHoldings} to a token's holdings. */
  void appendHoldings(int slot, int[] entries) {
    int length = HOLDING * holdingCounts[slot];
    holdings[slot] = Arrays.copyOf(holdings[slot], length + entries.length);
    System.arraycopy(entries, 0, holdings[slot], length, entries.length);
    holdingCounts[slot] = (length + entries.length) / HOLDING;
    rehash(slot);
  }

  /** Sets each token's deadline, if the new one is later. */
  void prolong(int[] slots, long[] newDeadlines) {
    for (int i = 0; i < slots.length; i++) {
      int slot = slots[i];
      if (newDeadlines[i] > deadlines[slot]) {
        deadlines[slot] = newDeadlines[i];
        ownHashes[slot] = ownHash(slot);
        rehash(slot);
      }
    }
    heap.heapify();
  }

  void mergeLifecycle(int slot, TokenLifecycle lifecycle) {
    lifecycles[slot] = lifecycles[slot].mergedWith(lifecycle);
    ownHashes[slot] = ownHash(slot);
    rehash(slot);
  }

  /** Visits every slot in use. */
  void forEach(IntConsumer visitor) {
    for (int slot = 0; slot < end; slot++) {
      if (slotOf(tokens[slot]) == slot) {
        visitor.accept(slot);
      }
    }
  }

  /** Whether the token holds exactly this quantity of an object. */
  boolean holds(int slot, int event, int object, int quantity) {
    int at = findHolding(slot, event, object);
    return at >= 0 && holdings[slot][at + 2] == quantity;
  }

  long sumHashTerms() {
    long[] sum = new long[1];
    slots.forEachLong((token, slot) -> sum[0] += hashTerm((int) slot, ownHash((int) slot)));
    return sum[0];
  }

  HoldTokenTableSnapshot snapshot() {
    int size = size();
    HoldTokenTableSnapshot image = HoldTokenTableSnapshot.ofSize(size, totalHoldings());
    int at = 0;
    int holdingAt = 0;
    for (int slot = 0; slot < end; slot++) {
      if (slotOf(tokens[slot]) == slot) {
        image.tokens()[at] = tokens[slot];
        image.deadlines()[at] = deadlines[slot];
        image.ended()[at] = ended[slot];
        image.workspaces()[at] = workspaces[slot];
        image.buyers()[at] = buyers[slot];
        image.uses()[at] = lifecycles[slot];
        image.holdingCounts()[at++] = holdingCounts[slot];
        int length = HOLDING * holdingCounts[slot];
        System.arraycopy(holdings[slot], 0, image.holdings(), holdingAt, length);
        holdingAt += length;
      }
    }
    return image;
  }

  void restore(HoldTokenTableSnapshot image) {
    int from = 0;
    for (int i = 0; i < image.tokens().length; i++) {
      int slot =
          register(
              image.tokens()[i], image.workspaces()[i], image.buyers()[i], image.deadlines()[i]);
      int length = HOLDING * image.holdingCounts()[i];
      holdings[slot] = Arrays.copyOfRange(image.holdings(), from, from + length);
      holdingCounts[slot] = image.holdingCounts()[i];
      ended[slot] = image.ended()[i];
      lifecycles[slot] = image.uses()[i];
      ownHashes[slot] = ownHash(slot);
      rehash(slot);
      from += length;
    }
  }

  private int totalHoldings() {
    int total = 0;
    for (int slot = 0; slot < end; slot++) {
      total += HOLDING * holdingCounts[slot];
    }
    return total;
  }

  private int findHolding(int slot, int event, int object) {
    int[] entries = holdings[slot];
    for (int i = 0; i < HOLDING * holdingCounts[slot]; i += HOLDING) {
      if (entries[i + 1] == object && entries[i] == event) {
        return i;
      }
    }
    return -1;
  }

  private void rehash(int slot) {
    long term = hashTerm(slot, ownHashes[slot]);
    hash.replace(terms[slot], term);
    terms[slot] = term;
  }

  private long hashTerm(int slot, long ownHash) {
    long hash = ownHash;
    int[] entries = holdings[slot];
    for (int i = 0; i < HOLDING * holdingCounts[slot]; i += HOLDING) {
      hash = StateHashTerms.foldHolding(hash, entries[i], entries[i + 1], entries[i + 2]);
    }
    return StateHash.mix(hash);
  }

  /** The ordered hash of everything about a token but its holdings. */
  private long ownHash(int slot) {
    return StateHashTerms.token(
        tokens[slot],
        deadlines[slot],
        ended[slot],
        StateHash.of(workspaces[slot]),
        StateHash.of(buyers[slot]),
        lifecycles[slot]);
  }

  private void ensureCapacity(int slot) {
    int before = tokens.length;
    if (slot >= before) {
      int length = before * 2;
      tokens = Arrays.copyOf(tokens, length);
      deadlines = Arrays.copyOf(deadlines, length);
      terms = Arrays.copyOf(terms, length);
      ended = Arrays.copyOf(ended, length);
      workspaces = Arrays.copyOf(workspaces, length);
      Arrays.fill(workspaces, before, length, "");
      buyers = Arrays.copyOf(buyers, length);
      Arrays.fill(buyers, before, length, "");
      lifecycles = Arrays.copyOf(lifecycles, length);
      Arrays.fill(lifecycles, before, length, TokenLifecycle.NONE);
      ownHashes = Arrays.copyOf(ownHashes, length);
      holdings = Arrays.copyOf(holdings, length);
      Arrays.fill(holdings, before, length, NOTHING);
      holdingCounts = Arrays.copyOf(holdingCounts, length);
    }
  }
}

package io.seatkeeper.core.state;

import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Venue;
import io.seatkeeper.core.hash.StateHash;
import java.util.Arrays;

/**
 * The objects of one event. Each object's status, flags, channel and owner are stored together, so
 * that a random access costs one cache miss.
 *
 * <p>An owner is a number: the token of a held object; order and buyer of a booked one (see {@link
 * #packOwner}); 0 otherwise. Areas have an entry for their flags; their standing places are in
 * {@link AreaState}. An object removed from the venue keeps the free status permanently, but cannot
 * be taken.
 */
public final class EventInventoryTable {
  /** The low eight bits of an object that is free, for sale and not blocked. */
  private static final long OPEN = 0;

  private static final long STATUS_MASK = 0x3F;
  private static final long NOT_FOR_SALE = 0x40;
  private static final long BLOCKED = 0x80;
  private static final long STATE_MASK = 0xFF;
  private static final int CHANNEL_SHIFT = 8;
  private static final long CHANNEL_MASK = 0xFFFFL << CHANNEL_SHIFT;
  private static final int KIND_SHIFT = EventStateSnapshot.KIND_SHIFT;
  private static final long PROPERTIES_MASK = STATE_MASK | CHANNEL_MASK;

  private final StateHash hash;
  private final long salt;
  private final RefCountedNames orders;
  private final RefCountedNames buyers;
  private final Venue venue;
  private final int size;
  private final long[] cells;
  private final long[] openSeats;
  private final long[] channelled;
  private final int[] statusCounts = new int[(int) STATUS_MASK + 1];
  private int counted;
  private int withdrawnFree;

  EventInventoryTable(
      StateHash hash, long salt, RefCountedNames orders, RefCountedNames buyers, Venue venue) {
    this.hash = hash;
    this.salt = salt;
    this.orders = orders;
    this.buyers = buyers;
    this.venue = venue;
    this.size = venue.objectCount();
    this.cells = new long[Math.multiplyExact(2, size)];
    this.openSeats = new long[(venue.spotCount() + 63) >>> 6];
    this.channelled = new long[openSeats.length];
    for (int object = 0; object < size; object++) {
      writeCell(object, EventStateSnapshot.initialProperties(venue.object(object)), 0);
      if (isCounted(object)) {
        statusCounts[EventView.FREE]++;
        counted++;
      }
    }
  }

  /**
   * Copies the objects to a newer venue that preserves their indexes. Objects that it removes must
   * be in their initial state.
   */
  EventInventoryTable migrateTo(Venue newVenue) {
    EventInventoryTable table = new EventInventoryTable(hash, salt, orders, buyers, newVenue);
    for (int object = 0; object < size; object++) {
      if (!isRemoved(object) && !table.isRemoved(object)) {
        table.initCell(object, propertyBits(object), owner(object));
      }
    }
    return table;
  }

  /** Sets the cell of an object that is in its initial state. */
  private void initCell(int object, long word, long owner) {
    if (isCounted(object)) {
      statusCounts[status(object)]--;
    }
    writeCell(object, word, owner);
    setBit(channelled, object, channel(object) != 0);
    if (isCounted(object)) {
      statusCounts[status(object)]++;
    }
  }

  /** Packs an order number and a buyer number into an owner. */
  static long packOwner(int order, int buyer) {
    return ((long) order << 32) | buyer;
  }

  static int orderOf(long owner) {
    return (int) (owner >>> 32);
  }

  static int buyerOf(long owner) {
    return (int) owner;
  }

  public int size() {
    return size;
  }

  public int status(int object) {
    return (int) (propertyBits(object) & STATUS_MASK);
  }

  public boolean isForSale(int object) {
    return (propertyBits(object) & NOT_FOR_SALE) == 0 && !isRemoved(object);
  }

  public boolean isBlocked(int object) {
    return (propertyBits(object) & BLOCKED) != 0;
  }

  public boolean isArea(int object) {
    return propertyBits(object) >>> KIND_SHIFT == ObjectKind.AREA.number();
  }

  public boolean isRemoved(int object) {
    return propertyBits(object) >>> KIND_SHIFT == EventStateSnapshot.REMOVED;
  }

  /** Status code, 0x40 when not for sale, 0x80 when blocked. */
  public byte stateByte(int object) {
    return (byte) (isRemoved(object) ? NOT_FOR_SALE : propertyBits(object));
  }

  /** Whether the object is free, for sale and not blocked. */
  public boolean isOpen(int object) {
    return (propertyBits(object) & STATE_MASK) == OPEN && !isRemoved(object);
  }

  /** The number of the object's channel; 0 for none. */
  public int channel(int object) {
    return (int) ((propertyBits(object) & CHANNEL_MASK) >>> CHANNEL_SHIFT);
  }

  /** Whether the object is a table sold whole, which counts its chairs. */
  boolean isTable(int object) {
    return propertyBits(object) >>> KIND_SHIFT == ObjectKind.TABLE.number();
  }

  long owner(int object) {
    return cells[2 * object + 1];
  }

  /** Bit set of open seats: bit {@code spot & 63} of word {@code spot >>> 6}. Read-only. */
  public long[] openSeats() {
    return openSeats;
  }

  /** Bit set of the spots that belong to a channel. Read-only. */
  public long[] spotsInChannels() {
    return channelled;
  }

  /** The number of objects, excluding areas and removed ones. */
  int nonAreaCount() {
    return counted;
  }

  /** The number of objects in a status, excluding areas. */
  public int countInStatus(int status) {
    return statusCounts[status];
  }

  /** The number of free objects that are blocked or not for sale, excluding areas. */
  int freeOffSaleCount() {
    return withdrawnFree;
  }

  /** The number of open objects that belong to a channel, excluding areas. */
  int openInChannelsCount() {
    int count = 0;
    for (int word = 0; word < channelled.length; word++) {
      for (long left = channelled[word]; left != 0; left &= left - 1) {
        int object = venue.objectAt((word << 6) + Long.numberOfTrailingZeros(left));
        count += isOpen(object) && !isArea(object) ? 1 : 0;
      }
    }
    return count;
  }

  /** Changes an object's status and owner, which must have the expected values. */
  void changeOwner(int object, int statusBefore, long ownerBefore, int status, long owner) {
    long word = propertyBits(object);
    if ((word & STATUS_MASK) != statusBefore || owner(object) != ownerBefore) {
      throw new InvariantBrokenException("object has the owner that was recorded");
    }
    if (statusCounts[statusBefore] <= 0) {
      throw new InvariantBrokenException("status counts add up to the objects");
    }
    statusCounts[statusBefore]--;
    statusCounts[status]++;
    replaceCell(object, (word & ~STATUS_MASK) | status, owner);
  }

  void setForSale(int object, boolean forSale) {
    long word = propertyBits(object);
    replaceCell(object, forSale ? word & ~NOT_FOR_SALE : word | NOT_FOR_SALE, owner(object));
  }

  void setBlocked(int object, boolean blocked) {
    long word = propertyBits(object);
    replaceCell(object, blocked ? word | BLOCKED : word & ~BLOCKED, owner(object));
  }

  void setChannel(int object, int channel) {
    long word = propertyBits(object) & ~CHANNEL_MASK;
    replaceCell(object, word | ((long) channel << CHANNEL_SHIFT), owner(object));
    setBit(channelled, object, channel != 0);
  }

  /** Resets the status, for-sale flag and channel of an unowned object. */
  void resetObject(int object) {
    if (!isArea(object)) {
      changeOwner(object, status(object), 0, EventView.FREE, 0);
    }
    setForSale(object, true);
    setChannel(object, 0);
  }

  /** The term of an object, from its cell. */
  long hashTerm(int object) {
    long properties = propertyBits(object) & PROPERTIES_MASK;
    long owner = owner(object);
    long ownerHash =
        status(object) == EventView.BOOKED
            ? EventHashTerms.orderOwner(
                orders.nameHash(orderOf(owner)), buyers.nameHash(buyerOf(owner)))
            : EventHashTerms.tokenOwner(owner);
    return EventHashTerms.object(salt, object, properties, ownerHash);
  }

  /** Word and owner of each object, as {@link #restore} takes them. */
  long[] copyCells() {
    return cells.clone();
  }

  /**
   * Restores the result of {@link #copyCells()}; orders and buyers must be restored first.
   *
   * @throws InvariantBrokenException when the cells are of other objects
   */
  void restore(long[] savedCells) {
    if (savedCells.length != cells.length) {
      throw new InvariantBrokenException("cells match the venue");
    }
    Arrays.fill(statusCounts, 0);
    for (int object = 0; object < size; object++) {
      long word = savedCells[2 * object];
      if (word >>> KIND_SHIFT != propertyBits(object) >>> KIND_SHIFT) {
        throw new InvariantBrokenException("cells match the venue");
      }
      writeCell(object, word, savedCells[2 * object + 1]);
      setBit(channelled, object, channel(object) != 0);
      if (isCounted(object)) {
        statusCounts[status(object)]++;
      }
      hash.add(hashTerm(object));
    }
  }

  /** Overwrites an owner past every check, as broken memory would; for tests of fencing. */
  void corruptOwner(int object, long owner) {
    cells[2 * object + 1] = owner;
  }

  private void replaceCell(int object, long word, long owner) {
    long before = hashTerm(object);
    writeCell(object, word, owner);
    hash.replace(before, hashTerm(object));
  }

  private void writeCell(int object, long word, long owner) {
    withdrawnFree += countIfFreeOffSale(word) - countIfFreeOffSale(propertyBits(object));
    cells[2 * object] = word;
    cells[2 * object + 1] = owner;
    boolean seat = word >>> KIND_SHIFT == ObjectKind.SEAT.number();
    setBit(openSeats, object, seat && (word & STATE_MASK) == OPEN);
  }

  /** 1 for a free object, other than an area, that is blocked or not for sale; otherwise 0. */
  private static int countIfFreeOffSale(long word) {
    boolean free = (word & STATUS_MASK) == EventView.FREE;
    boolean area = word >>> KIND_SHIFT == ObjectKind.AREA.number();
    return free && !area && (word & (NOT_FOR_SALE | BLOCKED)) != 0 ? 1 : 0;
  }

  private boolean isCounted(int object) {
    return !isArea(object) && !isRemoved(object);
  }

  private void setBit(long[] bits, int object, boolean value) {
    int spot = venue.spotOf(object);
    if (spot >= 0) {
      long bit = 1L << spot;
      bits[spot >>> 6] = value ? bits[spot >>> 6] | bit : bits[spot >>> 6] & ~bit;
    }
  }

  private long propertyBits(int object) {
    return cells[2 * object];
  }
}

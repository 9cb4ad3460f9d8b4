package io.seatkeeper.core.waitinglist;

import io.seatkeeper.core.command.WaitingListCommand.Demand;
import java.util.HexFormat;

/**
 * One party on a waiting list.
 *
 * @param id a pseudonym of the person
 * @param sequence counts the joins of the list from 1
 * @param rank lower ranks are served first: the position in the waiting room, or else {@link
 *     #AFTER_ROOM} plus the sequence
 * @param passed how often a later party was served first, up to {@link #MAX_SKIPS}
 * @param token the hold token of its offer; 0 without one
 */
public record WaitingListEntry(
    long id, long sequence, long rank, Demand demand, Status status, int passed, long token) {
  /** Higher than any position in a waiting room. */
  public static final long AFTER_ROOM = 1L << 48;

  /** Once this many later parties were served first, places are saved up for a party. */
  public static final int MAX_SKIPS = 5;

  public static int compareTurns(WaitingListEntry first, WaitingListEntry other) {
    return first.rank == other.rank
        ? Long.compare(first.sequence, other.sequence)
        : Long.compare(first.rank, other.rank);
  }

  public enum Status {
    WAITING(0),
    /** Places are held for it, but the offer's time has not started. */
    ALLOCATED(1),
    OFFERED(2),
    PURCHASED(3),
    EXPIRED(4),
    DECLINED(5),
    LEFT(6);

    private final int number;

    Status(int number) {
      this.number = number;
    }

    /** The number in logs and snapshots. */
    public int number() {
      return number;
    }

    public boolean hasOffer() {
      return this == ALLOCATED || this == OFFERED;
    }

    public boolean isActive() {
      return this == WAITING || hasOffer();
    }
  }

  /** The entry in another status. It keeps its token only while it has an offer. */
  public WaitingListEntry withStatus(Status next) {
    return new WaitingListEntry(
        id, sequence, rank, demand, next, passed, next.hasOffer() ? token : 0);
  }

  public WaitingListEntry withOffer(long holdToken) {
    return new WaitingListEntry(id, sequence, rank, demand, Status.ALLOCATED, passed, holdToken);
  }

  public WaitingListEntry withOneMoreSkip() {
    return new WaitingListEntry(
        id, sequence, rank, demand, status, Math.min(MAX_SKIPS, passed + 1), token);
  }

  /** The detail of the change that announces its status. */
  public String changeDetail() {
    return HexFormat.of().toHexDigits(id) + " " + status.name();
  }
}

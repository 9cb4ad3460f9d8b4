package io.seatkeeper.core.waitinglist;

import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.hash.StateHash;
import java.util.List;

/**
 * A copy of a waiting list.
 *
 * @param entries by id
 * @param usedQueueEntries the first 8 bytes of each waiting room entry that was used to join,
 *     ascending
 */
public record WaitingListSnapshot(
    Header header, List<WaitingListEntry> entries, List<Long> usedQueueEntries) {
  /** An event that never had one. */
  public static final WaitingListSnapshot NONE =
      new WaitingListSnapshot(Header.NEW, List.of(), List.of());

  public WaitingListSnapshot {
    entries = List.copyOf(entries);
    usedQueueEntries = List.copyOf(usedQueueEntries);
  }

  /**
   * The list's own state.
   *
   * @param holdToken holds the places that are set aside; 0 while there are none
   * @param joins the number of joins so far
   * @param tokens the number of hold tokens issued so far
   * @param roomPeople the size of the waiting room at the first join: later arrivals have no
   *     priority
   * @param hiddenTypes the ticket types that need a promo code
   */
  public record Header(
      Mode mode,
      long holdToken,
      long joins,
      long tokens,
      long roomPeople,
      List<String> hiddenTypes) {
    public static final Header NEW = new Header(Mode.CLOSED, 0, 0, 0, 0, List.of());

    public Header {
      hiddenTypes = List.copyOf(hiddenTypes);
    }

    public Header withHiddenTypes(List<String> types) {
      return new Header(mode, holdToken, joins, tokens, roomPeople, types);
    }

    public Header withMode(Mode next) {
      return new Header(next, holdToken, joins, tokens, roomPeople, hiddenTypes);
    }

    public Header withHoldToken(long token) {
      return new Header(mode, token, joins, tokens, roomPeople, hiddenTypes);
    }

    public Header afterJoin(long roomPeopleNow) {
      return new Header(
          mode, holdToken, joins + 1, tokens, joins == 0 ? roomPeopleNow : roomPeople, hiddenTypes);
    }

    public Header afterTokenIssued() {
      return new Header(mode, holdToken, joins, tokens + 1, roomPeople, hiddenTypes);
    }

    /** The latest token's number. The time keeps it unique when a restore resets the count. */
    public long latestToken(int event, long wallMillis) {
      return StateHash.mix(StateHash.fold(StateHash.fold(StateHash.mix(event), tokens), wallMillis))
          | 1;
    }
  }
}

package io.seatkeeper.core.command;

import io.seatkeeper.core.command.RoomCommand.MerkleProof;
import java.util.List;

/** Commands about an event's waiting list. {@code docs/adr/0063} describes the design. */
public sealed interface WaitingListCommand extends Command {
  /** The event's number. */
  int event();

  /** The operating mode of a waiting list. */
  enum Mode {
    /** Nobody can join, and nothing is set aside or offered. Entries keep their positions. */
    CLOSED(0),
    OPEN(1),
    /** Places are set aside, but no new offers are made. */
    PAUSED(2);

    private final int number;

    Mode(int number) {
      this.number = number;
    }

    /** The number in logs and snapshots. */
    public int number() {
      return number;
    }
  }

  /**
   * The tickets that a party wants.
   *
   * @param categories the keys of the acceptable categories; empty for any
   * @param split whether the party accepts seats that are not adjacent
   */
  record Demand(int quantity, List<String> categories, boolean split) {
    public Demand {
      categories = List.copyOf(categories);
    }
  }

  record SetWaitingList(int event, Mode mode) implements WaitingListCommand {}

  /**
   * Adds an entry, unless it is waiting or has an offer already.
   *
   * @param entry a pseudonym of the person
   * @param slip the person's waiting room entry, whose position the list keeps; empty for none
   */
  record JoinWaitingList(int event, long entry, Demand demand, Bytes slip, MerkleProof proof)
      implements WaitingListCommand {
    /** Joins at the end of the list. */
    public JoinWaitingList(int event, long entry, Demand demand) {
      this(event, entry, demand, Bytes.EMPTY, new MerkleProof(0, 0, Bytes.EMPTY));
    }
  }

  /** Ends an entry, and declines its offer if it has one. */
  record LeaveWaitingList(int event, long entry) implements WaitingListCommand {}

  /** Gives an offer its deadline, once the person has been notified. Only the first one counts. */
  record StartOffer(int event, long entry, long token, long deadlineLogMillis)
      implements WaitingListCommand {}

  /**
   * Stops the time of an offer that cannot be bought. If a place was taken off sale, the entry
   * waits again.
   */
  record SuspendOffer(int event, long token) implements WaitingListCommand {}

  /**
   * Names the ticket types that need a promo code, which the list does not count as on sale. Even
   * if they are unchanged, the list then makes the offers that are possible.
   */
  record HideTicketTypes(int event, List<String> ticketTypes) implements WaitingListCommand {
    public HideTicketTypes {
      ticketTypes = List.copyOf(ticketTypes);
    }
  }
}

package io.seatkeeper.core.waitinglist;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Read access to an event's waiting list. */
public interface WaitingListView {
  WaitingListSnapshot.Header header();

  @Nullable WaitingListEntry entry(long id);

  /** The entry whose offer a token holds, or null. */
  @Nullable WaitingListEntry offerOf(long token);

  /** The position of a waiting entry among all waiting entries, from 1. */
  int position(WaitingListEntry entry);

  /** The entries that have an offer, in turn. */
  List<WaitingListEntry> offers();

  int count(WaitingListEntry.Status status);

  /** The tickets wanted by the waiting entries that accept a category. */
  int ticketsWanted(String category);

  /**
   * Of the waiting entries that accept a category, the first for each quantity and choice of
   * adjacency, in turn.
   */
  List<WaitingListEntry> queueHeads(String category);

  WaitingListSnapshot snapshot();
}

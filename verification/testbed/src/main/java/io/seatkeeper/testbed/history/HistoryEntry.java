package io.seatkeeper.testbed.history;

import java.util.List;

/**
 * One line of a history: a client's request with all its retries, as the client saw it.
 *
 * @param line the line's number in its file, from 1
 * @param fan the client's number; what one client asks, it asks one after the other
 * @param token the hold token; empty for none
 * @param order the order's reference; empty for none
 * @param code the problem's code; empty for none
 * @param requested what the request names
 * @param granted what the answer to a change gives
 * @param observed what the answer to a read shows
 * @param rejectedLabel the object that a rejection names; empty for none
 * @param sentToken the causal token that a read brought; empty for none
 * @param receivedToken the causal token that the answer gave; empty for none
 * @param remainingMillis how long what is held stays held, by the answer's word
 */
record HistoryEntry(
    int line,
    int fan,
    Action action,
    String token,
    String order,
    long startMicros,
    long endMicros,
    Ending ending,
    String code,
    List<Part> requested,
    List<Part> granted,
    List<ObservedObject> observed,
    String rejectedLabel,
    Consistency reading,
    String sentToken,
    String receivedToken,
    long remainingMillis) {
  HistoryEntry {
    requested = List.copyOf(requested);
    granted = List.copyOf(granted);
    observed = List.copyOf(observed);
  }

  enum Action {
    TOKEN,
    HOLD,
    BEST,
    BOOK,
    RELEASE,
    END,
    LOOK,
    MAP,
    OWNERS;

    boolean isRead() {
      return this == LOOK || this == MAP || this == OWNERS;
    }
  }

  /** The outcome as the client knows it. */
  enum Ending {
    /** It was applied between its start and its end. */
    OK,
    /** It was rejected at some moment between its start and its end, and never applied. */
    REFUSED,
    /** It may have been applied at any time after its start, or never. */
    OPEN
  }

  /** The consistency level of a read. */
  enum Consistency {
    /** It shows what its causal token stands for, or something later. */
    SESSION,
    /** It brought the newest causal token that any client had been given when it began. */
    NEWEST,
    /** It shows a state between its start and its end. */
    LINEARIZABLE
  }

  record Part(String label, int quantity) {}

  /**
   * An object, or one owner's share of it, in the response to a read.
   *
   * @param status {@code free}, {@code held}, {@code booked}, or something else, which says nothing
   * @param order the owning order; empty when the response does not report it
   * @param token the short name of the token that holds it; empty when the response does not report
   *     it
   * @param quantity the share's; 1 for what is no area
   * @param held an area's count of all that is held; below 0 when the response does not report it
   * @param booked an area's count of all that is booked; below 0 when the response does not report
   *     it
   */
  record ObservedObject(
      String label, String status, String order, String token, int quantity, int held, int booked) {
    boolean isCount() {
      return held >= 0;
    }
  }

  boolean ok() {
    return ending == Ending.OK;
  }

  boolean isRejectedWith(String as) {
    return ending == Ending.REFUSED && code.equals(as);
  }

  /** Returns the quantities that the request changed or would have changed. Not for reads. */
  List<Part> affectedParts() {
    return granted.isEmpty() ? requested : granted;
  }
}

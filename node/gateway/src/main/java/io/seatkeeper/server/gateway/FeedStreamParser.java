package io.seatkeeper.server.gateway;

import io.vertx.core.buffer.Buffer;

/**
 * Incrementally parses a chunked live feed to track message boundaries and the event version
 * reached.
 */
final class FeedStreamParser {
  /** What stands before the version that a new watcher has been told everything of. */
  private static final String TOLD = ": told ";

  /** What stands before the version that changes lead to. */
  private static final String CHANGED = "event: changes\ndata: {\"version\":";

  /** An id, the name of the message and the version are in these. */
  private static final int MAX_HEAD = 256;

  private final StringBuilder head = new StringBuilder();
  private boolean lineEnded;
  private long version = -1;

  /** Reads from there to the end of a message; where that is, or -1 when it has not come yet. */
  int next(Buffer piece, int from) {
    for (int at = from; at < piece.length(); at++) {
      byte each = piece.getByte(at);
      if (each == '\n' && lineEnded) {
        learn();
        return at + 1;
      }
      lineEnded = each == '\n';
      if (head.length() < MAX_HEAD) {
        head.append((char) each);
      }
    }
    return -1;
  }

  private void learn() {
    if (head.indexOf(TOLD) == 0) {
      version = number(TOLD.length());
    } else if (version >= 0) {
      int changed = head.indexOf(CHANGED);
      version = changed < 0 ? version : number(changed + CHANGED.length());
    }
    head.setLength(0);
    lineEnded = false;
  }

  private long number(int from) {
    int end = from;
    while (end < head.length() && Character.isDigit(head.charAt(end))) {
      end++;
    }
    return end == from ? version : Long.parseLong(head, from, end, 10);
  }

  /** Whether nothing of the next message has come. */
  boolean isBetween() {
    return head.isEmpty();
  }

  /** What a watcher who got all of it knows; -1 as long as not everything was told that is. */
  long version() {
    return version;
  }
}

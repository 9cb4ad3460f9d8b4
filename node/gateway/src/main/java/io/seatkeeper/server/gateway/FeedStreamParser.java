package io.seatkeeper.server.gateway;

import io.vertx.core.buffer.Buffer;

/**
 * Incrementally parses a chunked live feed to track message boundaries and the event version
 * reached.
 */
final class FeedStreamParser {
  /** Precedes the version up to which a new watcher has received everything. */
  private static final String CAUGHT_UP_PREFIX = ": told ";

  /** Precedes the version that a message's changes lead to. */
  private static final String CHANGES_PREFIX = "event: changes\ndata: {\"version\":";

  /** Enough characters for a message's id, name and version. */
  private static final int MAX_HEAD = 256;

  private final StringBuilder head = new StringBuilder();
  private boolean lineEnded;
  private long version = -1;

  /** Returns the offset after the current message; -1 if its end has not arrived. */
  int readToMessageEnd(Buffer piece, int from) {
    for (int i = from; i < piece.length(); i++) {
      byte b = piece.getByte(i);
      if (b == '\n' && lineEnded) {
        finishMessage();
        return i + 1;
      }
      lineEnded = b == '\n';
      if (head.length() < MAX_HEAD) {
        head.append((char) b);
      }
    }
    return -1;
  }

  private void finishMessage() {
    if (head.indexOf(CAUGHT_UP_PREFIX) == 0) {
      version = parseVersion(CAUGHT_UP_PREFIX.length());
    } else if (version >= 0) {
      int changesStart = head.indexOf(CHANGES_PREFIX);
      version = changesStart < 0 ? version : parseVersion(changesStart + CHANGES_PREFIX.length());
    }
    head.setLength(0);
    lineEnded = false;
  }

  private long parseVersion(int from) {
    int end = from;
    while (end < head.length() && Character.isDigit(head.charAt(end))) {
      end++;
    }
    return end == from ? version : Long.parseLong(head, from, end, 10);
  }

  /** Whether the parser is at a message boundary. */
  boolean isBetweenMessages() {
    return head.isEmpty();
  }

  /** Returns the event version reached; -1 until the initial catch-up is complete. */
  long version() {
    return version;
  }
}

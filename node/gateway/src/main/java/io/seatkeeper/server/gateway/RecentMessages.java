package io.seatkeeper.server.gateway;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * The latest messages of a feed, numbered in arrival order, with the event's version after each.
 */
final class RecentMessages {
  private static final int MOST = 512;
  private static final int MAX_BYTES = 1024 * 1024;

  /** What follows a change without raising the version was told everybody after so long. */
  private static final long TOLD_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Deque<Message> messages = new ArrayDeque<>();
  private long firstNumber;
  private long versionBefore;
  private int bytes;
  private Buffer joined = Buffer.buffer();
  private long joinedFrom;
  private long joinedEnd;

  private record Message(Buffer text, long version, long atNanos) {}

  /** None yet, of an event with that version. */
  RecentMessages(long version) {
    this.versionBefore = version;
  }

  void add(Buffer text, long version, long nowNanos) {
    messages.add(new Message(text, version, nowNanos));
    bytes += text.length();
    while (messages.size() > MOST || (bytes > MAX_BYTES && messages.size() > 1)) {
      Message oldest = messages.remove();
      bytes -= oldest.text().length();
      versionBefore = oldest.version();
      firstNumber++;
    }
  }

  /** The number that the next message gets. */
  long end() {
    return firstNumber + messages.size();
  }

  boolean has(long number) {
    return number >= firstNumber;
  }

  /**
   * The first message for who was told the event up to a version; -1 when that is not known here
   * yet, or too long ago. What was told right after the change that led there is told again: it may
   * not have come to them.
   */
  long after(long version, long nowNanos) {
    long known = versionBefore;
    long number = firstNumber;
    long next = firstNumber;
    if (version < known) {
      return -1;
    }
    for (Message message : messages) {
      number++;
      if (message.version() > version) {
        return next;
      }
      if (message.version() > known || nowNanos - message.atNanos() > TOLD_NANOS) {
        next = number;
      }
      known = message.version();
    }
    return known == version ? next : -1;
  }

  /** The text of a message and all behind it, which is the same for nearly everybody. */
  Buffer from(long number) {
    if (joinedFrom != number || joinedEnd != end()) {
      joined = Buffer.buffer();
      messages.stream()
          .skip(number - firstNumber)
          .forEach(message -> joined.appendBuffer(message.text()));
      joinedFrom = number;
      joinedEnd = end();
    }
    return joined;
  }
}

package io.seatkeeper.server.gateway;

import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * The latest messages of a feed, numbered in arrival order, with the event's version after each.
 */
final class RecentMessages {
  private static final int MAX_MESSAGES = 512;
  private static final int MAX_BYTES = 1024 * 1024;

  /**
   * After this time, every watcher has the messages that follow a change without raising the
   * version.
   */
  private static final long REDELIVERY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Deque<Message> messages = new ArrayDeque<>();
  private long firstNumber;
  private long versionBefore;
  private int bytes;
  private Buffer joined = Buffer.buffer();
  private long joinedFrom;
  private long joinedEnd;

  private record Message(Buffer text, long version, long atNanos) {}

  /** Creates an empty buffer at an event version. */
  RecentMessages(long version) {
    this.versionBefore = version;
  }

  void add(Buffer text, long version, long nowNanos) {
    messages.add(new Message(text, version, nowNanos));
    bytes += text.length();
    while (messages.size() > MAX_MESSAGES || (bytes > MAX_BYTES && messages.size() > 1)) {
      Message oldest = messages.remove();
      bytes -= oldest.text().length();
      versionBefore = oldest.version();
      firstNumber++;
    }
  }

  long nextNumber() {
    return firstNumber + messages.size();
  }

  boolean isRetained(long number) {
    return number >= firstNumber;
  }

  /**
   * Returns the first message for a watcher at a version; -1 if that version has not arrived yet or
   * is too old. Messages just after that version's change are repeated, since the watcher may have
   * missed them.
   */
  long firstAfterVersion(long version, long nowNanos) {
    long knownVersion = versionBefore;
    long number = firstNumber;
    long next = firstNumber;
    if (version < knownVersion) {
      return -1;
    }
    for (Message message : messages) {
      number++;
      if (message.version() > version) {
        return next;
      }
      if (message.version() > knownVersion || nowNanos - message.atNanos() > REDELIVERY_NANOS) {
        next = number;
      }
      knownVersion = message.version();
    }
    return knownVersion == version ? next : -1;
  }

  /** Returns the messages from a number on. Cached, since nearly all watchers need the same. */
  Buffer textFrom(long number) {
    if (joinedFrom != number || joinedEnd != nextNumber()) {
      joined = Buffer.buffer();
      messages.stream()
          .skip(number - firstNumber)
          .forEach(message -> joined.appendBuffer(message.text()));
      joinedFrom = number;
      joinedEnd = nextNumber();
    }
    return joined;
  }
}

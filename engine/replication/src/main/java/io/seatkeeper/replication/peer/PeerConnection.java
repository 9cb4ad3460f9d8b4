package io.seatkeeper.replication.peer;

import io.seatkeeper.replication.NodeHealth;
import io.seatkeeper.replication.time.TimeSource;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The calls in flight on one connection, and the peer's liveness. Used on the connections' thread
 * only.
 */
final class PeerConnection implements PeerTransport.Listener {
  /** A peer that is silent for this long during a call is pinged. */
  private static final long SIGN_OF_LIFE_MILLIS = 4_000;

  /** The connection is closed after this much silence. */
  private static final long SILENCE_MILLIS = 15_000;

  private static final long LOOK_MILLIS = 1_000;

  private final String address;
  private final PeerThreads threads;
  private final LongConsumer silentSince;
  private final Map<Integer, Waiting> waiting = new LinkedHashMap<>();
  private CompletableFuture<byte[]> signOfLife = CompletableFuture.completedFuture(new byte[0]);
  private @Nullable PeerTransport peerTransport;
  private int nextId;
  private long heardNanos;
  private long busySinceNanos;
  private boolean watched;
  private boolean retired;
  private boolean ended;

  @SuppressWarnings("ArrayRecordComponent")
  record Call(
      PeerMethod method, byte[] request, long deadlineMillis, CompletableFuture<byte[]> answer) {}

  private record Waiting(Call call, long askedNanos, Future<?> deadline) {}

  /**
   * Creates an unopened connection.
   *
   * @param silentSince called with a call's start time if it times out and nothing has arrived
   *     since
   */
  PeerConnection(String address, PeerThreads threads, LongConsumer silentSince) {
    this.address = address;
    this.threads = threads;
    this.silentSince = silentSince;
  }

  void open(PeerDialler dialler) {
    var _ =
        dialler
            .dial(address, this)
            .whenComplete(
                (made, failure) -> {
                  if (failure == null) {
                    opened(made);
                  } else {
                    ended(failure);
                  }
                });
  }

  private void opened(PeerTransport made) {
    if (ended) {
      made.close();
      return;
    }
    peerTransport = made;
    heardNanos = TimeSource.SYSTEM.nanos();
    new LinkedHashMap<>(waiting).forEach((id, one) -> carry(made, id, one.call()));
  }

  boolean takesCalls() {
    return !retired && !ended;
  }

  boolean hasEnded() {
    return ended;
  }

  void send(Call call) {
    int id = nextId++;
    long now = TimeSource.SYSTEM.nanos();
    if (waiting.isEmpty()) {
      busySinceNanos = now;
    }
    waiting.put(id, new Waiting(call, now, after(call.deadlineMillis(), () -> giveUp(id))));
    if (!watched) {
      watched = true;
      var _ = after(LOOK_MILLIS, this::look);
    }
    if (peerTransport != null) {
      carry(peerTransport, id, call);
    }
  }

  private static void carry(PeerTransport peerTransport, int id, Call call) {
    peerTransport.send(id, call.method(), call.request(), call.deadlineMillis());
  }

  @Override
  public void heard(PeerFrame answer) {
    heardNanos = TimeSource.SYSTEM.nanos();
    Waiting one = waiting.remove(answer.id());
    if (one == null) {
      return;
    }
    CompletableFuture<byte[]> caller = one.call().answer();
    switch (answer.kind()) {
      case PeerFrame.ANSWERED -> settle(one, () -> caller.complete(answer.bytes()));
      case PeerFrame.REFUSED -> fail(one, new PeerRefusedException(answer.words()));
      default -> fail(one, unreachable(new IOException(answer.words())));
    }
    endIfDone();
  }

  private void giveUp(int id) {
    Waiting one = waiting.remove(id);
    if (one != null) {
      if (isSilentSince(one.askedNanos())) {
        silentSince.accept(one.askedNanos());
      }
      fail(one, unreachable(new TimeoutException()));
      endIfDone();
    }
  }

  private boolean isSilentSince(long nanos) {
    return peerTransport != null && heardNanos - nanos < 0;
  }

  /**
   * Accepts no more calls if nothing has arrived since then; calls in flight continue. After a
   * network cut, TCP waits up to two minutes to retransmit, while a new connection works at once.
   */
  void retireIfSilentSince(long nanos) {
    if (isSilentSince(nanos)) {
      retired = true;
      endIfDone();
    }
  }

  private void endIfDone() {
    if (retired && waiting.isEmpty()) {
      ended(new ClosedChannelException());
    }
  }

  /** The time for which calls have been pending without any response. */
  long silentMillis() {
    long now = TimeSource.SYSTEM.nanos();
    long unheardNanos = peerTransport == null ? Long.MAX_VALUE : now - heardNanos;
    return waiting.isEmpty()
        ? 0
        : TimeUnit.NANOSECONDS.toMillis(Math.min(now - busySinceNanos, unheardNanos));
  }

  private void look() {
    watched = !waiting.isEmpty();
    if (!watched) {
      return;
    }
    long silentMillis = silentMillis();
    if (silentMillis >= SILENCE_MILLIS) {
      ended(new TimeoutException());
      return;
    }
    if (silentMillis >= SIGN_OF_LIFE_MILLIS && signOfLife.isDone()) {
      signOfLife = new CompletableFuture<>();
      send(new Call(PeerMethod.ALIVE, new byte[0], SIGN_OF_LIFE_MILLIS, signOfLife));
    }
    var _ = after(LOOK_MILLIS, this::look);
  }

  @Override
  public void ended(Throwable why) {
    if (ended) {
      return;
    }
    ended = true;
    if (peerTransport != null) {
      peerTransport.close();
    }
    List<Waiting> left = List.copyOf(waiting.values());
    waiting.clear();
    left.forEach(one -> fail(one, unreachable(why)));
  }

  private void fail(Waiting one, RuntimeException why) {
    settle(one, () -> one.call().answer().completeExceptionally(why));
  }

  /** Keeps callers' callbacks off the event loop, except those for entries and heartbeats. */
  private void settle(Waiting one, Runnable answer) {
    one.deadline().cancel(false);
    if (one.call().method().isOfLeader()) {
      answer.run();
    } else {
      threads.aside().execute(answer);
    }
  }

  private Future<?> after(long millis, Runnable task) {
    return threads.loop().schedule(task, millis, TimeUnit.MILLISECONDS);
  }

  private PeerUnreachableException unreachable(Throwable why) {
    String words =
        NodeHealth.root(why) instanceof TimeoutException
            ? " in time: it may be busy"
            : ": " + NodeHealth.rootMessage(why);
    return new PeerUnreachableException(
        "The node at " + address + " does not respond" + words, why, peerTransport != null);
  }
}

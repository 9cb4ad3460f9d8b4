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
final class PeerConnection implements FrameTransport.Listener {
  /** A peer that is silent for this long during a call is pinged. */
  private static final long SIGN_OF_LIFE_MILLIS = 4_000;

  /** The connection is closed after this much silence. */
  private static final long SILENCE_MILLIS = 15_000;

  private static final long CHECK_MILLIS = 1_000;

  private final String address;
  private final PeerThreads threads;
  private final LongConsumer silentSince;
  private final Map<Integer, PendingCall> waiting = new LinkedHashMap<>();
  private CompletableFuture<byte[]> signOfLife = CompletableFuture.completedFuture(new byte[0]);
  private @Nullable FrameTransport transport;
  private int nextId;
  private long receivedNanos;
  private long busySinceNanos;
  private boolean watched;
  private boolean retired;
  private boolean ended;

  @SuppressWarnings("ArrayRecordComponent")
  record Call(
      PeerMethod method, byte[] request, long deadlineMillis, CompletableFuture<byte[]> response) {}

  private record PendingCall(Call call, long askedNanos, Future<?> deadline) {}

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
            .whenComplete((newTransport, failure) -> {
              if (failure == null) {
                onConnected(newTransport);
              } else {
                onClosed(failure);
              }
            });
  }

  private void onConnected(FrameTransport newTransport) {
    if (ended) {
      newTransport.close();
      return;
    }
    transport = newTransport;
    receivedNanos = TimeSource.SYSTEM.nanos();
    new LinkedHashMap<>(waiting)
        .forEach((id, call) -> newTransport.send(id, call.call().method(), call.call().request()));
  }

  boolean acceptsCalls() {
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
    waiting.put(
        id, new PendingCall(call, now, schedule(call.deadlineMillis(), () -> timeOutCall(id))));
    if (!watched) {
      watched = true;
      var _ = schedule(CHECK_MILLIS, this::checkLiveness);
    }
    if (transport != null) {
      transport.send(id, call.method(), call.request());
    }
  }

  @Override
  public void onResponse(PeerFrame response) {
    receivedNanos = TimeSource.SYSTEM.nanos();
    PendingCall call = waiting.remove(response.id());
    if (call == null) {
      return;
    }
    CompletableFuture<byte[]> caller = call.call().response();
    switch (response.kind()) {
      case PeerFrame.OK -> completeCall(call, () -> caller.complete(response.bytes()));
      case PeerFrame.REJECTED -> fail(call, new PeerRejectedException(response.text()));
      default -> fail(call, unreachableError(new IOException(response.text())));
    }
    closeIfDrained();
  }

  private void timeOutCall(int id) {
    PendingCall call = waiting.remove(id);
    if (call != null) {
      if (isSilentSince(call.askedNanos())) {
        silentSince.accept(call.askedNanos());
      }
      fail(call, unreachableError(new TimeoutException()));
      closeIfDrained();
    }
  }

  private boolean isSilentSince(long nanos) {
    return transport != null && receivedNanos - nanos < 0;
  }

  /**
   * Accepts no more calls if nothing has arrived since then; calls in flight continue. After a
   * network cut, TCP waits up to two minutes to retransmit, while a new connection works at once.
   */
  void retireIfSilentSince(long nanos) {
    if (isSilentSince(nanos)) {
      retired = true;
      closeIfDrained();
    }
  }

  private void closeIfDrained() {
    if (retired && waiting.isEmpty()) {
      onClosed(new ClosedChannelException());
    }
  }

  /** The time for which calls have been pending without any response. */
  long silentMillis() {
    long now = TimeSource.SYSTEM.nanos();
    long unheardNanos = transport == null ? Long.MAX_VALUE : now - receivedNanos;
    return waiting.isEmpty()
        ? 0
        : TimeUnit.NANOSECONDS.toMillis(Math.min(now - busySinceNanos, unheardNanos));
  }

  private void checkLiveness() {
    watched = !waiting.isEmpty();
    if (!watched) {
      return;
    }
    long silentMillis = silentMillis();
    if (silentMillis >= SILENCE_MILLIS) {
      onClosed(new TimeoutException());
      return;
    }
    if (silentMillis >= SIGN_OF_LIFE_MILLIS && signOfLife.isDone()) {
      signOfLife = new CompletableFuture<>();
      send(new Call(PeerMethod.ALIVE, new byte[0], SIGN_OF_LIFE_MILLIS, signOfLife));
    }
    var _ = schedule(CHECK_MILLIS, this::checkLiveness);
  }

  @Override
  public void onClosed(Throwable cause) {
    if (ended) {
      return;
    }
    ended = true;
    if (transport != null) {
      transport.close();
    }
    List<PendingCall> left = List.copyOf(waiting.values());
    waiting.clear();
    left.forEach(call -> fail(call, unreachableError(cause)));
  }

  private void fail(PendingCall call, RuntimeException cause) {
    completeCall(call, () -> call.call().response().completeExceptionally(cause));
  }

  /** Keeps callbacks that may block off the event loop. */
  private void completeCall(PendingCall call, Runnable completion) {
    call.deadline().cancel(false);
    if (call.call().method().isAnsweredInline()) {
      completion.run();
    } else {
      threads.blockingExecutor().execute(completion);
    }
  }

  private Future<?> schedule(long millis, Runnable task) {
    return threads.eventLoop().schedule(task, millis, TimeUnit.MILLISECONDS);
  }

  private PeerUnreachableException unreachableError(Throwable cause) {
    String words =
        NodeHealth.rootCause(cause) instanceof TimeoutException
            ? " in time: it may be busy"
            : ": " + NodeHealth.rootMessage(cause);
    return new PeerUnreachableException(
        "The node at " + address + " does not respond" + words, cause, transport != null);
  }
}

package io.seatkeeper.replication.peer;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Dispatches peers' calls to this node's handlers; methods without a handler are rejected. */
public final class PeerService {
  private final Map<PeerMethod, Handler> handlers = new ConcurrentHashMap<>();
  private volatile int httpPort;
  private volatile Runnable leaderLost = () -> {};

  @FunctionalInterface
  public interface Handler {
    /**
     * Handles a call.
     *
     * @throws PeerRejectedException to reject it; the caller receives the same type, also from a
     *     failed future
     */
    CompletableFuture<byte[]> handle(byte[] request);
  }

  /** Creates a service that handles only pings. */
  public PeerService() {
    register(PeerMethod.ALIVE, _ -> CompletableFuture.completedFuture(new byte[0]));
  }

  public void register(PeerMethod method, Handler handler) {
    handlers.put(method, handler);
  }

  /** A handler that may block. */
  @FunctionalInterface
  public interface BlockingHandler {
    byte[] handleCall(byte[] request) throws Exception;
  }

  /** Registers a handler that runs on its own virtual thread. */
  public void registerBlocking(PeerMethod method, BlockingHandler work) {
    register(
        method,
        request ->
            CompletableFuture.supplyAsync(
                () -> {
                  try {
                    return work.handleCall(request);
                  } catch (RuntimeException e) {
                    throw e;
                  } catch (Exception e) {
                    throw new CompletionException(e);
                  }
                },
                Thread::startVirtualThread));
  }

  /** Sets the listener for the end of a leader's connection to this node. It must not block. */
  public void onLostLeader(Runnable listener) {
    leaderLost = listener;
  }

  /** Sets the loopback port that serves other cells' HTTP requests. */
  public void setHttpPort(int port) {
    httpPort = port;
  }

  /** Returns 0 in a cluster without cells. */
  int httpPort() {
    return httpPort;
  }

  void notifyLeaderLost() {
    leaderLost.run();
  }

  /** Calls this node's own handler, as a peer would. */
  public CompletableFuture<byte[]> callLocally(PeerMethod method, byte[] request) {
    Handler handler = handlers.get(method);
    if (handler == null) {
      return CompletableFuture.failedFuture(
          new PeerRejectedException("The node is starting. Try again in a second."));
    }
    try {
      return handler.handle(request);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /**
   * Returns the response frame for a call, even if its handler fails.
   *
   * @param method null for one that this build does not know
   */
  CompletableFuture<PeerFrame> respond(int id, @Nullable PeerMethod method, byte[] request) {
    if (method == null || !handlers.containsKey(method)) {
      return CompletableFuture.completedFuture(
          PeerFrame.ofText(id, PeerFrame.FAILED, "it is starting, or does not support the method"));
    }
    return callLocally(method, request)
        .handle((bytes, failure) ->
            failure == null ? new PeerFrame(id, PeerFrame.OK, bytes) : errorFrame(id, failure));
  }

  private static PeerFrame errorFrame(int id, Throwable failure) {
    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
    return cause instanceof PeerRejectedException
        ? PeerFrame.ofText(id, PeerFrame.REJECTED, String.valueOf(cause.getMessage()))
        : PeerFrame.ofText(id, PeerFrame.FAILED, cause.toString());
  }
}

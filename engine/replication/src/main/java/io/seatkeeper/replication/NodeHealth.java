package io.seatkeeper.replication;

import io.seatkeeper.replication.storage.Stop;
import io.seatkeeper.replication.storage.StopReason;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks whether the node has had a fatal failure. During startup such a failure makes the start
 * fail; afterwards it is reported once to the fatal handler.
 */
public final class NodeHealth {
  private static final Logger LOGGER = LoggerFactory.getLogger(NodeHealth.class);

  /** A hung disk must not keep a node from stopping. */
  private static final long RECORD_MILLIS = 1_000;

  private final FatalHandler fatalHandler;
  private volatile @Nullable Stop stop;
  private volatile @Nullable Throwable brokenCause;
  private volatile boolean closing;
  private volatile Runnable onFailure = () -> {};
  private volatile Recorder recorder = _ -> {};
  private boolean open;

  /** Saves the stop reason for the next start. */
  @FunctionalInterface
  public interface Recorder {
    void record(Stop stop) throws IOException;
  }

  public NodeHealth(FatalHandler fatalHandler) {
    this.fatalHandler = fatalHandler;
  }

  /** Sets the action that runs immediately on a fatal failure. It must not block. */
  public void onFailure(Runnable action) {
    onFailure = action;
  }

  /** The recorder runs before the fatal handler. */
  public void setStopRecorder(Recorder itsRecorder) {
    recorder = itsRecorder;
  }

  /**
   * Ends startup: later failures go to the fatal handler.
   *
   * @throws NodeStartException when the node has already failed
   */
  public synchronized void markOpen() {
    throwIfBroken();
    open = true;
  }

  /** Aborts the startup of a node that has failed. */
  public void throwIfBroken() {
    Stop failure = stop;
    if (failure != null) {
      throw NodeStartException.fatalFailure(failure.reason(), failure.line(), brokenCause);
    }
  }

  public boolean isBroken() {
    return stop != null;
  }

  /** The fatal failure; empty while the node is healthy. */
  public Optional<Stop> fatalStop() {
    return Optional.ofNullable(stop);
  }

  /** From now on, a log that closes is no failure. */
  public void markClosing() {
    closing = true;
  }

  public boolean isClosing() {
    return closing;
  }

  /** Reports a fatal failure; only the first one counts. */
  public void failNode(StopReason reason, String line, @Nullable Throwable cause) {
    Stop failure = new Stop(reason, line.replace('\n', ' '));
    synchronized (this) {
      if (stop != null) {
        return;
      }
      brokenCause = cause;
      stop = failure;
      onFailure.run();
      if (!open) {
        return;
      }
    }
    saveStopReason(failure, cause);
    fatalHandler.broken(failure, cause);
  }

  /** Logs and saves the reason on another thread, because either may block on a hung disk. */
  private void saveStopReason(Stop failure, @Nullable Throwable cause) {
    Thread writer =
        Thread.ofPlatform()
            .name("stop-recorder")
            .daemon()
            .start(() -> {
              LOGGER.error(
                  "The node stops ({}): {}", failure.reason().word(), failure.line(), cause);
              try {
                recorder.record(failure);
              } catch (IOException | RuntimeException e) {
                LOGGER.warn("Could not save the stop reason for the next start", e);
              }
            });
    boolean interrupted = Thread.interrupted();
    try {
      if (!writer.join(Duration.ofMillis(RECORD_MILLIS))) {
        LOGGER.warn("The disk is not responding; the stop reason is not saved for the next start");
      }
    } catch (InterruptedException _) {
      interrupted = true;
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** The root cause's message, which has the operating system's error. */
  public static String rootMessage(Throwable failure) {
    Throwable root = rootCause(failure);
    String message = root.getMessage();
    return message == null ? root.getClass().getSimpleName() : message;
  }

  public static Throwable rootCause(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root;
  }
}

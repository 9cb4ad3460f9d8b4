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

  /** A disk that does not answer must not keep a node from ending. */
  private static final long RECORD_MILLIS = 1_000;

  private final FatalHandler fatalHandler;
  private volatile @Nullable Stop stop;
  private volatile @Nullable Throwable brokenCause;
  private volatile boolean closing;
  private volatile Runnable onBreak = () -> {};
  private volatile Recorder recorder = _ -> {};
  private boolean open;

  /** Keeps why the node ends for its next start. */
  @FunctionalInterface
  public interface Recorder {
    void record(Stop stop) throws IOException;
  }

  public NodeHealth(FatalHandler fatalHandler) {
    this.fatalHandler = fatalHandler;
  }

  /** What must happen at once when the node breaks; must not wait for anything. */
  public void onBreak(Runnable action) {
    onBreak = action;
  }

  /** Who keeps the reason of a break, before the fatal handler hears of it. */
  public void recordsWith(Recorder itsRecorder) {
    recorder = itsRecorder;
  }

  /**
   * From now on the fatal handler hears of a break.
   *
   * @throws NodeStartException when there was one already
   */
  public synchronized void opened() {
    throwIfBroken();
    open = true;
  }

  /** Ends the opening of a node that broke meanwhile. */
  public void throwIfBroken() {
    Stop broken = stop;
    if (broken != null) {
      throw NodeStartException.broken(broken.reason(), broken.line(), brokenCause);
    }
  }

  public boolean isBroken() {
    return stop != null;
  }

  /** Why the node ends; empty while it vouches for itself. */
  public Optional<Stop> stop() {
    return Optional.ofNullable(stop);
  }

  /** From now on the log's end is what was asked for. */
  public void closing() {
    closing = true;
  }

  public boolean isClosing() {
    return closing;
  }

  /** Breaks the node; only the first report counts. */
  public void breaks(StopReason reason, String line, @Nullable Throwable cause) {
    Stop broken = new Stop(reason, line.replace('\n', ' '));
    synchronized (this) {
      if (stop != null) {
        return;
      }
      brokenCause = cause;
      stop = broken;
      onBreak.run();
      if (!open) {
        return;
      }
    }
    record(broken, cause);
    fatalHandler.broken(broken, cause);
  }

  /** Says why and keeps it, both aside: the log may be on the disk that does not answer. */
  private void record(Stop broken, @Nullable Throwable cause) {
    Thread writer =
        Thread.ofPlatform()
            .name("stop-recorder")
            .daemon()
            .start(
                () -> {
                  LOGGER.error(
                      "The node stops ({}): {}", broken.reason().word(), broken.line(), cause);
                  try {
                    recorder.record(broken);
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

  /** The deepest message of a failure, which has the disk's own words. */
  public static String rootMessage(Throwable failure) {
    Throwable root = root(failure);
    String message = root.getMessage();
    return message == null ? root.getClass().getSimpleName() : message;
  }

  /** What a failure goes back to. */
  public static Throwable root(Throwable failure) {
    Throwable root = failure;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return root;
  }
}

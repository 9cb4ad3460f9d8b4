package io.seatkeeper.testbed.faults;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** One direction of a {@link SlowLink}: as wide as can be, unless a test makes it narrow. */
public final class Wire {
  private long nanosAByte;
  private long freeNanos = System.nanoTime();
  private Consumer<ByteBuffer> watcher = _ -> {};

  /** Carries so much from now on, and shows it to somebody when it is sent. */
  public synchronized void narrow(long bytesASecond, Consumer<ByteBuffer> watcher) {
    this.nanosAByte = TimeUnit.SECONDS.toNanos(1) / bytesASecond;
    this.watcher = watcher;
  }

  /** When the last of these bytes has left, behind all that was sent before. */
  synchronized long carry(ByteBuffer bytes) {
    watcher.accept(bytes.asReadOnlyBuffer());
    freeNanos = Math.max(freeNanos, System.nanoTime()) + nanosAByte * bytes.remaining();
    return freeNanos;
  }
}

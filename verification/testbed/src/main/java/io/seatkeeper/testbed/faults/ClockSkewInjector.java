package io.seatkeeper.testbed.faults;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Injects jumps and drift into the wall clock of one process. Its monotonic clock is unaffected.
 *
 * <p>Uses libfaketime, which reads an offset from a file on every clock read. Drift is applied as
 * many small steps, because libfaketime's own rates ({@code x1.1}) make a JVM's timed waits spin
 * forever.
 */
public final class ClockSkewInjector implements AutoCloseable {
  private static final String LIBRARY = "libfaketimeMT.so.1";
  private static final long STEP_MILLIS = 20;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Path library;
  private final Path control;
  private final ScheduledExecutorService drifting =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("drifting clock").daemon().factory());
  private long offsetMillis;
  private long permille;
  private long anchorNanos = System.nanoTime();

  private ClockSkewInjector(Path library, Path control) {
    this.library = library;
    this.control = control;
    writeOffsetFile();
    var _ =
        drifting.scheduleAtFixedRate(
            this::applyDrift, STEP_MILLIS, STEP_MILLIS, TimeUnit.MILLISECONDS);
  }

  /**
   * Opens a clock without skew. Each needs its own folder for its control file.
   *
   * @throws FaultUnavailableException if libfaketime is missing
   */
  public static ClockSkewInjector open(Path folder) throws IOException, FaultUnavailableException {
    Path library = findLibfaketime();
    Files.createDirectories(folder);
    return new ClockSkewInjector(library, folder.resolve("clock"));
  }

  public Map<String, String> environment() {
    return Map.of(
        "LD_PRELOAD", library.toString(),
        "FAKETIME_TIMESTAMP_FILE", control.toString(),
        "FAKETIME_NO_CACHE", "1",
        "FAKETIME_DONT_FAKE_MONOTONIC", "1",
        "FAKETIME_FORCE_MONOTONIC_FIX", "0");
  }

  /** Sets the clock forward, or back by a negative duration, at once. */
  public synchronized void step(Duration amount) {
    accumulateDrift();
    offsetMillis += amount.toMillis();
    writeOffsetFile();
  }

  /**
   * Lets the clock run fast from now on, or slow with a negative rate.
   *
   * @param permille what it gains in 1,000 units of time
   */
  public synchronized void drift(long permille) {
    accumulateDrift();
    this.permille = permille;
  }

  /** Sets the clock right, and lets it run right. */
  public synchronized void restore() {
    permille = 0;
    offsetMillis = 0;
    writeOffsetFile();
  }

  /** Returns the clock's lead over the machine's. */
  public synchronized Duration offset() {
    accumulateDrift();
    return Duration.ofMillis(offsetMillis);
  }

  private synchronized void applyDrift() {
    if (permille != 0) {
      accumulateDrift();
      writeOffsetFile();
    }
  }

  private void accumulateDrift() {
    long now = System.nanoTime();
    long drift = (now - anchorNanos) / NANOS_PER_MILLI * permille / 1000;
    if (permille == 0) {
      anchorNanos = now;
    } else if (drift != 0) {
      offsetMillis += drift;
      anchorNanos += drift * 1000 / permille * NANOS_PER_MILLI;
    }
  }

  /** Renames the file into place, so that readers never see a part of it. */
  private void writeOffsetFile() {
    String text =
        String.format(
            Locale.ROOT,
            "%s%d.%03d%n",
            offsetMillis < 0 ? "-" : "+",
            Math.abs(offsetMillis) / 1000,
            Math.abs(offsetMillis) % 1000);
    Path tempFile = control.resolveSibling("clock.new");
    try {
      Files.writeString(tempFile, text);
      Files.move(
          tempFile, control, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path findLibfaketime() throws IOException, FaultUnavailableException {
    SystemCommand.findExecutable("faketime", "faketime");
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(Path.of("/usr/lib"))) {
      for (Path folder : folders) {
        Path library = folder.resolve("faketime").resolve(LIBRARY);
        if (Files.isReadable(library)) {
          return library;
        }
      }
    }
    throw new FaultUnavailableException("there is no /usr/lib/*/faketime/" + LIBRARY);
  }

  /** Leaves the clock as it is. */
  @Override
  public void close() {
    drifting.shutdownNow();
  }
}

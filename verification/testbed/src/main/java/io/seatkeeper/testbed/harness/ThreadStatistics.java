package io.seatkeeper.testbed.harness;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Linux statistics for the threads of a set of processes at one moment. Empty on other systems. */
public final class ThreadStatistics {
  private static final String WAITS = "voluntary_ctxt_switches:";

  private final Map<Path, Figures> threads = new HashMap<>();

  /**
   * @param compilingNanos CPU time, if the thread is one of a JVM's compilers
   * @param workingNanos CPU time, if it is not
   * @param switches how often it gave up the processor to wait
   */
  private record Figures(long compilingNanos, long workingNanos, long switches) {}

  public ThreadStatistics(List<Long> pids) {
    for (long pid : pids) {
      try (Stream<Path> all = Files.list(Path.of("/proc", String.valueOf(pid), "task"))) {
        all.forEach(this::read);
      } catch (IOException _) {
        // It is no Linux.
      }
    }
  }

  private void read(Path thread) {
    try {
      List<String> status = Files.readAllLines(thread.resolve("status"), ISO_8859_1);
      long switches =
          status.stream()
              .filter(line -> line.startsWith(WAITS))
              .mapToLong(line -> Long.parseLong(line.substring(WAITS.length()).strip()))
              .sum();
      boolean compiles = status.stream().limit(1).anyMatch(name -> name.contains(" CompilerThre"));
      long nanos = Long.parseLong(Files.readString(thread.resolve("schedstat")).split(" ", 2)[0]);
      threads.put(thread, new Figures(compiles ? nanos : 0, compiles ? 0 : nanos, switches));
    } catch (IOException _) {
      // The thread has ended.
    }
  }

  /** The CPU time of the JIT compilers. */
  public Duration compilingSince(ThreadStatistics before) {
    return Duration.ofNanos(sumIncreaseSince(before, Figures::compilingNanos));
  }

  /** The CPU time of all other threads, except those that have exited meanwhile. */
  Duration workingSince(ThreadStatistics before) {
    return Duration.ofNanos(sumIncreaseSince(before, Figures::workingNanos));
  }

  /** Excludes threads that have exited meanwhile. */
  public long switchesSince(ThreadStatistics before) {
    return sumIncreaseSince(before, Figures::switches);
  }

  private long sumIncreaseSince(ThreadStatistics before, ToLongFunction<Figures> figure) {
    Figures none = new Figures(0, 0, 0);
    return threads.entrySet().stream()
        .mapToLong(
            thread ->
                figure.applyAsLong(thread.getValue())
                    - figure.applyAsLong(before.threads.getOrDefault(thread.getKey(), none)))
        .sum();
  }
}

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
  private static final Figures NONE = new Figures("", 0, 0);
  private static final String NAME = "Name:";
  private static final String WAITS = "voluntary_ctxt_switches:";

  private final Map<Path, Figures> threads = new HashMap<>();

  /**
   * @param name as Linux has it: its first 15 characters
   * @param switches how often it gave up the processor to wait
   */
  private record Figures(String name, long cpuNanos, long switches) {
    long compilingNanos() {
      return name.contains(" CompilerThre") ? cpuNanos : 0;
    }

    long workingNanos() {
      return cpuNanos - compilingNanos();
    }
  }

  public ThreadStatistics(List<Long> pids) {
    for (long pid : pids) {
      try (Stream<Path> paths = Files.list(Path.of("/proc", String.valueOf(pid), "task"))) {
        paths.forEach(this::read);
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
      String name = status.getFirst().substring(NAME.length()).strip();
      String nanos = Files.readString(thread.resolve("schedstat")).split(" ", 2)[0];
      threads.put(thread, new Figures(name, Long.parseLong(nanos), switches));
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

  /**
   * The CPU time in nanoseconds by thread name, without its numbers. Excludes threads that have
   * exited meanwhile.
   */
  public Map<String, Long> cpuByNameSince(ThreadStatistics before) {
    Map<String, Long> nanos = new HashMap<>();
    threads.forEach((thread, now) ->
        nanos.merge(
            groupOf(now.name),
            now.cpuNanos - before.threads.getOrDefault(thread, NONE).cpuNanos,
            Long::sum));
    return nanos;
  }

  /** The Raft library begins its threads' names with the node's id, which fills the whole name. */
  private static String groupOf(String name) {
    return name.matches("\\p{XDigit}{8}-.*")
        ? "raft and engine"
        : name.replaceAll("[-#\\d ]+$", "");
  }

  private long sumIncreaseSince(ThreadStatistics before, ToLongFunction<Figures> figure) {
    return threads.entrySet().stream()
        .mapToLong(thread ->
            figure.applyAsLong(thread.getValue())
                - figure.applyAsLong(before.threads.getOrDefault(thread.getKey(), NONE)))
        .sum();
  }
}

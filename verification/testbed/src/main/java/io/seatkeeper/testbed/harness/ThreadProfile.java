package io.seatkeeper.testbed.harness;

import io.seatkeeper.testbed.driver.ProcessorTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/**
 * The CPU time of processes by thread, since the profile's creation. It shows jobs, such as
 * indexing or compiling, that a profile by method spreads over many small rows. Linux only.
 */
public final class ThreadProfile {
  private static final double NANOS_PER_MICRO = 1e3;

  /** Threads below this share of all CPU time are not listed. */
  private static final double MIN_SHARE = 0.004;

  private static final String REST = "children, ended";

  private final SequencedMap<String, Long> processes;
  private final Map<String, ThreadStatistics> threads = new HashMap<>();
  private final Map<String, ProcessorTime> totals = new HashMap<>();

  /**
   * @param processes their ids, by the heading of their column
   */
  public ThreadProfile(SequencedMap<String, Long> processes) {
    this.processes = processes;
    processes.forEach((name, pid) -> {
      threads.put(name, new ThreadStatistics(List.of(pid)));
      totals.computeIfAbsent(name, _ -> new ProcessorTime(List.of(pid))).begin();
    });
  }

  /** A table of microseconds for each unit of work, the costliest threads first. */
  public String table(long units) {
    List<Map<String, Long>> columns = processes.keySet().stream().map(this::column).toList();
    Map<String, Long> sums = new HashMap<>();
    columns.forEach(column -> column.forEach((name, nanos) -> sums.merge(name, nanos, Long::sum)));
    long total = sums.values().stream().mapToLong(Long::longValue).sum();
    List<String> lines = new ArrayList<>();
    lines.add(
        processes.keySet().stream()
            .map("%9s"::formatted)
            .collect(Collectors.joining("", "%-17s".formatted("Thread"), "%9s".formatted("%"))));
    sums.entrySet().stream()
        .filter(sum -> sum.getValue() >= MIN_SHARE * total)
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .map(Map.Entry::getKey)
        .map(name ->
            row(
                name,
                columns.stream().map(times -> times.getOrDefault(name, 0L)).toList(),
                units,
                total))
        .forEach(lines::add);
    lines.add(row("in all", columns.stream().map(ThreadProfile::sum).toList(), units, total));
    return String.join("\n", lines);
  }

  /** The rest is child processes, and threads that have ended, such as snapshot writers. */
  private Map<String, Long> column(String process) {
    Map<String, Long> nanos =
        new ThreadStatistics(List.of(Objects.requireNonNull(processes.get(process))))
            .cpuByNameSince(Objects.requireNonNull(threads.get(process)));
    long total = Objects.requireNonNull(totals.get(process)).sinceBegin().toNanos();
    nanos.put(REST, Math.max(0, total - sum(nanos)));
    return nanos;
  }

  private static long sum(Map<String, Long> column) {
    return column.values().stream().mapToLong(Long::longValue).sum();
  }

  private static String row(String name, List<Long> nanos, long units, long total) {
    StringBuilder row = new StringBuilder("%-17s".formatted(name));
    nanos.forEach(
        value -> row.append(String.format(Locale.ROOT, "%9.0f", value / NANOS_PER_MICRO / units)));
    long sum = nanos.stream().mapToLong(Long::longValue).sum();
    return row.append(String.format(Locale.ROOT, "%9.1f", 100.0 * sum / Math.max(1, total)))
        .toString();
  }
}

package io.seatkeeper.testbed.driver;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The CPU time used by processes and all their descendants. */
public final class ProcessorTime {
  private final List<Long> pids;
  private final Map<ProcessHandle, Duration> before = new LinkedHashMap<>();

  public ProcessorTime(List<Long> pids) {
    this.pids = List.copyOf(pids);
  }

  public void begin() {
    before.clear();
    processes().forEach(process -> before.put(process, cpuTimeOf(process)));
  }

  public Duration sinceBegin() {
    return processes()
        .map(process -> cpuTimeOf(process).minus(before.getOrDefault(process, Duration.ZERO)))
        .reduce(Duration.ZERO, Duration::plus);
  }

  private Stream<ProcessHandle> processes() {
    return pids.stream()
        .flatMap(pid -> ProcessHandle.of(pid).stream())
        .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()));
  }

  private static Duration cpuTimeOf(ProcessHandle process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }
}

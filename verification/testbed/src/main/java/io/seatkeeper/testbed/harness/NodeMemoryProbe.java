package io.seatkeeper.testbed.harness;

import io.seatkeeper.testbed.faults.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Measures the memory usage of a node's process from outside the process. */
public final class NodeMemoryProbe {
  private static final Pattern RESIDENT = Pattern.compile("VmRSS:\\s+(\\d+) kB");

  /** The one heap of some collectors, the two generations of others. */
  private static final Pattern USED = Pattern.compile("\\btotal\\b.*?\\bused (\\d+)K");

  private NodeMemoryProbe() {}

  public static long residentBytes(long pid) throws IOException {
    return sumMatchedBytes(
        RESIDENT, Files.readString(Path.of("/proc", String.valueOf(pid), "status")));
  }

  /** Forces a collection with {@code jcmd}. */
  public static long liveHeapBytes(long pid) throws IOException, InterruptedException {
    jcmd(pid, "GC.run");
    return sumMatchedBytes(USED, jcmd(pid, "GC.heap_info"));
  }

  private static String jcmd(long pid, String command) throws IOException, InterruptedException {
    Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
    return SystemCommand.output(List.of(jcmd.toString(), String.valueOf(pid), command));
  }

  private static long sumMatchedBytes(Pattern pattern, String text) throws IOException {
    Matcher match = pattern.matcher(text);
    if (!match.find()) {
      throw new IOException("no '" + pattern + "' in: " + text);
    }
    long kilobytes = 0;
    do {
      kilobytes += Long.parseLong(match.group(1));
    } while (match.find());
    return 1024 * kilobytes;
  }
}

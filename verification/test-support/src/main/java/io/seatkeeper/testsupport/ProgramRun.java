package io.seatkeeper.testsupport;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/** How a program ended, and all that it printed to either stream. */
public record ProgramRun(int exitCode, String output) {
  /** Runs a program to its end. */
  public static ProgramRun of(List<String> command) throws IOException, InterruptedException {
    return of(Map.of(), command);
  }

  /** The same with more environment variables. */
  public static ProgramRun of(Map<String, String> environment, List<String> command)
      throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(environment);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new ProgramRun(process.waitFor(), output);
  }

  public boolean succeeded() {
    return exitCode == 0;
  }
}

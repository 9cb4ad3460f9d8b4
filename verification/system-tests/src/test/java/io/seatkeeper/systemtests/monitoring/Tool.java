package io.seatkeeper.systemtests.monitoring;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.testsupport.RequiredProgram;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** A program that checks something and ends. */
final class Tool {
  /** How it ended, and all it said. */
  record Result(int exitCode, String output) {
    boolean well() {
      return exitCode == 0;
    }
  }

  private Tool() {}

  /** Runs it to its end; skips the test where it is not installed. */
  static Result run(RequiredProgram program, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(program.path().toString()));
    command.addAll(List.of(arguments));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Result(process.waitFor(), output);
  }
}

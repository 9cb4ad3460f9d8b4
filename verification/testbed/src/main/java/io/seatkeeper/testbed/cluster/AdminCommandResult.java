package io.seatkeeper.testbed.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.cli.ProgramClasspath;
import io.seatkeeper.server.cli.exit.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The result of running the {@code admin} command in a separate process, on the same Java runtime.
 *
 * @param exitCode one of {@link ExitCode}
 * @param lastOutput what it said, on one line
 */
public record AdminCommandResult(int exitCode, String lastOutput) {
  private static final long MAX_SECONDS = 60;
  private static final int WORDS_TAIL = 5;

  /** Runs the command to completion, with its output in a temporary file in the folder. */
  public static AdminCommandResult run(Path folder, ProgramClasspath build, List<String> arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(NodeProcess.javaCommand(build));
    command.add("admin");
    command.addAll(arguments);
    Path output = Files.createTempFile(folder, "admin-", ".log");
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      if (!process.waitFor(MAX_SECONDS, TimeUnit.SECONDS)) {
        throw new IOException(
            "'admin " + arguments.getFirst() + "' did not end within " + MAX_SECONDS + " s.");
      }
      List<String> lines = Files.readAllLines(output, UTF_8);
      return new AdminCommandResult(
          process.exitValue(),
          String.join(" ", lines.subList(Math.max(0, lines.size() - WORDS_TAIL), lines.size())));
    } finally {
      process.destroyForcibly();
      Files.deleteIfExists(output);
    }
  }

  public boolean ok() {
    return exitCode == ExitCode.OK;
  }
}

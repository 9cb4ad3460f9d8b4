package io.seatkeeper.testbed.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.cli.ProcessSupervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A third-party process that ends with this program, however this program ends. A companion shell
 * waits for EOF on a pipe that this program holds open.
 */
public final class AttachedProcess implements ProcessSupervisor.Child, ShutdownCleanup.Part {
  private static final long END_SECONDS = 5;
  private static final String SCRIPT =
      """
      exec 3<&0
      "$@" 3<&- &
      child=$!
      { read -r _ <&3; kill "$child"; } 2>/dev/null &
      watcher=$!
      trap 'kill "$child"' TERM
      # The first wait ends when the signal comes, the second one when the child has followed it.
      wait "$child"
      wait "$child"
      kill "$watcher" 2>/dev/null
      """;

  private final Process process;
  private final Path log;

  private AttachedProcess(Process process, Path log) {
    this.process = process;
    this.log = log;
  }

  /** Starts a program, and appends its output to the log. */
  public static AttachedProcess start(List<String> command, Path log) throws IOException {
    List<String> fullCommand = new ArrayList<>(List.of("sh", "-c", SCRIPT, "sh"));
    fullCommand.addAll(command);
    Process process =
        new ProcessBuilder(fullCommand)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
            .start();
    return new AttachedProcess(process, log);
  }

  @Override
  public long pid() {
    return process.pid();
  }

  @Override
  public CompletableFuture<?> onExit() {
    return process.onExit();
  }

  @Override
  public String lastOutput() {
    try {
      List<String> lines = Files.readAllLines(log, UTF_8);
      return lines.isEmpty() ? "" : lines.getLast();
    } catch (IOException e) {
      return "Its log " + log + " cannot be read: " + e.getMessage();
    }
  }

  @Override
  public void kill() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
    waitFor();
  }

  @Override
  public void close() {
    process.destroy();
    if (!waitFor()) {
      kill();
    }
  }

  private boolean waitFor() {
    try {
      return process.waitFor(END_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}

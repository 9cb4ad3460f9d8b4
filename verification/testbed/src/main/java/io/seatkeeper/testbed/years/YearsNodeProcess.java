package io.seatkeeper.testbed.years;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.testbed.cluster.ShutdownCleanup;
import io.seatkeeper.testbed.harness.NodeLauncher;
import io.seatkeeper.testbed.http.BlockingApiClient;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Starts a {@link YearsNode} in its own JVM, and instructs it. */
final class YearsNodeProcess implements ShutdownCleanup.Part {
  static final int HEAP_MB = 512;

  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

  private final Process process;
  private final Path folder;
  private final BufferedReader output;
  private final BufferedWriter input;

  private YearsNodeProcess(Process process, Path folder) {
    this.process = process;
    this.folder = folder;
    this.output = process.inputReader(UTF_8);
    this.input = process.outputWriter(UTF_8);
  }

  /**
   * Returns at once; {@link #awaitReady} must follow.
   *
   * @param offset how far the node's time is ahead of the machine's
   */
  static YearsNodeProcess start(Path folder, Duration offset) throws IOException {
    Files.createDirectories(folder);
    List<String> command =
        NodeLauncher.javaCommand(
            YearsNode.class,
            "-Xmx" + HEAP_MB + "m",
            "-XX:+ExitOnOutOfMemoryError",
            // The CPU time of a compiler thread that has ended cannot be subtracted.
            "-XX:-UseDynamicNumberOfCompilerThreads");
    command.addAll(List.of(folder.toString(), offset.toString()));
    Process process =
        new ProcessBuilder(command)
            .redirectError(ProcessBuilder.Redirect.appendTo(folder.resolve("node.log").toFile()))
            .start();
    return new YearsNodeProcess(process, folder);
  }

  BlockingApiClient awaitReady() throws IOException, InterruptedException {
    URI url = URI.create(readResult(_ -> {}));
    return new BlockingApiClient(url, Files.readString(folder.resolve(YearsNode.KEY_FILE)));
  }

  long pid() {
    return process.pid();
  }

  /** Returns the offset with which the node must be restarted. */
  Duration writeHistory(HistoryPlan plan, Consumer<String> progress)
      throws IOException, InterruptedException {
    return Duration.parse(instruct(YearsNode.WRITE + plan.encode(), progress));
  }

  int countEventsWithReturns() throws IOException, InterruptedException {
    return Integer.parseInt(instruct(YearsNode.RETURNS, _ -> {}));
  }

  /** Returns when the periodic tasks that became due have run. */
  void advanceClock(Duration duration) throws IOException, InterruptedException {
    instruct(YearsNode.ADVANCE + duration, _ -> {});
  }

  /** Causes a full collection. */
  long liveHeapBytes() throws IOException, InterruptedException {
    return Long.parseLong(instruct(YearsNode.HEAP, _ -> {}));
  }

  private String instruct(String instruction, Consumer<String> progress)
      throws IOException, InterruptedException {
    input.write(instruction + "\n");
    input.flush();
    return readResult(progress);
  }

  private String readResult(Consumer<String> progress) throws IOException, InterruptedException {
    String last = "";
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.startsWith(YearsNode.RESULT)) {
        return line.substring(YearsNode.RESULT.length());
      }
      progress.accept(line);
      last = line;
    }
    throw new IOException("The node exited with code " + process.waitFor() + ". " + last);
  }

  @Override
  public void close() {
    try {
      input.close();
      process.waitFor(STOP_TIMEOUT);
    } catch (IOException _) {
      // It has exited already.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      process.destroyForcibly().onExit().join();
    }
  }
}

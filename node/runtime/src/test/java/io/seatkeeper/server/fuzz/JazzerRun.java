package io.seatkeeper.server.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** One target given to Jazzer for some seconds, in a JVM of its own. */
final class JazzerRun {
  private static final int START_SECONDS = 300;
  private static final int MAX_BYTES = 8192;
  private static final int SECONDS_AN_INPUT = 120;
  private static final int MEMORY_MEGABYTES = 512;
  private static final Pattern SOUND = Pattern.compile("(?m)^#(\\d+)\\s+INITED");
  private static final Pattern ALL = Pattern.compile("stat::number_of_executed_units: (\\d+)");

  private final FuzzTarget target;
  private final Path folder;

  JazzerRun(FuzzTarget target, Path folder) {
    this.target = target;
    this.folder = folder.resolve(target.name());
  }

  /**
   * What a run came to.
   *
   * @param inputs how many were tried that Jazzer thought of, those that it began with not counted
   * @param finding what was found, for people; empty for nothing
   */
  record Result(long inputs, String finding) {}

  /**
   * Fuzzes. What is interesting is kept in the folder, so that the next run goes on from there.
   *
   * @param inputs how many to try, if the seconds allow it
   */
  Result fuzz(long inputs, long seconds, long seed) throws IOException, InterruptedException {
    Path corpus = Files.createDirectories(folder.resolve("corpus"));
    Path seeds = Files.createDirectories(folder.resolve("seeds"));
    Path findingsFolder = Files.createDirectories(folder.resolve("found"));
    forget(findingsFolder);
    for (int number = 0; number < target.seeds().size(); number++) {
      Files.write(seeds.resolve(Integer.toString(number)), target.seeds().get(number));
    }
    Path log = folder.resolve("jazzer.log");
    Process process =
        new ProcessBuilder(command(inputs, seconds, seed, corpus, seeds, findingsFolder))
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    try {
      boolean ended = process.waitFor(seconds + START_SECONDS, TimeUnit.SECONDS);
      String output = Files.readString(log, ISO_8859_1);
      Matcher sound = SOUND.matcher(output);
      Matcher all = ALL.matcher(output);
      if (ended && process.exitValue() == 0 && sound.find() && all.find()) {
        return new Result(Long.parseLong(all.group(1)) - Long.parseLong(sound.group(1)), "");
      }
      return new Result(0, finding(output, findingsFolder, ended));
    } finally {
      process.destroyForcibly();
    }
  }

  private List<String> command(
      long inputs, long seconds, long seed, Path corpus, Path seeds, Path findingsFolder) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx" + MEMORY_MEGABYTES + "m",
        "-XX:+UseSerialGC",
        "-XX:+EnableDynamicAgentLoading",
        "--enable-native-access=ALL-UNNAMED",
        "--sun-misc-unsafe-memory-access=allow",
        "--add-exports=java.base/jdk.internal.misc=ALL-UNNAMED",
        "-cp",
        System.getProperty("java.class.path"),
        "com.code_intelligence.jazzer.Jazzer",
        "--target_class=" + target.reader().getName(),
        "--instrumentation_includes=io.seatkeeper.**",
        "--instrumentation_excludes=io.seatkeeper.core.codec.wire.**",
        "--custom_hook_includes=none.**",
        "--reproducer_path=" + findingsFolder,
        "-runs=" + Math.min(inputs, Integer.MAX_VALUE),
        "-max_total_time=" + seconds,
        "-seed=" + seed,
        "-max_len=" + MAX_BYTES,
        "-timeout=" + SECONDS_AN_INPUT,
        "-rss_limit_mb=0",
        "-print_final_stats=1",
        "-artifact_prefix=" + findingsFolder + "/",
        corpus.toString(),
        seeds.toString());
  }

  private String finding(String output, Path findingsFolder, boolean ended) throws IOException {
    StringBuilder text = new StringBuilder(target.name());
    text.append(ended ? " found something" : " did not end");
    text.append("; what Jazzer said is in ").append(folder.resolve("jazzer.log")).append(":\n");
    output
        .lines()
        .dropWhile(line -> !line.startsWith("== "))
        .limit(40)
        .forEach(line -> text.append(line).append('\n'));
    try (Stream<Path> files = Files.list(findingsFolder)) {
      for (Path file : files.filter(path -> !path.toString().endsWith(".java")).toList()) {
        String input = Base64.getEncoder().encodeToString(Files.readAllBytes(file));
        text.append("The input is ").append(file).append(", in base64 ").append(input);
        text.append(
            "\n"
                + "Replay it: mvn -pl node/runtime -am verify -Dtest=FuzzTest"
                + " -Dseatkeeper.fuzz.target=");
        text.append(target.name()).append(" -Dseatkeeper.fuzz.input=").append(input);
      }
    }
    return text.toString();
  }

  private static void forget(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
  }
}

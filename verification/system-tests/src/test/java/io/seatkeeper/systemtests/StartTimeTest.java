package io.seatkeeper.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.peer.FreePort;
import io.seatkeeper.server.cli.NodeProcess;
import io.seatkeeper.server.http.ApiClient;
import io.seatkeeper.server.http.GeneratedVenue;
import io.seatkeeper.testsupport.Repository;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.opentest4j.TestAbortedException;

/**
 * How long buyers wait for a node that starts: from the start of the {@code seatkeeper} script to
 * the first answered hold. What makes that short holds on any machine: the classes come from the
 * JDK's cache, and there is no log to replay. The times are a benchmark, for a machine as quick as
 * the manual's; the median of three starts counts.
 */
@Isolated
@Timeout(240)
@Tag("slow")
class StartTimeTest {
  private static final Path SCRIPT = Repository.path("seatkeeper");
  private static final Path JAR = Repository.path("server/target/seatkeeper-server.jar");
  private static final int STARTS = 3;
  private static final int LARGE_EVENTS = 20;
  private static final GeneratedVenue SMALL = new GeneratedVenue(1, 20, 0, 0, 0);
  private static final GeneratedVenue LARGE = new GeneratedVenue(200, 250, 0, 0, 0);
  private static final String CACHED = "source: shared objects file";
  private static final int UNCACHED_PERCENT = 10;
  private static final Pattern OPEN = Pattern.compile("is open at log index (\\d+)");

  /** What a node writes by itself when it comes to lead. */
  private static final long OWN_ENTRIES = 3;

  @TempDir private Path folder;
  private final List<String> before = new ArrayList<>();
  private final List<Program> started = new ArrayList<>();

  @BeforeAll
  static void prepare(@TempDir Path prepared) throws Exception {
    if (!Files.exists(JAR)) {
      throw new TestAbortedException(JAR + " is not there: run mvn verify, which packages it");
    }
    Program.run(List.of(SCRIPT.toString()), prepared, "prepare").awaitEnd(0);
  }

  @AfterEach
  void end() {
    started.forEach(Program::close);
  }

  @Test
  void shouldLoadTheClassesOfAnEmptyStartFromTheCache() throws Exception {
    Path classes = noteClasses();

    firstHoldOnNothing("nothing");

    assertCached(classes);
  }

  @Test
  void shouldStartWithAMillionObjectsFromTheCacheAndASnapshotOfEverything() throws Exception {
    Path data = folder.resolve("large");
    String key = sellOneSeatOfAMillion(data);
    long snapshot = newestSnapshot(data);
    Path classes = noteClasses();

    firstHoldInALargeVenue(data, key, "R1-7");

    assertCached(classes);
    Matcher open = OPEN.matcher(started.getLast().errors());
    assertThat(open.find()).isTrue();
    assertThat(Long.parseLong(open.group(1)) - snapshot)
        .as("entries after the snapshot")
        .isBetween(0L, OWN_ENTRIES);
  }

  /** Has the next nodes write down where they take each class from. */
  private Path noteClasses() {
    Path file = folder.resolve("classes");
    before.addAll(List.of("env", "JAVA_TOOL_OPTIONS=-Xlog:class+load:file=" + file));
    return file;
  }

  private static void assertCached(Path classes) throws IOException {
    List<String> loaded = Files.readAllLines(classes);
    List<String> read = loaded.stream().filter(line -> !line.contains(CACHED)).toList();
    System.out.println("Classes of a start: " + loaded.size() + ", not cached: " + read.size());
    assertThat(read).hasSizeLessThan(loaded.size() * UNCACHED_PERCENT / 100);
  }

  private static long newestSnapshot(Path data) throws IOException {
    try (Stream<Path> files = Files.list(data.resolve("snapshots"))) {
      return files
          .map(file -> String.valueOf(file.getFileName()).split("-", 3)[1])
          .mapToLong(Long::parseLong)
          .max()
          .orElseThrow();
    }
  }

  @Test
  @Tag("long")
  void shouldServeTheFirstHoldSoonAfterAnEmptyStart() throws Exception {
    List<Long> millis = new ArrayList<>();
    for (int start = 1; start <= STARTS; start++) {
      millis.add(firstHoldOnNothing("nothing-" + start));
    }

    System.out.println("From the start on nothing to the first answered hold, ms: " + millis);
    SpeedTarget.check(
        "an empty start", () -> assertThat(median(millis)).as("of %s", millis).isLessThan(2_500));
  }

  @Test
  @Tag("long")
  void shouldServeTheFirstHoldSoonAfterAStartWithAMillionObjects() throws Exception {
    Path data = folder.resolve("large");
    String key = sellOneSeatOfAMillion(data);
    List<Long> millis = new ArrayList<>();
    for (int start = 1; start <= STARTS; start++) {
      millis.add(firstHoldInALargeVenue(data, key, "R" + start + "-7"));
    }

    System.out.println(
        "From the start with a snapshot of 1,000,000 objects to the first answered hold, ms: "
            + millis);
    SpeedTarget.check(
        "a large start", () -> assertThat(median(millis)).as("of %s", millis).isLessThan(5_000));
  }

  private long firstHoldOnNothing(String name) throws Exception {
    Path data = folder.resolve(name);
    long startNanos = System.nanoTime();
    Program node = serve(data);
    URI url = awaitReady(node);
    try (ApiClient client = new ApiClient(url, secretKey(data))) {
      client.putOnSale("show", "Show", SMALL.drawing(), "");
      hold(client, "show", "R1-7");
      long millis = millisSince(startNanos);
      node.stop();
      return millis;
    }
  }

  private String sellOneSeatOfAMillion(Path data) throws Exception {
    Program node = serve(data);
    URI url = awaitReady(node);
    String key = secretKey(data);
    try (ApiClient client = new ApiClient(url, key)) {
      client.importDrawing("large", LARGE.drawing());
      for (int event = 1; event <= LARGE_EVENTS; event++) {
        client.createEvent("show" + event, "large", "Show", "");
      }
      hold(client, "show1", "R100-100");
    }
    node.stop();
    assertThat(LARGE.places() * LARGE_EVENTS).isEqualTo(1_000_000);
    assertThat(data.resolve("snapshots")).isNotEmptyDirectory();
    return key;
  }

  private long firstHoldInALargeVenue(Path data, String key, String label) throws Exception {
    long startNanos = System.nanoTime();
    Program node = serve(data);
    URI url = awaitReady(node);
    try (ApiClient client = new ApiClient(url, key)) {
      hold(client, "show" + LARGE_EVENTS, label);
      long millis = millisSince(startNanos);
      node.stop();
      return millis;
    }
  }

  private static void hold(ApiClient client, String event, String label) {
    String body = "{'holdToken':'%s','objects':['%s']}".formatted(client.token(60_000), label);
    assertThat(client.post("/v1/events/" + event + "/holds", body)).contains(label);
  }

  private Program serve(Path data) throws IOException {
    Program program =
        Program.run(
            Stream.concat(before.stream(), Stream.of(SCRIPT.toString(), "serve")).toList(),
            Path.of(data + ".said"),
            "--data",
            data.toString(),
            "--port",
            String.valueOf(FreePort.any()),
            "--keys-file",
            data + ".keys");
    started.add(program);
    return program;
  }

  private static URI awaitReady(Program node) {
    return URI.create(node.awaitReady().substring(NodeProcess.READY.length()).strip());
  }

  private static String secretKey(Path data) throws IOException {
    return Files.readAllLines(Path.of(data + ".keys")).stream()
        .filter(line -> line.startsWith("secret: "))
        .map(line -> line.substring("secret: ".length()))
        .findFirst()
        .orElseThrow();
  }

  private static long median(List<Long> millis) {
    return millis.stream().sorted().toList().get(millis.size() / 2);
  }

  private static long millisSince(long startNanos) {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }
}

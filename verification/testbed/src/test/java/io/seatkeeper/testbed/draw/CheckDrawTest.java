package io.seatkeeper.testbed.draw;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.cli.exit.CommandException;
import io.seatkeeper.server.cli.exit.ExitCode;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The draw of a real node is right, and whoever changes what it shows is found out. */
@Tag("integration")
class CheckDrawTest {
  private static final Base64.Encoder TEXT = Base64.getUrlEncoder().withoutPadding();
  private static final byte[] ANOTHER = new byte[QueueDrawHasher.BYTES];

  /** This draw closes a moment before its sale. */
  private static final String LITTLE_WORK = "--least-steps=1";

  @TempDir static Path folder;

  private static DrawnEvent drawn;
  private static String saved;

  private final StringWriter said = new StringWriter();
  private JsonObject data;

  @BeforeAll
  static void draw() throws IOException {
    drawn = new DrawnEvent(folder.resolve("node"));
    Path file = folder.resolve("saved.json");
    StringWriter said = new StringWriter();
    int code =
        run(said, drawn.url().toString(), DrawnEvent.EVENT, LITTLE_WORK, "--save", file.toString());
    assertThat(code).as(said.toString()).isEqualTo(ExitCode.OK);
    saved = Files.readString(file, UTF_8);
  }

  @AfterAll
  static void stop() {
    drawn.close();
  }

  @BeforeEach
  void read() {
    data = new JsonObject(saved);
  }

  static int run(StringWriter said, String... arguments) {
    return run(said, said, arguments);
  }

  private static int run(StringWriter output, StringWriter errors, String... arguments) {
    PrintWriter writer = new PrintWriter(errors, true);
    return new CommandLine(new VerifyQueueDrawCommand())
        .setOut(new PrintWriter(output, true))
        .setErr(writer)
        .setExecutionExceptionHandler((failure, _, _) -> {
          writer.println(failure.getMessage());
          return failure instanceof CommandException known ? known.exitCode() : -1;
        })
        .execute(arguments);
  }

  /** Checks what the test has made of the data. */
  private int check(String... more) throws IOException {
    Path file = Files.createTempFile(folder, "draw", ".json");
    Files.writeString(file, data.encode(), UTF_8);
    List<String> arguments = new ArrayList<>(List.of(LITTLE_WORK, "--from", file.toString()));
    arguments.addAll(List.of(more));
    return run(said, arguments.toArray(String[]::new));
  }

  private void shouldBeFound(String sentence) throws IOException {
    assertThat(check()).isEqualTo(ExitCode.NOT_VERIFIED);
    assertThat(said.toString()).contains("WRONG  " + sentence);
  }

  private JsonObject shown() {
    return data.getJsonObject("draw");
  }

  /** Somebody who came in from the line. */
  private JsonObject entry(int number) {
    return data.getJsonArray("entries").getJsonObject(number);
  }

  @Test
  void shouldVerifyARealDraw() throws IOException {
    assertThat(check()).isEqualTo(ExitCode.OK);

    assertThat(said.toString())
        .contains("right  7 people in ")
        .contains("right  8 came in from the line")
        .contains("right  1 guests came in past the line: 11.1 % of all 9")
        .contains("The draw is right.")
        .doesNotContain("WRONG");
  }

  @Test
  void shouldFindSomebodyWhoWasAddedAfterTheClose() throws IOException {
    shown()
        .put("drawnBatches", shown().getInteger("drawnBatches") + 1)
        .put("drawnPeople", DrawnEvent.PEOPLE + 1);

    shouldBeFound("People were added after the draw had closed: 1.");
  }

  @Test
  void shouldFindThatPeopleWereExchanged() throws IOException {
    data.getJsonArray("batches").getJsonObject(0).put("root", TEXT.encodeToString(ANOTHER));

    shouldBeFound("The batches do not give the line's hash");
  }

  @Test
  void shouldFindThatPlacesWereDrawnForMorePeople() throws IOException {
    shown().put("drawnPeople", 100);

    shouldBeFound("Places were drawn for 100 people, but 7 are in the draw.");
  }

  @Test
  void shouldFindTheSeedOfAnotherLine() throws IOException {
    byte[] milestones =
        DrawSeedChain.milestones(ANOTHER, shown().getLong("chainSteps"), () -> true);
    shown().put("milestones", TEXT.encodeToString(milestones));

    shouldBeFound("The seed is of another line");
  }

  @Test
  void shouldFindAWrongMilestone() throws IOException {
    byte[] milestones = Base64.getUrlDecoder().decode(shown().getString("milestones"));
    milestones[8 * QueueDrawHasher.BYTES] ^= 1;
    shown().put("milestones", TEXT.encodeToString(milestones));

    shouldBeFound("The seed was not worked out from the line's hash");
    assertThat(said.toString()).contains("parts are wrong: 9, 10");
  }

  @Test
  void shouldFindSomebodyWithoutAPlace() throws IOException {
    entry(2).put("batch", 99);

    shouldBeFound("Let in without a place in line: 1, by the order of entry no. 3.");
  }

  @Test
  void shouldFindSomebodyWithThePlaceOfAnother() throws IOException {
    entry(0)
        .put("batch", entry(1).getInteger("batch"))
        .put("leaf", entry(1).getInteger("leaf"))
        .put("path", entry(1).getString("path"));

    shouldBeFound("Let in with a place that is not of their slip, but another's: 1");
  }

  @Test
  void shouldFindThoseWhoCameTooEarly() throws IOException {
    shown().put("called", 0);

    shouldBeFound("Let in before their place was called: 8");
  }

  @Test
  void shouldFindSomebodyWhoCameTwice() throws IOException {
    JsonArray entries = data.getJsonArray("entries");
    entries.add(entry(0).copy());

    shouldBeFound("Let in a second time with the same slip: 1, by the order of entry no. 10.");
  }

  @Test
  void shouldCompareTheHashThatAPageKept() throws IOException {
    assertThat(check("--line", shown().getString("line"))).isEqualTo(ExitCode.OK);
    assertThat(check("--line", "00".repeat(QueueDrawHasher.BYTES)))
        .isEqualTo(ExitCode.NOT_VERIFIED);

    assertThat(said.toString())
        .contains("The hash that you kept is the line's.")
        .contains("WRONG  The hash that you kept is another one");
  }

  @Test
  void shouldReportAVisitorsPosition() throws IOException {
    assertThat(check(own(drawn.somebody()))).isEqualTo(ExitCode.OK);
    assertThat(said.toString()).containsPattern("Your place is [1-7] of 8; 8 are called.");

    assertThat(check(own(drawn.late()))).isEqualTo(ExitCode.OK);
    assertThat(said.toString()).contains("Your place is 8 of 8");
  }

  @Test
  void shouldReportThatSomebodyIsNotInLine() throws IOException {
    String[] own = own(drawn.somebody());
    own[1] = TEXT.encodeToString(ANOTHER);

    assertThat(check(own)).isEqualTo(ExitCode.NOT_VERIFIED);
    assertThat(said.toString()).contains("WRONG  Your slip is not in line");
  }

  private static String[] own(DrawnEvent.Kept kept) {
    String batch = String.valueOf(kept.place().number("batch"));
    String leaf = String.valueOf(kept.place().number("leaf"));
    return new String[] {
      "--slip", kept.slip(), "--batch", batch, "--leaf", leaf, "--path", kept.path()
    };
  }

  @Test
  void shouldPrintFindingsAsJson() {
    StringWriter output = new StringWriter();
    String file = folder.resolve("saved.json").toString();

    assertThat(run(output, said, LITTLE_WORK, "--from", file, "--json")).isEqualTo(ExitCode.OK);

    assertThat(new JsonObject(output.toString()).getBoolean("ok")).isTrue();
  }

  @Test
  void shouldReportThatThereIsNoDraw() throws IOException {
    shown().putNull("line");

    assertThat(check()).isEqualTo(ExitCode.USAGE);
    assertThat(said.toString()).contains("The draw has not closed");
    assertThat(run(said, drawn.url().toString(), "house-is-there")).isEqualTo(ExitCode.USAGE);
    assertThat(said.toString()).contains("The node refuses");
  }

  @Test
  void shouldReportAnInvalidFile() throws IOException {
    data.remove("batches");

    assertThat(check()).isEqualTo(ExitCode.USAGE);
    assertThat(said.toString()).contains("The data is not a waiting room draw: it has no batches");
    assertThat(run(said, "--from", folder.resolve("none").toString())).isEqualTo(ExitCode.USAGE);
    assertThat(said.toString()).contains("cannot be read");
  }

  @Test
  void shouldReportThatANodeDoesNotRespond() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.startVirtualThread(() -> hangUp(silent));
      String url = "http://127.0.0.1:" + silent.getLocalPort();

      assertThat(run(said, url, DrawnEvent.EVENT)).isEqualTo(ExitCode.USAGE);
      assertThat(said.toString()).contains(url + " does not answer");
    }
  }

  private static void hangUp(ServerSocket silent) {
    try {
      while (true) {
        silent.accept().close();
      }
    } catch (IOException _) {
      // The test is over.
    }
  }
}

package io.seatkeeper.testbed.draw;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.waitingroom.DrawSeedChain;
import io.seatkeeper.core.waitingroom.JoinBatch;
import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.server.sales.waitingroom.draw.TestBeacon;
import io.seatkeeper.testsupport.RequiredProgram;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A real draw with a beacon and a witness is altered in many ways. Each is put before our command,
 * and before a script whose writer knew nothing but the manual.
 */
@Tag("long")
class AuditTest {

  private static final String OTHER = Base64Url.of(new byte[QueueDrawHasher.BYTES]);
  private static final Path SCRIPT = Path.of("src", "test", "resources", "auditor.mjs");

  @TempDir static Path folder;

  private static String saved;
  private static String beaconKey;
  private static DrawnEvent.Kept first;

  @BeforeAll
  static void draw() throws IOException {
    Path file = folder.resolve("saved.json");
    Path watched = folder.resolve("watched.json");
    StringWriter said = new StringWriter();
    List<CompletableFuture<Integer>> watch = new ArrayList<>();
    try (TestBeacon beacon = new TestBeacon()) {
      beaconKey = "--beacon-key=" + beacon.beacon().publicKey();
      Consumer<URI> witness =
          url -> {
            watch.add(
                CompletableFuture.supplyAsync(
                    () ->
                        CheckDrawTest.run(
                            said,
                            url.toString(),
                            DrawnEvent.EVENT,
                            beaconKey,
                            "--watch",
                            "--save=" + watched),
                    Thread::startVirtualThread));
            Until.holds("the witness watches", () -> said.toString().contains("Watching"));
          };
      try (DrawnEvent drawn =
          new DrawnEvent(folder.resolve("node"), ",\"beacon\":" + beacon.json(), witness)) {
        assertThat(watch.getFirst().join()).as(said.toString()).isZero();
        int code =
            CheckDrawTest.run(
                said,
                drawn.url().toString(),
                DrawnEvent.EVENT,
                beaconKey,
                "--witness=" + watched,
                "--save=" + file);
        assertThat(code).as(said.toString()).isZero();
        first = drawn.somebody();
      }
    }
    saved = Files.readString(file, UTF_8);
  }

  /**
   * One way to cheat.
   *
   * @param found what our command says of it
   * @param byScript whether a script without a library for beacons can find it
   */
  record Alteration(String name, Consumer<JsonObject> change, String found, boolean byScript) {

    Alteration(String name, Consumer<JsonObject> change, String found) {
      this(name, change, found, true);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Alteration> alterations() {
    return Stream.of(
        new Alteration(
            "a late batch is put into the draw",
            data -> add(add(draw(data), "drawnBatches", 1), "drawnPeople", 1),
            "WRONG  People were added"),
        new Alteration(
            "a batch is exchanged",
            data -> item(data, "batches", 0).put("root", OTHER),
            "WRONG  The batches do not give"),
        new Alteration(
            "places are drawn for more people",
            data -> add(draw(data), "drawnPeople", 5),
            "WRONG  Places were drawn for 12"),
        new Alteration(
            "the seed is of another line",
            data -> seed(draw(data), new byte[QueueDrawHasher.BYTES]),
            "WRONG  The seed is of another line"),
        new Alteration(
            "more steps are claimed",
            data -> add(draw(unseen(data)), "chainSteps", 64),
            "WRONG  The seed was not worked out"),
        new Alteration(
            "somebody has no place",
            data -> item(data, "entries", 0).put("batch", 99),
            "WRONG  Let in without a place"),
        new Alteration(
            "somebody has another's place",
            data -> item(data, "entries", 0).put("slip", OTHER),
            "WRONG  Let in with a place that is not"),
        new Alteration(
            "somebody came early",
            data -> draw(data).put("called", 7),
            "WRONG  Let in before their place"),
        new Alteration(
            "somebody came twice",
            data -> data.getJsonArray("entries").add(item(data, "entries", 0).copy()),
            "WRONG  Let in a second time"),
        new Alteration(
            "the seed takes no work",
            data -> anew(unseen(data), draw -> draw.put("chainSteps", 0).remove("mixed")),
            "WEAK   The seed takes only 0"),
        new Alteration(
            "the beacon is given up",
            data -> anew(data, draw -> mixed(draw).remove("value")),
            "WEAK   A beacon was named"),
        new Alteration(
            "a luckier round is taken",
            data -> anew(data, draw -> say(add(mixed(draw), "round", 1), 0)),
            "WRONG  Round "),
        new Alteration(
            "the beacon's value is made up",
            data -> anew(data, draw -> say(mixed(draw), 1)),
            "WRONG  The beacon has not said",
            false),
        new Alteration(
            "the draw is dated back to a round that was known",
            data ->
                dated(data, -60)
                    .getJsonObject("witness")
                    .getJsonArray("closes")
                    .getJsonObject(0)
                    .put("round", mixed(draw(data)).getLong("round")),
            "WEAK   The witness saw the line's hash only after"),
        new Alteration(
            "the draw is dated on to a luckier round",
            data -> dated(data, 3),
            "WRONG  The witness saw the draw close with another beacon"),
        new Alteration(
            "the beacon is hidden",
            data -> anew(data, draw -> draw.remove("mixed")),
            "WRONG  The witness saw the draw close with another beacon"),
        new Alteration(
            "somebody is left out, and all is worked out anew", AuditTest::leaveOut, "WRONG  At "),
        new Alteration(
            "somebody is added, and all is worked out anew",
            data -> anew(data, draw -> add(add(draw, "drawnBatches", 1), "drawnPeople", 1)),
            "WRONG  The witness saw a draw close with another hash"));
  }

  private static JsonObject dated(JsonObject data, int seconds) {
    anew(
        data,
        draw -> say(add(mixed(add(draw, "closedAtMillis", seconds * 1000L)), "round", seconds), 0));
    return data;
  }

  private static void leaveOut(JsonObject data) {
    item(data, "batches", 0).put("root", OTHER);
    anew(data, _ -> {});
  }

  private static JsonObject draw(JsonObject data) {
    return data.getJsonObject("draw");
  }

  private static JsonObject mixed(JsonObject draw) {
    return draw.getJsonObject("mixed");
  }

  private static JsonObject item(JsonObject data, String list, int number) {
    return data.getJsonArray(list).getJsonObject(number);
  }

  private static JsonObject unseen(JsonObject data) {
    data.remove("witness");
    return data;
  }

  private static JsonObject add(JsonObject to, String field, long more) {
    return to.put(field, to.getLong(field) + more);
  }

  private static void say(JsonObject mixed, int roundsLater) {
    mixed.put("value", Base64Url.of(TestBeacon.valueOf(mixed.getLong("round") + roundsLater)));
  }

  private static void seed(JsonObject draw, byte[] start) {
    draw.put(
        "milestones",
        Base64Url.of(
            Objects.requireNonNull(
                DrawSeedChain.milestones(start, draw.getLong("chainSteps"), () -> true))));
  }

  /** Changes the draw, and works hash and seed out again, before anybody is let in. */
  private static void anew(JsonObject data, Consumer<JsonObject> change) {
    JsonObject draw = draw(data.put("entries", new JsonArray()));
    change.accept(draw);
    QueueDrawHasher hashes = new QueueDrawHasher();
    byte[] line =
        hashes.line(DrawnEvent.EVENT, QueueDrawResponseFields.bytes(draw, "puzzle").toArray());
    for (JoinBatch batch :
        QueueDrawResponseFields.batches(data, "batches")
            .subList(0, draw.getInteger("drawnBatches"))) {
      line = hashes.line(line, batch.root().toArray(), batch.people());
    }
    seed(draw, PublicQueueDraw.draws(draw.put("line", Base64Url.of(line))).getFirst().start());
  }

  private record Said(int code, String text) {}

  private static Path written(JsonObject data) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "draw", ".json"), data.encode(), UTF_8);
  }

  private static Said ours(JsonObject data, List<String> more) throws IOException {
    StringWriter said = new StringWriter();
    String[] arguments =
        Stream.concat(Stream.of("--from=" + written(data)), more.stream()).toArray(String[]::new);
    return new Said(CheckDrawTest.run(said, arguments), said.toString());
  }

  private static Said script(JsonObject data, String... more)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                RequiredProgram.node().path().toString(),
                SCRIPT.toString(),
                written(data).toString()));
    command.addAll(List.of(more));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String text = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Said(process.waitFor(), text);
  }

  private static Said oursWithReceipt(JsonObject data) throws IOException {
    return ours(data, Stream.concat(Stream.of(beaconKey), first.arguments().stream()).toList());
  }

  private static Said scriptWithReceipt(JsonObject data) throws IOException, InterruptedException {
    return script(
        data, written(new JsonObject(first.place().body()).put("slip", first.slip())).toString());
  }

  @Test
  void shouldVerifyTheRealDraw() throws Exception {
    Said ours = oursWithReceipt(new JsonObject(saved));
    Said script = scriptWithReceipt(new JsonObject(saved));

    assertThat(ours.text())
        .contains(
            "of the beacon is mixed in", ", before the beacon spoke.", ", and shows you there.")
        .endsWith("The draw is right.\n");
    assertThat(script.code()).as(script.text()).isZero();
  }

  @ParameterizedTest
  @MethodSource("alterations")
  void shouldFindAnAlteredDraw(Alteration alteration) throws Exception {
    JsonObject data = new JsonObject(saved);
    alteration.change().accept(data);

    Said ours = ours(data, List.of(beaconKey));
    Said script = script(data);

    assertThat(ours.text()).contains(alteration.found());
    assertThat(ours.code()).isEqualTo(1);
    assertThat(script.code()).as(script.text()).isEqualTo(alteration.byScript() ? 1 : 0);
  }

  @Test
  void shouldDetectAnOmittedVisitorOnlyWithTheirReceipt() throws Exception {
    JsonObject data = unseen(new JsonObject(saved));
    leaveOut(data);

    assertThat(ours(data, List.of(beaconKey)).text())
        .contains("note   Nobody here saw the line")
        .endsWith("The draw is right.\n");
    assertThat(oursWithReceipt(data).text()).contains(", and has left you out.");
    assertThat(scriptWithReceipt(data).code()).isEqualTo(1);
  }

  @Test
  void shouldFindByAReceiptThatSomebodyWasPutBehindTheDraw() throws Exception {
    JsonObject data = unseen(new JsonObject(saved));
    anew(data, draw -> draw.put("drawnBatches", 0).put("drawnPeople", 0));

    assertThat(oursWithReceipt(data).text()).contains("and has put you behind it.");
    assertThat(scriptWithReceipt(data).code()).isEqualTo(1);
  }

  @Test
  void shouldTrustNoUnknownBeacon() throws IOException {
    assertThat(ours(new JsonObject(saved), List.of()).text())
        .contains("WEAK   This beacon is not known here")
        .endsWith("The draw is NOT PROVED.\n");
  }

  @Test
  void shouldRejectAReceiptThatTheNodeHasNotSigned() throws IOException {
    List<String> forged =
        first.arguments().stream().map(each -> each.replace(".drawn.", ".late.")).toList();

    assertThat(ours(new JsonObject(saved), forged).text())
        .contains("WRONG  Your receipt is not signed");
  }
}

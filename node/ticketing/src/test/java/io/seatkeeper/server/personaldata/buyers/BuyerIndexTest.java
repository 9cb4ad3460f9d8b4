package io.seatkeeper.server.personaldata.buyers;

import static io.seatkeeper.server.http.TestShop.succeeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.http.TestServer;
import io.seatkeeper.server.http.TestServer.Response;
import io.seatkeeper.testsupport.TestSeed;
import io.seatkeeper.testsupport.Until;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The index of personal data finds buyers, and keeps nothing of those who are erased. */
@Tag("integration")
class BuyerIndexTest {
  private static final int BUYERS = 3000;
  private static final int BATCH = 100;

  @TempDir private Path directory;
  @AutoClose private TestServer server;

  @BeforeEach
  void start() {
    ServerConfig config = TestServer.config(directory);
    server = TestServer.start(config.withNode(config.node().withErasureMillis(1000)));
  }

  private static PersonalDataChange store(int number, String name) {
    JsonObject buyer =
        JsonObject.of(
            "event",
            "gala",
            "order",
            "O-" + number,
            "name",
            name,
            "mail",
            address(number),
            "language",
            "en",
            "bought",
            true);
    return PersonalDataChange.store(
        "main",
        "order",
        key(number),
        PersonalDataChange.ANY_REVISION,
        Long.MAX_VALUE,
        buyer.encode().getBytes(UTF_8));
  }

  private static String key(int number) {
    return "O-" + number + "/gala";
  }

  private static String address(int number) {
    return "x" + Integer.toHexString(number * 0x9E3779B1) + "@example.org";
  }

  /** One trigram that no other buyer has. */
  private static String name(int number) {
    return "\u4e00" + Character.toString(0x5000 + number).repeat(2);
  }

  private void change(List<Integer> numbers, IntFunction<PersonalDataChange> change) {
    for (List<Integer> batch : numbers.stream().gather(Gatherers.windowFixed(BATCH)).toList()) {
      server.personalData().submitChanges(batch.stream().map(change::apply).toList()).join();
      search("nobody");
    }
  }

  private Response search(String text) {
    return succeeded(server.post("/v1/people/search", JsonObject.of("text", text).encode()));
  }

  private List<String> found(String text) {
    return new JsonObject(search(text).body())
        .getJsonArray("items").stream()
            .map(item -> ((JsonObject) item).getString("order"))
            .toList();
  }

  /** The names and addresses in the read model's files. The index shares a name's first letter. */
  private Set<String> onDisk() {
    Set<String> found = new HashSet<>();
    Pattern trace = Pattern.compile("x[0-9a-f]+@example.org|([\u5000-\u5fff])\\1");
    try (Stream<Path> files = Files.list(server.readModel())) {
      for (Path file : files.toList()) {
        trace
            .matcher(new String(Files.readAllBytes(file), UTF_8))
            .results()
            .forEach(each -> found.add(each.group()));
      }
      return found;
    } catch (IOException e) {
      // The file was being replaced.
      return onDisk();
    }
  }

  private static List<String> traces(List<Integer> numbers) {
    return numbers.stream()
        .flatMap(number -> Stream.of(address(number), name(number).substring(1)))
        .toList();
  }

  @Test
  void shouldLeaveNoTraceOfErasedBuyersInItsFiles() {
    long seed = TestSeed.first();
    List<Integer> all = new ArrayList<>(IntStream.range(0, BUYERS).boxed().toList());
    change(all, number -> store(number, name(number)));
    Until.holds("all are on disk", () -> onDisk().containsAll(traces(all)));
    Collections.shuffle(all, new Random(seed));
    List<Integer> erased = all.subList(0, BUYERS / 2);

    change(
        erased,
        number ->
            PersonalDataChange.erase(
                "main", "order", key(number), PersonalDataChange.ANY_REVISION));

    Until.holds(
        "no trace is left, seed " + seed, () -> Collections.disjoint(onDisk(), traces(erased)));
    assertThat(found(name(all.getLast())))
        .as("seed %d", seed)
        .containsExactly("O-" + all.getLast());
    assertThat(found(name(all.getFirst()))).as("seed %d", seed).isEmpty();
  }

  @Test
  void shouldListTheNewestMatchesAndReportThatThereAreMore() {
    change(
        IntStream.range(0, 101).boxed().toList(),
        number -> store(number, number == 0 ? "Ada Müller" : "Eva Müller"));

    assertThat(found("mueller")).hasSize(100).startsWith("O-100").endsWith("O-1");
    assertThat(search("mueller").json("more")).isEqualTo(true);
    assertThat(search("eva").json()).doesNotContainKey("more");
  }

  @ParameterizedTest
  @ValueSource(strings = {"li", "o'b", "\"bo\"", "(NOT", "a*b", "LI \"bo", "ü"})
  void shouldTreatShortWordsAndQuerySyntaxAsText(String text) {
    change(
        List.of(1, 2),
        number -> store(number, number == 1 ? "Li \"Bo\" O'Brüen (not a*b)" : "Eva"));

    assertThat(found(text)).containsExactly("O-1");
  }
}

package io.seatkeeper.systemtests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.systemtests.lab.Balancer;
import io.seatkeeper.testsupport.Until;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * People who have never been here open an event's page and a waiting room behind nginx as a cache.
 */
@Tag("long")
class CachedPagesTest {
  private static final int VISITS = 10_000;
  private static final int AT_ONCE = 16;
  private static final Pattern LOADED = Pattern.compile("(?<=(?:src|href)=\")/page/[^\"]+");

  /** Browsers word the same language in many ways, and a cache keeps a document for each. */
  private static final List<String> LANGUAGES = List.of("en", "de", "fr", "es", "it");

  private static final List<String> COUNTRIES = List.of("US", "CH", "BE", "LU");

  @TempDir private Path folder;

  @AutoClose
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  @Test
  void shouldRequestFewPagesFromTheNode() throws Exception {
    Path asked = folder.resolve("asked");
    try (RunningServer server = new RunningServer(folder.resolve("house"), Mode.TEST);
        Balancer cache =
            Balancer.nginxCache(
                folder.resolve("cache"), URI.create(server.url("")).getPort(), asked);
        ExecutorService people = Executors.newFixedThreadPool(AT_ONCE)) {
      server.putOnSale("show", "A small show", SmallHall.drawing(), "");
      server.createEvent("crowd", "show", "A crowded show", "");
      server.put("/v1/events/crowd/waiting-room", "{'on':true}");
      String origin = "http://127.0.0.1:" + cache.port();
      Until.holds("the cache answers", () -> answers(origin));
      long startNanos = System.nanoTime();

      int requests = 0;
      for (Future<Integer> visit :
          people.invokeAll(
              IntStream.range(0, VISITS).mapToObj(each -> visit(origin, each)).toList())) {
        requests += visit.get();
      }

      List<String> reached = Files.readAllLines(asked);
      System.out.printf(
          "[cache] %,d visits in %d s: %,d requests for pages, %,d of them reached the node%n",
          VISITS, (System.nanoTime() - startNanos) / 1_000_000_000, requests, reached.size());
      assertThat(reached).contains("/e/show", "/e/crowd").hasSizeLessThan(VISITS / 10);
    }
  }

  private boolean answers(String origin) {
    try {
      return get(origin + "/page/page.css", "en").length > 0;
    } catch (IOException | InterruptedException _) {
      return false;
    }
  }

  /** Loads a document and all that it names; how many requests that were. */
  private Callable<Integer> visit(String origin, int number) {
    String language = LANGUAGES.get(number % LANGUAGES.size());
    String accepted =
        "%s-%s,%1$s;q=0.9".formatted(language, COUNTRIES.get(number % COUNTRIES.size()));
    return () -> {
      byte[] packed = get(origin + (number % 3 == 0 ? "/e/crowd" : "/e/show"), accepted);
      String html;
      try (GZIPInputStream document = new GZIPInputStream(new ByteArrayInputStream(packed))) {
        html = new String(document.readAllBytes(), UTF_8);
      }
      assertThat(html).contains("<html lang=\"" + language + "\">");
      List<String> files = LOADED.matcher(html).results().map(MatchResult::group).toList();
      for (String file : files) {
        get(origin + file, accepted);
      }
      return 1 + files.size();
    };
  }

  private byte[] get(String url, String languages) throws IOException, InterruptedException {
    HttpResponse<byte[]> answer =
        client.send(
            HttpRequest.newBuilder(URI.create(url))
                .header("accept-language", languages)
                .header("accept-encoding", "gzip, deflate, br")
                .build(),
            BodyHandlers.ofByteArray());
    assertThat(answer.statusCode()).as(url).isEqualTo(200);
    return answer.body();
  }
}

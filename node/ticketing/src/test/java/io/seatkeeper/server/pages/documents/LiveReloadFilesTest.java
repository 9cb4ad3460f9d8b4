package io.seatkeeper.server.pages.documents;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.appearance.theme.PageTheme;
import io.seatkeeper.server.pages.PageHandler;
import io.seatkeeper.server.pages.ShopRedirectKeys;
import io.seatkeeper.server.pages.listing.EventListingSource;
import io.seatkeeper.server.payment.PageSalePolicy;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.requests.AllowedOrigins;
import io.seatkeeper.server.route.PageAudience;
import io.seatkeeper.server.translations.PageTexts;
import io.vertx.core.Vertx;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A developer edits files, and reloads. */
class LiveReloadFilesTest {
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private final Vertx vertx = Vertx.vertx();
  private final PageHandler page =
      new PageHandler(
          AllowedOrigins.of(List.of()),
          PageAudience.EVERYBODY,
          _ -> CompletableFuture.completedStage(""),
          _ -> false,
          new NoShops(),
          EventListingSource.NONE,
          new PageTexts(),
          new PageSalePolicy(Providers.builtIn(TimeSource.SYSTEM), false),
          () -> false,
          () -> true,
          () -> PageTheme.NONE);
  @TempDir private Path folder;
  private int port;

  private static final class NoShops implements ShopRedirectKeys {
    @Override
    public String queueKey(String event) {
      return "";
    }

    @Override
    public String freePass(String event) {
      return "";
    }
  }

  @BeforeEach
  void start() throws Exception {
    port =
        vertx
            .createHttpServer()
            .requestHandler(page)
            .listen(0, "127.0.0.1")
            .toCompletionStage()
            .toCompletableFuture()
            .get(60, TimeUnit.SECONDS)
            .actualPort();
  }

  @AfterEach
  void stop() throws Exception {
    vertx.close().toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
  }

  @Test
  void shouldSendAFileThatHasChangedToABrowserThatKeepsTheOldOne() throws Exception {
    write("map/map-words.js", "export const first = 1;");
    page.enableLiveReload(folder);
    String kept = get("/page/map-words.js", "none").headers().firstValue("etag").orElseThrow();
    assertThat(get("/page/map-words.js", kept).statusCode()).isEqualTo(304);

    write("map/map-words.js", "export const second = 2;");

    HttpResponse<String> reloaded = get("/page/map-words.js", kept);
    assertThat(reloaded.body()).isEqualTo("export const second = 2;");
    assertThat(reloaded.headers().firstValue("cache-control"))
        .hasValueSatisfying(rule -> assertThat(rule).contains("max-age=0"));
  }

  @Test
  void shouldShowADocumentAsItIsNow() throws Exception {
    page.enableLiveReload(folder);
    assertThat(get("/door", "none").body()).contains("<door-page");

    write("door/door.html", "<html lang=\"{{lang}}\">edited");

    assertThat(get("/door", "none").body()).isEqualTo("<html lang=\"en\">edited");
  }

  @Test
  void shouldServeTheCurrentText() throws Exception {
    Path english = write("text/languages/en.json", "{\"line.title\": \"First\"}");
    page.enableLiveReload(folder);
    assertThat(get("/page/texts/en/line.js", "none").body()).contains("First");

    write("text/languages/en.json", "{\"line.title\": \"Second\"}");
    Files.setLastModifiedTime(english, FileTime.fromMillis(0));

    assertThat(get("/page/texts/en/line.js", "none").body()).contains("Second");
  }

  @Test
  void shouldKeepTheTextsWhileTheirFileIsBroken() throws Exception {
    write("text/languages/en.json", "{\"line.title\": ");
    page.enableLiveReload(folder);

    assertThat(get("/page/texts/en/line.js", "none").body()).contains("Waiting room");
  }

  @Test
  void shouldFallBackToBuiltInFilesThatTheFolderLacks() throws Exception {
    page.enableLiveReload(folder);

    assertThat(get("/page/map-words.js", "none").statusCode()).isEqualTo(200);
    assertThat(get("/page/picture-reader.js", "none").statusCode()).isEqualTo(200);
  }

  private Path write(String file, String text) throws Exception {
    Path path = folder.resolve(file);
    Files.createDirectories(path.resolveSibling("."));
    return Files.writeString(path, text);
  }

  private HttpResponse<String> get(String path, String kept) throws Exception {
    return CLIENT.send(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .header("if-none-match", kept)
            .header("accept-language", "en")
            .build(),
        BodyHandlers.ofString());
  }
}

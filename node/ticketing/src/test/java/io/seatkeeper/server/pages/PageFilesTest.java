package io.seatkeeper.server.pages;

import static io.seatkeeper.server.pages.ServedPage.header;
import static io.seatkeeper.server.pages.ServedPage.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.pages.files.PageSourceFiles;
import io.seatkeeper.server.pages.files.StaticFiles;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the pages load: modules, styles, libraries. */
class PageFilesTest {
  private static final Pattern IMPORT =
      Pattern.compile("(?:\\bfrom|\\bimport)\\s*[\"']([\\w./@-]+)[\"']");
  private static final Pattern WORKER =
      Pattern.compile("new URL\\([\"']([\\w./-]+\\.js)[\"'], ?import\\.meta\\.url");
  private static final Pattern LOADED = Pattern.compile("(?:src|href)=\"(/page/[^\"]+)\"");
  private static final Pattern MAPPING = Pattern.compile("\"([^\"]+)\":\"(/[^\"]+)\"");
  private static final Pattern IMPORT_MAP =
      Pattern.compile("<script type=\"importmap\">(.*?)</script>");

  @AutoClose private static final ServedPage PAGE = new ServedPage();

  @Test
  void shouldServeEveryModuleThatIsImported() {
    Map<String, String> mappings = new LinkedHashMap<>();
    Matcher mapping = MAPPING.matcher(text(PAGE.get("/e/show")));
    while (mapping.find()) {
      mappings.put(mapping.group(1), mapping.group(2));
    }
    Deque<String> open =
        new ArrayDeque<>(
            PageSourceFiles.readAll().keySet().stream()
                .filter(path -> path.endsWith(".js") && !path.startsWith("/page/door-"))
                .toList());
    Set<String> seen = new LinkedHashSet<>(open);
    while (!open.isEmpty()) {
      String path = open.remove();
      HttpResponse<byte[]> module = PAGE.get(path);
      assertThat(module.statusCode()).as(path).isEqualTo(200);
      assertThat(header(module, "content-type")).isEqualTo("text/javascript; charset=utf-8");
      for (Pattern pattern : new Pattern[] {IMPORT, WORKER}) {
        Matcher matcher = pattern.matcher(text(module));
        while (matcher.find()) {
          String importedPath = resolve(path, matcher.group(1), mappings);
          if (seen.add(importedPath)) {
            open.add(importedPath);
          }
        }
      }
    }
    assertThat(seen)
        .contains("/page/map-worker.js", "/page/map-grid.js")
        .anyMatch(path -> path.startsWith("/webjars/lit-html/"));
  }

  private static String resolve(String from, String name, Map<String, String> mappings) {
    if (name.startsWith(".") || name.startsWith("/")) {
      return URI.create(from).resolve(name).getPath();
    }
    if (mappings.containsKey(name)) {
      return mappings.get(name);
    }
    return mappings.entrySet().stream()
        .filter(entry -> entry.getKey().endsWith("/") && name.startsWith(entry.getKey()))
        .map(entry -> entry.getValue() + name.substring(entry.getKey().length()))
        .findFirst()
        .orElseThrow(() -> new AssertionError(from + " imports " + name + ": mapped nowhere"));
  }

  @Test
  void shouldRespondNotModifiedForAKnownFile() {
    HttpResponse<byte[]> first = PAGE.get("/page/page.css");

    assertThat(header(first, "cache-control")).contains("max-age=0, s-maxage=10");
    HttpResponse<byte[]> second =
        PAGE.send(PAGE.request("/page/page.css").header("if-none-match", header(first, "etag")));
    assertThat(second.statusCode()).isEqualTo(304);
    assertThat(second.body()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/e/show", "/e/big-show", "/admin"})
  void shouldLetBrowsersKeepAllThatADocumentLoadsForEver(String document) {
    assertThat(loadedBy(document))
        .hasSizeGreaterThan(1)
        .allSatisfy(
            path -> assertThat(header(PAGE.get(path), "cache-control")).contains("immutable"));
  }

  private static List<String> loadedBy(String document) {
    return LOADED.matcher(text(PAGE.get(document))).results().map(match -> match.group(1)).toList();
  }

  @Test
  void shouldNotCacheTextsUnderAnOutdatedVersion() {
    assertThat(header(PAGE.get("/page/texts/en/page-seats.js?v=older"), "cache-control"))
        .contains("max-age=0");
  }

  /** Its modules would not fit those that the page has already. */
  @Test
  void shouldNotServeTheFolderOfAnotherRelease() {
    HttpResponse<byte[]> answer = PAGE.get("/page/0123456789ab/main.js");

    assertThat(answer.statusCode()).isEqualTo(404);
    assertThat(header(answer, "cache-control")).isEqualTo("private, no-store");
  }

  @Test
  void shouldLetBrowsersKeepLibraries() {
    String libraries =
        IMPORT_MAP.matcher(text(PAGE.get("/e/show"))).results().findFirst().orElseThrow().group(1);
    Matcher path = Pattern.compile("\"lit-html\":\"([^\"]+)\"").matcher(libraries);
    assertThat(path.find()).isTrue();

    assertThat(header(PAGE.get(path.group(1)), "cache-control")).contains("immutable");
  }

  @Test
  void shouldCompressForClientsThatAcceptIt() throws Exception {
    HttpResponse<byte[]> plain = PAGE.get("/page/seatkeeper-list.js");
    HttpResponse<byte[]> compressed =
        PAGE.send(PAGE.request("/page/seatkeeper-list.js").header("accept-encoding", "br, gzip"));

    assertThat(header(compressed, "content-encoding")).isEqualTo("gzip");
    assertThat(compressed.body().length).isLessThan(plain.body().length / 2);
    try (GZIPInputStream content =
        new GZIPInputStream(new ByteArrayInputStream(compressed.body()))) {
      assertThat(content.readAllBytes()).isEqualTo(plain.body());
    }
  }

  @Test
  void shouldCompressADocument() throws Exception {
    HttpResponse<byte[]> compressed =
        PAGE.send(PAGE.request("/e/show").header("accept-encoding", "gzip"));

    try (GZIPInputStream content =
        new GZIPInputStream(new ByteArrayInputStream(compressed.body()))) {
      assertThat(content.readAllBytes()).isEqualTo(PAGE.get("/e/show").body());
    }
  }

  /** One that is reached at two addresses would be two modules, each with a state of its own. */
  @Test
  void shouldLoadAllModulesOfAPageFromOneFolderOnceLibrariesAreMapped() {
    String html = text(PAGE.get("/e/show"));
    String folder = StaticFiles.BUILT_IN.folder();

    assertThat(loadedBy("/e/show"))
        .filteredOn(path -> !path.startsWith("/page/texts/"))
        .containsExactly(folder + "texts.js", folder + "map-worker.js", folder + "main.js");
    assertThat(html.indexOf("importmap")).isLessThan(html.indexOf("modulepreload"));
  }

  /** It would not know the files of the next release. */
  @ParameterizedTest
  @ValueSource(strings = {"/o/show/K7Q2-9XFD", "/o/show/K7Q2-9XFD/12-0", "/door"})
  void shouldUseUnversionedUrlsWhereAServiceWorkerCachesThePage(String document) {
    assertThat(text(PAGE.get(document))).doesNotContain("?v=", StaticFiles.BUILT_IN.folder());
  }
}

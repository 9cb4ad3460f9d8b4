package io.seatkeeper.server.pages.documents;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.appearance.theme.PageTheme;
import io.seatkeeper.server.pages.files.ImportMap;
import io.seatkeeper.server.pages.files.PageFile;
import io.seatkeeper.server.pages.files.StaticFiles;
import io.seatkeeper.server.text.HtmlTemplate;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Inlines an HTML document's icon, styles and {@code page-start.js}: a phone would wait as long for
 * each of them as for all the modules.
 *
 * @param inlined the contents of the inlined files, by their names in the template
 * @param policy the Content-Security-Policy that lets it run
 */
record HtmlInliner(HtmlTemplate template, Map<String, String> inlined, String policy) {
  private static final String ROOT = "<html lang=\"{{lang}}\"";
  private static final String ENTRY = "<script type=\"module\" id=\"entry\"";
  private static final Pattern ICON = Pattern.compile("(?<=rel=\"icon\" href=\")/page/[\\w.-]+");
  private static final Pattern STYLES =
      Pattern.compile("(<link rel=\"stylesheet\" href=\"/page/[\\w.-]+\">\\s*)+");
  private static final Pattern FILE = Pattern.compile("/page/[\\w.-]+(?=\")");

  /**
   * Inlines a document's files.
   *
   * @param folder the path from which it loads its modules
   * @param texts the markup that loads its texts
   * @param files the pages' files by path
   */
  static HtmlInliner of(
      String source, String folder, String texts, Function<String, PageFile> files) {
    Function<String, String> reader = path -> files.apply(path).plain().toString(UTF_8);
    Map<String, String> inlinedFiles = new HashMap<>();
    inlinedFiles.put("importmap", ImportMap.JSON);
    inlinedFiles.put("start", reader.apply("/page/page-start.js"));
    String template =
        ICON.matcher(source)
            .replaceFirst(
                icon -> "data:image/svg+xml;base64," + base64(bytes(reader.apply(icon.group()))));
    template =
        STYLES
            .matcher(template)
            .replaceFirst(links -> {
              inlinedFiles.put(
                  "style",
                  FILE.matcher(links.group())
                      .results()
                      .map(link -> reader.apply(link.group()))
                      .collect(Collectors.joining()));
              return "<style>{{{style}}}</style>\n";
            });
    template =
        FILE.matcher(template)
            .replaceAll(file -> folder + file.group().substring(StaticFiles.PAGE.length()))
            .replace(ROOT, ROOT + "{{>pages/theme-attributes}}")
            .replace(
                ENTRY, "<script type=\"module\">{{{start}}}</script>\n" + texts + "\n" + ENTRY);
    return withPolicy(HtmlTemplate.of(template), inlinedFiles);
  }

  /** Adds the venue's colors to the styles. */
  HtmlInliner withTheme(PageTheme theme) {
    Map<String, String> themedFiles = new HashMap<>(inlined);
    themedFiles.merge("style", theme.css(), String::concat);
    return withPolicy(template, themedFiles);
  }

  private static HtmlInliner withPolicy(HtmlTemplate template, Map<String, String> inlinedFiles) {
    return new HtmlInliner(
        template,
        Map.copyOf(inlinedFiles),
        "default-src 'none'; script-src 'self' %s %s; style-src 'self' %s; img-src 'self' data:;"
                .formatted(
                    hashOf(inlinedFiles, "importmap"),
                    hashOf(inlinedFiles, "start"),
                    hashOf(inlinedFiles, "style"))
            + " connect-src 'self'; worker-src 'self'; base-uri 'none'; form-action 'none';"
            + " frame-ancestors 'none'");
  }

  /** Browsers normalise line endings before they hash. */
  private static String hashOf(Map<String, String> inlinedFiles, String name) {
    String content = inlinedFiles.getOrDefault(name, "").replace("\r\n", "\n");
    return "'sha256-" + base64(PageFile.sha256(bytes(content))) + "'";
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }
}

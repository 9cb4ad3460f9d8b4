package io.seatkeeper.server.ticketing.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.payment.CardForm;
import io.seatkeeper.server.ticketing.page.files.PageFile;
import io.seatkeeper.server.ticketing.page.files.StaticFiles;
import io.seatkeeper.server.ticketing.page.files.WebLibrary;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One of the pages' HTML documents: identical for everyone apart from the language and the names
 * filled in.
 */
final class PageDocument {
  /** Stands for a text such as {@code line.title}, or for a value passed to the document. */
  private static final Pattern PLACE = Pattern.compile("@([\\w.-]+)@");

  /** Followed by a text bundle's name, a placeholder for that bundle's current version. */
  private static final String TEXTS_OF = "texts.of.";

  private static final Pattern CODE = Pattern.compile("`([^`]*)`");

  private final LiveReloadFiles edited;
  private final String file;
  private final String texts;
  private final HtmlInliner shipped;

  /** A document under {@code /page} whose modules need no texts. */
  PageDocument(LiveReloadFiles edited, String file) {
    this(edited, file, StaticFiles.PAGE, "");
  }

  /**
   * A document of the folder {@code /page}.
   *
   * @param edited may have a newer one
   * @param bundles the texts that its modules need at once
   */
  PageDocument(LiveReloadFiles edited, String file, PageTextBundles bundles) {
    this(edited, file, StaticFiles.PAGE, script(bundles, ""));
  }

  private PageDocument(LiveReloadFiles edited, String file, String folder, String texts) {
    this.edited = edited;
    this.file = file;
    this.texts = texts;
    this.shipped = HtmlInliner.of(source(), folder, texts, PageDocument::shippedFile);
  }

  /**
   * A document whose files browsers cache forever. Not for documents that a service worker caches:
   * it would not know the files of the next release.
   */
  static PageDocument kept(LiveReloadFiles edited, String file, PageTextBundles bundles) {
    String version = '?' + PageFile.VERSION + '@' + TEXTS_OF + bundles.file() + '@';
    return new PageDocument(edited, file, StaticFiles.OURS.folder(), script(bundles, version));
  }

  private static String script(PageTextBundles bundles, String version) {
    return "<script type=\"module\" src=\"%s\"></script>"
        .formatted(PageTexts.path("@lang@", bundles.file()) + version);
  }

  private String source() {
    byte[] newer = edited.read(file);
    return new String(newer == null ? WebLibrary.read(StaticFiles.PAGE + file) : newer, UTF_8);
  }

  private static PageFile shippedFile(String path) {
    return Objects.requireNonNull(StaticFiles.OURS.files().get(path), path);
  }

  /** Rereads every file while live reload is enabled. */
  private HtmlInliner form() {
    return edited.isFollowed()
        ? HtmlInliner.of(
            source(),
            StaticFiles.PAGE,
            texts,
            path -> Objects.requireNonNullElseGet(edited.file(path), () -> shippedFile(path)))
        : shipped;
  }

  /**
   * The Content-Security-Policy that the document needs.
   *
   * @param cards the card form on the page; null for none
   */
  String policy(@Nullable CardForm cards) {
    String policy = form().policy();
    return cards == null
        ? policy
        : policy
                .replace("script-src", "script-src " + String.join(" ", cards.scripts()))
                .replace("connect-src", "connect-src " + String.join(" ", cards.calls()))
            + "; frame-src "
            + String.join(" ", cards.frames());
  }

  /** Renders the document, with values to escape for its {@code @name@} placeholders. */
  byte[] html(PageTexts texts, String language, Map<String, String> names) {
    return html(texts, language, names, Map.of());
  }

  /**
   * Renders the document, filling in its {@code @name@} placeholders.
   *
   * @param names values to escape
   * @param markup values to insert unescaped
   */
  byte[] html(
      PageTexts texts, String language, Map<String, String> names, Map<String, String> markup) {
    HtmlInliner inliner = form();
    return PLACE
        .matcher(inliner.template())
        .replaceAll(
            place -> {
              String part =
                  markup.getOrDefault(place.group(1), inliner.inlined().get(place.group(1)));
              return Matcher.quoteReplacement(
                  part == null ? said(place.group(1), texts, language, names) : part);
            })
        .getBytes(UTF_8);
  }

  private static String said(
      String place, PageTexts texts, String language, Map<String, String> names) {
    if (place.equals("lang")) {
      return language;
    }
    if (place.startsWith(TEXTS_OF)) {
      return texts.version(language, place.substring(TEXTS_OF.length()));
    }
    String name = names.get(place);
    return name != null
        ? escape(name)
        : CODE.matcher(escape(texts.text(language, place))).replaceAll("<code>$1</code>");
  }

  /** Escapes a text for HTML and XML, including attribute values. */
  static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("@", "&#64;");
  }
}

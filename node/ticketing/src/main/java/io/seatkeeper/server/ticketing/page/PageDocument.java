package io.seatkeeper.server.ticketing.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.payment.CardForm;
import io.seatkeeper.server.ticketing.appearance.PageTheme;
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
public final class PageDocument {
  /** Stands for a text such as {@code line.title}, or for a value passed to the document. */
  private static final Pattern PLACEHOLDER = Pattern.compile("@([\\w.-]+)@");

  /** Followed by a text bundle's name, a placeholder for that bundle's current version. */
  private static final String TEXTS_OF = "texts.of.";

  private static final Pattern CODE = Pattern.compile("`([^`]*)`");

  private final LiveReloadFiles liveReload;
  private final String file;
  private final String texts;
  private final HtmlInliner shipped;
  private final PageTheme theme;
  private volatile @Nullable PageDocument lastThemed;

  /** A document under {@code /page} whose modules need no texts. */
  PageDocument(LiveReloadFiles liveReload, String file) {
    this(liveReload, file, StaticFiles.PAGE, "");
  }

  /**
   * A document of the folder {@code /page}.
   *
   * @param liveReload may have a newer one
   * @param bundles the texts that its modules need at once
   */
  PageDocument(LiveReloadFiles liveReload, String file, PageTextBundles bundles) {
    this(liveReload, file, StaticFiles.PAGE, textsScriptTag(bundles, ""));
  }

  private PageDocument(LiveReloadFiles liveReload, String file, String folder, String texts) {
    this.liveReload = liveReload;
    this.file = file;
    this.texts = texts;
    this.shipped = HtmlInliner.of(readSource(), folder, texts, PageDocument::shippedFile);
    this.theme = PageTheme.NONE;
  }

  private PageDocument(PageDocument plain, PageTheme theme) {
    this.liveReload = plain.liveReload;
    this.file = plain.file;
    this.texts = plain.texts;
    this.shipped = plain.shipped.withTheme(theme);
    this.theme = theme;
  }

  /**
   * This document with the venue's appearance, built once per change. Take a response's HTML and
   * security policy from the same result, because the policy has the hash of the styles.
   */
  public PageDocument withTheme(PageTheme current) {
    PageDocument themed = lastThemed;
    if (themed == null || !Objects.equals(themed.theme, current)) {
      themed = new PageDocument(this, current);
      lastThemed = themed;
    }
    return themed;
  }

  /**
   * A document whose files browsers cache forever. Not for documents that a service worker caches:
   * it would not know the files of the next release.
   */
  static PageDocument withImmutableFiles(
      LiveReloadFiles edited, String file, PageTextBundles bundles) {
    String version = '?' + PageFile.VERSION + '@' + TEXTS_OF + bundles.fileName() + '@';
    return new PageDocument(
        edited, file, StaticFiles.BUILT_IN.folder(), textsScriptTag(bundles, version));
  }

  private static String textsScriptTag(PageTextBundles bundles, String version) {
    return "<script type=\"module\" src=\"%s\"></script>"
        .formatted(PageTexts.path("@lang@", bundles.fileName()) + version);
  }

  private String readSource() {
    byte[] newer = liveReload.read(file);
    return new String(newer == null ? WebLibrary.read(StaticFiles.PAGE + file) : newer, UTF_8);
  }

  private static PageFile shippedFile(String path) {
    return Objects.requireNonNull(StaticFiles.BUILT_IN.files().get(path), path);
  }

  /** Rereads every file while live reload is enabled. */
  private HtmlInliner currentInliner() {
    return liveReload.isEnabled()
        ? HtmlInliner.of(
                readSource(),
                StaticFiles.PAGE,
                texts,
                path ->
                    Objects.requireNonNullElseGet(liveReload.file(path), () -> shippedFile(path)))
            .withTheme(theme)
        : shipped;
  }

  /**
   * The Content-Security-Policy that the document needs.
   *
   * @param cards the card form on the page; null for none
   */
  public String securityPolicy(@Nullable CardForm cards) {
    String policy = currentInliner().policy();
    return cards == null
        ? policy
        : policy
                .replace("script-src", "script-src " + String.join(" ", cards.scripts()))
                .replace("img-src", "img-src " + String.join(" ", cards.frames()))
                .replace("connect-src", "connect-src " + String.join(" ", cards.calls()))
            + "; frame-src "
            + String.join(" ", cards.frames());
  }

  /**
   * Renders the document, filling in its {@code @name@} placeholders.
   *
   * @param names values to escape
   * @param markup values to insert unescaped
   */
  public byte[] html(
      PageTexts texts, String language, Map<String, String> names, Map<String, String> markup) {
    HtmlInliner inliner = currentInliner();
    return PLACEHOLDER
        .matcher(inliner.template())
        .replaceAll(
            placeholder -> {
              String part =
                  markup.getOrDefault(
                      placeholder.group(1), inliner.inlined().get(placeholder.group(1)));
              return Matcher.quoteReplacement(
                  part == null
                      ? resolvePlaceholder(placeholder.group(1), texts, language, names)
                      : part);
            })
        .getBytes(UTF_8);
  }

  private static String resolvePlaceholder(
      String placeholder, PageTexts texts, String language, Map<String, String> names) {
    if (placeholder.equals("lang")) {
      return language;
    }
    if (placeholder.startsWith(TEXTS_OF)) {
      return texts.version(language, placeholder.substring(TEXTS_OF.length()));
    }
    String name = names.get(placeholder);
    return name != null
        ? escape(name)
        : CODE.matcher(escape(texts.text(language, placeholder))).replaceAll("<code>$1</code>");
  }

  /** Escapes a text for HTML and XML, including attribute values. */
  public static String escape(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("@", "&#64;");
  }
}

package io.seatkeeper.server.pages.documents;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.samskivert.mustache.Mustache;
import io.seatkeeper.server.appearance.theme.PageTheme;
import io.seatkeeper.server.pages.files.PageFile;
import io.seatkeeper.server.pages.files.StaticFiles;
import io.seatkeeper.server.pages.files.WebLibrary;
import io.seatkeeper.server.payment.CardForm;
import io.seatkeeper.server.translations.PageTextBundles;
import io.seatkeeper.server.translations.PageTexts;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One of the pages' HTML documents: a template that is identical for everyone apart from the
 * language and the values filled in.
 */
public final class PageDocument {
  /** In a template, {@code text.line.title} is the text {@code line.title}. */
  private static final String TEXT = "text.";

  /** In a template, followed by a text bundle's name: that bundle's current version. */
  private static final String VERSION_OF = "versionOf.";

  private static final Pattern CODE = Pattern.compile("`([^`]*)`");

  /** Receives its section's text already escaped. */
  private static final Mustache.Lambda BACKTICKS_AS_CODE =
      (section, html) -> html.write(CODE.matcher(section.execute()).replaceAll("<code>$1</code>"));

  private final LiveReloadFiles liveReload;
  private final String file;
  private final String texts;
  private final HtmlInliner shipped;
  private final PageTheme theme;
  private volatile @Nullable PageDocument lastThemed;

  /** A document under {@code /page} whose modules need no texts. */
  public PageDocument(LiveReloadFiles liveReload, String file) {
    this(liveReload, file, StaticFiles.PAGE, "");
  }

  /**
   * A document of the folder {@code /page}.
   *
   * @param liveReload may have a newer one
   * @param bundles the texts that its modules need at once
   */
  public PageDocument(LiveReloadFiles liveReload, String file, PageTextBundles bundles) {
    this(liveReload, file, StaticFiles.PAGE, textsScriptTag(bundles, ""));
  }

  private PageDocument(LiveReloadFiles liveReload, String file, String folder, String texts) {
    this.liveReload = liveReload;
    this.file = file;
    this.texts = texts;
    this.shipped = HtmlInliner.of(readSource(), folder, texts, PageDocument::shippedFile);
    this.theme = PageTheme.NONE;
  }

  private PageDocument(PageDocument base, PageTheme theme) {
    this.liveReload = base.liveReload;
    this.file = base.file;
    this.texts = base.texts;
    this.shipped = base.shipped.withTheme(theme);
    this.theme = theme;
  }

  /**
   * This document with the venue's appearance, built once per change. Take a response's HTML and
   * security policy from the same result, because the policy has the hash of the styles.
   */
  public PageDocument withTheme(PageTheme current) {
    PageDocument themedDocument = lastThemed;
    if (themedDocument == null || !Objects.equals(themedDocument.theme, current)) {
      themedDocument = new PageDocument(this, current);
      lastThemed = themedDocument;
    }
    return themedDocument;
  }

  /**
   * A document whose files browsers cache forever. Not for documents that a service worker caches:
   * it would not know the files of the next release.
   */
  public static PageDocument withImmutableFiles(
      LiveReloadFiles liveReload, String file, PageTextBundles bundles) {
    String version = '?' + PageFile.VERSION + "{{" + VERSION_OF + bundles.fileName() + "}}";
    return new PageDocument(
        liveReload, file, StaticFiles.BUILT_IN.folder(), textsScriptTag(bundles, version));
  }

  private static String textsScriptTag(PageTextBundles bundles, String version) {
    return "<script type=\"module\" src=\"%s\"></script>"
        .formatted(PageTexts.path("{{lang}}", bundles.fileName()) + version);
  }

  private String readSource() {
    byte[] source = liveReload.read(file);
    return new String(source == null ? WebLibrary.read(StaticFiles.PAGE + file) : source, UTF_8);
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

  /** Renders the document. Every template also has the texts, the language and the theme. */
  public byte[] html(PageTexts texts, String language, Map<String, ?> model) {
    HtmlInliner inliner = currentInliner();
    return inliner
        .template()
        .render(model, name -> sharedValue(name, inliner, texts, language))
        .getBytes(UTF_8);
  }

  private @Nullable Object sharedValue(
      String name, HtmlInliner inliner, PageTexts texts, String language) {
    if (name.startsWith(TEXT)) {
      return texts.text(language, name.substring(TEXT.length()));
    }
    if (name.startsWith(VERSION_OF)) {
      return texts.version(language, name.substring(VERSION_OF.length()));
    }
    return switch (name) {
      case "lang" -> language;
      case "theme" -> theme;
      case "largeHeader" -> venueHeader(theme.headerImage());
      case "smallHeader" -> venueHeader(theme.banner());
      case "nameHeader" -> venueHeader("");
      case "backticksAsCode" -> BACKTICKS_AS_CODE;
      default -> inliner.inlined().get(name);
    };
  }

  /** The model of {@code venue-header.mustache}; null if the header would be empty. */
  private @Nullable Map<String, ?> venueHeader(String image) {
    boolean named = !theme.venue().isEmpty() || !theme.logo().isEmpty();
    return named || !image.isEmpty() ? Map.of("image", image, "named", named) : null;
  }
}

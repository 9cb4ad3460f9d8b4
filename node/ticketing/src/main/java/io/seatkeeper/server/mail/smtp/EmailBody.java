package io.seatkeeper.server.mail.smtp;

import static java.util.Map.entry;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.server.appearance.theme.Palette;
import io.seatkeeper.server.appearance.theme.Thumbnail;
import io.seatkeeper.server.text.HtmlTemplate;
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.text.Markdown;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The body of an email, as plain text and as HTML. All input is treated as text, never as HTML. The
 * HTML loads nothing.
 */
public final class EmailBody {
  private static final HtmlTemplate TEMPLATE = HtmlTemplate.load("mail/email");
  private static final Palette.Accent DEFAULT_ACCENT = Palette.of("#2b4fc7").light();

  private final StringBuilder plain = new StringBuilder();

  /** Each block has a flag that selects its section of the template, and that section's values. */
  private final List<Map<String, ?>> blocks = new ArrayList<>();

  private final StringBuilder plainFooter = new StringBuilder();
  private final List<Map<String, String>> htmlFooter = new ArrayList<>();
  private final Map<String, InlineImage> images = new LinkedHashMap<>();
  private Letterhead letterhead = Letterhead.NONE;
  private Palette.Accent accent = DEFAULT_ACCENT;
  private @Nullable String posterName;

  /** An attachment that the HTML shows. */
  record InlineImage(String name, String contentType, Bytes content) {
    String contentId() {
      return name + "@seatkeeper";
    }
  }

  /** Sets the organiser's name, logo and color. */
  public EmailBody withLetterhead(Letterhead newLetterhead) {
    letterhead = newLetterhead;
    accent =
        newLetterhead.color().isEmpty()
            ? DEFAULT_ACCENT
            : Palette.of(newLetterhead.color()).light();
    Bytes logo = newLetterhead.picture();
    if (logo != null) {
      attach("logo", newLetterhead.pictureType(), logo);
    }
    return this;
  }

  /** Sets the image across the top. */
  public void setBanner(Thumbnail banner) {
    attach("banner", Thumbnail.CONTENT_TYPE, banner.jpeg());
  }

  /** Attaches the poster that the title names, if it can be found. */
  public void attachPoster(Function<String, Optional<Thumbnail>> posters) {
    Optional.ofNullable(posterName)
        .flatMap(posters)
        .ifPresent(poster -> attach("poster", Thumbnail.CONTENT_TYPE, poster.jpeg()));
  }

  private void attach(String name, String contentType, Bytes content) {
    images.put(name, new InlineImage(name, contentType, content));
  }

  Letterhead letterhead() {
    return letterhead;
  }

  List<InlineImage> images() {
    return List.copyOf(images.values());
  }

  public EmailBody title(String text) {
    return title(text, null);
  }

  /** A title beside an event's poster, which is given by its picture name. */
  public EmailBody title(String text, @Nullable String poster) {
    posterName = poster;
    return add(text, Map.of("isTitle", true, "text", text));
  }

  /** A paragraph that keeps its line breaks; nothing if it is blank. */
  public EmailBody paragraph(String text) {
    return text.isBlank()
        ? this
        : add(text.strip(), Map.of("isParagraph", true, "textLines", linesOf(text)));
  }

  /** An organiser's text, with the formatting of event descriptions. */
  public EmailBody markdown(String text) {
    plain.append(Markdown.toPlainText(text).strip()).append("\n\n");
    for (Markdown.Block block : Markdown.parse(text)) {
      String flag =
          switch (block.kind()) {
            case HEADING -> "isMarkdownHeading";
            case LIST -> "isMarkdownList";
            case PARAGRAPH -> "isMarkdownParagraph";
          };
      blocks.add(Map.of(flag, true, "markedLines", block.lines()));
    }
    return this;
  }

  /** A box with facts, one to a line. The first line is its heading. */
  public EmailBody panel(String text) {
    return add(text.strip(), Map.of("isPanel", true, "textLines", panelLines(text)));
  }

  private static List<String> linesOf(String text) {
    return List.of(text.strip().split("\n", -1));
  }

  /** Leaves out blank lines between the heading and the first fact. */
  private static List<String> panelLines(String text) {
    return linesOf(text.strip().replaceFirst("\n\\s*", "\n"));
  }

  /** A QR code between a heading and a caption. The text part has none of them. */
  public EmailBody qrCode(byte[] png, String heading, String caption) {
    String name = "code-" + blocks.size();
    attach(name, "image/png", Bytes.copyOf(png));
    blocks.add(
        Map.of("isQrCode", true, "heading", heading, "image", contentId(name), "caption", caption));
    return this;
  }

  public EmailBody link(String text, String url) {
    return add(text + ":\n" + url, Map.of("isLink", true, "text", text, "target", url));
  }

  /** The email's main link. */
  public EmailBody button(String text, String url) {
    return add(text + ":\n" + url, Map.of("isButton", true, "text", text, "target", url));
  }

  private EmailBody add(String text, Map<String, ?> block) {
    plain.append(text).append("\n\n");
    blocks.add(block);
    return this;
  }

  /** Adds a text to the footer, unless it is absent. */
  public EmailBody footer(@Nullable String text) {
    if (text != null && !text.isBlank()) {
      plainFooter.append(text).append('\n');
      htmlFooter.add(Map.of("text", text));
    }
    return this;
  }

  /** Adds a link to the footer, unless it is absent. */
  public EmailBody footerLink(String text, @Nullable String url) {
    if (url != null && !url.isEmpty()) {
      plainFooter.append(text).append(": ").append(url).append('\n');
      htmlFooter.add(Map.of("text", text, "target", url));
    }
    return this;
  }

  public String plainText() {
    return plain + (letterhead.name().isEmpty() ? "" : letterhead.name() + "\n") + plainFooter;
  }

  public String html(String language) {
    return TEMPLATE.render(
        Map.ofEntries(
            entry("language", language),
            entry("stripeColor", letterhead.color().isEmpty() ? "#ffffff" : letterhead.color()),
            entry("accentColor", accent.color()),
            entry("accentTextColor", accent.text()),
            entry("hasLetterhead", images.containsKey("logo") || !letterhead.name().isEmpty()),
            entry("organiser", letterhead.name()),
            entry("banner", contentId("banner")),
            entry("logo", contentId("logo")),
            entry("poster", contentId("poster")),
            entry("blocks", blocks),
            entry("footer", htmlFooter)));
  }

  /** Empty unless the image is attached. */
  private String contentId(String name) {
    InlineImage image = images.get(name);
    return image == null ? "" : image.contentId();
  }

  /** The HTML with its images as data URLs, for a browser. */
  public String previewHtml(String language) {
    String html = html(language);
    for (InlineImage image : images.values()) {
      String data = Base64.getEncoder().encodeToString(image.content.toArray());
      html =
          html.replace(
              "src=\"cid:" + image.contentId() + "\"",
              "src=\"data:" + image.contentType + ";base64," + data + "\"");
    }
    return html;
  }
}

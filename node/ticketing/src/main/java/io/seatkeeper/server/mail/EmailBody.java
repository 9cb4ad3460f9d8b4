package io.seatkeeper.server.mail;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.ticketing.appearance.Palette;
import io.seatkeeper.server.ticketing.appearance.Thumbnail;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The body of an email, as plain text and as HTML. All input is treated as text, never as HTML. The
 * HTML uses tables and inline styles, which every mail program renders, and loads nothing.
 */
public final class EmailBody {
  private static final Palette.Accent DEFAULT_ACCENT = Palette.of("#2b4fc7").light();

  private final StringBuilder plain = new StringBuilder();

  /** Rendered last, because the branding is added after the content. */
  private final List<Supplier<String>> blocks = new ArrayList<>();

  private final StringBuilder plainFooter = new StringBuilder();
  private final List<String> htmlFooter = new ArrayList<>();
  private final Map<String, InlineImage> images = new LinkedHashMap<>();
  private Letterhead letterhead = Letterhead.NONE;
  private Palette.Accent accent = DEFAULT_ACCENT;
  private @Nullable String posterName;

  /** An attachment that the HTML shows. */
  record InlineImage(String name, String contentType, Bytes content) {
    String contentId() {
      return name + "@seatkeeper";
    }

    private String source() {
      return "src=\"cid:" + contentId() + "\"";
    }
  }

  /** Sets the organiser's name, logo and color. */
  public EmailBody withLetterhead(Letterhead its) {
    letterhead = its;
    accent = its.color().isEmpty() ? DEFAULT_ACCENT : Palette.of(its.color()).light();
    Bytes logo = its.picture();
    if (logo != null) {
      attach("logo", its.pictureType(), logo);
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
    return add(text, () -> titleHtml(text));
  }

  private String titleHtml(String text) {
    String heading =
        "<h1 style=\"font-size:24px;line-height:1.25;margin:0\">" + escapeHtml(text) + "</h1>";
    String poster = image("poster", "width=\"96\" style=\"display:block;border-radius:8px\"");
    return poster.isEmpty()
        ? heading
        : """
        <table role="presentation" cellpadding="0" cellspacing="0"><tr>
        <td style="padding-right:16px">%s</td><td>%s</td></tr></table>
        """
            .formatted(poster, heading);
  }

  /** A paragraph that keeps its line breaks; nothing if it is blank. */
  public EmailBody paragraph(String text) {
    return text.isBlank() ? this : add(text.strip(), () -> "<p>" + escapeLines(text) + "</p>");
  }

  /** An organiser's text, with the formatting of event descriptions. */
  public EmailBody markdown(String text) {
    return add(
        EmailMarkdown.toPlainText(text.strip()),
        () -> EmailMarkdown.toHtml(text.strip(), linkStyle()));
  }

  /** A box with facts, one to a line. The first line is its heading. */
  public EmailBody panel(String text) {
    String[] parts = text.strip().split("\n", 2);
    return add(
        text.strip(),
        () ->
            "<p style=\"padding:14px 16px;border-radius:8px;background:#f1f2f6\"><strong>"
                + escapeHtml(parts[0])
                + "</strong>"
                + (parts.length == 1 ? "" : "<br>\n" + escapeLines(parts[1]))
                + "</p>");
  }

  /** A QR code between a heading and a caption. The text part has none of them. */
  public EmailBody qrCode(byte[] png, String heading, String caption) {
    String name = "code-" + blocks.size();
    attach(name, "image/png", Bytes.copyOf(png));
    blocks.add(
        () ->
            """
            <p style="margin:16px 0 0;padding:16px;border:1px solid #dfe1e8;border-radius:8px;text-align:center">
            <strong>%s</strong><br>%s<br><span style="font-size:13px;color:#55596a">%s</span></p>
            """
                .formatted(
                    escapeHtml(heading),
                    image(name, "width=\"225\" style=\"max-width:100%;vertical-align:middle\""),
                    escapeHtml(caption)));
    return this;
  }

  public EmailBody link(String text, String url) {
    return add(text + ":\n" + url, () -> "<p>" + anchor(text, url, linkStyle()) + "</p>");
  }

  private String linkStyle() {
    return "color:" + accent.color();
  }

  /** The email's main link. */
  public EmailBody button(String text, String url) {
    return add(text + ":\n" + url, () -> "<p>" + anchor(text, url, buttonStyle()) + "</p>");
  }

  private String buttonStyle() {
    return "display:block;padding:13px 22px;border-radius:8px;text-align:center;font-weight:bold;"
        + "text-decoration:none;background:%s;color:%s".formatted(accent.color(), accent.text());
  }

  private EmailBody add(String text, Supplier<String> html) {
    plain.append(text).append("\n\n");
    blocks.add(html);
    return this;
  }

  /** Adds a text to the footer, unless it is absent. */
  public EmailBody footer(@Nullable String text) {
    if (text != null && !text.isBlank()) {
      plainFooter.append(text).append('\n');
      htmlFooter.add(escapeHtml(text));
    }
    return this;
  }

  /** Adds a link to the footer, unless it is absent. */
  public EmailBody footerLink(String text, @Nullable String url) {
    if (url != null && !url.isEmpty()) {
      plainFooter.append(text).append(": ").append(url).append('\n');
      htmlFooter.add(anchor(text, url, "color:#55596a"));
    }
    return this;
  }

  public String plainText() {
    return plain + (letterhead.name().isEmpty() ? "" : letterhead.name() + "\n") + plainFooter;
  }

  public String html(String language) {
    return """
    <!doctype html>
    <html lang="%s"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"></head>
    <body style="margin:0;padding:16px 8px;background:#f1f2f6">
    <table role="presentation" align="center" width="100%%" cellpadding="0" cellspacing="0" style="max-width:560px;font:16px/1.5 Helvetica,Arial,sans-serif;color:#181a22;word-break:break-word">
    <tr><td style="padding-bottom:6px;background:%s;border-radius:6px 6px 0 0">%s</td></tr>
    <tr><td style="padding:24px;background:#ffffff;border-radius:0 0 6px 6px">
    %s%s</td></tr>
    <tr><td style="padding:16px 24px;font-size:13px;color:#55596a">%s</td></tr>
    </table></body></html>
    """
        .formatted(
            escapeHtml(language),
            letterhead.color().isEmpty() ? "#ffffff" : letterhead.color(),
            image(
                "banner",
                "width=\"560\" style=\"display:block;width:100%;border-radius:6px 6px 0 0\""),
            letterheadHtml(),
            blocks.stream().map(Supplier::get).collect(Collectors.joining("\n")),
            String.join(" · ", htmlFooter));
  }

  /** The HTML with its images as data URLs, for a browser. */
  public String previewHtml(String language) {
    String html = html(language);
    for (InlineImage image : images.values()) {
      String data = Base64.getEncoder().encodeToString(image.content.toArray());
      html =
          html.replace(
              image.source(), "src=\"data:" + image.contentType + ";base64," + data + "\"");
    }
    return html;
  }

  private String letterheadHtml() {
    String logo =
        image(
            "logo",
            "height=\"40\""
                + " style=\"max-width:200px;object-fit:contain;vertical-align:middle;margin-right:12px\"");
    return logo.isEmpty() && letterhead.name().isEmpty()
        ? ""
        : """
        <p style="margin:0 0 20px;padding-bottom:16px;border-bottom:1px solid #dfe1e8;font-weight:bold">
        %s<span style="display:inline-block">%s</span></p>
        """
            .formatted(logo, escapeHtml(letterhead.name()));
  }

  /** Empty unless the image is attached. */
  private String image(String name, String attributes) {
    InlineImage image = images.get(name);
    return image == null ? "" : "<img " + image.source() + " alt=\"\" " + attributes + ">";
  }

  private static String escapeLines(String text) {
    return escapeHtml(text.strip()).replace("\n", "<br>\n");
  }

  static String anchor(String text, String url, String style) {
    return "<a style=\""
        + style
        + "\" href=\""
        + escapeHtml(url)
        + "\">"
        + escapeHtml(text)
        + "</a>";
  }

  static String escapeHtml(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }
}

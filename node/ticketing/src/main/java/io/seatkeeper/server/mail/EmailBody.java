package io.seatkeeper.server.mail;

import io.seatkeeper.server.text.Letterhead;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of an email, as plain text and as HTML. All input is treated as text, never as markup.
 * The HTML uses tables and inline styles, which every mail program renders, and loads nothing.
 */
public final class EmailBody {
  /** The content ID of the attached logo. */
  static final String LOGO = "logo@seatkeeper";

  private static final String LINK = "color:#0b57d0";
  private static final String BUTTON =
      "display:inline-block;padding:12px"
          + " 22px;border-radius:8px;background:#0b57d0;color:#ffffff;font-weight:bold;text-decoration:none";

  private final StringBuilder plain = new StringBuilder();
  private final StringBuilder html = new StringBuilder();
  private final StringBuilder plainFooter = new StringBuilder();
  private final List<String> htmlFooter = new ArrayList<>();
  private Letterhead letterhead = Letterhead.NONE;

  /** Sets the organiser's name and logo. */
  public EmailBody withLetterhead(Letterhead its) {
    letterhead = its;
    return this;
  }

  Letterhead letterhead() {
    return letterhead;
  }

  public EmailBody title(String text) {
    plain.append(text).append("\n\n");
    html.append("<h1 style=\"font-size:24px;line-height:1.25;margin:0 0 16px\">")
        .append(escapeHtml(text))
        .append("</h1>\n");
    return this;
  }

  /** A paragraph that keeps its line breaks; nothing if it is blank. */
  public EmailBody paragraph(String text) {
    if (!text.isBlank()) {
      plain.append(text.strip()).append("\n\n");
      html.append("<p>").append(escapeLines(text)).append("</p>\n");
    }
    return this;
  }

  /** A box with facts, one to a line. The first line is its heading. */
  public EmailBody panel(String text) {
    String[] parts = text.strip().split("\n", 2);
    plain.append(text.strip()).append("\n\n");
    html.append("<p style=\"padding:14px 16px;border-radius:8px;background:#f1f2f6\"><strong>")
        .append(escapeHtml(parts[0]))
        .append("</strong>")
        .append(parts.length == 1 ? "" : "<br>\n" + escapeLines(parts[1]))
        .append("</p>\n");
    return this;
  }

  public EmailBody link(String text, String url) {
    return link(text, url, LINK);
  }

  /** The email's main link. */
  public EmailBody button(String text, String url) {
    return link(text, url, BUTTON);
  }

  private EmailBody link(String text, String url, String style) {
    plain.append(text).append(":\n").append(url).append("\n\n");
    html.append("<p>").append(anchor(text, url, style)).append("</p>\n");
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
    <tr><td style="padding:24px;background:#ffffff;border-radius:12px">
    %s%s</td></tr>
    <tr><td style="padding:16px 24px;font-size:13px;color:#55596a">%s</td></tr>
    </table></body></html>
    """
        .formatted(escapeHtml(language), letterheadHtml(), html, String.join(" · ", htmlFooter));
  }

  private String letterheadHtml() {
    String logo =
        letterhead.picture() == null
            ? ""
            : "<img src=\"cid:"
                + LOGO
                + "\" alt=\"\" height=\"40\" style=\"vertical-align:middle;margin-right:8px\"> ";
    return logo.isEmpty() && letterhead.name().isEmpty()
        ? ""
        : "<p style=\"margin:0 0 20px;padding-bottom:16px;border-bottom:1px solid"
            + " #dfe1e8;font-weight:bold\">"
            + logo
            + "<span style=\"display:inline-block\">"
            + escapeHtml(letterhead.name())
            + "</span>"
            + "</p>\n";
  }

  private static String escapeLines(String text) {
    return escapeHtml(text.strip()).replace("\n", "<br>\n");
  }

  private static String anchor(String text, String url, String style) {
    return "<a style=\""
        + style
        + "\" href=\""
        + escapeHtml(url)
        + "\">"
        + escapeHtml(text)
        + "</a>";
  }

  private static String escapeHtml(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }
}

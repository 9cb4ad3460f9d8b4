package io.seatkeeper.server.mail;

import io.seatkeeper.server.text.Letterhead;

/**
 * The body of an email, as plain text and as HTML. All input is treated as text, never as markup.
 */
public final class EmailBody {
  /** By which the letter names the logo that goes with it. */
  static final String LOGO = "logo@seatkeeper";

  private static final String LINK = "color:#0b57d0";

  private final StringBuilder plain = new StringBuilder();
  private final StringBuilder html = new StringBuilder();
  private Letterhead house = Letterhead.NONE;

  /** Says whose letter it is. */
  public EmailBody from(Letterhead its) {
    house = its;
    return this;
  }

  Letterhead house() {
    return house;
  }

  /** A line that stands out. */
  public EmailBody title(String text) {
    plain.append(text).append("\n\n");
    html.append("<h1 style=\"font-size:20px;margin:0 0 12px\">")
        .append(escaped(text))
        .append("</h1>\n");
    return this;
  }

  /** A paragraph; its line breaks stay. Nothing happens where there is no text. */
  public EmailBody paragraph(String text) {
    if (!text.isBlank()) {
      plain.append(text.strip()).append("\n\n");
      html.append("<p>").append(escaped(text.strip()).replace("\n", "<br>\n")).append("</p>\n");
    }
    return this;
  }

  /** A link by itself. */
  public EmailBody link(String text, String url) {
    plain.append(text).append(":\n").append(url).append("\n\n");
    html.append("<p>").append(anchor(text, url)).append("</p>\n");
    return this;
  }

  /** The letter as plain text. */
  public String plain() {
    return house.name().isEmpty() ? plain.toString() : plain + house.name() + "\n";
  }

  /** The letter as HTML, without anything that is loaded. */
  public String html(String language) {
    return "<!doctype html>\n<html lang=\""
        + escaped(language)
        + "\"><head><meta charset=\"utf-8\"></head>\n"
        + "<body style=\"font:16px/1.5 sans-serif;max-width:36em;margin:0 auto;padding:16px\">\n"
        + head()
        + html
        + "</body></html>\n";
  }

  private String head() {
    String logo =
        house.picture() == null
            ? ""
            : "<img src=\"cid:"
                + LOGO
                + "\" alt=\"\" height=\"40\" style=\"vertical-align:middle\"> ";
    return logo.isEmpty() && house.name().isEmpty()
        ? ""
        : "<p style=\"font-weight:bold\">" + logo + escaped(house.name()) + "</p>\n";
  }

  private static String anchor(String text, String url) {
    return "<a style=\"" + LINK + "\" href=\"" + escaped(url) + "\">" + escaped(text) + "</a>";
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;")
        .replace("'", "&#39;");
  }
}

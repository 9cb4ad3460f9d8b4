package io.seatkeeper.server.ticketing.page;

import java.util.function.BooleanSupplier;

/**
 * The page where buyers have their order links resent. Without a mail server it says whom to
 * contact, and no page links to it.
 */
final class LostOrderPage {
  static final String PATH = "/orders";

  private final PageTexts texts;
  private final BooleanSupplier mailEnabled;
  private final PageDocument document;
  private final PageDocument withoutMail;

  LostOrderPage(PageTexts texts, BooleanSupplier mailEnabled, LiveReloadFiles edited) {
    this.texts = texts;
    this.mailEnabled = mailEnabled;
    this.document = new PageDocument(edited, "shows/orders.html");
    this.withoutMail = new PageDocument(edited, "shows/no-mail.html");
  }

  PageDocument document() {
    return mailEnabled.getAsBoolean() ? document : withoutMail;
  }

  /** The markup of a link to this page; empty if email is disabled. */
  String link(String language) {
    String words = PageDocument.escape(texts.text(language, "common.findOrder"));
    return mailEnabled.getAsBoolean() ? "<a href=\"" + PATH + "\">" + words + "</a>" : "";
  }

  /** The attribute that tells a page's element that email is enabled; otherwise empty. */
  String mailAttribute() {
    return mailEnabled.getAsBoolean() ? " mails" : "";
  }
}

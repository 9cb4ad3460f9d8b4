package io.seatkeeper.server.ticketing.page;

import java.util.function.BooleanSupplier;

/**
 * The page where buyers have their order links resent. Without a mail server it says whom to
 * contact, and no page links to it.
 */
final class LostOrderPage {
  static final String PATH = "/orders";

  private final PageTexts texts;
  private final BooleanSupplier mails;
  private final PageDocument document;
  private final PageDocument withoutMail;

  LostOrderPage(PageTexts texts, BooleanSupplier mails, LiveReloadFiles edited) {
    this.texts = texts;
    this.mails = mails;
    this.document = new PageDocument(edited, "shows/orders.html");
    this.withoutMail = new PageDocument(edited, "shows/no-mail.html");
  }

  PageDocument document() {
    return mails.getAsBoolean() ? document : withoutMail;
  }

  /** The markup of a link to this page; empty if email is disabled. */
  String link(String language) {
    String words = PageDocument.escape(texts.text(language, "common.findOrder"));
    return mails.getAsBoolean() ? "<a href=\"" + PATH + "\">" + words + "</a>" : "";
  }

  /** The attribute that tells a page's element that email is enabled; otherwise empty. */
  String attribute() {
    return mails.getAsBoolean() ? " mails" : "";
  }
}

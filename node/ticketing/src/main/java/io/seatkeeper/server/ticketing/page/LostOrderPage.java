package io.seatkeeper.server.ticketing.page;

import java.util.function.BooleanSupplier;

/**
 * The page where buyers have their order links resent. Without a mail server it says whom to
 * contact, and no page links to it.
 */
final class LostOrderPage {
  static final String PATH = "/orders";

  private final BooleanSupplier mailEnabled;
  private final PageDocument document;
  private final PageDocument withoutMail;

  LostOrderPage(BooleanSupplier mailEnabled, LiveReloadFiles liveReload) {
    this.mailEnabled = mailEnabled;
    this.document = new PageDocument(liveReload, "shows/orders.html");
    this.withoutMail = new PageDocument(liveReload, "shows/no-mail.html");
  }

  PageDocument document() {
    return mailEnabled.getAsBoolean() ? document : withoutMail;
  }

  /** Whether other pages link to this one. */
  boolean isMailEnabled() {
    return mailEnabled.getAsBoolean();
  }
}

package io.seatkeeper.server.pages.documents;

import java.util.function.BooleanSupplier;

/**
 * The page where buyers have their order links resent. Without a mail server it says whom to
 * contact, and no page links to it.
 */
public final class LostOrderPage {
  public static final String PATH = "/orders";

  private final BooleanSupplier mailEnabled;
  private final PageDocument document;
  private final PageDocument withoutMail;

  public LostOrderPage(BooleanSupplier mailEnabled, LiveReloadFiles liveReload) {
    this.mailEnabled = mailEnabled;
    this.document = new PageDocument(liveReload, "shows/orders.html");
    this.withoutMail = new PageDocument(liveReload, "shows/no-mail.html");
  }

  public PageDocument document() {
    return mailEnabled.getAsBoolean() ? document : withoutMail;
  }

  /** Whether other pages link to this one. */
  public boolean isMailEnabled() {
    return mailEnabled.getAsBoolean();
  }
}

package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.server.personaldata.store.BuyerMail;

/** The kinds of emails about orders. Buyers' records store these names, so they cannot change. */
public final class MailKinds {
  public static final String TICKETS = "tickets";
  public static final String RESERVATION = "reservation";
  public static final String PAYMENT_REMINDER = "payment-reminder";
  public static final String UPDATED = "updated";
  public static final String CANCELLED = "cancelled";
  public static final String DISCARDED = "discarded";
  public static final String CHANGED = BuyerMail.EVENT_CHANGED;
  public static final String REMINDER = "reminder";
  public static final String CONFIRMATION = "confirmation";
  static final String TRANSFERRED = "transferred";
  static final String NOT_RESOLD = "not-resold";
  public static final String ORDERS = "orders";

  private MailKinds() {}
}

package io.seatkeeper.server.ticketing.personaldata;

import io.avaje.jsonb.Json;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored details of an order's buyer.
 *
 * @param event the key of the event through which the order was bought
 * @param order its reference
 * @param name what the buyer is called; empty when that was not said
 * @param mail where mail goes to; empty for nowhere
 * @param language the language of that mail, by its two letters; empty for English
 * @param bought whether the order has been paid: until then it is kept for a short time only
 * @param mails what became of the mails about the order, the newest of each kind
 * @param unconfirmed whether the address was said without the secret key, and nobody has shown that
 *     mail reaches the buyer there
 * @param told what the buyer knows of the order by mail; null when none said it
 * @param checkout null when nothing was accepted or answered
 * @param network a short hash of the network from which the address was entered; null if staff did
 */
@Json
public record Buyer(
    String event,
    String order,
    String name,
    String mail,
    String language,
    boolean bought,
    List<BuyerMail> mails,
    boolean unconfirmed,
    @Nullable NotifiedState told,
    @Nullable CheckoutRecord checkout,
    @Nullable String network) {
  public Buyer {
    // Buyers that an earlier release has kept have none.
    mails = mails == null ? List.of() : List.copyOf(mails);
  }

  /** What the buyer accepted and answered; never null. */
  public CheckoutRecord checkoutOrNone() {
    return checkout == null ? CheckoutRecord.NONE : checkout;
  }

  /** The newest mail of a kind; null when there was none. */
  public @Nullable BuyerMail mail(String kind) {
    return mails.stream().filter(each -> each.kind().equals(kind)).findFirst().orElse(null);
  }

  /** The emails that did not reach this buyer; none if there is no address to resend them to. */
  public List<BuyerMail> failedMails() {
    return mail.isEmpty() ? List.of() : mails.stream().filter(BuyerMail::isMissed).toList();
  }

  /** What the buyer knows of money that goes back, in minor units. */
  public long knownMoneyBack() {
    return told == null ? 0 : told.moneyBack();
  }

  /**
   * The same with a mail in place of the one of its kind.
   *
   * @param news what it has told; null for nothing of the order
   */
  Buyer with(BuyerMail other, @Nullable NotifiedState news) {
    List<BuyerMail> others =
        mails.stream().filter(each -> !each.kind().equals(other.kind())).toList();
    return new Buyer(
        event,
        order,
        name,
        mail,
        language,
        bought,
        Stream.concat(others.stream(), Stream.of(other)).toList(),
        unconfirmed,
        news == null ? told : news.after(told),
        checkout,
        network);
  }

  /** The same without some mails, and with what the buyer knows then. */
  Buyer without(List<BuyerMail> gone, @Nullable NotifiedState known) {
    List<BuyerMail> left = mails.stream().filter(each -> !gone.contains(each)).toList();
    return new Buyer(
        event, order, name, mail, language, bought, left, unconfirmed, known, checkout, network);
  }

  /** The same whose order has its places in another event by now. */
  public Buyer movedTo(String other) {
    return new Buyer(
        other, order, name, mail, language, bought, mails, unconfirmed, told, checkout, network);
  }

  /** The same with another name and address. */
  public Buyer named(String otherName, String otherMail) {
    return new Buyer(
        event,
        order,
        otherName,
        otherMail,
        language,
        bought,
        mails,
        unconfirmed,
        told,
        checkout,
        network);
  }

  /** The same with another record of its emails. */
  public Buyer withMails(List<BuyerMail> others) {
    return new Buyer(
        event, order, name, mail, language, bought, others, unconfirmed, told, checkout, network);
  }

  /** The same whose order has been paid. */
  public Buyer whoBought() {
    return new Buyer(
        event, order, name, mail, language, true, mails, unconfirmed, told, checkout, network);
  }

  /** The same whom mail reaches. */
  public Buyer whoConfirmed() {
    return new Buyer(
        event, order, name, mail, language, bought, mails, false, told, checkout, network);
  }
}

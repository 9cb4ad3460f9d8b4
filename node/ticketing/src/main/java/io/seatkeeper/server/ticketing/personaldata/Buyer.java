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
 * @param name empty if not given
 * @param mail the email address; empty for none
 * @param language the emails' two-letter language code; empty for English
 * @param bought whether the order has been paid; until then the record is kept only briefly
 * @param mails the results of the order's emails, the newest of each kind
 * @param unconfirmed whether the address was entered without the secret key, and is not verified
 *     yet
 * @param told the order state that emails have reported to the buyer; null for none
 * @param checkout null if nothing was accepted or answered
 * @param network a short hash of the network from which the address was entered; null if staff did
 * @param generation the link generation that this address is owed; null for the first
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
    @Nullable String network,
    @Nullable Integer generation) {
  public Buyer {
    // Buyers that an earlier release has kept have none.
    mails = mails == null ? List.of() : List.copyOf(mails);
  }

  public Buyer(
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
    this(
        event,
        order,
        name,
        mail,
        language,
        bought,
        mails,
        unconfirmed,
        told,
        checkout,
        network,
        null);
  }

  public CheckoutRecord checkoutOrNone() {
    return checkout == null ? CheckoutRecord.NONE : checkout;
  }

  /** The newest mail of a kind; null when there was none. */
  public @Nullable BuyerMail latestMail(String kind) {
    return mails.stream().filter(each -> each.kind().equals(kind)).findFirst().orElse(null);
  }

  /** The emails that did not reach this buyer; none if there is no address to resend them to. */
  public List<BuyerMail> failedMails() {
    return mail.isEmpty() ? List.of() : mails.stream().filter(BuyerMail::isUndelivered).toList();
  }

  /** The refund amount that the buyer has been notified of, in minor units. */
  public long notifiedRefund() {
    return told == null ? 0 : told.moneyBack();
  }

  /**
   * A copy in which an email replaces the previous one of its kind.
   *
   * @param news the order state that it reported; null for none
   */
  Buyer withMailResult(BuyerMail other, @Nullable NotifiedState news) {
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
        notifiedAfter(other, news),
        checkout,
        network,
        generation);
  }

  private @Nullable NotifiedState notifiedAfter(BuyerMail sent, @Nullable NotifiedState news) {
    if (news == null) {
      return told;
    }
    // An email about a refund may have been sent while this one was under way.
    return told != null && sent.kind().equals(BuyerMail.EVENT_CHANGED)
        ? told.withStarts(news.starts())
        : news.inheritStarts(told);
  }

  /** A copy without some emails, and with the given notified state. */
  Buyer withoutMails(List<BuyerMail> gone, @Nullable NotifiedState known) {
    List<BuyerMail> left = mails.stream().filter(each -> !gone.contains(each)).toList();
    return new Buyer(
        event,
        order,
        name,
        mail,
        language,
        bought,
        left,
        unconfirmed,
        known,
        checkout,
        network,
        generation);
  }

  public Buyer withEvent(String other) {
    return new Buyer(
        other,
        order,
        name,
        mail,
        language,
        bought,
        mails,
        unconfirmed,
        told,
        checkout,
        network,
        generation);
  }

  public Buyer withContact(String otherName, String otherMail) {
    return copyWith(otherName, otherMail, language);
  }

  public Buyer withLanguage(String otherLanguage) {
    return copyWith(name, mail, otherLanguage);
  }

  private Buyer copyWith(String otherName, String otherMail, String otherLanguage) {
    return new Buyer(
        event,
        order,
        otherName,
        otherMail,
        otherLanguage,
        bought,
        mails,
        unconfirmed,
        told,
        checkout,
        network,
        generation);
  }

  public Buyer withMails(List<BuyerMail> others) {
    return new Buyer(
        event,
        order,
        name,
        mail,
        language,
        bought,
        others,
        unconfirmed,
        told,
        checkout,
        network,
        generation);
  }

  public Buyer asPaid() {
    return new Buyer(
        event,
        order,
        name,
        mail,
        language,
        true,
        mails,
        unconfirmed,
        told,
        checkout,
        network,
        generation);
  }

  public Buyer asConfirmed() {
    return new Buyer(
        event,
        order,
        name,
        mail,
        language,
        bought,
        mails,
        false,
        told,
        checkout,
        network,
        generation);
  }

  public int linkGeneration() {
    return generation == null ? 0 : generation;
  }

  public Buyer withGeneration(int other) {
    return new Buyer(
        event,
        order,
        name,
        mail,
        language,
        bought,
        mails,
        unconfirmed,
        told,
        checkout,
        network,
        other == 0 ? null : other);
  }
}

package io.seatkeeper.server.personaldata.store;

import io.avaje.jsonb.Json;
import java.util.List;
import java.util.function.Consumer;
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

  /** A person whom staff or a buyer has named for a paid order, and who needs no verification. */
  public static Buyer ofPaidOrder(
      String event, String order, String name, String mail, String language) {
    return new Buyer(
        event, order, name, mail, language, true, List.of(), false, null, null, null, null);
  }

  public CheckoutRecord checkoutOrNone() {
    return checkout == null ? CheckoutRecord.NONE : checkout;
  }

  /** The newest mail of a kind; null when there was none. */
  public @Nullable BuyerMail latestMail(String kind) {
    return mails.stream().filter(entry -> entry.kind().equals(kind)).findFirst().orElse(null);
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
        mails.stream().filter(entry -> !entry.kind().equals(other.kind())).toList();
    return copyWith(copy -> {
      copy.mails = Stream.concat(others.stream(), Stream.of(other)).toList();
      copy.told = notifiedAfter(other, news);
    });
  }

  private @Nullable NotifiedState notifiedAfter(BuyerMail sentMail, @Nullable NotifiedState news) {
    if (news == null) {
      return told;
    }
    // An email about a refund may have been sent while this one was under way.
    return told != null && sentMail.kind().equals(BuyerMail.EVENT_CHANGED)
        ? told.withStarts(news.starts())
        : news.inheritStarts(told);
  }

  /** A copy without some emails, and with the given notified state. */
  Buyer withoutMails(List<BuyerMail> removedMails, @Nullable NotifiedState state) {
    List<BuyerMail> left = mails.stream().filter(entry -> !removedMails.contains(entry)).toList();
    return copyWith(copy -> {
      copy.mails = left;
      copy.told = state;
    });
  }

  public Buyer withEvent(String other) {
    return copyWith(copy -> copy.event = other);
  }

  public Buyer withContact(String otherName, String otherMail) {
    return copyWith(copy -> {
      copy.name = otherName;
      copy.mail = otherMail;
    });
  }

  public Buyer withLanguage(String otherLanguage) {
    return copyWith(copy -> copy.language = otherLanguage);
  }

  public Buyer withMails(List<BuyerMail> others) {
    return copyWith(copy -> copy.mails = others);
  }

  public Buyer asPaid() {
    return copyWith(copy -> copy.bought = true);
  }

  public Buyer asConfirmed() {
    return copyWith(copy -> copy.unconfirmed = false);
  }

  public int linkGeneration() {
    return generation == null ? 0 : generation;
  }

  public Buyer withGeneration(int other) {
    return copyWith(copy -> copy.generation = other == 0 ? null : other);
  }

  private Buyer copyWith(Consumer<Builder> change) {
    Builder copy = new Builder();
    change.accept(copy);
    return new Buyer(
        copy.event,
        order,
        copy.name,
        copy.mail,
        copy.language,
        copy.bought,
        copy.mails,
        copy.unconfirmed,
        copy.told,
        checkout,
        network,
        copy.generation);
  }

  private final class Builder {
    String event = event();
    String name = name();
    String mail = mail();
    String language = language();
    boolean bought = bought();
    List<BuyerMail> mails = mails();
    boolean unconfirmed = unconfirmed();
    @Nullable NotifiedState told = told();
    @Nullable Integer generation = generation();
  }
}

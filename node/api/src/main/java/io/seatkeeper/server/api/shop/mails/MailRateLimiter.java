package io.seatkeeper.server.api.shop.mails;

import io.seatkeeper.server.ticketing.personaldata.Buyer;
import io.seatkeeper.server.ticketing.personaldata.BuyerMail;
import io.seatkeeper.server.ticketing.personaldata.MailAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Rate limits, per address and per order, for emails that can be triggered without the secret key.
 * The sending node counts in memory; when it takes over, it recovers most counts from the buyers'
 * records.
 */
final class MailRateLimiter {
  /** Far more than a buyer needs, even one who orders for several groups. */
  static final int MAX_AN_HOUR = 10;

  static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

  private final Map<String, List<Counted>> lately = new HashMap<>();
  private long tidiedWallMillis;

  /**
   * A counted email.
   *
   * @param mail its identity, which is stable across retries
   */
  private record Counted(String mail, long wallMillis) {
    boolean isOver(long nowWallMillis) {
      return nowWallMillis - wallMillis >= HOUR_MILLIS;
    }
  }

  static String ofOrder(String group, String order) {
    return order + "/" + group;
  }

  /** Addresses that differ only after a plus sign reach the same person, and share a key. */
  static String ofAddress(String mail) {
    return MailAddress.mailbox(mail);
  }

  /**
   * Counts an email, unless a limit is reached.
   *
   * @param counts the keys of its limits; empty for an unlimited email
   * @return whether it may be sent
   */
  synchronized boolean permits(List<String> counts, String mail, long nowWallMillis) {
    tidy(nowWallMillis);
    for (String name : counts) {
      List<Counted> before = lately.getOrDefault(name, List.of());
      if (before.stream().anyMatch(each -> each.mail.equals(mail))) {
        return true;
      }
      if (before.stream().filter(each -> !each.isOver(nowWallMillis)).count() >= MAX_AN_HOUR) {
        return false;
      }
    }
    counts.forEach(name -> count(name, new Counted(mail, nowWallMillis)));
    return true;
  }

  /** Takes back the count of a mail that was not sent. */
  synchronized void refund(List<String> counts, String mail) {
    counts.stream()
        .flatMap(name -> Stream.ofNullable(lately.get(name)))
        .forEach(counted -> counted.removeIf(each -> each.mail.equals(mail)));
  }

  private void count(String name, Counted mail) {
    lately.computeIfAbsent(name, _ -> new ArrayList<>()).add(mail);
  }

  synchronized void clear() {
    lately.clear();
  }

  /** Counts the emails that another node has sent, as far as the buyer's record lists them. */
  synchronized void learn(String group, Buyer buyer) {
    for (BuyerMail mail : buyer.unconfirmed() ? buyer.mails() : List.<BuyerMail>of()) {
      if (mail.state().equals(BuyerMail.SENT)) {
        Counted sent = new Counted("", Instant.parse(mail.at()).toEpochMilli());
        count(ofOrder(group, buyer.order()), sent);
        count(ofAddress(buyer.mail()), sent);
      }
    }
  }

  private void tidy(long nowWallMillis) {
    if (nowWallMillis - tidiedWallMillis > HOUR_MILLIS / 60) {
      tidiedWallMillis = nowWallMillis;
      lately.values().forEach(mails -> mails.removeIf(mail -> mail.isOver(nowWallMillis)));
      lately.values().removeIf(List::isEmpty);
    }
  }
}

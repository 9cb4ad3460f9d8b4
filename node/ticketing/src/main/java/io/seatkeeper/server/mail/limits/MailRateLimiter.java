package io.seatkeeper.server.mail.limits;

import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.personaldata.store.MailState;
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
public final class MailRateLimiter {
  /** Far more than a buyer needs, even one who orders for several groups. */
  public static final int MAX_PER_HOUR = 10;

  public static final long HOUR_MILLIS = Duration.ofHours(1).toMillis();

  private final Map<String, List<CountedMail>> recentMails = new HashMap<>();
  private long lastEvictionMillis;

  /**
   * A counted email.
   *
   * @param mail its identity, which is stable across retries
   */
  private record CountedMail(String mail, long wallMillis) {
    boolean isExpired(long nowWallMillis) {
      return nowWallMillis - wallMillis >= HOUR_MILLIS;
    }
  }

  public static String orderKey(String group, String order) {
    return order + "/" + group;
  }

  /** Addresses that differ only after a plus sign reach the same person, and share a key. */
  public static String addressKey(String mail) {
    return MailAddress.mailbox(mail);
  }

  /**
   * Counts an email, unless a limit is reached.
   *
   * @param limitKeys the keys of its limits; empty for an unlimited email
   * @return whether it may be sent
   */
  public synchronized boolean tryAcquire(List<String> limitKeys, String mail, long nowWallMillis) {
    evictExpired(nowWallMillis);
    for (String name : limitKeys) {
      List<CountedMail> before = recentMails.getOrDefault(name, List.of());
      if (before.stream().anyMatch(entry -> entry.mail.equals(mail))) {
        return true;
      }
      if (before.stream().filter(entry -> !entry.isExpired(nowWallMillis)).count()
          >= MAX_PER_HOUR) {
        return false;
      }
    }
    limitKeys.forEach(name -> countMail(name, new CountedMail(mail, nowWallMillis)));
    return true;
  }

  /** Takes back the count of a mail that was not sent. */
  public synchronized void release(List<String> limitKeys, String mail) {
    limitKeys.stream()
        .flatMap(name -> Stream.ofNullable(recentMails.get(name)))
        .forEach(mails -> mails.removeIf(entry -> entry.mail.equals(mail)));
  }

  private void countMail(String name, CountedMail mail) {
    recentMails.computeIfAbsent(name, _ -> new ArrayList<>()).add(mail);
  }

  public synchronized void clear() {
    recentMails.clear();
  }

  /** Counts the emails that another node has sent, as far as the buyer's record lists them. */
  public synchronized void recoverCounts(String group, Buyer buyer) {
    for (BuyerMail mail : buyer.unconfirmed() ? buyer.mails() : List.<BuyerMail>of()) {
      if (mail.state() == MailState.SENT) {
        CountedMail sentMail = new CountedMail("", Instant.parse(mail.at()).toEpochMilli());
        countMail(orderKey(group, buyer.order()), sentMail);
        countMail(addressKey(buyer.mail()), sentMail);
      }
    }
  }

  private void evictExpired(long nowWallMillis) {
    if (nowWallMillis - lastEvictionMillis > HOUR_MILLIS / 60) {
      lastEvictionMillis = nowWallMillis;
      recentMails.values().forEach(mails -> mails.removeIf(mail -> mail.isExpired(nowWallMillis)));
      recentMails.values().removeIf(List::isEmpty);
    }
  }
}

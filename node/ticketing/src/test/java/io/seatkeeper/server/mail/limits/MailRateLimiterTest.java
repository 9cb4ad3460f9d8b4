package io.seatkeeper.server.mail.limits;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.server.mail.notifications.MailKinds;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class MailRateLimiterTest {
  private static final long NOW = Instant.parse("2027-03-05T19:30:00Z").toEpochMilli();
  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final List<String> ADA = List.of(MailRateLimiter.addressKey("ada@example.org"));

  private final MailRateLimiter limiter = new MailRateLimiter();

  private void send(int mails) {
    for (int mail = 1; mail <= mails; mail++) {
      assertThat(limiter.tryAcquire(ADA, String.valueOf(mail), NOW)).isTrue();
    }
  }

  @Test
  void shouldLetAnAddressHaveMailsAgainAfterAnHour() {
    send(MailRateLimiter.MAX_PER_HOUR);

    assertThat(limiter.tryAcquire(ADA, "100", NOW + HOUR - 1)).isFalse();
    assertThat(limiter.tryAcquire(ADA, "100", NOW + HOUR)).isTrue();
  }

  @Test
  void shouldCountAMailOnceHoweverOftenItIsTried() {
    send(MailRateLimiter.MAX_PER_HOUR - 1);
    send(MailRateLimiter.MAX_PER_HOUR - 1);

    assertThat(limiter.tryAcquire(ADA, "100", NOW)).isTrue();
    assertThat(limiter.tryAcquire(ADA, "101", NOW)).isFalse();
    assertThat(limiter.tryAcquire(ADA, "100", NOW)).isTrue();
  }

  @Test
  void shouldNotCountMailsWithoutALimit() {
    send(MailRateLimiter.MAX_PER_HOUR);

    assertThat(limiter.tryAcquire(List.of(), "100", NOW)).isTrue();
  }

  @Test
  void shouldCountEmailsSentByAnotherNode() {
    BuyerMail sent =
        new BuyerMail(
            MailKinds.CONFIRMATION, 1, MailState.SENT, Instant.ofEpochMilli(NOW).toString(), "");
    for (int order = 1; order <= MailRateLimiter.MAX_PER_HOUR; order++) {
      limiter.recoverCounts(
          "gala",
          new Buyer(
              "gala",
              "o-" + order,
              "",
              "Ada@example.org",
              "",
              true,
              List.of(sent),
              true,
              null,
              null,
              null,
              null));
    }

    assertThat(limiter.tryAcquire(ADA, "100", NOW)).isFalse();
  }
}

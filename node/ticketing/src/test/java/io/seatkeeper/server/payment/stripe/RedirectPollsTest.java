package io.seatkeeper.server.payment.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Command.Mode;
import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.OrderName;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RedirectPollsTest {
  private static final Charge AT_BANK = charge(Duration.ofMinutes(14));

  private final AdjustableTime time = new AdjustableTime();
  private boolean spareReads = true;
  private final RedirectPolls polls = new RedirectPolls(() -> spareReads, time);

  private static Charge charge(Duration left) {
    return new Charge(
        new OrderName("gala", "a"), Mode.LIVE, "id", "EUR", 4500, "", left.toMillis());
  }

  @Test
  void shouldPollWithoutAWebhook() {
    assertThat(polls.defers(AT_BANK)).isFalse();
  }

  @Test
  void shouldDeferPollsWhileTheWebhookWorks() {
    polls.onWebhook();

    assertThat(polls.defers(AT_BANK)).isTrue();
  }

  @Test
  void shouldPollAgainWhenTheWebhookFallsSilent() {
    polls.onWebhook();
    time.advance(Duration.ofSeconds(30));

    assertThat(polls.defers(AT_BANK)).isFalse();
  }

  @Test
  void shouldLeaveScarceReadsToBuyers() {
    spareReads = false;

    assertThat(polls.defers(AT_BANK)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"true,false,true", "true,true,false", "false,false,false"})
  void shouldReadForAReturningBuyerUnlessTheWebhookIsQuicker(
      boolean webhook, boolean spare, boolean leftToWebhook) {
    if (webhook) {
      polls.onWebhook();
    }
    spareReads = spare;

    assertThat(polls.prefersWebhook(AT_BANK)).isEqualTo(leftToWebhook);
  }

  @Test
  void shouldPollEventuallyInAnyCase() {
    spareReads = false;
    polls.defers(AT_BANK);
    time.advance(Duration.ofSeconds(90));

    assertThat(polls.defers(AT_BANK)).isFalse();
  }

  @Test
  void shouldAlwaysPollAnOrderThatExpiresSoon() {
    spareReads = false;
    polls.onWebhook();

    assertThat(polls.defers(charge(Duration.ofMinutes(1)))).isFalse();
    assertThat(polls.prefersWebhook(charge(Duration.ofMinutes(1)))).isFalse();
  }
}

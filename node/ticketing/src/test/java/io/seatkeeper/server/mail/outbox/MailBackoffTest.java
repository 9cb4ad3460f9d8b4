package io.seatkeeper.server.mail.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.time.AdjustableTime;
import io.seatkeeper.server.mail.notifications.MailKinds;
import io.seatkeeper.server.mail.outbox.MailBackoff.Delay;
import io.seatkeeper.server.personaldata.store.MailOutbox.Waiting;
import io.seatkeeper.server.personaldata.store.QueuedEmail;
import java.util.List;
import org.junit.jupiter.api.Test;

class MailBackoffTest {
  private final MailBackoff backoff = new MailBackoff(new AdjustableTime());

  @Test
  void shouldHoldBackTheEmailsOfAnOrderWhileOneIsInFlight() {
    Waiting tickets = queued("A1", MailKinds.TICKETS);
    Waiting reminder = queued("A1", MailKinds.REMINDER);
    Waiting other = queued("B2", MailKinds.TICKETS);
    List<Waiting> all = List.of(tickets, reminder, other);

    backoff.beginAttempt(tickets);
    backoff.evictUnqueued(List.of());
    assertThat(all).filteredOn(backoff::isDue).containsExactly(other);

    backoff.endAttempt(tickets, Delay.NONE);
    assertThat(all).allMatch(backoff::isDue);
  }

  private static Waiting queued(String order, String kind) {
    return new Waiting("test", "gala", 1, new QueuedEmail("gala", order, kind, 1, 1, false));
  }
}

package io.seatkeeper.server.mail.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.replication.coordination.WorkerPool;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.http.TestMailServer;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.EmailMessage;
import io.seatkeeper.server.mail.smtp.SmtpClient;
import io.seatkeeper.server.mail.smtp.SmtpClient.Delivery;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.QueuedEmail;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A connection whose worker fails. The worker is played; the coordinator's mail server is real. */
@Tag("integration")
class MailConnectionTest implements WorkerPool, WorkerPool.Worker {
  private static final String TO = "ada@example.org";
  private static final EmailMessage EMAIL =
      new EmailMessage(
          "1@example.org", TO, "Hello", new EmailBody(), "en", null, "", null, List.of());
  private static final MailWorker.Job JOB =
      new MailWorker.Job(
          "",
          new MailOutbox.Waiting(
              "main", "gala", 1, new QueuedEmail("gala", "K7", "tickets", 1, 0, false)),
          TO);

  private final MailConnection connection =
      new MailConnection(0, this, Duration.ZERO, TimeSource.SYSTEM);
  @AutoClose private final TestMailServer smtp = TestMailServer.open();
  @AutoClose private final SmtpClient local = new SmtpClient(smtp.settings("https://t.example"));
  private Supplier<byte[]> reply = () -> new byte[0];
  private boolean suspended;

  @BeforeEach
  void endTheFirstTurn() throws InterruptedException {
    while (!connection.isDelegated(local)) {
      connection.send(local, EMAIL);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"REFUSED", "LATER", "AWAY"})
  void shouldSendAnEmailItselfThatFailsOnAWorker(Delivery failure) throws InterruptedException {
    reply =
        () ->
            Json.type(MailAttempt.class)
                .toJsonBytes(new MailAttempt(TO, failure, "550 Access denied", null));

    assertThat(connection.delegate(JOB)).isNull();
    assertThat(connection.send(local, EMAIL).delivery()).isEqualTo(Delivery.SENT);
    assertThat(suspended).isTrue();
  }

  @Test
  void shouldTakeTheConnectionBackFromALostWorker() throws InterruptedException {
    reply =
        () -> {
          throw new PeerUnreachableException("lost", new IOException());
        };

    assertThat(connection.delegate(JOB)).isNull();
    assertThat(connection.send(local, EMAIL).delivery()).isEqualTo(Delivery.SENT);
    assertThat(connection.isDelegated(local)).isFalse();
  }

  @Override
  public void registerHandler(String kind, PeerService.BlockingHandler work) {}

  @Override
  public Optional<WorkerPool.Worker> leastBusy(String kind) {
    return Optional.of(this);
  }

  @Override
  public byte[] call(byte[] request) {
    return reply.get();
  }

  @Override
  public void suspend() {
    suspended = true;
  }
}

package io.seatkeeper.server.mail.outbox;

import io.avaje.jsonb.JsonType;
import io.seatkeeper.replication.coordination.WorkerPool;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerService;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.server.json.Json;
import io.seatkeeper.server.mail.smtp.EmailMessage;
import io.seatkeeper.server.mail.smtp.SmtpClient;
import io.seatkeeper.server.personaldata.store.MailOutbox.Waiting;
import io.seatkeeper.server.scheduling.BackgroundBudget;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Composes and sends emails for the node that coordinates the outbox (ADR 0066). */
public final class MailWorker implements PeerService.BlockingHandler {
  public static final String KIND = "mail";

  private static final JsonType<Job> JOB = Json.type(Job.class);
  private static final JsonType<MailAttempt> ATTEMPT = Json.type(MailAttempt.class);
  private static final byte[] NOT_SENT = {};

  private final Supplier<Optional<SmtpClient>> server;
  private final Function<Waiting, @Nullable EmailMessage> composer;
  private final BackgroundBudget.Share budget;

  /**
   * An email that the coordinator has checked against its limits.
   *
   * @param account the coordinator's {@link SmtpClient#accountIdentity}
   * @param to the address that it has checked
   */
  @io.avaje.jsonb.Json
  public record Job(String account, Waiting mail, String to) {}

  /**
   * @param composer returns null for an email that is no longer needed
   */
  public MailWorker(
      Supplier<Optional<SmtpClient>> server,
      Function<Waiting, @Nullable EmailMessage> composer,
      BackgroundBudget.Share budget) {
    this.server = server;
    this.composer = composer;
    this.budget = budget;
  }

  /** Has another node send an email; null if it found the email changed or no longer needed. */
  static @Nullable MailAttempt send(WorkerPool.Worker worker, int connection, Job job)
      throws InterruptedException {
    byte[] reply =
        worker.call(new PeerWriter().number(connection).bytes(JOB.toJsonBytes(job)).toBytes());
    return reply.length == 0 ? null : ATTEMPT.fromJson(reply);
  }

  /** Has another node close a connection. */
  static void disconnect(WorkerPool.Worker worker, int connection) throws InterruptedException {
    var _ = worker.call(new PeerWriter().number(connection).toBytes());
  }

  @Override
  public byte[] handleCall(byte[] message) throws InterruptedException {
    PeerReader request = new PeerReader(message);
    int connection = (int) request.number();
    SmtpClient client =
        server.get().orElseThrow(() -> new PeerRejectedException("The node has no mail server."));
    if (!request.hasMore()) {
      client.disconnect(connection);
      return NOT_SENT;
    }
    Job job = JOB.fromJson(request.bytes());
    if (!job.account.equals(client.accountIdentity())) {
      throw new PeerRejectedException("The node has different mail settings.");
    }
    EmailMessage email = compose(job.mail);
    return email == null || !email.to().equals(job.to)
        ? NOT_SENT
        : ATTEMPT.toJsonBytes(MailAttempt.of(email, client.sendOn(connection, email)));
  }

  private @Nullable EmailMessage compose(Waiting mail) throws InterruptedException {
    budget.awaitTurn();
    try {
      return budget.charge(() -> composer.apply(mail));
    } catch (RuntimeException e) {
      // Without its message, which may contain an address.
      throw new PeerRejectedException(
          "The email was not composed: " + e.getClass().getSimpleName());
    }
  }
}

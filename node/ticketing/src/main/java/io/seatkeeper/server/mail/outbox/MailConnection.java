package io.seatkeeper.server.mail.outbox;

import io.seatkeeper.replication.coordination.WorkerPool;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.mail.smtp.EmailMessage;
import io.seatkeeper.server.mail.smtp.SmtpClient;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of the cluster's connections to the mail server. While emails keep coming, it moves to the
 * least busy node, and is closed on one node before it is opened on the next. For one thread at a
 * time.
 */
public final class MailConnection {
  /** Providers limit logins, so a connection stays on a node for this many emails. */
  public static final int MAILS_PER_TURN = 40;

  private static final Logger LOG = LoggerFactory.getLogger(MailConnection.class);
  private static final long IDLE_NANOS =
      Duration.ofSeconds(SmtpClient.KEEP_ALIVE_SECONDS).toNanos();

  private final int number;
  private final WorkerPool workers;
  private final Duration handover;
  private final TimeSource time;
  private WorkerPool.@Nullable Worker worker;

  /** The node on which the current email has failed. */
  private WorkerPool.@Nullable Worker suspect;

  private int mailsInTurn;
  private long usedNanos;

  /**
   * @param handover how long a node that has stopped responding may still be sending
   */
  public MailConnection(int number, WorkerPool workers, Duration handover, TimeSource time) {
    this.number = number;
    this.workers = workers;
    this.handover = handover;
    this.time = time;
  }

  /** Moves the connection if its turn is over, and returns whether it is on another node. */
  public boolean isDelegated(SmtpClient client) throws InterruptedException {
    suspect = null;
    if (time.nanos() - usedNanos > IDLE_NANOS) {
      moveToWorker(null, client);
    } else if (mailsInTurn >= MAILS_PER_TURN) {
      moveToWorker(workers.leastBusy(MailWorker.KIND).orElse(null), client);
    }
    return worker != null;
  }

  /**
   * Has the node that the connection {@linkplain #isDelegated is on} compose and send an email.
   *
   * @return null if this node must do that instead
   */
  public @Nullable MailAttempt delegate(MailWorker.Job job) throws InterruptedException {
    WorkerPool.Worker other = Objects.requireNonNull(worker);
    try {
      MailAttempt attempt = MailWorker.send(other, number, job);
      // The mail server may be unreachable from that node, or not relay for its address.
      if (attempt != null
          && attempt.delivery() != SmtpClient.Delivery.SENT
          && !attempt.isThrottled()) {
        suspect = other;
        return null;
      }
      recordUse();
      return attempt;
    } catch (PeerRejectedException _) {
      return null;
    } catch (PeerUnreachableException _) {
      // As after a change of leader, that node may still be sending this email.
      time.sleep(handover);
      return null;
    }
  }

  /** Sends an email from this node. */
  public MailAttempt send(SmtpClient client, EmailMessage email) throws InterruptedException {
    if (worker != null) {
      moveToWorker(null, client);
    }
    MailAttempt attempt = MailAttempt.of(email, client.sendOn(number, email));
    if (suspect != null && attempt.delivery() == SmtpClient.Delivery.SENT) {
      suspect.suspend();
    }
    recordUse();
    return attempt;
  }

  private void recordUse() {
    mailsInTurn++;
    usedNanos = time.nanos();
  }

  private void moveToWorker(WorkerPool.@Nullable Worker next, SmtpClient client)
      throws InterruptedException {
    WorkerPool.Worker previous = worker;
    worker = next;
    mailsInTurn = 0;
    try {
      if (previous != null && !previous.equals(next)) {
        MailWorker.disconnect(previous, number);
      } else if (previous == null && next != null) {
        client.disconnect(number);
      }
    } catch (PeerRejectedException | PeerUnreachableException e) {
      LOG.debug("A node did not close its connection to the mail server, which will time out", e);
    }
  }
}

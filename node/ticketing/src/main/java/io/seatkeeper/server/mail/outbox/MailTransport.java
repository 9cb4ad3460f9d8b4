package io.seatkeeper.server.mail.outbox;

import io.seatkeeper.server.mail.notifications.OrderEmailComposer;
import io.seatkeeper.server.mail.smtp.ActiveMailServer;
import io.seatkeeper.server.mail.smtp.EmailMessage;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.mail.smtp.SmtpClient;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The current mail server, and the composers of its emails. */
public final class MailTransport implements AutoCloseable {
  private final ActiveMailServer activeMailServer;
  private final Function<MailSettings, OrderEmailComposer> composers;
  private @Nullable Session session;
  private boolean closed;

  public record Session(MailSettings settings, OrderEmailComposer composer, SmtpClient server) {}

  public MailTransport(
      ActiveMailServer activeMailServer, Function<MailSettings, OrderEmailComposer> composers) {
    this.activeMailServer = activeMailServer;
    this.composers = composers;
  }

  /** Returns null without a mail server. An email in flight to a replaced server is sent again. */
  public synchronized @Nullable Session currentSession() {
    MailSettings settings = closed ? null : activeMailServer.settings();
    if (session != null && !session.settings.equals(settings)) {
      disconnect();
    }
    if (session == null && settings != null) {
      session = new Session(settings, composers.apply(settings), new SmtpClient(settings));
    }
    return session;
  }

  /** Whether emails must wait, because there is no address that they could link to. */
  boolean lacksAddress(Session session) {
    return !activeMailServer.mayLinkTo(session.settings.pages());
  }

  public Optional<SmtpClient> smtpClient() {
    return Optional.ofNullable(currentSession()).map(Session::server);
  }

  /** Composes an email; null if it is no longer needed, or its workspace may not send. */
  public @Nullable EmailMessage compose(Session session, MailOutbox.Waiting mail) {
    return activeMailServer.isAllowedFor(mail.workspace()) ? session.composer.compose(mail) : null;
  }

  @Override
  public synchronized void close() {
    closed = true;
    disconnect();
  }

  private void disconnect() {
    if (session != null) {
      session.server.close();
      session = null;
    }
  }
}

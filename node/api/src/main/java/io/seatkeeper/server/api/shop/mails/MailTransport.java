package io.seatkeeper.server.api.shop.mails;

import io.seatkeeper.server.mail.ActiveMailServer;
import io.seatkeeper.server.mail.EmailMessage;
import io.seatkeeper.server.mail.MailSettings;
import io.seatkeeper.server.mail.SmtpClient;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The current mail server, and the composers of its emails. */
final class MailTransport implements AutoCloseable {
  private final ActiveMailServer activeMailServer;
  private final Function<MailSettings, OrderEmailComposer> writers;
  private @Nullable Way way;
  private boolean closed;

  record Way(MailSettings settings, OrderEmailComposer writer, SmtpClient server) {}

  MailTransport(
      ActiveMailServer activeMailServer, Function<MailSettings, OrderEmailComposer> writers) {
    this.activeMailServer = activeMailServer;
    this.writers = writers;
  }

  /** Returns null without a mail server. An email in flight to a replaced server is sent again. */
  synchronized @Nullable Way way() {
    MailSettings settings = closed ? null : activeMailServer.settings();
    if (way != null && !way.settings.equals(settings)) {
      disconnect();
    }
    if (way == null && settings != null) {
      way = new Way(settings, writers.apply(settings), new SmtpClient(settings));
    }
    return way;
  }

  Optional<SmtpClient> server() {
    return Optional.ofNullable(way()).map(Way::server);
  }

  /** Composes an email; null if it is no longer needed, or its workspace may not send. */
  @Nullable EmailMessage compose(Way with, MailOutbox.Waiting mail) {
    return activeMailServer.serves(mail.workspace()) ? with.writer.write(mail) : null;
  }

  @Override
  public synchronized void close() {
    closed = true;
    disconnect();
  }

  private void disconnect() {
    if (way != null) {
      way.server.close();
      way = null;
    }
  }
}

package io.seatkeeper.server.api.mails;

import io.seatkeeper.server.mail.ActiveMailServer;
import io.seatkeeper.server.mail.MailSettings;
import io.seatkeeper.server.mail.SmtpClient;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The current mail server, and the composers of its emails. */
final class MailTransport implements AutoCloseable {
  private final ActiveMailServer activeMailServer;
  private final Function<MailSettings, OrderEmailComposer> writers;
  private @Nullable Way way;

  /** A server with the writer for its sender and pages. */
  record Way(MailSettings settings, OrderEmailComposer writer, SmtpClient server) {}

  MailTransport(
      ActiveMailServer activeMailServer, Function<MailSettings, OrderEmailComposer> writers) {
    this.activeMailServer = activeMailServer;
    this.writers = writers;
  }

  /** Null where there is no server. A letter on its way to one that is replaced goes again. */
  synchronized @Nullable Way way() {
    MailSettings settings = activeMailServer.settings();
    if (way != null && !way.settings.equals(settings)) {
      close();
    }
    if (way == null && settings != null) {
      way = new Way(settings, writers.apply(settings), new SmtpClient(settings));
    }
    return way;
  }

  /** Whether a workspace may send. */
  boolean serves(String workspace) {
    return activeMailServer.serves(workspace);
  }

  @Override
  public synchronized void close() {
    if (way != null) {
      way.server.close();
      way = null;
    }
  }
}

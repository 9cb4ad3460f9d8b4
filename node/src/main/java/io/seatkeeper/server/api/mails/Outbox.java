package io.seatkeeper.server.api.mails;

import io.seatkeeper.server.mail.MailChoice;
import io.seatkeeper.server.mail.MailServer;
import io.seatkeeper.server.mail.MailSettings;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The way to the mail server that is set now, and who writes for it. */
final class Outbox implements AutoCloseable {
  private final MailChoice choice;
  private final Function<MailSettings, LetterWriter> writers;
  private @Nullable Way way;

  /** A server with the writer for its sender and pages. */
  record Way(MailSettings settings, LetterWriter writer, MailServer server) {}

  Outbox(MailChoice choice, Function<MailSettings, LetterWriter> writers) {
    this.choice = choice;
    this.writers = writers;
  }

  /** Null where there is no server. A letter on its way to one that is replaced goes again. */
  synchronized @Nullable Way way() {
    MailSettings settings = choice.settings();
    if (way != null && !way.settings.equals(settings)) {
      close();
    }
    if (way == null && settings != null) {
      way = new Way(settings, writers.apply(settings), new MailServer(settings));
    }
    return way;
  }

  /** Whether a workspace may send. */
  boolean serves(String workspace) {
    return choice.serves(workspace);
  }

  @Override
  public synchronized void close() {
    if (way != null) {
      way.server.close();
      way = null;
    }
  }
}

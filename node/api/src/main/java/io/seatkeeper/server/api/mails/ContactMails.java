package io.seatkeeper.server.api.mails;

import io.seatkeeper.server.api.context.EventMetadata;
import io.seatkeeper.server.api.tickets.OrderEventDetails;
import io.seatkeeper.server.mail.EmailBody;
import io.seatkeeper.server.mail.EmailMessage;
import io.seatkeeper.server.mail.MailSettings;
import io.seatkeeper.server.ticketing.page.EmailTexts;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox.Waiting;
import io.seatkeeper.server.ticketing.personaldata.QueuedEmail;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Emails to people other than an order's buyer. They share the outbox; later features word them.
 */
public final class ContactMails {
  /** Begins the kind of every such email. */
  public static final String KIND = QueuedEmail.TO_CONTACT;

  /** Ends the kind of an email that an outsider can request. */
  public static final String REQUESTED = "-link";

  private final Map<String, Writer> writers = new ConcurrentHashMap<>();
  private final List<Audience> audiences = new CopyOnWriteArrayList<>();

  /**
   * An email before its branding.
   *
   * @param unconfirmed whether anybody could have typed the address, which limits its emails
   */
  public record Draft(
      String to, EmailTexts words, String subject, EmailBody body, boolean unconfirmed) {}

  /** Words an email when it is sent. */
  @FunctionalInterface
  public interface Writer {
    /** Null if it is no longer needed. */
    @Nullable Draft write(Waiting mail, String pages);
  }

  /** People who get an event's announcements although they have no order. */
  @FunctionalInterface
  public interface Audience {
    /** Called repeatedly with the same announcement. */
    void announce(EventMetadata event, String kind, long number) throws InterruptedException;
  }

  public void register(String kindPrefix, Writer writer) {
    writers.put(kindPrefix, writer);
  }

  public void include(Audience audience) {
    audiences.add(audience);
  }

  void announce(EventMetadata event, String kind, long number) throws InterruptedException {
    for (Audience audience : audiences) {
      audience.announce(event, kind, number);
    }
  }

  static boolean isToContact(Waiting mail) {
    return mail.mail().kind().startsWith(KIND);
  }

  @Nullable EmailMessage write(Waiting mail, MailSettings settings) {
    Draft draft =
        writers.entrySet().stream()
            .filter(each -> mail.mail().kind().startsWith(each.getKey()))
            .findFirst()
            .map(each -> each.getValue().write(mail, settings.pages()))
            .orElse(null);
    if (draft == null) {
      return null;
    }
    String id =
        UUID.nameUUIDFromBytes(mail.mail().toString().getBytes(StandardCharsets.UTF_8))
            + settings.from().substring(settings.from().lastIndexOf('@'));
    return new EmailMessage(
        id,
        draft.to,
        draft.subject,
        draft.body,
        draft.words.language(),
        null,
        "",
        null,
        draft.unconfirmed && !mail.mail().byStaff()
            ? List.of(MailRateLimiter.ofAddress(draft.to))
            : List.of());
  }

  /** The name, time and venue of an event, as in emails to buyers. */
  public static String facts(OrderEventDetails.Evening event, EmailTexts words) {
    return TicketEmails.facts(event, words.ofTickets());
  }
}

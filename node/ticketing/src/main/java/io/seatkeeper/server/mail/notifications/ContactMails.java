package io.seatkeeper.server.mail.notifications;

import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.EmailMessage;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.orders.OrderBodies;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailOutbox.Waiting;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.QueuedEmail;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.OrderEventDetails;
import io.seatkeeper.server.tickets.TicketBodies.Ticket;
import io.seatkeeper.server.translations.EmailTexts;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Emails to people other than an order's buyer. They share the outbox; later features word them.
 */
public final class ContactMails {
  /** The prefix of the kind of every such email. */
  public static final String KIND = QueuedEmail.TO_CONTACT;

  /** The suffix of the kind of an email that an outsider can request. */
  public static final String REQUESTED = "-link";

  private final Map<String, Writer> writers = new ConcurrentHashMap<>();
  private final List<Audience> audiences = new CopyOnWriteArrayList<>();

  /**
   * An email before its branding.
   *
   * @param limit the rate limit that it counts towards, if anybody could have asked for it;
   *     otherwise null
   */
  public record Draft(
      String to, EmailTexts words, String subject, EmailBody body, @Nullable String limit) {}

  /** Composes an email at sending time. */
  @FunctionalInterface
  public interface Writer {
    /** Null if it is no longer needed. */
    @Nullable Draft compose(Waiting mail, String pages);
  }

  /**
   * An address that holds tickets without having ordered them.
   *
   * @param last its latest email of a kind; null for none
   * @param queueing gives the changes that queue one with a number
   */
  public record Holder(
      String address, @Nullable BuyerMail last, LongFunction<List<PersonalDataChange>> queueing) {}

  /** People who get the emails of buyers although they have no order. */
  public interface Audience {
    /**
     * One for each address that has a ticket for an event, or lost it when the event was cancelled.
     */
    List<Holder> ticketHolders(EventMetadata event, String kind);

    /** Emails an address the links to its tickets, unless it has none or got them lately. */
    void sendLinks(String workspace, String address, Duration pause) throws InterruptedException;
  }

  public void registerWriter(String kindPrefix, Writer writer) {
    writers.put(kindPrefix, writer);
  }

  public void addAudience(Audience audience) {
    audiences.add(audience);
  }

  /** One holder for each address that is not among those of some buyers. */
  public List<Holder> nonBuyerHolders(EventMetadata event, String kind, Stream<Buyer> buyers) {
    Set<String> notifiedAddresses =
        buyers
            .map(buyer -> PersonalDataStore.normaliseAddress(buyer.mail()))
            .collect(Collectors.toCollection(HashSet::new));
    return audiences.stream()
        .flatMap(audience -> audience.ticketHolders(event, kind).stream())
        .filter(holder -> notifiedAddresses.add(holder.address))
        .toList();
  }

  void sendLinks(String workspace, String address, Duration pause) throws InterruptedException {
    for (Audience audience : audiences) {
      audience.sendLinks(workspace, address, pause);
    }
  }

  public static boolean isToContact(Waiting mail) {
    return mail.mail().kind().startsWith(KIND);
  }

  @Nullable EmailMessage compose(Waiting mail, MailSettings settings) {
    Draft draft =
        writers.entrySet().stream()
            .filter(entry -> mail.mail().kind().startsWith(entry.getKey()))
            .findFirst()
            .map(entry -> entry.getValue().compose(mail, settings.pages()))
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
        draft.limit != null && !mail.mail().byStaff() ? List.of(draft.limit) : List.of());
  }

  /** The name, time and venue of an event, as in emails to buyers. */
  public static String formatEvent(OrderEventDetails.EventDescription event, EmailTexts words) {
    return TicketEmails.formatEvent(event, words.ticketTexts());
  }

  /** The seat or the standing places of a line, as in emails to buyers. */
  public static String formatPlace(OrderBodies.Line line, EmailTexts words) {
    return UnticketedEmails.formatPlace(line, words);
  }

  /** Adds a ticket's QR code, as in emails to buyers. */
  public static void addQrCode(EmailBody body, Ticket ticket, EmailTexts words) {
    TicketEmails.addQrCode(body, ticket, false, words);
  }
}

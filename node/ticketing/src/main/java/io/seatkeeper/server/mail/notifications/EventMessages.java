package io.seatkeeper.server.mail.notifications;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.GreetingName;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.store.Buyer;
import io.seatkeeper.server.personaldata.store.QueuedEmail;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.documents.DocumentStores;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.OrderEventDetails;
import io.seatkeeper.server.translations.EmailTexts;
import io.seatkeeper.server.translations.PageTexts;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The organiser's messages to the buyers of events, and their emails. */
public final class EventMessages {

  public static final DocumentKind<Stored> MESSAGES =
      new DocumentKind<>(
          "message/",
          Stored.class,
          new Stored(List.of()),
          new DocumentOwner.EventKey(OnNewDate.SKIP, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.SKIP_SALES,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  /** The kind of a message's emails is this prefix and its id. */
  private static final String KIND = "message-";

  private final DocumentStore<Stored> store;
  private final EmailBranding branding;
  private final PageTexts texts;

  /** The messages of one event, oldest first. */
  @Json
  public record Stored(List<Message> messages) {}

  /**
   * One message.
   *
   * @param perHour the most emails an hour; 0 for no limit
   * @param result null until every email has left the outbox
   */
  @Json
  public record Message(
      String id,
      String subject,
      String text,
      long createdMillis,
      int perHour,
      @Nullable Delivery result) {
    public String mailKind() {
      return KIND + id;
    }

    public Message withResult(Delivery delivery) {
      return new Message(id, subject, text, createdMillis, perHour, delivery);
    }
  }

  /** Counts of addresses. */
  @Json
  public record Delivery(int recipients, int sent, int failed) {}

  public EventMessages(DocumentStores stores, EmailBranding branding, PageTexts texts) {
    this.store = stores.of(MESSAGES);
    this.branding = branding;
    this.texts = texts;
  }

  public DocumentStore<Stored> store() {
    return store;
  }

  public static boolean isMessage(String kind) {
    return kind.startsWith(KIND);
  }

  /** The email of a queued message; null if a restore or a deletion has removed the message. */
  @Nullable EmailDraft draftEmail(
      QueuedEmail email, LoadedOrder loadedOrder, Buyer buyer, EmailTexts words, String pages) {
    String workspace = loadedOrder.event().workspace();
    for (EventName event :
        loadedOrder.event().shard().read(view -> EventName.of(view, loadedOrder.order()))) {
      for (Message message : store.get(workspace, event.key).record().messages()) {
        if (message.mailKind().equals(email.kind())) {
          EmailBody body =
              composeBody(
                  event.name, message.text, buyer.name(), loadedOrder.toBody(pages).url(), words);
          return new EmailDraft(message.subject, body, null, null);
        }
      }
    }
    return null;
  }

  /** A message's email to the recipient of a transferred ticket; null if the message is gone. */
  public ContactMails.@Nullable Draft draftEmail(
      String workspace,
      OrderEventDetails.EventDescription event,
      String kind,
      String to,
      String link,
      EmailTexts words) {
    return store.get(workspace, event.event()).record().messages().stream()
        .filter(message -> message.mailKind().equals(kind))
        .findFirst()
        .map(message ->
            new ContactMails.Draft(
                to,
                words,
                message.subject,
                composeBody(event.name(), message.text, "", link, words),
                null))
        .orElse(null);
  }

  /** An order can have several events, and the message be about any of them. */
  private record EventName(String key, String name) {
    static List<EventName> of(ShardView view, OrderView order) {
      return order.events().stream()
          .flatMap(number -> Stream.ofNullable(view.event(number)))
          .map(event -> new EventName(event.key(), event.name()))
          .toList();
    }
  }

  /** The email as buyers will get it, without a name and with a link to the event's page. */
  public EmailBody preview(EventMetadata event, String text, String language, String pages) {
    String name = event.readOr(event.key(), (_, view) -> view.name());
    EmailTexts words = new EmailTexts(texts, language);
    EmailBody body = composeBody(name, text, "", pages + "/e/" + event.key(), words);
    branding.apply(body, event.workspace(), words);
    return body;
  }

  private static EmailBody composeBody(
      String event, String text, String buyer, String link, EmailTexts words) {
    EmailBody body =
        new EmailBody().title(event).paragraph(words.greeting(GreetingName.sanitise(buyer)));
    return body.markdown(text)
        .button(words.confirmLinkLabel(), link)
        .footer(words.messageReason(event));
  }
}

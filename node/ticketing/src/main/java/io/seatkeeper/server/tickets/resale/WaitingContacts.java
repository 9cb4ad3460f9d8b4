package io.seatkeeper.server.tickets.resale;

import io.seatkeeper.core.command.WaitingListCommand.Demand;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.datakinds.RecordGroup;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.QueuedEmail;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.tickets.resale.ResaleBodies.NewEntry;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The addresses of waiting list entries. The sales log has only their pseudonyms. */
public final class WaitingContacts {

  public static final PersonalDataKind<Contact> KIND =
      new PersonalDataKind<>(
          "waiting", Contact.class, RecordGroup.inKey(0, 2), Location.CELL, OnGoLive.SKIP_SALES);

  private final PersonalDataStore personalData;

  WaitingContacts(PersonalDataStore personalData) {
    this.personalData = personalData;
  }

  /**
   * A fan.
   *
   * @param request the latest request to join
   * @param confirmed whether that request was confirmed
   * @param notified the token of the offer that the fan was told of, {@link
   *     OfferNotifications#CANCELLATION}, or 0
   * @param notifiedEdition the last edition of the event's details that was announced to the fan
   */
  @io.avaje.jsonb.Json
  public record Contact(
      String mail,
      String event,
      NewEntry request,
      boolean confirmed,
      long notified,
      @Nullable Long notifiedEdition) {
    Contact withNotified(long token) {
      return new Contact(mail, event, request, confirmed, token, notifiedEdition);
    }

    Contact withNotifiedEdition(long edition) {
      return new Contact(mail, event, request, confirmed, notified, edition);
    }

    String language() {
      return Objects.requireNonNullElse(request.language(), "en");
    }

    Demand demand() {
      List<String> categories = Objects.requireNonNullElse(request.categories(), List.of());
      return new Demand(
          request.quantity(),
          categories.stream().distinct().toList(),
          Boolean.TRUE.equals(request.split()));
    }
  }

  record StoredContact(long revision, long endsWallMillis, Contact contact) {}

  @Nullable StoredContact find(EventMetadata event, long entry) {
    PersonalDataRecord record =
        personalData.record(event.workspace(), KIND, recordKey(event, entry));
    return record == null
        ? null
        : new StoredContact(record.revision(), record.endsWallMillis(), KIND.parse(record));
  }

  static PersonalDataChange storeChange(
      EventMetadata event, long entry, long revision, long endsWallMillis, Contact contact) {
    return KIND.put(event.workspace(), recordKey(event, entry), revision, endsWallMillis, contact);
  }

  /** Returns the changes that queue an email to a fan, and note that in the contact. */
  static List<PersonalDataChange> emailChanges(
      EventMetadata event,
      long entry,
      StoredContact record,
      Contact next,
      String kind,
      long number,
      long nowMillis) {
    QueuedEmail email =
        new QueuedEmail(event.key(), formatId(entry), kind, number, nowMillis, false);
    return List.of(
        storeChange(event, entry, record.revision, record.endsWallMillis, next),
        MailOutbox.enqueueChange(event.workspace(), event.group(), email, record.endsWallMillis));
  }

  void erase(EventMetadata event, long entry) throws InterruptedException {
    PersonalDataRecord record =
        personalData.record(event.workspace(), KIND, recordKey(event, entry));
    if (record == null) {
      // This node may not have the record yet.
      personalData.erase(event.workspace(), KIND, recordKey(event, entry));
    } else {
      personalData.eraseOnRequest(List.of(record), List.of());
    }
  }

  /** The ids of an event's contacts that match. */
  List<Long> matchingIds(EventMetadata event, Predicate<Contact> filter) {
    return personalData.records(event.workspace(), KIND, event.key() + "/").stream()
        .filter(record -> filter.test(KIND.parse(record)))
        .map(record ->
            HexFormat.fromHexDigitsToLong(record.key().substring(event.key().length() + 1)))
        .toList();
  }

  /** Returns the changes that set the end of retention for an event's confirmed contacts. */
  Stream<PersonalDataChange> retentionChanges(EventMetadata event, long endsWallMillis) {
    return personalData.records(event.workspace(), KIND, event.key() + "/").stream()
        .filter(record -> record.endsWallMillis() != endsWallMillis && KIND.parse(record).confirmed)
        .map(record ->
            new PersonalDataChange(
                event.workspace(),
                KIND.name(),
                record.key(),
                record.revision(),
                endsWallMillis,
                record.bytes()));
  }

  private static String recordKey(EventMetadata event, long entry) {
    return event.key() + "/" + formatId(entry);
  }

  static String formatId(long entry) {
    return HexFormat.of().toHexDigits(entry);
  }
}

package io.seatkeeper.server.personaldata.store;

import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.datakinds.RecordGroup;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The people to whom tickets were sent. The order's own history says which of them accepted. */
public final class TicketRecipientStore {

  public static final PersonalDataKind<Recipient> KIND =
      new PersonalDataKind<>(
          "transfer", Recipient.class, RecordGroup.inKey(0, 3), Location.CELL, OnGoLive.SKIP_SALES);

  /** An acceptance that has not reached the order after this long has failed. */
  private static final long ACCEPTING_MILLIS = 60_000;

  private final PersonalDataStore personalData;

  public TicketRecipientStore(PersonalDataStore personalData) {
    this.personalData = personalData;
  }

  /**
   * One transfer. It has no field "order", so an export of the recipient's data does not include
   * the payer's order.
   *
   * @param event the key of the ticket's event
   * @param id 16 hexadecimal digits
   * @param ticket the ticket's name before the transfer
   * @param acceptedMillis the time at which the recipient began to accept; 0 before
   * @param place the place that the recipient was last told of; empty before, and once the ticket
   *     is cancelled
   * @param notified the number of the latest email of each kind
   * @param number the ticket's permanent number; null before feature version 24
   * @param name null unless the recipient gave one
   */
  @io.avaje.jsonb.Json
  public record Recipient(
      String mail,
      String language,
      String event,
      String reference,
      String id,
      String ticket,
      long acceptedMillis,
      String place,
      Map<String, Long> notified,
      @Nullable Integer number,
      @Nullable String name) {
    public long transferId() {
      return HexFormat.fromHexDigitsToLong(id);
    }

    public boolean isAccepting(long nowMillis) {
      return nowMillis - acceptedMillis < ACCEPTING_MILLIS;
    }

    public String nameOrEmpty() {
      return name == null ? "" : name;
    }

    /** Identifies the recipient in the outbox. */
    public String outboxKey() {
      return id + reference;
    }

    public Recipient withAcceptance(long nowMillis, String givenName) {
      return new Recipient(
          mail,
          language,
          event,
          reference,
          id,
          ticket,
          nowMillis,
          place,
          notified,
          number,
          givenName.isEmpty() ? name : givenName);
    }

    public Recipient withPlace(String otherEvent, String otherPlace) {
      return new Recipient(
          mail,
          language,
          otherEvent,
          reference,
          id,
          ticket,
          acceptedMillis,
          otherPlace,
          notified,
          number,
          name);
    }

    /** An invitation that cannot be accepted, because no ticket has the number 0. */
    public Recipient withoutTicket() {
      return new Recipient(mail, language, event, reference, id, ticket, 0, "", notified, 0, name);
    }

    public Recipient withNotification(String kind, long email) {
      Map<String, Long> copy = new TreeMap<>(notified);
      copy.put(kind, email);
      return new Recipient(
          mail, language, event, reference, id, ticket, acceptedMillis, place, copy, number, name);
    }
  }

  /** A recipient as stored; the revision is 0 for a new one. */
  public record StoredRecipient(
      String workspace, String group, long revision, long endsWallMillis, Recipient recipient) {
    public PersonalDataChange replaceChange(Recipient next, long ends) {
      return KIND.put(workspace, key(), revision, ends, next);
    }

    public PersonalDataChange eraseChange() {
      return KIND.erase(workspace, key(), revision);
    }

    /** The recipient in the form of a search result. */
    PersonalDataStore.StoredBuyer asBuyer() {
      return new PersonalDataStore.StoredBuyer(
          group,
          0,
          endsWallMillis,
          Buyer.ofPaidOrder(
              recipient.event,
              recipient.reference,
              recipient.nameOrEmpty(),
              recipient.mail,
              recipient.language));
    }

    private String key() {
      return group + "/" + recipient.reference + "/" + recipient.id;
    }
  }

  public List<StoredRecipient> findByGroup(String workspace, String group) {
    return read(workspace, group, "");
  }

  public List<StoredRecipient> findByOrder(String workspace, String group, String reference) {
    return read(workspace, group, reference + "/");
  }

  private List<StoredRecipient> read(String workspace, String group, String prefix) {
    return personalData.records(workspace, KIND, group + "/" + prefix).stream()
        .map(TicketRecipientStore::parse)
        .toList();
  }

  public List<StoredRecipient> findByAddress(String workspace, String mail) {
    return personalData.index().recordsWithAddress(workspace, KIND, mail).stream()
        .map(TicketRecipientStore::parse)
        .toList();
  }

  static StoredRecipient parse(PersonalDataRecord record) {
    return new StoredRecipient(
        record.workspace(),
        record.key().substring(0, record.key().indexOf('/')),
        record.revision(),
        record.endsWallMillis(),
        KIND.parse(record));
  }

  /** The changes that end invitations. */
  public List<PersonalDataChange> erasureChanges(
      List<StoredRecipient> invitations, TimeSource time) {
    UndeliveredMails failures = new UndeliveredMails(personalData, time);
    List<PersonalDataChange> changes = new ArrayList<>();
    for (StoredRecipient entry : invitations) {
      changes.add(entry.eraseChange());
      changes.addAll(
          failures.erasureChanges(entry.workspace(), entry.group(), entry.recipient().outboxKey()));
    }
    return changes;
  }
}

package io.seatkeeper.server.personaldata.store;

import io.avaje.jsonb.Json;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.datakinds.PersonalDataKind;
import io.seatkeeper.server.datakinds.RecordGroup;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores receipt recipients other than the buyer, such as a company. They are found by the buyer's
 * email address. When the buyer is erased, an issued invoice's becomes a {@link KeptInvoice}.
 *
 * <p>Not for event loops. Methods throw like those of {@link PersonalDataStore}.
 */
public final class ReceiptRecipientStore {

  public static final PersonalDataKind<KeptRecipient> KIND =
      new PersonalDataKind<>(
          "recipient",
          KeptRecipient.class,
          RecordGroup.inKey(1, 2),
          Location.CELL,
          OnGoLive.SKIP_SALES);

  private final PersonalDataStore personalData;

  public ReceiptRecipientStore(PersonalDataStore personalData) {
    this.personalData = personalData;
  }

  /**
   * A stored recipient.
   *
   * @param event the key of the event through which the order was bought
   * @param mail the buyer's address; empty if not given
   */
  @Json
  public record KeptRecipient(
      String event, String order, String mail, String name, String address, String vatNumber) {
    KeptRecipient withMail(String other) {
      return new KeptRecipient(event, order, other, name, address, vatNumber);
    }
  }

  /**
   * A recipient with its record's metadata.
   *
   * @param group the order's placement group
   */
  public record RecipientRecord(
      String group, long revision, long endsWallMillis, KeptRecipient recipient) {
    /** The recipient as a stand-in, for an order without a stored buyer. */
    PersonalDataStore.StoredBuyer asBuyer() {
      Buyer buyer =
          Buyer.ofPaidOrder(recipient.event, recipient.order, recipient.name, recipient.mail, "");
      return new PersonalDataStore.StoredBuyer(group, 0, endsWallMillis, buyer);
    }
  }

  /** The recipient of an order's receipts; null when it is the buyer. */
  public @Nullable KeptRecipient find(String workspace, String group, String order) {
    PersonalDataRecord record = personalData.record(workspace, KIND, key(group, order));
    return record == null ? null : parse(record).recipient;
  }

  /** Stores a recipient, replacing any existing one. */
  public void save(String workspace, String group, long endsWallMillis, KeptRecipient recipient)
      throws InterruptedException {
    store(workspace, group, PersonalDataChange.ANY_REVISION, endsWallMillis, recipient);
  }

  /**
   * Changes the end of a recipient's retention, unless the record has changed since it was read.
   */
  public void retainUntil(String workspace, RecipientRecord record, long endsWallMillis)
      throws InterruptedException {
    store(workspace, record.group, record.revision, endsWallMillis, record.recipient);
  }

  public void updateBuyerAddress(String workspace, String group, String order, String mail)
      throws InterruptedException {
    PersonalDataRecord record = personalData.record(workspace, KIND, key(group, order));
    if (record != null && !parse(record).recipient.mail.equals(mail)) {
      KeptRecipient recipient = parse(record).recipient;
      store(workspace, group, record.revision(), record.endsWallMillis(), recipient.withMail(mail));
    }
  }

  /** The recipient that an issued invoice has kept; null if there is none. */
  public @Nullable KeptInvoice findKept(String workspace, String group, String order) {
    PersonalDataRecord record = personalData.record(workspace, KeptInvoice.KIND, key(group, order));
    return record == null ? null : KeptInvoice.KIND.parse(record);
  }

  /** Erases the recipient, also from an issued invoice. */
  public void erase(String workspace, String group, String order) throws InterruptedException {
    personalData.eraseOnRequest(
        Stream.of(KIND, KeptInvoice.KIND)
            .flatMap(
                kind -> Stream.ofNullable(personalData.record(workspace, kind, key(group, order))))
            .toList(),
        List.of());
  }

  private void store(
      String workspace, String group, long revision, long endsWallMillis, KeptRecipient recipient)
      throws InterruptedException {
    personalData.store(
        workspace, KIND, key(group, recipient.order), revision, endsWallMillis, recipient);
  }

  public static RecipientRecord parse(PersonalDataRecord record) {
    return new RecipientRecord(
        record.key().substring(record.key().indexOf('/') + 1),
        record.revision(),
        record.endsWallMillis(),
        KIND.parse(record));
  }

  private static String key(String group, String order) {
    return order + "/" + group;
  }
}

package io.seatkeeper.server.personaldata.retention;

import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardView.OrderKey;
import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.personaldata.retention.policy.BuyerRetentionPolicy;
import io.seatkeeper.server.personaldata.store.KeptInvoice;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.ReceiptRecipientStore;
import io.seatkeeper.server.personaldata.store.ReceiptRecipientStore.KeptRecipient;
import io.seatkeeper.server.personaldata.store.ReceiptRecipientStore.RecipientRecord;
import io.seatkeeper.server.state.events.EventArchive;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.state.readmodel.OrderIndex;
import io.seatkeeper.server.state.readmodel.OrderIndex.LocatedOrder;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the recipients of issued invoices for a period of their own, once their buyers are gone.
 */
public record InvoiceRetention(
    PersonalDataStore personalData,
    BuyerRetentionPolicy retention,
    OrderIndex orders,
    EventArchive archive) {

  /** The changes that keep the invoices among some records that are being erased. */
  public List<PersonalDataChange> keepAmong(List<PersonalDataRecord> erasedRecords) {
    return erasedRecords.stream()
        .filter(ReceiptRecipientStore.KIND::matches)
        .flatMap(record -> keep(record).stream())
        .toList();
  }

  private Optional<PersonalDataChange> keep(PersonalDataRecord record) {
    String workspace = record.workspace();
    int years = retention.invoiceYears(workspace);
    // Older nodes would neither show the record nor move it.
    if (years == 0 || !personalData.isReviewing()) {
      return Optional.empty();
    }
    RecipientRecord recipientRecord = ReceiptRecipientStore.parse(record);
    KeptRecipient recipient = recipientRecord.recipient();
    return findOrder(workspace, recipientRecord)
        .filter(order -> order.wasCaptured() && order.totalPaid() > 0)
        .map(order ->
            Instant.ofEpochMilli(order.changedWallMillis()).atZone(ZoneOffset.UTC).getYear())
        .map(year ->
            new KeptInvoice(recipient.name(), recipient.address(), recipient.vatNumber(), year))
        .map(invoice ->
            KeptInvoice.KIND.put(
                workspace,
                record.key(),
                PersonalDataChange.ANY_REVISION,
                invoice.endWallMillis(years),
                invoice));
  }

  private Optional<OrderView> findOrder(String workspace, RecipientRecord recipient) {
    String reference = recipient.recipient().order();
    return orders.read(List.of(new OrderKey(recipient.group(), reference))).stream()
        .map(LocatedOrder::order)
        .findFirst()
        .or(() ->
            archive
                .findDeleted(WorkspaceScope.of(workspace), recipient.recipient().event())
                .stream()
                .flatMap(event -> Stream.ofNullable(event.order(reference)))
                .findFirst());
  }

  /** The changes that apply the workspace's period to the invoices that are kept already. */
  Stream<PersonalDataChange> followRule(String workspace) {
    int years = retention.invoiceYears(workspace);
    long changedMillis = retention.ruleChangedWallMillis(workspace);
    return personalData.scan(workspace, KeptInvoice.KIND, "").stream()
        .flatMap(record -> {
          long end =
              retention.withGrace(
                  KeptInvoice.KIND.parse(record).endWallMillis(years),
                  record.endsWallMillis(),
                  changedMillis);
          return end == record.endsWallMillis() || personalData.fences().isFenced(record)
              ? Stream.empty()
              : Stream.of(record.retainUntil(end));
        });
  }
}

package io.seatkeeper.server.personaldata.buyers;

import io.seatkeeper.replication.personaldata.PersonalDataChange;
import io.seatkeeper.replication.personaldata.PersonalDataRecord;
import io.seatkeeper.server.personaldata.retention.InvoiceRetention;
import io.seatkeeper.server.personaldata.store.KeptMetadata;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.Forgotten;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests.InvoicedOrder;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.ReceiptRecipientStore;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Erases buyers on request. Issued invoices keep their recipients. */
record BuyerErasure(PersonalDataStore personalData, InvoiceRetention invoices) {

  /** Erases an order's buyer and metadata. */
  void eraseOrder(String workspace, String group, String order) throws InterruptedException {
    personalData.awaitLatest();
    var _ = erase(personalData.orderRecords(workspace, group, order));
  }

  /**
   * Erases what a buyer has entered. The shop's metadata stays, because a form may be sent empty
   * before the shop has read it.
   */
  void clearDetails(String workspace, String group, String order) throws InterruptedException {
    personalData.awaitLatest();
    var _ =
        erase(
            personalData.orderRecords(workspace, group, order).stream()
                .filter(record -> !KeptMetadata.KIND.matches(record))
                .toList());
  }

  /** Erases all records about the person with an email address. */
  Forgotten erasePerson(String workspace, String mail) throws InterruptedException {
    personalData.awaitLatest();
    personalData.fences().requireNoneIncoming();
    Forgotten result = erase(personalData.index().recordsAbout(workspace, mail));
    personalData.fences().requireNoneIncoming();
    return result;
  }

  private Forgotten erase(List<PersonalDataRecord> records) throws InterruptedException {
    List<PersonalDataChange> invoiceChanges = invoices.keepAmong(records);
    personalData.eraseOnRequest(records, invoiceChanges);
    Set<String> keptKeys =
        invoiceChanges.stream().map(PersonalDataChange::key).collect(Collectors.toSet());
    return Forgotten.of(
        records.size(),
        records.stream()
            .filter(ReceiptRecipientStore.KIND::matches)
            .filter(record -> keptKeys.contains(record.key()))
            .map(ReceiptRecipientStore.KIND::parse)
            .map(recipient -> new InvoicedOrder(recipient.event(), recipient.order()))
            .toList());
  }
}

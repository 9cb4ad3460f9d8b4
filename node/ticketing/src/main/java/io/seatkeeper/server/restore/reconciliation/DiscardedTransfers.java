package io.seatkeeper.server.restore.reconciliation;

import io.seatkeeper.server.mail.notifications.MailKinds;
import io.seatkeeper.server.orders.OrderService.LoadedOrder;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore.Recipient;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore.StoredRecipient;
import io.seatkeeper.server.tickets.resale.TransferService;

/** Ends the transfers that were accepted after a restore point, and are discarded. */
public final class DiscardedTransfers {
  private final PersonalDataStore personalData;
  private final TransferService transfers;

  public DiscardedTransfers(PersonalDataStore personalData, TransferService transfers) {
    this.personalData = personalData;
    this.transfers = transfers;
  }

  /**
   * Notifies the recipients who have accepted a transfer that the order lacks, or whose order is
   * dropped. Their invitations end too, or they could accept them again. Idempotent, and not for
   * event loops.
   */
  public void withdraw(String workspace, String group, String reference)
      throws InterruptedException {
    for (StoredRecipient record :
        new TicketRecipientStore(personalData).findByOrder(workspace, group, reference)) {
      Recipient recipient = record.recipient();
      Recipient withdrawnRecipient = recipient.withoutTicket();
      LoadedOrder order = transfers.orderOf(record);
      if (recipient.acceptedMillis() != 0
          && (order == null || !TransferService.isAccepted(order, recipient))) {
        long number = recipient.notified().getOrDefault(MailKinds.UPDATED, 0L) + 1;
        personalData.apply(
            transfers.notificationChanges(record, withdrawnRecipient, MailKinds.UPDATED, number));
      }
    }
  }
}

package io.seatkeeper.server.api.kinds;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.server.accounting.receipts.MovedReceipts;
import io.seatkeeper.server.accounting.receipts.ReceiptNumbers;
import io.seatkeeper.server.accounting.receipts.ReceiptWordingArchive;
import io.seatkeeper.server.accounting.seller.SellerRequests;
import io.seatkeeper.server.accounting.taxes.TaxStore;
import io.seatkeeper.server.api.idempotency.IdempotencyCache;
import io.seatkeeper.server.appearance.EmbedSites;
import io.seatkeeper.server.appearance.profile.Appearance;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.auth.RevokedSessions;
import io.seatkeeper.server.auth.StaffGrants;
import io.seatkeeper.server.cellcalls.CellMove;
import io.seatkeeper.server.datakinds.DataKinds;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.events.cancellation.store.EventCancellationStore;
import io.seatkeeper.server.events.details.EventDetailsStore;
import io.seatkeeper.server.events.pictures.PictureStore;
import io.seatkeeper.server.events.rescheduling.PendingFollowUp;
import io.seatkeeper.server.events.seatingcharts.CapacityOverrides;
import io.seatkeeper.server.events.seatingcharts.ChartDetailsStore;
import io.seatkeeper.server.events.seatingcharts.DraftDrawingStore;
import io.seatkeeper.server.events.seatingcharts.ImportAnswerStore;
import io.seatkeeper.server.imports.guests.GuestRemovalStore;
import io.seatkeeper.server.keys.BuyerSecrets;
import io.seatkeeper.server.keys.StoredSigningKey;
import io.seatkeeper.server.mail.limits.OrderAddressQuota;
import io.seatkeeper.server.mail.notifications.EventMessages;
import io.seatkeeper.server.mail.notifications.EventReminders;
import io.seatkeeper.server.orders.CheckoutBodies;
import io.seatkeeper.server.orders.checkout.AddressLimit;
import io.seatkeeper.server.orders.checkout.MarketingConsents;
import io.seatkeeper.server.payment.disputes.DisputeStore;
import io.seatkeeper.server.payment.method.EnabledMethods;
import io.seatkeeper.server.payment.paylater.PaymentMethods;
import io.seatkeeper.server.payment.refundretries.RequestedRefunds;
import io.seatkeeper.server.payment.tills.TillStore;
import io.seatkeeper.server.payment.unmatched.UnmatchedPaymentStore;
import io.seatkeeper.server.personaldata.store.Erasure;
import io.seatkeeper.server.personaldata.store.GroupFences;
import io.seatkeeper.server.personaldata.store.KeptInvoice;
import io.seatkeeper.server.personaldata.store.KeptMetadata;
import io.seatkeeper.server.personaldata.store.MailOutbox;
import io.seatkeeper.server.personaldata.store.PersonalDataRequests;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.ReceiptRecipientStore;
import io.seatkeeper.server.personaldata.store.TicketRecipientStore;
import io.seatkeeper.server.personaldata.store.UndeliveredMails;
import io.seatkeeper.server.restore.records.LaterEventChanges;
import io.seatkeeper.server.restore.records.LaterSales;
import io.seatkeeper.server.restore.records.RestoreRecord;
import io.seatkeeper.server.sales.codes.PromoCodeHolderStore;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import io.seatkeeper.server.sales.seatsio.SeatsioConfigStore;
import io.seatkeeper.server.sales.seatsio.SeatsioEvents;
import io.seatkeeper.server.sales.waitingroom.QueueSupplementalSettingsStore;
import io.seatkeeper.server.state.auditlog.ImportedHistory;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.purged.ImportedPurgedEvents;
import io.seatkeeper.server.tickets.ResalePolicy;
import io.seatkeeper.server.tickets.checkin.ImportedBarcodeStore;
import io.seatkeeper.server.tickets.checkin.ScanStore;
import io.seatkeeper.server.tickets.checkin.ScannerKeys;
import io.seatkeeper.server.tickets.resale.WaitingContacts;
import io.seatkeeper.server.translations.custom.CustomTextStore;
import io.seatkeeper.server.webhooks.WebhookStore;
import io.seatkeeper.server.webhooks.changefeed.DepartedChanges;
import io.seatkeeper.server.webhooks.changefeed.DepartedEvent;
import io.seatkeeper.server.workspace.apikeys.KeyEndpoints;
import io.seatkeeper.server.workspace.connections.IntegrationSettingsStore;
import io.seatkeeper.server.workspace.golive.GoLiveEndpoint;
import io.seatkeeper.server.workspace.staff.LoginThrottle;
import io.seatkeeper.server.workspace.staff.StaffStore;
import java.util.List;

/** Registers every kind of stored data. It is static, because a restore runs without a node. */
public final class StoredData {

  /** Membership and placement, which the replication layer stores. */
  private static final DocumentKind<Bytes> CLUSTER_FACTS =
      new DocumentKind<>(
          "log/",
          Bytes.class,
          Bytes.EMPTY,
          new DocumentOwner.Cluster(),
          Location.CELL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.NEVER,
          QuotaClass.NORMAL);

  public static final DataKinds KINDS =
      new DataKinds(
          List.of(
              PromoCodeStore.KIND,
              CheckoutBodies.SETTINGS,
              EventDetailsStore.KIND,
              EventCancellationStore.KIND,
              QueueSupplementalSettingsStore.KIND,
              PersonalDataRequests.REQUIRED_DETAILS,
              ResalePolicy.KIND,
              ScanStore.KIND,
              ImportedBarcodeStore.KIND,
              GuestRemovalStore.KIND,
              PaymentMethods.KIND,
              EventReminders.OVERRIDES,
              EventMessages.MESSAGES,
              PendingFollowUp.KIND,
              SeatsioConfigStore.KIND,
              SeatsioEvents.KIND,
              ScannerKeys.SERIES,
              ScannerKeys.ISSUED_IN_CELL,
              TaxStore.KIND,
              ReceiptWordingArchive.KIND,
              ReceiptNumbers.SERIES,
              DocumentStore.DELETED,
              ChartDetailsStore.KIND,
              ImportAnswerStore.KIND,
              CapacityOverrides.KIND,
              DraftDrawingStore.KIND,
              PictureStore.KIND,
              OrganiserProfileStore.KIND,
              Appearance.KIND,
              EmbedSites.KIND,
              EnabledMethods.KIND,
              CustomTextStore.KIND,
              SellerRequests.SELLER,
              ReceiptNumbers.PREFIXES,
              DisputeStore.KIND,
              RequestedRefunds.KIND,
              UnmatchedPaymentStore.KIND,
              TillStore.TILLS,
              TillStore.COLLECTED,
              WebhookStore.WEBHOOKS,
              WebhookStore.DELIVERIES,
              IntegrationSettingsStore.KIND,
              GoLiveEndpoint.PROGRESS,
              StaffGrants.KIND,
              RevokedSessions.KIND,
              KeyEndpoints.REVOKED,
              StoredSigningKey.KIND,
              BuyerSecrets.KIND,
              IdempotencyCache.KIND,
              LaterSales.KIND,
              LaterEventChanges.KIND,
              RestoreRecord.KIND,
              LaterSales.MOVED,
              MovedReceipts.SELLERS,
              ImportedHistory.KIND,
              ImportedPurgedEvents.HEADERS,
              ImportedPurgedEvents.PARTS,
              DepartedEvent.KIND,
              DepartedChanges.KIND,
              CellMove.KIND,
              CLUSTER_FACTS),
          List.of(
              PersonalDataStore.ORDER,
              ReceiptRecipientStore.KIND,
              KeptInvoice.KIND,
              KeptMetadata.KIND,
              Erasure.KIND,
              TicketRecipientStore.KIND,
              MailOutbox.UNSENT,
              UndeliveredMails.KIND,
              AddressLimit.KIND,
              OrderAddressQuota.KIND,
              MarketingConsents.KIND,
              WaitingContacts.KIND,
              PromoCodeHolderStore.KIND,
              PersonalDataStore.RULES,
              StaffStore.KIND,
              LoginThrottle.KIND,
              GroupFences.KIND));

  private StoredData() {}
}

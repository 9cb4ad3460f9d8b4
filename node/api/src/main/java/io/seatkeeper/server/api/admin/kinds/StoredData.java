package io.seatkeeper.server.api.admin.kinds;

import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.server.api.admin.access.KeyEndpoints;
import io.seatkeeper.server.api.admin.idempotency.IdempotencyCache;
import io.seatkeeper.server.api.admin.imports.GuestRemovalStore;
import io.seatkeeper.server.api.admin.seatsio.SeatsioConfigStore;
import io.seatkeeper.server.api.admin.seatsio.SeatsioEvents;
import io.seatkeeper.server.api.admin.setup.GoLiveEndpoint;
import io.seatkeeper.server.api.admin.setup.IntegrationSettingsStore;
import io.seatkeeper.server.api.admin.staff.LoginThrottle;
import io.seatkeeper.server.api.admin.staff.StaffStore;
import io.seatkeeper.server.api.inventory.appearance.EmbedSites;
import io.seatkeeper.server.api.inventory.charts.CapacityOverrides;
import io.seatkeeper.server.api.inventory.charts.ChartDetailsStore;
import io.seatkeeper.server.api.inventory.charts.DraftDrawingStore;
import io.seatkeeper.server.api.inventory.charts.ImportAnswerStore;
import io.seatkeeper.server.api.inventory.context.ImportedHistory;
import io.seatkeeper.server.api.inventory.documents.DocumentStore;
import io.seatkeeper.server.api.inventory.purged.ImportedPurgedEvents;
import io.seatkeeper.server.api.inventory.quarantine.LaterSales;
import io.seatkeeper.server.api.inventory.quarantine.RestoreRecord;
import io.seatkeeper.server.api.inventory.salesrules.CheckoutBodies;
import io.seatkeeper.server.api.inventory.salesrules.PromoCodeStore;
import io.seatkeeper.server.api.inventory.shows.Appearance;
import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.shows.EventDetailsStore;
import io.seatkeeper.server.api.inventory.shows.OrganiserProfileStore;
import io.seatkeeper.server.api.inventory.shows.PictureStore;
import io.seatkeeper.server.api.inventory.shows.SellerRequests;
import io.seatkeeper.server.api.inventory.texts.CustomTextStore;
import io.seatkeeper.server.api.inventory.undecided.LaterEventChanges;
import io.seatkeeper.server.api.inventory.waitingroom.QueueSupplementalSettingsStore;
import io.seatkeeper.server.api.shop.changes.DepartedChanges;
import io.seatkeeper.server.api.shop.changes.DepartedEvent;
import io.seatkeeper.server.api.shop.changes.WebhookStore;
import io.seatkeeper.server.api.shop.checkout.AddressLimit;
import io.seatkeeper.server.api.shop.checkout.EnabledMethods;
import io.seatkeeper.server.api.shop.checkout.MarketingConsents;
import io.seatkeeper.server.api.shop.mailguard.OrderAddressQuota;
import io.seatkeeper.server.api.shop.mails.EventMessages;
import io.seatkeeper.server.api.shop.mails.EventReminders;
import io.seatkeeper.server.api.shop.payments.DisputeStore;
import io.seatkeeper.server.api.shop.payments.PaymentMethods;
import io.seatkeeper.server.api.shop.payments.TillStore;
import io.seatkeeper.server.api.shop.receipts.MovedReceipts;
import io.seatkeeper.server.api.shop.receipts.ReceiptNumbers;
import io.seatkeeper.server.api.shop.receipts.ReceiptWordingArchive;
import io.seatkeeper.server.api.shop.receipts.TaxStore;
import io.seatkeeper.server.api.shop.resale.WaitingContacts;
import io.seatkeeper.server.api.shop.rescheduling.PendingFollowUp;
import io.seatkeeper.server.api.shop.tickets.ImportedBarcodeStore;
import io.seatkeeper.server.api.shop.tickets.ResalePolicy;
import io.seatkeeper.server.api.shop.tickets.ScanStore;
import io.seatkeeper.server.api.shop.tickets.ScannerKeys;
import io.seatkeeper.server.auth.RevokedSessions;
import io.seatkeeper.server.auth.StaffGrants;
import io.seatkeeper.server.cell.CellMove;
import io.seatkeeper.server.keys.BuyerSecrets;
import io.seatkeeper.server.keys.StoredSigningKey;
import io.seatkeeper.server.lifecycle.DataKinds;
import io.seatkeeper.server.lifecycle.DocumentKind;
import io.seatkeeper.server.lifecycle.DocumentKind.Archiving;
import io.seatkeeper.server.lifecycle.DocumentKind.OnRestore;
import io.seatkeeper.server.lifecycle.DocumentKind.QuotaClass;
import io.seatkeeper.server.lifecycle.DocumentOwner;
import io.seatkeeper.server.lifecycle.Location;
import io.seatkeeper.server.lifecycle.OnGoLive;
import io.seatkeeper.server.ticketing.personaldata.Erasure;
import io.seatkeeper.server.ticketing.personaldata.GroupFences;
import io.seatkeeper.server.ticketing.personaldata.KeptInvoice;
import io.seatkeeper.server.ticketing.personaldata.KeptMetadata;
import io.seatkeeper.server.ticketing.personaldata.MailOutbox;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataRequests;
import io.seatkeeper.server.ticketing.personaldata.PersonalDataStore;
import io.seatkeeper.server.ticketing.personaldata.PromoCodeHolderStore;
import io.seatkeeper.server.ticketing.personaldata.ReceiptRecipientStore;
import io.seatkeeper.server.ticketing.personaldata.TicketRecipientStore;
import io.seatkeeper.server.ticketing.personaldata.UndeliveredMails;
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

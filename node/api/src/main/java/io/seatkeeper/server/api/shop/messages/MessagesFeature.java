package io.seatkeeper.server.api.shop.messages;

import io.seatkeeper.server.api.inventory.shows.EventCancellationStore;
import io.seatkeeper.server.api.inventory.wiring.ApiContext;
import io.seatkeeper.server.api.inventory.wiring.ApiFeature;
import io.seatkeeper.server.api.shop.mails.ContactMails;
import io.seatkeeper.server.api.shop.mails.EventMessages;
import io.seatkeeper.server.api.shop.mails.NotificationService;

/** The routes and the task for messages to an event's buyers. */
public final class MessagesFeature extends ApiFeature {
  public MessagesFeature(
      ApiContext context,
      NotificationService notifications,
      EventMessages messages,
      ContactMails contactMails,
      EventCancellationStore cancellations) {
    MessageDeliveryTask delivery =
        new MessageDeliveryTask(
            context.personalData(),
            context.events(),
            context.time(),
            messages.store(),
            notifications,
            contactMails,
            cancellations,
            context.shards());
    addRoutes(
        new MessageEndpoints(
                context.mail(),
                context.events(),
                context.time(),
                messages,
                notifications,
                delivery)
            .routes());
    schedule(delivery::start);
  }
}

package io.seatkeeper.server.api.messages;

import io.seatkeeper.server.api.mails.ContactMails;
import io.seatkeeper.server.api.mails.EventMessages;
import io.seatkeeper.server.api.mails.NotificationService;
import io.seatkeeper.server.api.shows.EventCancellationStore;
import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;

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
            cancellations);
    addRoutes(
        new MessageEndpoints(
                context.catalogue(),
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

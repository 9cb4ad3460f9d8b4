package io.seatkeeper.server.mail.bulkmessages;

import io.seatkeeper.server.api.feature.ApiContext;
import io.seatkeeper.server.api.feature.ApiFeature;
import io.seatkeeper.server.events.details.EventDetailsFeature;
import io.seatkeeper.server.mail.wiring.MailsFeature;

/** The routes and the task for messages to an event's buyers. */
public final class MessagesFeature extends ApiFeature {
  public MessagesFeature(ApiContext context, EventDetailsFeature details, MailsFeature mails) {
    MessageDeliveryTask delivery =
        new MessageDeliveryTask(
            context.personalData(),
            context.events(),
            context.time(),
            mails.messages().store(),
            mails.notifications(),
            mails.contactMails(),
            details.cancellations(),
            context.shards());
    addRoutes(
        new MessageEndpoints(
                context.mail(),
                context.events(),
                context.time(),
                mails.messages(),
                mails.notifications(),
                delivery)
            .routes());
    schedule(delivery::start);
  }
}

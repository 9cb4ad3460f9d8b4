package io.seatkeeper.server.api.messages;

import io.seatkeeper.server.api.wiring.ApiContext;
import io.seatkeeper.server.api.wiring.ApiFeature;
import io.seatkeeper.server.api.mails.MailsFeature;
import io.seatkeeper.server.api.shows.EventCancellationStore;

/** The routes and the task for messages to an event's buyers. */
public final class MessagesFeature extends ApiFeature {
  public MessagesFeature(
      ApiContext context, MailsFeature mails, EventCancellationStore cancellations) {
    MessageDeliveryTask delivery =
        new MessageDeliveryTask(
            context, mails.messages.store(), mails.desk, mails.contacts, cancellations);
    addRoutes(new MessageEndpoints(context, mails.messages, mails.desk, delivery).routes());
    schedule(delivery::start);
  }
}

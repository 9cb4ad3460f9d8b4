package io.seatkeeper.server.mail.bulkmessages;

import static io.seatkeeper.server.route.RouteAccess.SECRET;
import static io.seatkeeper.server.route.RouteScope.EVENT;

import io.seatkeeper.core.command.KeyRole;
import io.seatkeeper.core.state.ShardView;
import io.seatkeeper.replication.Reply;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.mail.bulkmessages.MessageBodies.MessageDraft;
import io.seatkeeper.server.mail.bulkmessages.MessageBodies.MessagePreview;
import io.seatkeeper.server.mail.bulkmessages.MessageBodies.MessageState;
import io.seatkeeper.server.mail.bulkmessages.MessageBodies.NewMessage;
import io.seatkeeper.server.mail.bulkmessages.MessageBodies.SentMessage;
import io.seatkeeper.server.mail.bulkmessages.MessageBodies.SentMessages;
import io.seatkeeper.server.mail.notifications.EventMessages;
import io.seatkeeper.server.mail.notifications.EventMessages.Delivery;
import io.seatkeeper.server.mail.notifications.EventMessages.Message;
import io.seatkeeper.server.mail.notifications.EventMessages.Stored;
import io.seatkeeper.server.mail.notifications.NotificationService;
import io.seatkeeper.server.mail.smtp.ActiveMailServer;
import io.seatkeeper.server.mail.smtp.DirectMail;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.mail.smtp.SmtpClient;
import io.seatkeeper.server.personaldata.store.MailAddress;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.requests.ApiResponse;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.requests.Route;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.text.NormalizedText;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Endpoints that preview, send and list messages to an event's buyers. */
record MessageEndpoints(
    ActiveMailServer mailServer,
    EventDirectory events,
    TimeSource time,
    EventMessages messages,
    NotificationService notifications,
    MessageDeliveryTask delivery) {
  private static final String PATH = "/v1/events/{event}/messages";

  /** Every buyer's record notes each message. */
  private static final int MAX_PER_EVENT = 30;

  List<Route> routes() {
    return List.of(
        Route.read(PATH, EVENT, SECRET)
            .allowing(KeyRole.READER, KeyRole.BOX_OFFICE)
            .returning(200, SentMessages.class)
            .handle(this::list),
        Route.post(PATH, EVENT, SECRET)
            .accepting(NewMessage.class)
            .returning(201, SentMessage.class)
            .handle(this::send),
        Route.postUnkeyed(PATH + "/previews", EVENT, SECRET)
            .accepting(MessageDraft.class)
            .returning(200, MessagePreview.class)
            .handle(this::preview));
  }

  private ApiResponse list(Exchange exchange) {
    EventMetadata event = events.find(exchange);
    List<SentMessage> items =
        messages.store().get(event.workspace(), event.key()).record().messages().reversed().stream()
            .map(message -> toMessageBody(event, message))
            .toList();
    return ApiResponse.json(200, new SentMessages(items));
  }

  private SentMessage toMessageBody(EventMetadata event, Message message) {
    Delivery progress = delivery.progress(event, message);
    return new SentMessage(
        message.id(),
        message.subject(),
        message.text(),
        Instant.ofEpochMilli(message.createdMillis()).toString(),
        message.result() == null ? MessageState.SENDING : MessageState.SENT,
        progress.recipients(),
        progress.sent(),
        progress.failed());
  }

  private ApiResponse send(Exchange exchange) throws InterruptedException {
    NewMessage body = exchange.body(NewMessage.class);
    String subject = validateSubjectAndText(body.subject(), body.text());
    EventMetadata event = events.find(exchange);
    var _ = requireMailServer(event);
    // A retry has the same id. Orders are stamped by the log's clock, which may be ahead.
    String id = HexFormat.of().toHexDigits(exchange.keys().commandKey("message").identityHigh());
    long now = Math.max(time.millis(), event.shard().read(ShardView::wallMillis));
    Message message =
        new Message(
            id,
            subject,
            body.text().strip(),
            now,
            Objects.requireNonNullElse(body.perHour(), 0),
            null);
    Reply reply =
        messages
            .store()
            .update(event.workspace(), event.key(), before -> appendMessage(before, message))
            .reply();
    Message storedMessage =
        messages.store().get(event.workspace(), event.key()).record().messages().stream()
            .filter(other -> other.id().equals(id))
            .findFirst()
            .orElse(message);
    return CommandDispatcher.withCausalToken(
        ApiResponse.json(201, toMessageBody(event, storedMessage)), reply);
  }

  private static Stored appendMessage(Stored before, Message message) {
    if (before.messages().stream().anyMatch(other -> other.id().equals(message.id()))) {
      return before;
    }
    if (before.messages().size() >= MAX_PER_EVENT) {
      throw Problem.of(
              ProblemCode.MESSAGE_LIMIT_REACHED,
              "An event can have at most "
                  + MAX_PER_EVENT
                  + " messages. Export the attendees to write to them again.")
          .toException();
    }
    return new Stored(Stream.concat(before.messages().stream(), Stream.of(message)).toList());
  }

  private ApiResponse preview(Exchange exchange) throws InterruptedException {
    MessageDraft draft = exchange.body(MessageDraft.class);
    String subject = validateSubjectAndText(draft.subject(), draft.text());
    EventMetadata event = events.find(exchange);
    String language = Objects.requireNonNullElse(draft.language(), "en");
    EmailBody body =
        messages.preview(event, draft.text().strip(), language, exchange.buyersOrigin());
    if (draft.testTo() != null) {
      MailSettings settings = requireMailServer(event);
      mailServer.requireLinkable(exchange.buyersOrigin());
      SmtpClient.SendResult result =
          DirectMail.send(
              settings,
              MailAddress.parseOptional(draft.testTo(), "/testTo"),
              subject,
              body,
              language);
      if (result.delivery() != SmtpClient.Delivery.SENT) {
        throw Problem.of(
                ProblemCode.MAIL_NOT_POSSIBLE,
                "The mail server did not accept the test email: " + result.reason())
            .toException();
      }
    }
    int recipients = delivery.audience(event, "", Long.MAX_VALUE).size();
    return ApiResponse.json(
        200, new MessagePreview(recipients, subject, body.plainText(), body.previewHtml(language)));
  }

  private MailSettings requireMailServer(EventMetadata event) {
    notifications.requireMailServer();
    MailSettings settings = mailServer.settings();
    if (settings == null || !mailServer.isAllowedFor(event.workspace())) {
      throw Problem.of(
              ProblemCode.MAIL_NOT_POSSIBLE,
              "The test workspace sends no email after going live. Use a key of the live"
                  + " workspace.")
          .toException();
    }
    return settings;
  }

  private static String validateSubjectAndText(String input, String text) {
    String subject = NormalizedText.stripInvisible(input);
    if (subject.isBlank() || NormalizedText.hasControls(subject)) {
      throw Problems.invalidValue("/subject", "Enter a subject of one line.");
    }
    if (text.isBlank()) {
      throw Problems.invalidValue("/text", "Enter the message.");
    }
    return subject;
  }
}

package io.seatkeeper.server.sales.waitingroom;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.replication.coordination.WorkerPool;
import io.seatkeeper.replication.peer.PeerReader;
import io.seatkeeper.replication.peer.PeerRejectedException;
import io.seatkeeper.replication.peer.PeerUnreachableException;
import io.seatkeeper.replication.peer.PeerWriter;
import io.seatkeeper.replication.storage.NodeIdentity;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.server.mail.smtp.ActiveMailServer;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.EmailMessage;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.mail.smtp.SmtpClient;
import io.seatkeeper.server.problem.Problem;
import io.seatkeeper.server.problem.ProblemCode;
import io.seatkeeper.server.problem.ProblemException;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.state.events.EventDirectory;
import io.seatkeeper.server.state.events.EventMetadata;
import io.seatkeeper.server.state.events.WorkspaceScope;
import io.seatkeeper.server.translations.EmailTexts;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.webhooks.client.WebhookClient;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Sends queue registration links synchronously. Nothing is stored about the recipients except, for
 * a few minutes, that they were sent a link. The node that coordinates emails sends all links, so
 * that their limits hold for the whole cluster.
 */
final class RegistrationLinkSender implements AutoCloseable {

  /** Shorter than the browser's request timeout. */
  private static final Duration SEND_TIMEOUT = Duration.ofSeconds(12);

  /** Nobody can flood somebody else's inbox or phone. */
  private static final long COOLDOWN_NANOS = Duration.ofMinutes(10).toNanos();

  static final String KIND = "registration-link";
  private static final int MAX_REMEMBERED = 100_000;
  private static final int MAX_WAITING = 64;

  private final TimeSource time;
  private final WorkerPool workers;
  private final EventDirectory events;
  private final ActiveMailServer activeMailServer;
  private final WebhookClient webhookClient;
  private final QueueSigningKeys keys;
  private final PageTexts texts;
  private final OrganiserProfileStore profiles;
  private final Semaphore waiting = new Semaphore(MAX_WAITING);
  private final SequencedMap<String, Long> sentNanos = new LinkedHashMap<>();
  private @Nullable MailSettings settings;
  private @Nullable SmtpClient client;

  RegistrationLinkSender(
      ActiveMailServer activeMailServer,
      EventDirectory events,
      WorkerPool workers,
      TimeSource time,
      WebhookClient webhookClient,
      QueueSigningKeys keys,
      PageTexts texts,
      OrganiserProfileStore profiles) {
    this.activeMailServer = activeMailServer;
    this.events = events;
    this.workers = workers;
    this.time = time;
    this.webhookClient = webhookClient;
    this.keys = keys;
    this.texts = texts;
    this.profiles = profiles;
  }

  /**
   * The target of a registration link.
   *
   * @param origin the origin of the buyers' pages
   * @param shop the page that follows the queue; empty for the built-in one
   */
  record Link(EventMetadata event, String origin, String shop, String language) {

    String toUrl(byte[] secret) {
      String query = shop.isEmpty() ? "" : "?shop=" + URLEncoder.encode(shop, UTF_8);
      return origin + "/e/" + event.key() + query + "#registration=" + Base64Url.of(secret);
    }

    String eventName() {
      return event.readOr(
          event.key(), (_, view) -> view.name().isEmpty() ? event.key() : view.name());
    }
  }

  /** Returns the configured origin. One taken from the request could point links anywhere. */
  String requirePagesOrigin() {
    if (activeMailServer.pagesUrl().isEmpty()) {
      throw Problem.of(
              ProblemCode.REGISTRATION_NOT_OFFERED,
              "A link needs the address of your pages. Set it in the box office's settings, or as"
                  + " mail.pages in the configuration.")
          .toException();
    }
    return activeMailServer.pagesUrl();
  }

  /** Rejects the request if the workspace cannot send email. */
  MailSettings requireMail(String workspace) {
    if (!activeMailServer.isAllowedFor(workspace)) {
      throw Problem.of(
              ProblemCode.MAIL_NOT_POSSIBLE,
              "This test workspace has ended and no longer sends email.")
          .toException();
    }
    MailSettings now = activeMailServer.settings();
    if (now == null) {
      throw Problem.of(
              ProblemCode.MAIL_NOT_POSSIBLE, "No mail server is configured. Set one up first.")
          .toException();
    }
    return now;
  }

  private enum Result {
    SENT,
    INVALID_ADDRESS,
    OVERLOADED,
    FAILED
  }

  void sendByMail(Link link, String to, byte[] secret) throws InterruptedException {
    requireMail(link.event().workspace());
    requireSent(send(link, to, secret, ""));
  }

  void sendBySms(Link link, String phone, byte[] secret, String url) throws InterruptedException {
    requireSent(send(link, phone, secret, url));
  }

  /**
   * @param url of the service for text messages; empty for an email
   */
  private Result send(Link link, String to, byte[] secret, String url) throws InterruptedException {
    WorkerPool.Worker coordinator = workers.leaderOf(NodeIdentity.PEOPLE, KIND).orElse(null);
    if (coordinator == null) {
      return sendLocally(link, to, secret, url);
    }
    PeerWriter request = new PeerWriter();
    List.of(link.event.workspace(), link.event.key(), link.origin, link.shop, link.language, to)
        .forEach(request::text);
    try {
      return Result.valueOf(
          new String(coordinator.call(request.bytes(secret).text(url).toBytes()), UTF_8));
    } catch (PeerRejectedException _) {
      return sendLocally(link, to, secret, url);
    } catch (PeerUnreachableException _) {
      return Result.FAILED;
    }
  }

  /** Sends a link for another node. */
  byte[] sendForPeer(byte[] message) throws InterruptedException {
    PeerReader request = new PeerReader(message);
    try {
      EventMetadata event = events.find(WorkspaceScope.of(request.text()), request.text());
      Link link = new Link(event, request.text(), request.text(), request.text());
      return sendLocally(link, request.text(), request.bytes(), request.text())
          .name()
          .getBytes(UTF_8);
    } catch (ProblemException e) {
      throw new PeerRejectedException(e.problem().detail());
    }
  }

  private Result deliverMail(Link link, String to, byte[] secret) throws InterruptedException {
    MailSettings now = requireMail(link.event().workspace());
    EmailTexts emailTexts = new EmailTexts(texts, link.language());
    String name = link.eventName();
    EmailBody emailBody =
        new EmailBody()
            .withLetterhead(profiles.letterhead(link.event().workspace()))
            .paragraph(emailTexts.greeting(""))
            .paragraph(emailTexts.queueIntro(name))
            .button(emailTexts.queueLinkLabel(), link.toUrl(secret))
            .paragraph(emailTexts.queueIgnoreHint());
    String id = UUID.randomUUID() + now.from().substring(now.from().lastIndexOf('@'));
    EmailMessage email =
        new EmailMessage(
            id,
            to,
            emailTexts.queueSubject(name),
            emailBody,
            emailTexts.language(),
            null,
            "",
            null,
            List.of());
    return switch (smtpClientFor(now).send(email, SEND_TIMEOUT).delivery()) {
      case SENT -> Result.SENT;
      case REFUSED -> Result.INVALID_ADDRESS;
      case LATER, AWAY -> Result.FAILED;
    };
  }

  private Result deliverSms(Link link, String phone, byte[] secret, String url)
      throws InterruptedException {
    String address = link.toUrl(secret);
    String subject =
        new EmailTexts(texts, link.language()).queueSubject(link.eventName()) + " " + address;
    byte[] body =
        new JsonObject()
            .put("event", link.event().key())
            .put("phone", phone)
            .put("url", address)
            .put("text", subject)
            .toBuffer()
            .getBytes();
    String id = "sms_" + UUID.randomUUID();
    return webhookClient.send(url, keys.smsSecret(link.event()), id, body).isDelivered()
        ? Result.SENT
        : Result.FAILED;
  }

  static RuntimeException invalidAddress() {
    return Problems.invalidValue(
        "/mail", "Email cannot be delivered to this address. Check the spelling.");
  }

  /** A recent recipient gets the usual response, but no second link. */
  private Result sendLocally(Link link, String to, byte[] secret, String url)
      throws InterruptedException {
    String person = Base64Url.of(secret);
    if (!waiting.tryAcquire()) {
      return Result.OVERLOADED;
    }
    Result result = Result.FAILED;
    try {
      if (tryStartCooldown(person)) {
        result = url.isEmpty() ? deliverMail(link, to, secret) : deliverSms(link, to, secret, url);
      } else {
        result = Result.SENT;
      }
      return result;
    } finally {
      waiting.release();
      if (result != Result.SENT) {
        clearCooldown(person);
      }
    }
  }

  private static void requireSent(Result result) {
    switch (result) {
      case SENT -> {}
      case INVALID_ADDRESS -> throw invalidAddress();
      case OVERLOADED -> throw Problems.overloaded(2).toException();
      case FAILED ->
          throw Problem.of(
                  ProblemCode.UNAVAILABLE, "The link could not be sent. Try again in a minute.")
              .retryAfter(60)
              .toException();
    }
  }

  private synchronized boolean tryStartCooldown(String person) {
    long now = time.nanos();
    while (!sentNanos.isEmpty()
        && (sentNanos.size() >= MAX_REMEMBERED
            || now - sentNanos.firstEntry().getValue() > COOLDOWN_NANOS)) {
      sentNanos.pollFirstEntry();
    }
    return sentNanos.putIfAbsent(person, now) == null;
  }

  private synchronized void clearCooldown(String person) {
    sentNanos.remove(person);
  }

  /** These mails have connections of their own: tickets do not wait behind them. */
  private synchronized SmtpClient smtpClientFor(MailSettings now) {
    if (client == null || !now.equals(settings)) {
      close();
      client = new SmtpClient(now);
      settings = now;
    }
    return client;
  }

  @Override
  public synchronized void close() {
    if (client != null) {
      client.close();
      client = null;
    }
  }
}

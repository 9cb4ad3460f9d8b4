package io.seatkeeper.server.mail.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.server.mail.smtp.MailSettings.Security;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.auth.authentication.UsernamePasswordCredentials;
import io.vertx.ext.mail.LoginOption;
import io.vertx.ext.mail.MailAttachment;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailClientBuilder;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import io.vertx.ext.mail.SMTPException;
import io.vertx.ext.mail.StartTLSOptions;
import java.io.IOException;
import java.net.IDN;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends emails to the organiser's mail server on dedicated threads, so that no request waits for a
 * slow server.
 */
public final class SmtpClient implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(SmtpClient.class);

  /** Concurrent connections to the server. Exchange Online rejects a fourth. */
  public static final int MAX_CONNECTIONS = 3;

  /** Ways to log in with a password; others would fail first, and servers count failures. */
  private static final String PASSWORD_METHODS =
      "CRAM-SHA256 CRAM-SHA1 CRAM-MD5 DIGEST-MD5 PLAIN LOGIN";

  private static final String TOKEN_METHOD = "XOAUTH2";

  private static final int CONNECT_MILLIS = 10_000;

  /** Servers may scan an email for this long before they accept it. */
  private static final long REPLY_SECONDS = 600;

  /** Short: a pooled connection to an address that has gone silent stalls the next email. */
  public static final int KEEP_ALIVE_SECONDS = 5;

  /** Some servers write whole pages. */
  private static final int MAX_REASON = 500;

  /** The client's error for an email that exceeds the server's advertised size limit. */
  private static final String TOO_LARGE = "message exceeds allowed size limit";

  private static final Pattern ADDRESS = Pattern.compile("[!-~&&[^,<>()]]+@[!-~&&[^,<>()@]]+");

  private final MailSettings settings;
  private final Vertx vertx;
  private final MailClient pool;
  private final Map<Integer, MailClient> numbered = new ConcurrentHashMap<>();

  public SmtpClient(MailSettings settings) {
    this.settings = settings;
    this.vertx =
        Vertx.builder()
            .with(new VertxOptions().setEventLoopPoolSize(1).setInternalBlockingPoolSize(2))
            .withTransport(new CoalescingTransport())
            .build();
    // The client fails in a callback when a server leaves in the middle; its answer says so, too.
    vertx.exceptionHandler(e -> LOG.debug("The SMTP client failed", e));
    this.pool = newClient(MAX_CONNECTIONS);
  }

  private MailClient newClient(int connections) {
    MailClientBuilder builder =
        MailClient.builder(vertx).with(toMailConfig(settings).setMaxPoolSize(connections));
    Path tokenFile = settings.tokenFile();
    if (tokenFile != null) {
      builder.withCredentialsSupplier(
          () -> vertx.executeBlocking(() -> readToken(settings.user(), tokenFile)));
    }
    return builder.build();
  }

  /** The settings that two nodes must share to send the same emails. Contains no secret. */
  public String accountIdentity() {
    return String.join(
        "\n",
        settings.host() + ":" + settings.port(),
        settings.user(),
        settings.from(),
        settings.fromName(),
        settings.replyTo(),
        settings.pages());
  }

  /** Tokens expire after about an hour, so each login reads the file again. */
  private static UsernamePasswordCredentials readToken(String user, Path file) throws IOException {
    return new UsernamePasswordCredentials(user, Files.readString(file, UTF_8).strip());
  }

  /**
   * Leaves hostname verification unset: the client verifies by default, and stops doing so if the
   * option is set.
   */
  private static MailConfig toMailConfig(MailSettings settings) {
    MailConfig config =
        new MailConfig()
            .setHostname(settings.host())
            .setPort(settings.port())
            .setOwnHostname(settings.ehloName())
            .setSsl(settings.security() == Security.TLS)
            .setStarttls(
                settings.security() == Security.STARTTLS
                    ? StartTLSOptions.REQUIRED
                    : StartTLSOptions.DISABLED)
            .setLogin(settings.user().isEmpty() ? LoginOption.DISABLED : LoginOption.REQUIRED)
            .setAuthMethods(settings.tokenFile() == null ? PASSWORD_METHODS : TOKEN_METHOD)
            .setKeepAliveTimeout(KEEP_ALIVE_SECONDS)
            .setUserAgent("Seatkeeper");
    config.setConnectTimeout(CONNECT_MILLIS);
    config.setIdleTimeout((int) REPLY_SECONDS);
    return settings.user().isEmpty() || settings.tokenFile() != null
        ? config
        : config.setUsername(settings.user()).setPassword(settings.password());
  }

  public enum Delivery {
    SENT,
    /** The server rejects this email for now, and may accept others. */
    LATER,
    /** The server accepts no email now: it is unreachable, or rejects the sender. */
    AWAY,
    /** The server rejects this email permanently, for example for an unknown address. */
    REFUSED
  }

  /**
   * The result of sending an email.
   *
   * @param reason the server's reply or the error; empty if the email was sent
   */
  public record SendResult(Delivery delivery, String reason) {
    /** Whether the account has reached a sending limit. */
    public boolean isThrottled() {
      return SmtpRejection.isSendingLimit(reason);
    }
  }

  /** Sends an email on a numbered connection, which is opened if needed, and awaits the reply. */
  public SendResult sendOn(int connection, EmailMessage email) throws InterruptedException {
    MailClient client = numbered.computeIfAbsent(connection, _ -> newClient(1));
    return send(client, email, Duration.ofSeconds(REPLY_SECONDS));
  }

  /** Closes a numbered connection that is idle, so that another node may open one. */
  public void disconnect(int connection) throws InterruptedException {
    MailClient client = numbered.remove(connection);
    try {
      if (client != null) {
        client
            .close()
            .toCompletionStage()
            .toCompletableFuture()
            .get(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
      }
    } catch (ExecutionException | TimeoutException e) {
      LOG.debug("The mail server did not confirm the end of a connection", e);
    }
  }

  /** Sends an email on a pooled connection, for a caller who waits. */
  public SendResult send(EmailMessage email, Duration timeout) throws InterruptedException {
    return send(pool, email, timeout);
  }

  private SendResult send(MailClient client, EmailMessage email, Duration timeout)
      throws InterruptedException {
    String to = toAsciiAddress(email.to());
    if (to == null) {
      return new SendResult(Delivery.REFUSED, "This is no mail address.");
    }
    try {
      client
          .sendMail(toMailMessage(email, to))
          .toCompletionStage()
          .toCompletableFuture()
          .get(timeout.toSeconds(), TimeUnit.SECONDS);
      return new SendResult(Delivery.SENT, "");
    } catch (TimeoutException e) {
      return new SendResult(Delivery.AWAY, "no answer in " + timeout.toSeconds() + " seconds");
    } catch (ExecutionException e) {
      return e.getCause() instanceof SMTPException rejection
          ? new SendResult(
              SmtpRejection.classify(rejection), truncateReason(SmtpRejection.replyText(rejection)))
          : failureResult(e.getCause());
    }
  }

  private static SendResult failureResult(@Nullable Throwable failure) {
    String reason = String.valueOf(failure == null ? null : failure.getMessage());
    return reason.startsWith(TOO_LARGE)
        ? new SendResult(Delivery.LATER, reason)
        : new SendResult(Delivery.AWAY, truncateReason(String.valueOf(failure)));
  }

  private static String truncateReason(String reason) {
    return reason.length() > MAX_REASON ? reason.substring(0, MAX_REASON) + "…" : reason;
  }

  /**
   * Encodes the sender and subject itself, because the client would split multi-byte characters.
   */
  private MailMessage toMailMessage(EmailMessage email, String to) {
    MailMessage message =
        new MailMessage()
            .setFrom(settings.from())
            .setTo(to)
            .addHeader("From", MailHeaderEncoder.encodeSender(senderName(email), settings.from()))
            .addHeader("Subject", MailHeaderEncoder.encodeSubject(email.subject()))
            .addHeader("Message-ID", "<" + email.id() + ">")
            .addHeader("Auto-Submitted", "auto-generated")
            .setText(email.body().plainText())
            .setHtml(email.body().html(email.language()));
    if (!settings.replyTo().isEmpty()) {
      message.addHeader("Reply-To", settings.replyTo());
    }
    List<MailAttachment> images =
        email.body().images().stream()
            .map(image ->
                AttachmentStream.attachmentOf(Buffer.buffer(image.content().toArray()))
                    .setContentType(image.contentType())
                    .setContentId("<" + image.contentId() + ">")
                    .setDisposition("inline"))
            .toList();
    if (!images.isEmpty()) {
      message.setInlineAttachment(images);
    }
    return email.pdf() == null
        ? message
        : message.setAttachment(
            AttachmentStream.attachmentOf(email.pdf())
                .setName(email.pdfName())
                .setContentType("application/pdf")
                .setDisposition("attachment"));
  }

  /** The configured name, or else the organiser's without what a header cannot have. */
  private String senderName(EmailMessage email) {
    return settings.fromName().isEmpty()
        ? email.body().letterhead().name().replaceAll("[\\p{C}<>\"()@]", "").strip()
        : settings.fromName();
  }

  /** Converts an internationalised domain to ASCII; null if the address is invalid. */
  private static @Nullable String toAsciiAddress(String input) {
    int at = input.lastIndexOf('@');
    try {
      String domain = IDN.toASCII(input.substring(at + 1), IDN.ALLOW_UNASSIGNED);
      String address = input.substring(0, at + 1) + domain;
      return ADDRESS.matcher(address).matches() ? address : null;
    } catch (IllegalArgumentException _) {
      return null;
    }
  }

  @Override
  public void close() {
    pool.close();
    numbered.values().forEach(MailClient::close);
    vertx.close();
  }
}

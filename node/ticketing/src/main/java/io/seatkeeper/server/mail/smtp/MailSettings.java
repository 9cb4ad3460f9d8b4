package io.seatkeeper.server.mail.smtp;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A node's settings for sending email.
 *
 * @param user the login name; empty for no login
 * @param password empty if a token is used
 * @param from the sender's address
 * @param fromName the sender's display name; may be empty
 * @param replyTo the Reply-To address; empty for the sender's
 * @param pages the pages' public URL, without a trailing slash; empty while there is none
 * @param tokenFile a file with an OAuth 2 access token, read at each login; null for a password
 */
public record MailSettings(
    String host,
    int port,
    Security security,
    String user,
    String password,
    String from,
    String fromName,
    String replyTo,
    String pages,
    @Nullable Path tokenFile) {
  /** The mail submission port. */
  public static final int PORT = 587;

  /** The pattern of a sender's address. */
  public static final String ADDRESS = "[!-~&&[^\\s<>(),;:\"@]]+@[A-Za-z0-9.-]+";

  /** The pattern of a sender's display name. */
  public static final String NAME = "[^\\p{C}<>\"()@]{0,100}";

  private static final Pattern DOMAIN =
      Pattern.compile("(?i)https?://([a-z0-9.-]+\\.[a-z][a-z0-9-]*)(?:[:/].*)?");

  /** The encryption of the connection to the mail server. */
  public enum Security {
    /** Starts in plain text, and must upgrade to TLS before anything is sent. */
    STARTTLS,
    /** TLS from the first byte. */
    TLS,
    /** No encryption. */
    NONE
  }

  /**
   * The name by which the node introduces itself: the pages' domain, or else the sender's. Servers
   * reject a container's name and {@code localhost}.
   */
  String ehloName() {
    Matcher domain = DOMAIN.matcher(pages);
    return domain.matches() ? domain.group(1) : from.substring(from.lastIndexOf('@') + 1);
  }

  /** Without the password: settings are shown in errors. */
  @Override
  public String toString() {
    return "mail from %s over %s:%d (%s)".formatted(from, host, port, security);
  }
}

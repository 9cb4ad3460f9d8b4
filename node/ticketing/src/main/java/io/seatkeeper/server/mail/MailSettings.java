package io.seatkeeper.server.mail;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A node's settings for sending email.
 *
 * @param host the mail server
 * @param security how the connection is kept private
 * @param user who logs in; empty for nobody
 * @param password empty where there is a token instead
 * @param from the sender's address
 * @param fromName what the sender is called; may be empty
 * @param replyTo where answers go; empty for the sender
 * @param pages where buyers reach the pages, without a slash at the end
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
  /** The same with a password, or without a login. */
  public MailSettings(
      String host,
      int port,
      Security security,
      String user,
      String password,
      String from,
      String fromName,
      String replyTo,
      String pages) {
    this(host, port, security, user, password, from, fromName, replyTo, pages, null);
  }

  /** The port to which programs hand mail in. */
  public static final int PORT = 587;

  /** What a sender's address looks like. */
  public static final String ADDRESS = "[!-~&&[^\\s<>(),;:\"@]]+@[A-Za-z0-9.-]+";

  /** What a sender may be called. */
  public static final String NAME = "[^\\p{C}<>\"()@]{0,100}";

  private static final Pattern DOMAIN =
      Pattern.compile("(?i)https?://([a-z0-9.-]+\\.[a-z][a-z0-9-]*)(?:[:/].*)?");

  /** How a connection to the mail server is kept private. */
  public enum Security {
    /** It begins in plain text and must change to TLS before anything is said. */
    STARTTLS,
    /** TLS from the first byte. */
    TLS,
    /** Everybody on the way can read it. */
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

package io.seatkeeper.server.mail.smtp;

import io.seatkeeper.server.mail.smtp.SmtpClient.Delivery;
import io.vertx.ext.mail.SMTPException;
import java.util.regex.Pattern;

/**
 * Classifies a mail server's rejection by its SMTP step and enhanced status code (RFC 3463). Only a
 * problem with the buyer's address is permanent; anything else is fixable or temporary.
 */
final class SmtpRejection {
  /** The prefixes of the client's error messages, by SMTP step. */
  private static final String SENDER_STEP = "sender address not accepted";

  private static final String RECIPIENT_STEP = "recipient address not accepted";
  private static final String DATA_STEP = "DATA command not accepted";
  private static final String BODY_STEP = "sending data failed";

  /** Excludes 5.1.7 and 5.1.8, which are about the sender, and vendors' own codes. */
  private static final Pattern NO_SUCH_ADDRESS = Pattern.compile("\\b5\\.1\\.(?:[0-6]|10)\\b");

  /** Postfix reports a rejected client or sender only at RCPT TO, even as 5.1.0. */
  private static final Pattern OUR_FAULT =
      Pattern.compile(
          "sender|from address|mail from|\\b(?:helo|ehlo)\\b|client host",
          Pattern.CASE_INSENSITIVE);

  /** Recipient rejections that are really about the sender, a full mailbox or the server. */
  private static final Pattern NOT_THE_ADDRESS =
      Pattern.compile(
          "\\b5\\.(1\\.[7-9]|2\\.2|[3467]\\.\\d)|relay|authenticat|quota|limit|spam|bl[ao]ck.?list",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern TOO_LARGE = Pattern.compile("^552|\\b5\\.3\\.4\\b");

  /** Providers word their sending limits freely, and not all of them use a temporary code. */
  private static final Pattern SENDING_LIMIT =
      Pattern.compile(
          "^421|\\b5\\.(4\\.5|1\\.90)\\b|throttl|rate.?limit|too many"
              + " (messages|e?-?mails|connections|requests)|credits exceeded"
              + "|(daily|hourly|monthly|sending|submission).{0,30}(quota|limit|rate)",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern MAILBOX_LIMIT =
      Pattern.compile(
          "\\b[45]\\.2\\.[123]\\b|receiving|(this|that|per) recipient|to (this|that) ",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern ADDRESS = Pattern.compile("\\S*@\\S*");

  private SmtpRejection() {}

  static Delivery classify(SMTPException rejection) {
    String step = String.valueOf(rejection.getMessage());
    String words = ADDRESS.matcher(replyText(rejection)).replaceAll("");
    boolean ofRecipient = step.startsWith(RECIPIENT_STEP);
    if (step.startsWith(SENDER_STEP)) {
      // Servers hear there how large a letter is.
      return TOO_LARGE.matcher(words).find() ? Delivery.LATER : Delivery.AWAY;
    }
    if (!ofRecipient && !step.startsWith(DATA_STEP) && !step.startsWith(BODY_STEP)) {
      return Delivery.AWAY;
    }
    boolean permanent =
        rejection.isPermanent()
            && !isSendingLimit(words)
            && !OUR_FAULT.matcher(words).find()
            && (NO_SUCH_ADDRESS.matcher(words).find()
                || (ofRecipient && !NOT_THE_ADDRESS.matcher(words).find()));
    return permanent ? Delivery.REFUSED : Delivery.LATER;
  }

  /** Whether a reply is about the sender's quota or rate, and so holds for every email. */
  static boolean isSendingLimit(String reply) {
    String words = ADDRESS.matcher(reply).replaceAll("");
    return SENDING_LIMIT.matcher(words).find() && !MAILBOX_LIMIT.matcher(words).find();
  }

  /** The server's full reply, with its status codes. */
  static String replyText(SMTPException rejection) {
    return String.join(" ", rejection.getReplyMessages());
  }
}

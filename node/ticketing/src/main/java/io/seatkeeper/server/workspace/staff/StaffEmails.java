package io.seatkeeper.server.workspace.staff;

import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.appearance.profile.OrganiserProfileStore;
import io.seatkeeper.server.mail.smtp.ActiveMailServer;
import io.seatkeeper.server.mail.smtp.DirectMail;
import io.seatkeeper.server.mail.smtp.EmailBody;
import io.seatkeeper.server.mail.smtp.MailSettings;
import io.seatkeeper.server.mail.smtp.SmtpClient;
import io.seatkeeper.server.personaldata.store.BuyerMail;
import io.seatkeeper.server.personaldata.store.MailState;
import io.seatkeeper.server.personaldata.store.PersonalDataStore;
import io.seatkeeper.server.personaldata.store.UndeliveredMails;
import io.seatkeeper.server.state.pending.PendingDecisions;
import io.seatkeeper.server.text.Letterhead;
import io.seatkeeper.server.translations.EmailTexts;
import io.seatkeeper.server.translations.PageTexts;
import io.seatkeeper.server.workspace.staff.StaffStore.StoredAccount;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the emails to staff. They bypass the outbox, which stores no links. */
final class StaffEmails {
  static final List<String> KINDS = List.of("invited", "reset", "changed");

  private static final Logger LOG = LoggerFactory.getLogger(StaffEmails.class);

  private final ActiveMailServer server;
  private final UndeliveredMails undelivered;
  private final PendingDecisions decisions;
  private final OrganiserProfileStore profiles;
  private final PageTexts texts;

  StaffEmails(
      PersonalDataStore personalData,
      ActiveMailServer server,
      PendingDecisions decisions,
      TimeSource time,
      OrganiserProfileStore profiles,
      PageTexts texts) {
    this.server = server;
    this.undelivered = new UndeliveredMails(personalData, time);
    this.decisions = decisions;
    this.profiles = profiles;
    this.texts = texts;
  }

  /** The URL that sets a password. The token is in the fragment, so it reaches no log. */
  static String passwordUrl(String origin, String token) {
    return origin + "/admin#password=" + token;
  }

  boolean canSend() {
    return server.isEnabled() && server.mayLinkTo(server.pagesUrl());
  }

  /**
   * Sends an email, and returns whether the mail server accepted it.
   *
   * @param kind one of {@link #KINDS}
   * @param token for the link that sets a password; null for none
   */
  boolean send(StoredAccount to, String kind, @Nullable String token) throws InterruptedException {
    MailSettings settings = server.settings();
    if (settings == null
        || !decisions.mayContactOutside()
        || (token != null && !server.mayLinkTo(settings.pages()))) {
      return false;
    }
    StaffAccount account = to.account();
    Letterhead letterhead = profiles.letterhead(to.workspace());
    EmailTexts words = new EmailTexts(texts, account.language());
    EmailBody body =
        new EmailBody()
            .withLetterhead(letterhead)
            .paragraph(words.greeting(account.name()))
            .paragraph(words.staffText(kind, letterhead.name()));
    if (token != null) {
      // Never the request's own host, which its sender chooses.
      body.button(
          words.staffText("setPassword", letterhead.name()), passwordUrl(settings.pages(), token));
    }
    SmtpClient.SendResult response =
        DirectMail.send(
            settings,
            account.login(),
            words.staffText(kind + "Subject", letterhead.name()),
            body,
            words.language());
    boolean sent = response.delivery() == SmtpClient.Delivery.SENT;
    if (!sent) {
      LOG.warn("The mail server did not accept an email to {}", account);
    }
    BuyerMail result =
        new BuyerMail(
            "staff-" + kind,
            1,
            sent ? MailState.SENT : MailState.REFUSED,
            undelivered.time().instant().toString(),
            response.reason());
    var email = new UndeliveredMails.Failure(account.login(), result, "", null);
    undelivered
        .personalData()
        .apply(
            undelivered.changesForResult(
                to.workspace(), account.id() + "/" + kind, email, Long.MAX_VALUE));
    return sent;
  }

  /** Tells a person that their login has changed, without delaying the response. */
  void notifyOfChange(StoredAccount to) {
    runInBackground(() -> send(to, "changed", null));
  }

  static void runInBackground(Callable<?> work) {
    Thread.ofVirtual()
        .name("staff-mail")
        .start(() -> {
          try {
            var _ = work.call();
          } catch (Exception e) {
            // Without its text, which may have an address in it.
            LOG.warn("Could not send an email to staff: {}", e.getClass().getSimpleName());
          }
        });
  }
}

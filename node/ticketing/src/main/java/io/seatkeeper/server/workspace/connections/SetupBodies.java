package io.seatkeeper.server.workspace.connections;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.payment.stripe.StripeSettings;
import org.jspecify.annotations.Nullable;

/** The bodies of the owner's connection settings. Responses never contain their secrets. */
public final class SetupBodies {
  static final String BY =
      "Who set it: nobody, the owner, or the configuration file, which takes precedence.";
  static final int LINE = 254;

  private SetupBodies() {}

  @Json
  @ApiDoc
  public record MailAccount(
      @ApiDoc("The mail server.") @FieldLimits(min = 1, max = LINE) String host,
      @ApiDoc("Its port.") @FieldLimits(min = 1, max = 65_535) int port,
      @ApiDoc("How the connection is encrypted.")
          @FieldLimits(allowed = {"starttls", "tls", "none"})
          String security,
      @ApiDoc("The user name; omit it for no authentication.") @FieldLimits(max = LINE)
          @Nullable String user,
      @ApiDoc(
              "Write-only. If omitted, the existing password is kept, provided that server, port,"
                  + " security and user are unchanged.")
          @FieldLimits(max = 1000)
          @Nullable String password,
      @ApiDoc("The sender's address.") @FieldLimits(min = 1, max = LINE) String from,
      @ApiDoc("The sender's name.") @FieldLimits(max = 100) @Nullable String fromName,
      @ApiDoc("The reply-to address; defaults to the sender.") @FieldLimits(max = LINE)
          @Nullable String replyTo) {
    static final MailAccount NONE = new MailAccount("", 0, "none", null, null, "", null, null);

    MailAccount withPassword(@Nullable String otherPassword) {
      return new MailAccount(host, port, security, user, otherPassword, from, fromName, replyTo);
    }

    /** Keeps the password out of logs. */
    @Override
    public String toString() {
      return "mail over " + host;
    }
  }

  /** The keys of a Stripe account. */
  @Json
  @ApiDoc("A live workspace takes live keys; a test workspace takes sandbox keys.")
  public record CardKeys(
      @ApiDoc("The secret key, or a restricted key. Write-only.") @FieldLimits(min = 1, max = LINE)
          String secret,
      @ApiDoc("The publishable key.") @FieldLimits(min = 1, max = LINE) String publishable,
      @ApiDoc(
              "The signing secret of a webhook to /v1/payments/webhook. Write-only. If omitted, it"
                  + " stays while the publishable key does. An empty text removes it.")
          @FieldLimits(max = LINE)
          @Nullable String webhook,
      @ApiDoc(
              "The requests a second that Stripe allows the account on each endpoint; all nodes"
                  + " share it. If omitted, it stays as it is while the publishable key does, and"
                  + " is otherwise Stripe's default of 25.")
          @FieldLimits(min = 1, max = StripeSettings.MAX_RATE_LIMIT)
          @Nullable Integer rateLimit) {
    static final CardKeys NONE = new CardKeys("", "", null, null);

    /** Keeps the keys out of logs. */
    @Override
    public String toString() {
      return "card keys";
    }
  }

  /** The public address of the pages. */
  @Json
  @ApiDoc
  public record WebAddress(
      @ApiDoc(
              "For example https://tickets.example. With a certificate, the host name alone is"
                  + " enough.")
          @FieldLimits(min = 1, max = LINE)
          String address,
      @ApiDoc(
              "Whether the nodes obtain a certificate for it, accepting the certificate authority's"
                  + " terms, and serve HTTPS.")
          @Nullable Boolean certificate) {
    static final WebAddress NONE = new WebAddress("", null);

    boolean wantsCertificate() {
      return Boolean.TRUE.equals(certificate);
    }
  }

  @Json
  @ApiDoc
  public record TestMail(
      @ApiDoc("The recipient.") @FieldLimits(min = 3, max = LINE) String to,
      @ApiDoc("The email's language; defaults to English.") @FieldLimits(language = true)
          @Nullable String language) {}

  @Json
  @ApiDoc("The amount is authorised and voided immediately; nothing is captured.")
  public record TestPayment(
      @ApiDoc("ISO 4217.") @FieldLimits(min = 3, max = 3) String currency,
      @ApiDoc("In minor units.") @FieldLimits(min = 1, max = 100_000) long amount,
      @ApiDoc("The provider's token for a card, or the number of a test card.")
          @FieldLimits(min = 8, max = 255)
          String card,
      @ApiDoc("The approval from an earlier response, once the cardholder has approved.")
          @FieldLimits(max = 255)
          @Nullable String approval) {
    /** Keeps the card out of logs. */
    @Override
    public String toString() {
      return "a test payment";
    }
  }

  /** The result of a test email or payment. */
  @Json
  @ResponseSchema
  public record Tried(
      @ApiDoc(
              "`approve`: the cardholder must approve the payment; then repeat the request with the"
                  + " approval.")
          @FieldLimits(allowed = {"works", "unreachable", "refused", "declined", "approve"})
          String result,
      @ApiDoc("The remote service's message, in English; may be empty.") String detail,
      @ApiDoc("The secret for the provider's script.") @Nullable String approval) {}

  @Json
  @ResponseSchema
  public record Connections(
      MailState mail,
      CardState cards,
      AddressState address,
      @ApiDoc("Whether a live workspace exists.") boolean real,
      @ApiDoc("Whether this test workspace has started going live and must finish.")
          boolean moving) {}

  @Json
  @ResponseSchema
  public record MailState(
      @ApiDoc(BY) @FieldLimits(allowed = {"nobody", "owner", "configuration"}) String setBy,
      @ApiDoc(
              "The account, without its password. If a restore has lost the password, setBy is"
                  + " nobody.")
          @Nullable MailAccount account) {}

  /** The card settings of the caller's workspace. */
  @Json
  @ResponseSchema
  public record CardState(
      @ApiDoc(BY) @FieldLimits(allowed = {"nobody", "owner", "configuration"}) String setBy,
      @ApiDoc("The publishable key.") @Nullable String publishable,
      @ApiDoc("The URL from which pages load the provider's form.") @Nullable String script,
      @ApiDoc("The account's rate limit, in requests a second on each endpoint.")
          @Nullable Integer rateLimit) {}

  @Json
  @ResponseSchema
  public record AddressState(
      @ApiDoc(BY) @FieldLimits(allowed = {"nobody", "owner", "configuration"}) String setBy,
      @ApiDoc("Empty if not set. Emails wait until it is.") String address,
      @ApiDoc(
              "`forbidden`: disallowed by the configuration. `asked`: requested but not issued"
                  + " yet.")
          @FieldLimits(allowed = {"forbidden", "unwanted", "asked", "valid"})
          String certificate,
      @ApiDoc(value = "When the certificate expires.", format = "date-time")
          @Nullable String validUntil,
      @ApiDoc("Why the certificate could not be issued or renewed.")
          @FieldLimits(allowed = {"port", "name", "unreachable", "other-server", "authority"})
          @Nullable String fault,
      @ApiDoc("Details of that error, in English.") @Nullable String detail) {}
}

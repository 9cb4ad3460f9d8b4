package io.seatkeeper.server.api.setup;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies of the owner's connection settings: never a secret. */
public final class SetupBodies {
  static final String BY =
      "Who has set it: nobody, the owner, or the configuration file, which goes first.";
  static final int LINE = 254;

  private SetupBodies() {}

  /** A mail server. */
  @Json
  @ApiDoc
  public record MailAccount(
      @ApiDoc("The mail server.") @FieldLimits(least = 1, most = LINE) String host,
      @ApiDoc("Its port.") @FieldLimits(least = 1, most = 65_535) int port,
      @ApiDoc("How the connection is kept private.")
          @FieldLimits(words = {"starttls", "tls", "none"})
          String security,
      @ApiDoc("Who logs in; nobody when left out.") @FieldLimits(most = LINE) @Nullable String user,
      @ApiDoc(
              "Never told again. Left out, it stays, as long as server, port, security and user"
                  + " do.")
          @FieldLimits(most = 1000)
          @Nullable String password,
      @ApiDoc("The address that mail comes from.") @FieldLimits(least = 1, most = LINE) String from,
      @ApiDoc("What the sender is called.") @FieldLimits(most = 100) @Nullable String fromName,
      @ApiDoc("Where answers go; to the sender when left out.") @FieldLimits(most = LINE)
          @Nullable String replyTo) {
    static final MailAccount NONE = new MailAccount("", 0, "none", null, null, "", null, null);

    MailAccount with(@Nullable String otherPassword) {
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
  @ApiDoc("A real workspace takes live keys, a trial those of a sandbox.")
  public record CardKeys(
      @ApiDoc("The secret key, or a restricted one. Never told again.")
          @FieldLimits(least = 1, most = LINE)
          String secret,
      @ApiDoc("The publishable key.") @FieldLimits(least = 1, most = LINE) String publishable,
      @ApiDoc("The signing secret of a webhook to /v1/payments/webhook. Never told again.")
          @FieldLimits(most = LINE)
          @Nullable String webhook) {
    static final CardKeys NONE = new CardKeys("", "", null);

    /** Keeps the keys out of logs. */
    @Override
    public String toString() {
      return "card keys";
    }
  }

  /** Where buyers open the pages. */
  @Json
  @ApiDoc
  public record WebAddress(
      @ApiDoc("Such as https://tickets.example; with a certificate the name alone is enough.")
          @FieldLimits(least = 1, most = LINE)
          String address,
      @ApiDoc(
              "Whether the nodes get a certificate for it, under the authority's terms, and speak"
                  + " HTTPS.")
          @Nullable Boolean certificate) {
    static final WebAddress NONE = new WebAddress("", null);

    boolean wantsCertificate() {
      return Boolean.TRUE.equals(certificate);
    }
  }

  /** A mail to try the server with. */
  @Json
  @ApiDoc
  public record TestMail(
      @ApiDoc("Who gets it.") @FieldLimits(least = 3, most = LINE) String to,
      @ApiDoc("Its language; English when left out.")
          @FieldLimits(words = {"en", "de", "fr", "es", "it"})
          @Nullable String language) {}

  /** A payment to try the keys with. */
  @Json
  @ApiDoc("The amount is reserved and given up at once; nothing is taken.")
  public record TestPayment(
      @ApiDoc("ISO 4217.") @FieldLimits(least = 3, most = 3) String currency,
      @ApiDoc("In minor units.") @FieldLimits(least = 1, most = 100_000) long amount,
      @ApiDoc("The provider's token for a card, or the number of a test card.")
          @FieldLimits(least = 8, most = 255)
          String card,
      @ApiDoc("The approval of an earlier answer, once the card's owner has given it.")
          @FieldLimits(most = 255)
          @Nullable String approval) {
    /** Keeps the card out of logs. */
    @Override
    public String toString() {
      return "a test payment";
    }
  }

  /** What came of a test. */
  @Json
  @ResponseSchema
  public record Tried(
      @ApiDoc(
              "`approve`: the card's owner must approve it; then send the same again with the"
                  + " approval.")
          @FieldLimits(words = {"works", "unreachable", "refused", "declined", "approve"})
          String result,
      @ApiDoc("What the other side said, in English; may be empty.") String detail,
      @ApiDoc("The secret for the provider's script.") @Nullable String approval) {}

  /** How the nodes reach the world. */
  @Json
  @ResponseSchema
  public record Connections(
      MailState mail,
      CardState cards,
      AddressState address,
      @ApiDoc("Whether there is a workspace for real sales.") boolean real,
      @ApiDoc("Whether this trial has begun to move there, and must go on.") boolean moving) {}

  /** How mail is sent. */
  @Json
  @ResponseSchema
  public record MailState(
      @ApiDoc(BY) @FieldLimits(words = {"nobody", "owner", "configuration"}) String setBy,
      @ApiDoc("Without its password.") @Nullable MailAccount account) {}

  /** How cards are taken in the workspace that asks. */
  @Json
  @ResponseSchema
  public record CardState(
      @ApiDoc(BY) @FieldLimits(words = {"nobody", "owner", "configuration"}) String setBy,
      @ApiDoc("The publishable key.") @Nullable String publishable,
      @ApiDoc("Where pages load the provider's form from.") @Nullable String script) {}

  /** Where buyers open the pages. */
  @Json
  @ResponseSchema
  public record AddressState(
      @ApiDoc(BY) @FieldLimits(words = {"nobody", "owner", "configuration"}) String setBy,
      @ApiDoc("Empty where nobody has said it.") String address,
      @ApiDoc("`forbidden`: by the configuration. `asked`: there is none yet.")
          @FieldLimits(words = {"forbidden", "unwanted", "asked", "valid"})
          String certificate,
      @ApiDoc(value = "When the certificate ends.", format = "date-time")
          @Nullable String validUntil,
      @ApiDoc("Why there is no certificate, or no new one.")
          @FieldLimits(words = {"port", "name", "unreachable", "other-server", "authority"})
          @Nullable String fault,
      @ApiDoc("What was said of that, in English.") @Nullable String detail) {}

  /** The wish to sell for real. */
  @Json
  @ApiDoc
  public record RealStart(
      @ApiDoc(
              "Must be true: the trial's events end, with all their orders, and become real"
                  + " drafts.")
          boolean endTrial) {}

  /** The workspace for real sales. */
  @Json
  @ResponseSchema
  public record RealWorkspace(
      @ApiDoc("Its name.") String workspace,
      @ApiDoc("Told only now, and to who asks again under the same Idempotency-Key.")
          String secretKey,
      @ApiDoc("For browsers.") String publicKey,
      @ApiDoc(
              value = "What was not carried over. Webhooks were, paused and with new secrets.",
              each =
                  "`sales`, `schedules`, `tills`, `door`, `keys`, `card-keys` or `ended-events`.")
          List<String> staysBehind) {
    /** Keeps the keys out of logs. */
    @Override
    public String toString() {
      return "the keys of " + workspace;
    }
  }
}

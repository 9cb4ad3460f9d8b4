package io.seatkeeper.server.api.setup;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.Says;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the owner sets, and what is told of it: never a secret. */
public final class SetupDocuments {
  static final String BY =
      "Who has set it: nobody, the owner, or the configuration file, which goes first.";
  static final int LINE = 254;

  private SetupDocuments() {}

  /** A mail server. */
  @Json
  @Says
  public record MailAccount(
      @Says("The mail server.") @Bounds(least = 1, most = LINE) String host,
      @Says("Its port.") @Bounds(least = 1, most = 65_535) int port,
      @Says("How the connection is kept private.") @Bounds(words = {"starttls", "tls", "none"})
          String security,
      @Says("Who logs in; nobody when left out.") @Bounds(most = LINE) @Nullable String user,
      @Says("Never told again. Left out, it stays, as long as server, port, security and user do.")
          @Bounds(most = 1000)
          @Nullable String password,
      @Says("The address that mail comes from.") @Bounds(least = 1, most = LINE) String from,
      @Says("What the sender is called.") @Bounds(most = 100) @Nullable String fromName,
      @Says("Where answers go; to the sender when left out.") @Bounds(most = LINE)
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
  @Says("A real workspace takes live keys, a trial those of a sandbox.")
  public record CardKeys(
      @Says("The secret key, or a restricted one. Never told again.")
          @Bounds(least = 1, most = LINE)
          String secret,
      @Says("The publishable key.") @Bounds(least = 1, most = LINE) String publishable,
      @Says("The signing secret of a webhook to /v1/payments/webhook. Never told again.")
          @Bounds(most = LINE)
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
  @Says
  public record WebAddress(
      @Says("Such as https://tickets.example; with a certificate the name alone is enough.")
          @Bounds(least = 1, most = LINE)
          String address,
      @Says(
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
  @Says
  public record TestMail(
      @Says("Who gets it.") @Bounds(least = 3, most = LINE) String to,
      @Says("Its language; English when left out.") @Bounds(words = {"en", "de", "fr", "es", "it"})
          @Nullable String language) {}

  /** A payment to try the keys with. */
  @Json
  @Says("The amount is reserved and given up at once; nothing is taken.")
  public record TestPayment(
      @Says("ISO 4217.") @Bounds(least = 3, most = 3) String currency,
      @Says("In minor units.") @Bounds(least = 1, most = 100_000) long amount,
      @Says("The provider's token for a card, or the number of a test card.")
          @Bounds(least = 8, most = 255)
          String card,
      @Says("The approval of an earlier answer, once the card's owner has given it.")
          @Bounds(most = 255)
          @Nullable String approval) {
    /** Keeps the card out of logs. */
    @Override
    public String toString() {
      return "a test payment";
    }
  }

  /** What came of a test. */
  @Json
  @Answered
  public record Tried(
      @Says(
              "`approve`: the card's owner must approve it; then send the same again with the"
                  + " approval.")
          @Bounds(words = {"works", "unreachable", "refused", "declined", "approve"})
          String result,
      @Says("What the other side said, in English; may be empty.") String detail,
      @Says("The secret for the provider's script.") @Nullable String approval) {}

  /** How the nodes reach the world. */
  @Json
  @Answered
  public record Connections(
      MailState mail,
      CardState cards,
      AddressState address,
      @Says("Whether there is a workspace for real sales.") boolean real,
      @Says("Whether this trial has begun to move there, and must go on.") boolean moving) {}

  /** How mail is sent. */
  @Json
  @Answered
  public record MailState(
      @Says(BY) @Bounds(words = {"nobody", "owner", "configuration"}) String setBy,
      @Says("Without its password.") @Nullable MailAccount account) {}

  /** How cards are taken in the workspace that asks. */
  @Json
  @Answered
  public record CardState(
      @Says(BY) @Bounds(words = {"nobody", "owner", "configuration"}) String setBy,
      @Says("The publishable key.") @Nullable String publishable,
      @Says("Where pages load the provider's form from.") @Nullable String script) {}

  /** Where buyers open the pages. */
  @Json
  @Answered
  public record AddressState(
      @Says(BY) @Bounds(words = {"nobody", "owner", "configuration"}) String setBy,
      @Says("Empty where nobody has said it.") String address,
      @Says("`forbidden`: by the configuration. `asked`: there is none yet.")
          @Bounds(words = {"forbidden", "unwanted", "asked", "valid"})
          String certificate,
      @Says(value = "When the certificate ends.", format = "date-time") @Nullable String validUntil,
      @Says("Why there is no certificate, or no new one.")
          @Bounds(words = {"port", "name", "unreachable", "other-server", "authority"})
          @Nullable String fault,
      @Says("What was said of that, in English.") @Nullable String detail) {}

  /** The wish to sell for real. */
  @Json
  @Says
  public record RealStart(
      @Says("Must be true: the trial's events end, with all their orders, and become real drafts.")
          boolean endTrial) {}

  /** The workspace for real sales. */
  @Json
  @Answered
  public record RealWorkspace(
      @Says("Its name.") String workspace,
      @Says("Told only now, and to who asks again under the same Idempotency-Key.")
          String secretKey,
      @Says("For browsers.") String publicKey,
      @Says(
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

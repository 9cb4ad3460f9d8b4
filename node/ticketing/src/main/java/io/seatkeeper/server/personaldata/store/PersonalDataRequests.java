package io.seatkeeper.server.personaldata.store;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.datakinds.DocumentKind;
import io.seatkeeper.server.datakinds.DocumentKind.Archiving;
import io.seatkeeper.server.datakinds.DocumentKind.OnRestore;
import io.seatkeeper.server.datakinds.DocumentKind.QuotaClass;
import io.seatkeeper.server.datakinds.DocumentOwner;
import io.seatkeeper.server.datakinds.DocumentOwner.OnDeletion;
import io.seatkeeper.server.datakinds.DocumentOwner.OnNewDate;
import io.seatkeeper.server.datakinds.Location;
import io.seatkeeper.server.datakinds.OnGoLive;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Request and response bodies for buyers' personal data. */
public final class PersonalDataRequests {

  public static final DocumentKind<AskedOfBuyers> REQUIRED_DETAILS =
      new DocumentKind<>(
          "asked/",
          AskedOfBuyers.class,
          AskedOfBuyers.USUAL,
          new DocumentOwner.EventKey(OnNewDate.COPY, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  static final int NAME = 200;
  static final int MAIL = 254;

  private PersonalDataRequests() {}

  @Json
  @ApiDoc("Without a name, an address, terms and answers, the buyer's stored data is erased.")
  public record NewBuyer(
      @ApiDoc("The buyer's name.") @FieldLimits(max = NAME) @Nullable String name,
      @ApiDoc("The buyer's email address.") @FieldLimits(max = MAIL) @Nullable String mail,
      @ApiDoc("The language for emails: `de`, `en`, `es`, `fr` or `it`.")
          @FieldLimits(allowed = {"de", "en", "es", "fr", "it"})
          @Nullable String language,
      @ApiDoc("The order's key, which authorises its buyer to make this request. A shop omits it.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String key,
      @ApiDoc(
              "Whether the buyer accepts the seller's terms. Their URL and the time are recorded."
                  + " Unchanged if omitted.")
          @Nullable Boolean acceptsTerms,
      @ApiDoc(
              "Whether the buyer agrees to marketing emails. Unchanged if omitted, unless the"
                  + " address changes.")
          @Nullable Boolean marketingConsent,
      @ApiDoc("The answers to the event's checkout questions, by their keys. Unchanged if omitted.")
          @FieldLimits(max = 20, maxItemLength = 500)
          @Nullable Map<String, String> answers) {}

  /** A stored buyer. If none is stored, all fields but the order's are empty. */
  @Json
  @ResponseSchema
  public record KeptBuyer(
      @ApiDoc("The event's key.") String event,
      @ApiDoc("The order's reference.") String order,
      @ApiDoc("The buyer's name; empty if not given.") String name,
      @ApiDoc("The buyer's email address; empty if not given.") String mail,
      @ApiDoc("The language for emails; empty for English.") String language,
      @ApiDoc(
              "When the data is erased automatically, unless money is due then; omitted if nothing"
                  + " is stored.")
          @Nullable String keptUntil,
      @ApiDoc(
              "The delivery status of the order's emails, the newest of each kind. Only for the"
                  + " shop, and only if the node sends email.")
          @Nullable List<BuyerMail> mails,
      @Nullable CheckoutRecord checkout,
      @ApiDoc(
              value = "When the buyer agreed to marketing emails with this order; absent if not.",
              format = "date-time")
          @Nullable String marketingConsentAt,
      @ApiDoc(
              "Only in search results: true if the person was sent a ticket of the order, and is"
                  + " not its buyer.")
          @Nullable Boolean recipient,
      @ApiDoc(
              "The order's new key, if this request has reissued the order by changing its"
                  + " address.")
          @Nullable String key,
      @ApiDoc("The new address of the order's page, in the same case.") @Nullable String url) {

    public static KeptBuyer none(String event, String order) {
      return new KeptBuyer(event, order, "", "", "", null, null, null, null, null, null, null);
    }

    public static KeptBuyer of(
        Buyer buyer,
        @Nullable String keptUntil,
        @Nullable List<BuyerMail> mails,
        @Nullable String marketingConsentAt) {
      return new KeptBuyer(
          buyer.event(),
          buyer.order(),
          buyer.name(),
          buyer.mail(),
          buyer.language(),
          keptUntil,
          mails,
          buyer.checkout(),
          marketingConsentAt,
          null,
          null,
          null);
    }

    public static KeptBuyer ofRecipient(Buyer person, @Nullable String keptUntil) {
      return new KeptBuyer(
          person.event(),
          person.order(),
          person.name(),
          person.mail(),
          person.language(),
          keptUntil,
          null,
          null,
          null,
          true,
          null,
          null);
    }

    public KeptBuyer withLink(String newKey, String newUrl) {
      return new KeptBuyer(
          event,
          order,
          name,
          mail,
          language,
          keptUntil,
          mails,
          checkout,
          marketingConsentAt,
          recipient,
          newKey,
          newUrl);
    }
  }

  /** The details that an event's page requires of buyers. */
  @Json
  public record AskedOfBuyers(boolean mailOptional) {
    public static final AskedOfBuyers USUAL = new AskedOfBuyers(false);
  }

  @Json
  @ApiDoc("Sent as a body so that names do not end up in URLs, and from there in logs.")
  public record Search(
      @ApiDoc(
              "Parts of a name, an email address or an order's reference. Case and accents are"
                  + " ignored.")
          @FieldLimits(min = 1, max = MAIL)
          String text) {}

  /** The orders that were found, at most 100. */
  @Json
  @ResponseSchema
  public record FoundBuyers(
      @ApiDoc("The orders that were found, the newest first.") List<KeptBuyer> items,
      @ApiDoc("True if more orders match than are listed; otherwise absent.")
          @Nullable Boolean more) {}

  @Json
  @ApiDoc
  public record Person(
      @ApiDoc("The person's email address.") @FieldLimits(min = 3, max = MAIL) String mail,
      @ApiDoc(
              "Only for `POST /v1/people/removal`: erases the person although a payment, refund or"
                  + " dispute is open. Nothing then shows to or from whom the money is due.")
          @Nullable Boolean force) {}

  @Json
  @ResponseSchema
  public record Forgotten(
      @ApiDoc("The number of records erased.") int records,
      @ApiDoc(
              "The number of issued invoices that keep their recipient's name, postal address and"
                  + " VAT number; absent if none.")
          @Nullable Integer invoicesKept,
      @ApiDoc(
              "The orders of those invoices, which no search finds by the person any more; absent"
                  + " if none.")
          @Nullable List<InvoicedOrder> invoiceOrders) {
    public static Forgotten of(int records, List<InvoicedOrder> invoices) {
      return of(records, invoices.size(), invoices);
    }

    /** A cell of an earlier release counts its invoices without naming them. */
    private static Forgotten of(int records, int invoicesKept, List<InvoicedOrder> invoices) {
      return new Forgotten(
          records, invoicesKept == 0 ? null : invoicesKept, invoices.isEmpty() ? null : invoices);
    }

    public static Forgotten sum(List<Forgotten> parts) {
      return of(
          parts.stream().mapToInt(Forgotten::records).sum(),
          parts.stream().mapToInt(part -> Objects.requireNonNullElse(part.invoicesKept, 0)).sum(),
          parts.stream()
              .flatMap(part -> Stream.ofNullable(part.invoiceOrders))
              .flatMap(List::stream)
              .toList());
    }
  }

  /** It has no name or address, because the idempotency cache stores the response. */
  @Json
  @ResponseSchema
  public record InvoicedOrder(
      @ApiDoc("The event's key.") String event, @ApiDoc("The order's reference.") String order) {}

  @Json
  @ApiDoc
  public record KeepingRule(
      @ApiDoc("Days after the event. Defaults to 30.") @FieldLimits(min = 1, max = 3650) int days,
      @ApiDoc(
              "Years for which an invoice keeps its recipient, from the end of its year; 0 to erase"
                  + " the recipient with the buyer. Defaults to 10. Unchanged if omitted.")
          @FieldLimits(min = 0, max = 30)
          @Nullable Integer invoiceYears) {}
}

package io.seatkeeper.server.orders;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Command.Mode;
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
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The bodies of an event's checkout settings. */
public final class CheckoutBodies {

  public static final DocumentKind<CheckoutSettings> SETTINGS =
      new DocumentKind<>(
          "checkout/",
          CheckoutSettings.class,
          CheckoutSettings.NONE,
          new DocumentOwner.EventKey(OnNewDate.COPY, OnDeletion.DELETE),
          Location.CELL,
          OnGoLive.COPY,
          OnRestore.ROLL_BACK,
          Archiving.WITH_EVENT,
          QuotaClass.NORMAL);

  private CheckoutBodies() {}

  /** An event's checkout settings. */
  @Json
  @ApiDoc(
      "Omitted settings are off, except closesAfterEvent in live mode, which is on, and"
          + " shortReceiptNumbers, which is unchanged.")
  public record CheckoutSettings(
      @ApiDoc(
              "Whether the event's page lists ticket types with quantities instead of showing the"
                  + " map. It needs a chart that has only standing areas.")
          @Nullable Boolean ticketList,
      @ApiDoc(
              "Whether buyers can no longer hold tickets once the event has ended. An event without"
                  + " an end time lasts three hours.")
          @Nullable Boolean closesAfterEvent,
      @ApiDoc(
              "Whether a buyer must give an email address if there is a purchaseLimit. The limit"
                  + " counts all orders of an address in any case.")
          @Nullable Boolean limitByMail,
      @ApiDoc(
              "Whether a buyer's payment is rejected until the seller's terms, if any, are"
                  + " accepted.")
          @Nullable Boolean requiresTerms,
      @ApiDoc("Whether the checkout offers an unticked marketing consent.")
          @Nullable Boolean asksMarketingConsent,
      @ApiDoc(
              "Whether receipts have numbers such as E12/0001. It cannot change once an order is"
                  + " paid.")
          @Nullable Boolean shortReceiptNumbers,
      @ApiDoc("The questions asked once for each order.") @FieldLimits(max = 20)
          @Nullable List<CheckoutQuestion> questions) {
    public static final CheckoutSettings NONE =
        new CheckoutSettings(null, null, null, null, null, null, null);

    public List<CheckoutQuestion> questionsAsked() {
      return questions == null ? List.of() : questions;
    }

    /** The settings that apply: nobody pays real money for an event that is over by default. */
    public CheckoutSettings withDefaultsOf(Mode mode) {
      return closesAfterEvent != null || mode != Mode.LIVE
          ? this
          : new CheckoutSettings(
              ticketList,
              true,
              limitByMail,
              requiresTerms,
              asksMarketingConsent,
              shortReceiptNumbers,
              questions);
    }

    public CheckoutSettings withShortReceiptNumbers(@Nullable Boolean value) {
      return new CheckoutSettings(
          ticketList,
          closesAfterEvent,
          limitByMail,
          requiresTerms,
          asksMarketingConsent,
          value,
          questions);
    }
  }

  /** A question of the organiser's. */
  @Json
  @ApiDoc
  public record CheckoutQuestion(
      @ApiDoc("Identifies the answers: up to 32 letters, digits, _ and -.")
          @FieldLimits(min = 1, max = 32)
          String key,
      @ApiDoc("The question as buyers read it.") @FieldLimits(min = 1, max = 200) String label,
      @ApiDoc("How it is answered. A ticked checkbox has the answer `yes`.")
          @FieldLimits(allowed = {"text", "choice", "checkbox"})
          String type,
      @ApiDoc(value = "The possible answers of a choice.", itemDescription = "An answer.")
          @FieldLimits(max = 50, maxItemLength = 100)
          @Nullable List<String> options,
      @ApiDoc("Whether a buyer must answer before paying.") @Nullable Boolean required) {}
}

package io.seatkeeper.server.payment.disputes;

import io.avaje.jsonb.Json;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.method.NamedPaymentMethod;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The stored form and the response bodies of payment disputes. */
public final class DisputeBodies {
  private DisputeBodies() {}

  /**
   * A stored dispute.
   *
   * @param openedAt ISO 8601 in UTC
   * @param answerBy the organiser's deadline for responding; null if no response is needed
   * @param method the API name of the payment method; null for cards
   * @param kind null if the release that stored it did not tell kinds apart
   */
  @Json
  public record KeptDispute(
      String event,
      String order,
      String payment,
      Dispute.State state,
      String reason,
      long amount,
      String currency,
      String openedAt,
      @Nullable String answerBy,
      @Nullable String method,
      @Nullable String closedAt,
      Dispute.@Nullable Kind kind) {
    static final KeptDispute NONE =
        new KeptDispute("", "", "", Dispute.State.OPEN, "", 0, "", "", null, null, null, null);

    boolean isClosed() {
      return state.isOver();
    }

    Dispute.Kind kindOrChargeback() {
      return kind == null ? Dispute.Kind.CHARGEBACK : kind;
    }

    /** Whether a report is older than this record. An inquiry precedes any other kind. */
    boolean supersedes(Dispute report) {
      if (state == Dispute.State.LOST && report.kind() != Dispute.Kind.CHARGEBACK) {
        // Only winning the chargeback brings lost money back.
        return true;
      }
      boolean wasInquiry = kind == Dispute.Kind.INQUIRY;
      if (kind != null && wasInquiry != (report.kind() == Dispute.Kind.INQUIRY)) {
        return !wasInquiry;
      }
      return isClosed() && !report.state().isOver();
    }
  }

  /** A dispute, by its provider's reference. */
  @Json
  @ResponseSchema
  public record DisputedPayment(
      @ApiDoc("The provider's reference.") String dispute,
      String event,
      String order,
      String payment,
      Dispute.State state,
      @ApiDoc(
              "An inquiry can still be refunded. A prevented dispute is lost if the buyer got the"
                  + " money back, and otherwise won.")
          Dispute.Kind kind,
      @ApiDoc("The reason, as given by the provider.") String reason,
      @ApiDoc("In minor units.") long amount,
      String currency,
      int currencyDigits,
      @ApiDoc(format = "date-time") String openedAt,
      @ApiDoc(
              value = "The deadline for responding; absent if no response is needed.",
              format = "date-time")
          @Nullable String answerBy,
      @Nullable NamedPaymentMethod paymentMethod) {}

  @Json
  @ResponseSchema
  public record Disputes(List<DisputedPayment> items) {}
}

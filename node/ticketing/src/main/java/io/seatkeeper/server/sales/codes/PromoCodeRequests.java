package io.seatkeeper.server.sales.codes;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.api.bodies.CommonRequests;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The request bodies of an event's promo codes. */
public final class PromoCodeRequests {
  static final int MAX_IN_LIST = 10_000;
  static final int LIST_NAME = 128;
  static final String TYPED_CODE = "A promo code. Matched after normalisation.";

  private PromoCodeRequests() {}

  /** A promo code's effect and limits. */
  @Json
  @ApiDoc("Omitted fields mean no limit and no discount.")
  public record CodeTerms(
      @ApiDoc("The keys of the ticket types that it unlocks. They are hidden without it.")
          @FieldLimits(max = Limits.TICKET_TYPES, maxItemLength = 64)
          @Nullable List<String> opens,
      @ApiDoc("Per cent off each ticket.") @FieldLimits(min = 1, max = 100)
          @Nullable Integer percent,
      @ApiDoc("An amount off each ticket, in minor units.")
          @FieldLimits(min = 1, max = Limits.AMOUNT)
          @Nullable Long amount,
      @ApiDoc("The keys of the discounted ticket types; defaults to all.")
          @FieldLimits(max = Limits.TICKET_TYPES, maxItemLength = 64)
          @Nullable List<String> ticketTypes,
      @ApiDoc("The maximum number of orders that may use it.")
          @FieldLimits(min = 1, max = Limits.ORDERS)
          @Nullable Integer mostOrders,
      @ApiDoc("The maximum number of tickets per order that it applies to.")
          @FieldLimits(min = 1, max = Limits.OBJECTS_PER_TOKEN)
          @Nullable Integer mostTickets,
      @ApiDoc("When it becomes valid, in ISO 8601 with an offset.") @FieldLimits(max = 40)
          @Nullable String from,
      @ApiDoc("When it expires.") @FieldLimits(max = 40) @Nullable String until) {

    public List<String> unlockedTypes() {
      return opens == null ? List.of() : opens;
    }

    public List<String> discountedTypes() {
      return ticketTypes == null ? List.of() : ticketTypes;
    }

    boolean isExpired(Instant now) {
      return until != null && !now.isBefore(Instant.parse(until));
    }

    CodeTerms shiftTimes(UnaryOperator<@Nullable String> shift) {
      return new CodeTerms(
          opens,
          percent,
          amount,
          ticketTypes,
          mostOrders,
          mostTickets,
          shift.apply(from),
          shift.apply(until));
    }

    public boolean givesDiscount() {
      return percent != null || amount != null;
    }
  }

  /** Codes to generate in bulk; single-use by default. */
  @Json
  @ApiDoc
  public record NewCodeList(
      @ApiDoc("The list's name; not shown to buyers.") @FieldLimits(min = 1, max = LIST_NAME)
          String name,
      @ApiDoc(
              "The number of codes to generate; cannot be changed later. Use 0 for a list of"
                  + " imported codes.")
          @FieldLimits(min = 0, max = MAX_IN_LIST)
          int codes,
      @ApiDoc("The terms of each code.") CodeTerms terms) {}

  /** A code as entered by a buyer. */
  @Json
  @ApiDoc
  public record TypedCode(
      @ApiDoc(TYPED_CODE) @FieldLimits(min = 1, max = CommonRequests.MAX_CODE) String code) {}

  /** A code of an event. */
  @Json
  @ResponseSchema
  public record Code(
      @ApiDoc("The code as originally entered.") String code,
      CodeTerms terms,
      @ApiDoc("Whether you have ended it.") boolean ended,
      @ApiDoc("The number of orders currently using it.") int orders,
      @ApiDoc("The total discount on those orders, in minor units.") long saved,
      @ApiDoc("The URL of the event's page with the code applied.") String url) {}

  /** A list of codes; {@code used} is how many of them orders use. */
  @Json
  @ResponseSchema
  public record CodeList(
      @ApiDoc("Your own key for the list.") String list,
      @ApiDoc("The list's name.") String name,
      @ApiDoc("The number of codes in the list.") int codes,
      @ApiDoc("Whether its codes are imported.") boolean own,
      CodeTerms terms,
      @ApiDoc("Whether you have ended it.") boolean ended,
      @ApiDoc("The number of codes currently used by orders.") int used,
      @ApiDoc("The number of orders currently using one of its codes.") int orders,
      @ApiDoc("The total discount on those orders, in minor units.") long saved) {}

  /** All codes of an event. */
  @Json
  @ResponseSchema
  public record Codes(
      @ApiDoc("Individual codes with a text of your choice.") List<Code> items,
      @ApiDoc("Lists of codes created in bulk.") List<CodeList> lists,
      @ApiDoc("ISO 4217; empty for a free event.") String currency,
      @ApiDoc("The currency's number of decimal places.") int currencyDigits) {}
}

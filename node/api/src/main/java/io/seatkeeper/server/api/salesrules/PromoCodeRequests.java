package io.seatkeeper.server.api.salesrules;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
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
  static final String TYPED_CODE = "A code, typed in any way that reads the same.";

  private PromoCodeRequests() {}

  /** What a code does, and for how long. */
  @Json
  @ApiDoc("What is left out is not limited, and nothing is taken off.")
  public record CodeTerms(
      @ApiDoc("The keys of ticket types that it opens: nobody sees them without it.")
          @FieldLimits(most = Limits.TICKET_TYPES, each = 64)
          @Nullable List<String> opens,
      @ApiDoc("Per cent off each ticket.") @FieldLimits(least = 1, most = 100)
          @Nullable Integer percent,
      @ApiDoc("An amount off each ticket, in minor units.")
          @FieldLimits(least = 1, most = Limits.AMOUNT)
          @Nullable Long amount,
      @ApiDoc("The keys of the ticket types that become cheaper; all when left out.")
          @FieldLimits(most = Limits.TICKET_TYPES, each = 64)
          @Nullable List<String> ticketTypes,
      @ApiDoc("How many orders may use it.") @FieldLimits(least = 1, most = Limits.ORDERS)
          @Nullable Integer mostOrders,
      @ApiDoc("How many tickets of an order it may be used for.")
          @FieldLimits(least = 1, most = Limits.OBJECTS_PER_TOKEN)
          @Nullable Integer mostTickets,
      @ApiDoc("When it begins, in ISO 8601 with its offset.") @FieldLimits(most = 40)
          @Nullable String from,
      @ApiDoc("When it ends.") @FieldLimits(most = 40) @Nullable String until) {
    /** Those of a code that cannot be read. */
    static final CodeTerms NONE = new CodeTerms(null, null, null, null, null, null, null, null);

    public List<String> opened() {
      return opens == null ? List.of() : opens;
    }

    public List<String> cheaper() {
      return ticketTypes == null ? List.of() : ticketTypes;
    }

    boolean isOver(Instant now) {
      return until != null && !now.isBefore(Instant.parse(until));
    }

    /** The same at other times. */
    CodeTerms movedBy(UnaryOperator<@Nullable String> moved) {
      return new CodeTerms(
          opens,
          percent,
          amount,
          ticketTypes,
          mostOrders,
          mostTickets,
          moved.apply(from),
          moved.apply(until));
    }

    public boolean takesOff() {
      return percent != null || amount != null;
    }
  }

  /** Codes to make in one step, each for one order unless more is said. */
  @Json
  @ApiDoc
  public record NewCodeList(
      @ApiDoc("What you call it; buyers do not see it.") @FieldLimits(least = 1, most = LIST_NAME)
          String name,
      @ApiDoc(
              "How many codes to make; that cannot be changed later. 0 for a list whose codes you"
                  + " bring.")
          @FieldLimits(least = 0, most = MAX_IN_LIST)
          int codes,
      @ApiDoc("What each of them does.") CodeTerms terms) {}

  /** The code that somebody has typed. */
  @Json
  @ApiDoc
  public record TypedCode(
      @ApiDoc(TYPED_CODE) @FieldLimits(least = 1, most = SaleRequests.CODE) String code) {}

  /** A code of an event. */
  @Json
  @ResponseSchema
  public record Code(
      @ApiDoc("As it was written at first.") String code,
      CodeTerms terms,
      @ApiDoc("Whether you have ended it.") boolean ended,
      @ApiDoc("Orders that use it now.") int orders,
      @ApiDoc("How much less these cost, in minor units.") long saved,
      @ApiDoc("The event's page with the code.") String url) {}

  /** A list of codes; {@code used} is how many of them orders use. */
  @Json
  @ResponseSchema
  public record CodeList(
      @ApiDoc("Your own key of it.") String list,
      @ApiDoc("What you call it.") String name,
      @ApiDoc("How many codes it has.") int codes,
      @ApiDoc("Whether you bring its codes.") boolean own,
      CodeTerms terms,
      @ApiDoc("Whether you have ended it.") boolean ended,
      @ApiDoc("Codes that orders use now.") int used,
      @ApiDoc("Orders that use one of them now.") int orders,
      @ApiDoc("How much less these cost, in minor units.") long saved) {}

  /** All codes of an event. */
  @Json
  @ResponseSchema
  public record Codes(
      @ApiDoc("Codes with a text of your choice.") List<Code> items,
      @ApiDoc("Codes that were made together.") List<CodeList> lists,
      @ApiDoc("ISO 4217; empty for a free event.") String currency,
      @ApiDoc("Digits behind the point of an amount.") int currencyDigits) {}
}

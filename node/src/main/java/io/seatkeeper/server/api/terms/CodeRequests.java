package io.seatkeeper.server.api.terms;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.server.json.Answered;
import io.seatkeeper.server.json.Bounds;
import io.seatkeeper.server.json.Says;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The bodies that say which codes an event has, and what these do. */
public final class CodeRequests {
  static final int MOST_IN_LIST = 10_000;
  static final int LIST_NAME = 128;
  static final String TYPED_CODE = "A code, typed in any way that reads the same.";

  private CodeRequests() {}

  /** What a code does, and for how long. */
  @Json
  @Says("What is left out is not limited, and nothing is taken off.")
  public record CodeTerms(
      @Says("The keys of ticket types that it opens: nobody sees them without it.")
          @Bounds(most = Limits.TICKET_TYPES, each = 64)
          @Nullable List<String> opens,
      @Says("Per cent off each ticket.") @Bounds(least = 1, most = 100) @Nullable Integer percent,
      @Says("An amount off each ticket, in minor units.") @Bounds(least = 1, most = Limits.AMOUNT)
          @Nullable Long amount,
      @Says("The keys of the ticket types that become cheaper; all when left out.")
          @Bounds(most = Limits.TICKET_TYPES, each = 64)
          @Nullable List<String> ticketTypes,
      @Says("How many orders may use it.") @Bounds(least = 1, most = Limits.ORDERS)
          @Nullable Integer mostOrders,
      @Says("How many tickets of an order it may be used for.")
          @Bounds(least = 1, most = Limits.OBJECTS_PER_TOKEN)
          @Nullable Integer mostTickets,
      @Says("When it begins, in ISO 8601 with its offset.") @Bounds(most = 40)
          @Nullable String from,
      @Says("When it ends.") @Bounds(most = 40) @Nullable String until) {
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
  @Says
  public record NewCodeList(
      @Says("What you call it; buyers do not see it.") @Bounds(least = 1, most = LIST_NAME)
          String name,
      @Says(
              "How many codes to make; that cannot be changed later. 0 for a list whose codes you"
                  + " bring.")
          @Bounds(least = 0, most = MOST_IN_LIST)
          int codes,
      @Says("What each of them does.") CodeTerms terms) {}

  /** The code that somebody has typed. */
  @Json
  @Says
  public record TypedCode(
      @Says(TYPED_CODE) @Bounds(least = 1, most = SaleRequests.CODE) String code) {}

  /** A code of an event. */
  @Json
  @Answered
  public record Code(
      @Says("As it was written at first.") String code,
      CodeTerms terms,
      @Says("Whether you have ended it.") boolean ended,
      @Says("Orders that use it now.") int orders,
      @Says("How much less these cost, in minor units.") long saved,
      @Says("The event's page with the code.") String url) {}

  /** A list of codes; {@code used} is how many of them orders use. */
  @Json
  @Answered
  public record CodeList(
      @Says("Your own key of it.") String list,
      @Says("What you call it.") String name,
      @Says("How many codes it has.") int codes,
      @Says("Whether you bring its codes.") boolean own,
      CodeTerms terms,
      @Says("Whether you have ended it.") boolean ended,
      @Says("Codes that orders use now.") int used,
      @Says("Orders that use one of them now.") int orders,
      @Says("How much less these cost, in minor units.") long saved) {}

  /** All codes of an event. */
  @Json
  @Answered
  public record Codes(
      @Says("Codes with a text of your choice.") List<Code> items,
      @Says("Codes that were made together.") List<CodeList> lists,
      @Says("ISO 4217; empty for a free event.") String currency,
      @Says("Digits behind the point of an amount.") int currencyDigits) {}
}

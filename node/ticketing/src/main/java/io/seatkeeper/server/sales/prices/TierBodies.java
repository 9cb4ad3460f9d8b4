package io.seatkeeper.server.sales.prices;

import io.avaje.jsonb.Json;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import io.seatkeeper.core.engine.Limits;
import io.seatkeeper.core.order.TierStatus;
import io.seatkeeper.server.api.bodies.ApiTimes;
import io.seatkeeper.server.json.ApiDoc;
import io.seatkeeper.server.json.FieldLimits;
import io.seatkeeper.server.json.ResponseSchema;
import io.seatkeeper.server.problem.Problems;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The request and response bodies of price tiers. */
public final class TierBodies {
  private TierBodies() {}

  /** Limits on the sale of a ticket type. */
  @Json
  @ApiDoc(
      "Limits a ticket type by quantity and date. Unchanged if omitted; an empty object removes all"
          + " limits.")
  public record PriceTier(
      @ApiDoc("The most tickets of this type in open and booked orders.")
          @FieldLimits(min = 1, max = Limits.CHART_CAPACITY)
          @Nullable Integer quantity,
      @ApiDoc("When its sale starts, in ISO 8601 with an offset.")
          @FieldLimits(min = 1, max = ApiTimes.MAX_TIME)
          @Nullable String from,
      @ApiDoc("When its sale ends.") @FieldLimits(min = 1, max = ApiTimes.MAX_TIME)
          @Nullable String until,
      @ApiDoc("The key of an earlier ticket type that must first sell out or end.")
          @FieldLimits(min = 1, max = 64)
          @Nullable String after) {

    static @Nullable PriceTier of(Tier tier) {
      return tier.isNone()
          ? null
          : new PriceTier(
              tier.quantity() == 0 ? null : tier.quantity(),
              formatTime(tier.fromWallMillis()),
              formatTime(tier.untilWallMillis()),
              tier.after().isEmpty() ? null : tier.after());
    }

    private static @Nullable String formatTime(long wallMillis) {
      return wallMillis == 0 ? null : Instant.ofEpochMilli(wallMillis).toString();
    }

    /**
     * @param place where it is in the request
     * @param earlierTypes the ticket types listed before its own
     */
    Tier toTier(String place, List<TicketType> earlierTypes) {
      long starts = from == null ? 0 : ApiTimes.parseMillis(from, place + "/from");
      long ends = until == null ? 0 : ApiTimes.parseMillis(until, place + "/until");
      if (until != null && ends <= starts) {
        throw Problems.invalidValue(place + "/until", "A tier must end after it starts.");
      }
      if (after != null) {
        Tier before =
            earlierTypes.stream()
                .filter(type -> type.key().equals(after))
                .findFirst()
                .orElseThrow(() ->
                    Problems.invalidValue(
                        place + "/after",
                        "A tier can only follow a ticket type that is listed before it."))
                .tier();
        if (before.quantity() == 0 && before.untilWallMillis() == 0) {
          throw Problems.invalidValue(
              place + "/after",
              "The tier would never open. Give " + after + " a quantity or an end date.");
        }
      }
      return new Tier(quantity == null ? 0 : quantity, starts, ends, after == null ? "" : after);
    }
  }

  /** Whether a ticket type can be ordered now. */
  @Json
  @ResponseSchema
  public record TypeAvailability(
      @ApiDoc("The ticket type's key.") String ticketType,
      @ApiDoc(
              "Only `on-sale` can be ordered, or `upcoming` together with the last tickets of the"
                  + " tier before it.")
          TierStatus status,
      @ApiDoc("The tickets left in the tier; absent if it has no quantity.")
          @Nullable Integer remaining) {

    static TypeAvailability of(TicketType type, TierAvailability tiers) {
      return new TypeAvailability(type.key(), tiers.status(type), tiers.remaining(type));
    }
  }
}

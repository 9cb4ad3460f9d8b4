package io.seatkeeper.core.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The error that is reported for impossible ticket types and prices. */
final class PriceCheckTest {
  private static final TicketType ADULT = new TicketType("adult", "Adult");

  private static @Nullable String errorOf(List<TicketType> types, List<Price> prices) {
    return PriceCheck.findError(new Prices("EUR", 0, 0, types, prices), EngineFixture.venue());
  }

  private static @Nullable String errorOf(TicketType... types) {
    return errorOf(List.of(types), List.of());
  }

  private static TicketType early(Tier tier) {
    return new TicketType("early", "Early", tier);
  }

  @Test
  void shouldLimitTheNumberOfTypes() {
    List<TicketType> types =
        IntStream.rangeClosed(0, Limits.TICKET_TYPES)
            .mapToObj(number -> new TicketType("t" + number, "Type"))
            .toList();

    assertThat(errorOf(types.subList(1, types.size()), List.of())).isNull();
    assertThat(errorOf(types, List.of())).endsWith("more than " + Limits.TICKET_TYPES);
  }

  @Test
  void shouldRejectAKeyWithASpace() {
    assertThat(errorOf(new TicketType("a b", "Adult"))).isEqualTo("the ticket type a b");
  }

  @Test
  void shouldLimitTheLengthOfAName() {
    String longest = "x".repeat(Limits.TICKET_TYPE_NAME_CHARACTERS);

    assertThat(errorOf(new TicketType("adult", longest))).isNull();
    assertThat(errorOf(new TicketType("adult", longest + "x"))).isEqualTo("the ticket type adult");
  }

  @Test
  void shouldRejectAKeyThatIsUsedTwice() {
    assertThat(errorOf(ADULT, new TicketType("adult", "Other"))).isEqualTo("the ticket type adult");
  }

  @Test
  void shouldRejectANegativeQuantity() {
    assertThat(errorOf(early(new Tier(-1, 0, 0, "")))).isEqualTo("the tier of early");
  }

  @Test
  void shouldRejectANegativeStart() {
    assertThat(errorOf(early(new Tier(0, -1, 0, "")))).isEqualTo("the tier of early");
  }

  @Test
  void shouldRequireATierToEndAfterItStarts() {
    assertThat(errorOf(early(new Tier(0, 5, 6, "")))).isNull();
    assertThat(errorOf(early(new Tier(0, 5, 5, "")))).isEqualTo("the tier of early");
  }

  @Test
  void shouldLetATierFollowOnlyAnEarlierType() {
    TicketType follower = early(new Tier(0, 0, 0, "adult"));

    assertThat(errorOf(ADULT, follower)).isNull();
    assertThat(errorOf(follower, ADULT)).isEqualTo("the tier of early");
  }

  @Test
  void shouldLimitTheNumberOfPrices() {
    List<Price> prices = Collections.nCopies(Limits.PRICES + 1, new Price("front", "adult", 1));

    assertThat(errorOf(List.of(ADULT), prices)).isEqualTo("more than " + Limits.PRICES + " prices");
  }

  @Test
  void shouldRejectAPriceForAnUnknownType() {
    assertThat(errorOf(List.of(ADULT), List.of(new Price("front", "child", 1))))
        .isEqualTo("the price of child in category front");
  }
}

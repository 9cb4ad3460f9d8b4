package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.EngineFixture.AREA;
import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.codec.OrderCodec;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.SwitchFeatureVersion;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.issuing.OrderConversion;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.IssuedTicket.FormerPlace;
import io.seatkeeper.core.order.IssuedTicket.State;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.order.TicketHistory;
import io.seatkeeper.core.order.TicketPlace;
import io.seatkeeper.core.outcome.Rejection;
import io.seatkeeper.core.state.ImageVariants;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.core.state.ShardStateSnapshot;
import io.seatkeeper.core.version.VersionedFeature;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tickets and receipts that orders store. The order "three" has three standing tickets. */
final class IssuedFactsTest {
  private static final String FILE = "behaviour-33/snapshot.txt";
  private static final int VERSION = VersionedFeature.ISSUED_FACTS.sinceVersion();

  private final ResaleFixture resale = new ResaleFixture(VERSION - 1);
  private final EngineFixture shard = resale.shard;
  private final int event = resale.event;

  /** The order "old" was corrected before the switch, and has one of its two seats left. */
  @BeforeEach
  void sell() {
    resale.sell("old", 0, 1);
    shard.done(correction("old", List.of(OrderFixture.seat(event, 1, "")), List.of()));
    resale.openStanding("three", 3);
    resale.pay("three");
    shard.done(new SwitchFeatureVersion(VERSION));
  }

  private OrderItem standing(int quantity) {
    return new OrderItem(event, AREA, quantity, "");
  }

  private Command correction(
      String order, List<OrderItem> returned, List<NewPlace> taken, Integer... tickets) {
    int count = resale.order(order).corrections().count();
    return new CorrectOrder(event, order, count, returned, taken, 0, 0, List.of(tickets));
  }

  private Command returning(int quantity, Integer... tickets) {
    return correction("three", List.of(standing(quantity)), List.of(), tickets);
  }

  private Command adding(int quantity, long price) {
    return correction("three", List.of(), List.of(new NewPlace(standing(quantity), price)));
  }

  private IssuedFacts facts(String order) {
    return Objects.requireNonNull(resale.order(order).issued());
  }

  private List<IssuedTicket> tickets() {
    return facts("three").tickets();
  }

  private Command conversion(OrderView order) {
    return OrderConversion.command(
        event, order, IssuedFacts.ofSale(order.lines(), order.total(), 1));
  }

  @Test
  void shouldStoreNothingForAnUnchangedOrder() {
    resale.sell("new", 2);

    assertThat(resale.order("new").annotations().issued()).isNull();
    assertThat(facts("new").tickets()).extracting(IssuedTicket::number).containsExactly(1);
  }

  @Test
  void shouldReturnTheNamedTicket() {
    shard.done(returning(1, 2));

    assertThat(tickets()).extracting(IssuedTicket::number).containsExactly(1, 3);
    assertThat(tickets()).extracting(IssuedTicket::ordinal).containsExactly(0, 2);
    assertThat(facts("three").removedTickets())
        .extracting(IssuedTicket::state)
        .containsExactly(State.CANCELLED);
  }

  @Test
  void shouldRejectATicketThatWasAlreadyReturned() {
    shard.done(returning(1, 2));

    assertThat(shard.rejected(returning(1, 2), Rejection.NOT_BOOKED_BY_ORDER)).contains("three-2");
  }

  @Test
  void shouldRefundATicketsOwnPrice() {
    shard.done(adding(1, 700));
    long total = resale.order("three").total();

    shard.done(returning(1, 4));

    assertThat(resale.order("three").total()).isEqualTo(total - 700);
  }

  @Test
  void shouldRefundTheOwnPriceOfAResoldTicket() {
    shard.done(adding(1, 700));
    long total = resale.order("three").total();
    shard.done(resale.change(TicketAction.OFFER_RETURN, "three", AREA, 3, 0));

    resale.openStanding("rest", 7);
    resale.pay("rest");

    assertThat(resale.order("three").total()).isEqualTo(total - 700);
    assertThat(facts("three").removedTickets())
        .extracting(IssuedTicket::state)
        .containsExactly(State.RESOLD);
  }

  @Test
  void shouldReturnATransferredTicketLast() {
    shard.done(resale.change(TicketAction.TRANSFER, "three", AREA, 2, 77));

    shard.done(returning(2));

    assertThat(tickets())
        .extracting(IssuedTicket::ordinal)
        .containsExactly(TicketHistory.MAX_ORDINAL);
  }

  @Test
  void shouldNeverUseANumberOrAnOrdinalAgain() {
    shard.done(returning(1, 3));
    shard.done(adding(1, 700));

    assertThat(tickets()).extracting(IssuedTicket::number).containsExactly(1, 2, 4);
    assertThat(tickets()).extracting(IssuedTicket::ordinal).containsExactly(0, 1, 3);
  }

  @Test
  void shouldKeepATicketsNumberAndEarlierPlaceThroughAnExchange() {
    NewPlace seat = new NewPlace(OrderFixture.seat(event, 2, "adult"), NewPlace.CURRENT);

    shard.done(correction("three", List.of(standing(1)), List.of(seat), 1));

    IssuedTicket moved = tickets().getLast();
    assertThat(moved.number()).isEqualTo(1);
    assertThat(facts("three").scannedPlaces().apply(moved))
        .containsExactly(
            new TicketPlace(event, 2, 0, "adult"), new TicketPlace(event, AREA, 0, "adult"));
  }

  @Test
  void shouldEndAReusedNameWhenItsTicketMoves() {
    IssuedTicket ticket = tickets().getLast();
    FormerPlace reused = new FormerPlace(ticket.place().withOrdinal(9), 5000);
    IssuedTicket converted = new IssuedTicket(3, ticket.line(), 2, State.VALID, List.of(reused));

    assertThat(converted.movedTo(ticket.line(), TicketHistory.MAX_ORDINAL).formerPlaces())
        .containsExactly(new FormerPlace(ticket.place(), 0));
  }

  @Test
  void shouldRejectTheTransferOfATicketThatWasReturned() {
    shard.done(returning(1, 1));

    shard.rejected(
        resale.change(TicketAction.TRANSFER, "three", AREA, 0, 77), Rejection.NOT_BOOKED_BY_ORDER);
  }

  @Test
  void shouldKeepWhatTheFirstReceiptSaidAfterTheOrderEnds() {
    List<Statement> sale = facts("three").statements();
    shard.advance(5000);

    shard.done(OrderFixture.cancel(event, "three"));

    assertThat(facts("three").statements()).isEqualTo(sale);
    assertThat(facts("three").endedWallMillis()).isGreaterThan(sale.getFirst().wallMillis());
    assertThat(tickets()).extracting(IssuedTicket::state).containsOnly(State.CANCELLED);
  }

  @Test
  void shouldIssueNothingForAPaymentThatCameTooLate() {
    resale.open("late", 2);
    shard.advance(OrderFixture.PAY_MILLIS);

    shard.done(OrderFixture.paid(event, "late"));

    assertThat(facts("late")).isEqualTo(IssuedFacts.NOTHING);
  }

  @Test
  void shouldListAnOrderThatChangedBeforeTheSwitchUntilItIsConverted() {
    OrderView before = resale.order("old");
    assertThat(shard.engine.view().indexes().unconvertedOrders()).containsExactly(before);

    assertThat(shard.apply(conversion(before)).changes()).isEmpty();

    assertThat(shard.engine.view().indexes().unconvertedOrders()).isEmpty();
    assertThat(resale.order("old").hasSameStateAs(before)).isTrue();
  }

  @Test
  void shouldRejectAConversionThatAChangeHasOvertaken() {
    Command conversion = conversion(resale.order("old"));
    shard.done(resale.change(TicketAction.TRANSFER, "old", 0, 0, 77));

    shard.rejected(conversion, Rejection.ORDER_CORRECTED);
  }

  @Test
  void shouldRejectFactsThatContradictTheOrder() {
    shard.rejected(
        OrderConversion.command(event, resale.order("old"), facts("three")),
        Rejection.MALFORMED_COMMAND);
  }

  @Test
  void shouldConvertAnOrderOnlyOnce() {
    shard.done(conversion(resale.order("old")));
    IssuedFacts stored = facts("old");

    shard.done(OrderConversion.command(event, resale.order("old"), IssuedFacts.NOTHING));

    assertThat(facts("old")).isEqualTo(stored);
  }

  @Test
  void shouldNotNameTicketsBeforeTheConversion() {
    shard.rejected(
        correction("old", List.of(OrderFixture.seat(event, 0, "")), List.of(), 1),
        Rejection.ORDER_STEP_NOT_POSSIBLE);
  }

  @Test
  void shouldEncodeEqualTicketsAsOneRun() {
    IssuedFacts thousand =
        IssuedFacts.ofSale(List.of(tickets().getFirst().line().withQuantity(1000)), 0, 1);

    assertThat(OrderCodec.encodeFacts(thousand).length()).isLessThan(120);
    assertThat(OrderCodec.decodeFacts(OrderCodec.encodeFacts(thousand))).isEqualTo(thousand);
  }

  @Test
  void shouldHashEveryValueOfTheFacts() {
    shard.done(resale.change(TicketAction.TRANSFER, "three", AREA, 2, 77));
    shard.done(returning(1, 1));
    ShardStateSnapshot image = shard.engine.image();

    assertThat(ImageVariants.of(image))
        .filteredOn(variant -> variant.place().contains(".issued."))
        .hasSizeGreaterThan(40)
        .allSatisfy(variant ->
            assertThat(OrderHashTest.hashOf(variant.image()))
                .as(variant.place())
                .isNotEqualTo(image.stateHash()));
  }

  @Test
  void shouldWriteAndRestoreTheSnapshotOfItsVersion() throws IOException {
    shard.done(conversion(resale.order("old")));
    shard.done(resale.offering("old", 0));
    resale.sell("buyer", 0);
    shard.done(resale.change(TicketAction.TRANSFER, "three", AREA, 2, 77));
    shard.done(returning(1, 1));

    Golden.assertSame(FILE, Golden.snapshot(shard.engine));
    SeatEngine restored = Golden.restore(FILE);
    assertThat(restored.view().stateHash()).isEqualTo(shard.engine.view().stateHash());
    assertThat(restored.view().order(event, "three")).isEqualTo(resale.order("three"));
  }
}

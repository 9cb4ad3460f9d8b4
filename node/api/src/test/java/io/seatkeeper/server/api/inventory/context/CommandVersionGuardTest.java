package io.seatkeeper.server.api.inventory.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.seatkeeper.core.chart.Category;
import io.seatkeeper.core.chart.ObjectKind;
import io.seatkeeper.core.chart.Section;
import io.seatkeeper.core.chart.VenueBuilder;
import io.seatkeeper.core.chart.VenueObject;
import io.seatkeeper.core.codec.VenueCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.BookObjects;
import io.seatkeeper.core.command.Command.CreateEvent;
import io.seatkeeper.core.command.Command.ExtendToken;
import io.seatkeeper.core.command.Command.HoldBestAvailable;
import io.seatkeeper.core.command.Command.HoldObjects;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.Tick;
import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.OpenOrder;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefundFailure;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.OrderCommand.StartPurchase;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.engine.SeatEngine;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.version.VersionedFeature;
import io.seatkeeper.replication.Shard;
import io.seatkeeper.server.problem.ProblemException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What a shard is asked that a cluster of older builds has not switched yet. */
class CommandVersionGuardTest {
  private static final TokenLease LEASE = new TokenLease(7, "main", 1000, "anna");
  private static final Selection SEAT = Selection.of(1, 2);

  private final SeatEngine engine = new SeatEngine();
  private final Shard shard =
      (Shard)
          Proxy.newProxyInstance(
              CommandVersionGuardTest.class.getClassLoader(),
              new Class<?>[] {Shard.class},
              (_, method, arguments) ->
                  switch (method.getName()) {
                    case "read" -> read(arguments[0]);
                    case "hashCode" -> 1;
                    case "equals" -> true;
                    default -> throw new UnsupportedOperationException(method.getName());
                  });
  private final CommandVersionGuard commandVersionGuard = new CommandVersionGuard();

  @SuppressWarnings("unchecked")
  private Object read(Object reader) {
    return ((Function<Object, Object>) reader).apply(engine.view());
  }

  static Stream<Command> takings() {
    ChannelAccess access = ChannelAccess.ofBuyer(List.of("press"), "");
    return Stream.of(
        new HoldObjects(LEASE, List.of(SEAT), access),
        new BookObjects(7, "o-1", "", List.of(SEAT), access),
        best(access));
  }

  static Stream<Command> news() {
    String hash = "a".repeat(64);
    return Stream.of(
        new SetSaleState(1, SaleState.PAUSED),
        new ExtendToken(7, 5000),
        new CreateEvent("main", "show", "Show", "hall", 0, EventSettings.DEFAULT, true),
        new UpdateEvent(1, null, new SettingsChange.Builder().maxExtensions(3).build()),
        best(ChannelAccess.ofBuyer(List.of(), hash)));
  }

  private static Command best(ChannelAccess access) {
    return new HoldBestAvailable(
        LEASE, 1, 2, List.of("a"), "s", null, true, false, true, false, access);
  }

  @Test
  void shouldKeepPaidOrdersFromBeingForgottenForGood() {
    int event = paidEvent();
    Request deletion = Request.unkeyed(new Command.DeleteEvent(event, true));

    assertThatThrownBy(() -> commandVersionGuard.adaptToShard(shard, deletion))
        .isInstanceOfSatisfying(
            ProblemException.class,
            refused -> assertThat(refused.problem().code()).isEqualTo("BEHAVIOUR_TOO_OLD"));
    done(new Command.SwitchBehaviour(VersionedFeature.SOFT_DELETION.sinceVersion()));

    assertThat(commandVersionGuard.adaptToShard(shard, deletion)).isSameAs(deletion);
  }

  /** An event of the behaviour before with a paid order in it. */
  private int paidEvent() {
    String hash = "0".repeat(64);
    VenueBuilder house = new VenueBuilder("House");
    int category = house.category(new Category("1", "Floor", "", false));
    int section = house.section(new Section("", "", ""));
    house.object(new VenueObject("X", ObjectKind.BOOTH, category, section, 0, 0, 0, false, 1));
    Bytes venue = Bytes.copyOf(VenueCodec.encode(house.build()));
    Prices prices =
        new Prices(
            "EUR",
            0,
            0,
            List.of(new Prices.TicketType("adult", "Adult")),
            List.of(new Prices.Price("1", "adult", 5000)));
    done(
        new Command.CreateWorkspace(
            "main", Command.Mode.LIVE, hash, hash, Bytes.copyOf(new byte[] {1})));
    done(new Command.SwitchBehaviour(VersionedFeature.SOFT_DELETION.sinceVersion() - 1));
    done(new Command.StoreChartChunk("main", "hall", 7, 0, 1, venue));
    CreateEvent create =
        new CreateEvent("main", "show", "Show", "hall", 0, EventSettings.DEFAULT, false);
    int event = ((Outcome.EventCreated) done(create)).event();
    done(new Command.SetPrices(event, prices));
    TokenLease lease = new TokenLease(9, "main", 60_000, "buyer");
    done(new HoldObjects(lease, List.of(Selection.of(event, 0)), ChannelAccess.GENERAL));
    done(new OpenOrder(event, "o1", 9, List.of(), 30_000, "", Caller.ORGANISER));
    done(new ConfirmOrder(event, "o1", "pay-1"));
    done(new RecordPayment(event, "o1", "pay-1"));
    return event;
  }

  private Outcome done(Command command) {
    Outcome outcome = engine.apply(1, 1, 1, Request.unkeyed(command)).outcome();
    assertThat(outcome).isInstanceOf(Outcome.Done.class);
    return outcome;
  }

  @ParameterizedTest
  @MethodSource("takings")
  void shouldSellToBuyersAsToTheOrganiserWhereThereAreNoSaleStates(Command command) {
    Command sent = commandVersionGuard.adaptToShard(shard, Request.unkeyed(command)).command();

    assertThat(sent.toString())
        .isEqualTo(command.toString().replace("Buyer[codeHash=]", "Organiser[]"))
        .contains("Organiser[]", "press");
  }

  @ParameterizedTest
  @MethodSource("news")
  void shouldSendNothingThatAnOlderBuildCannotRead(Command command) {
    assertThatThrownBy(() -> commandVersionGuard.adaptToShard(shard, Request.unkeyed(command)))
        .isInstanceOfSatisfying(
            ProblemException.class,
            refused -> assertThat(refused.problem().code()).isEqualTo("BEHAVIOUR_TOO_OLD"));
  }

  @ParameterizedTest
  @MethodSource({"takings", "news"})
  void shouldSendEverythingOnceTheShardHasSwitched(Command command) {
    engine.apply(1, 1, 1, Request.unkeyed(new Command.SwitchBehaviour(3)));
    Request request = Request.unkeyed(command);

    assertThat(commandVersionGuard.adaptToShard(shard, request)).isSameAs(request);
  }

  @Test
  void shouldStopNoSaleWhereAnOlderBuildCouldNotReadIt() {
    engine.apply(1, 1, 1, Request.unkeyed(new Command.SwitchBehaviour(4)));

    assertThatThrownBy(
            () -> commandVersionGuard.adaptToShard(shard, Request.unkeyed(new Command.StopSale(1))))
        .isInstanceOf(ProblemException.class);
  }

  @Test
  void shouldNameNoKeyWhereAnOlderBuildCouldNotReadIt() {
    Request asked =
        Request.unkeyed(
            new UpdateEvent(1, "Show", new SettingsChange.Builder().purchaseLimit(1).build()));

    assertThat(commandVersionGuard.adaptToShard(shard, asked.withCaller("till 2")))
        .isEqualTo(asked);
  }

  @Test
  void shouldSayNothingOfLateMoneyWhereAnOlderBuildCouldNotReadIt() {
    engine.apply(1, 1, 1, Request.unkeyed(new Command.SwitchBehaviour(9)));

    for (Command late :
        List.of(new ProlongOrder(1, "o-1", 1000), new RecordRefundFailure(1, "o-1", "re_1"))) {
      assertThatThrownBy(() -> commandVersionGuard.adaptToShard(shard, Request.unkeyed(late)))
          .isInstanceOf(ProblemException.class);
    }
  }

  @Test
  void shouldSendToAnyShardWhatThereAlwaysWas() {
    Request tick = Request.unkeyed(new Tick());
    Request update =
        Request.unkeyed(
            new UpdateEvent(1, "Show", new SettingsChange.Builder().purchaseLimit(1).build()));

    assertThat(commandVersionGuard.adaptToShard(shard, tick)).isSameAs(tick);
    assertThat(commandVersionGuard.adaptToShard(shard, update)).isSameAs(update);
  }

  @Test
  void shouldSellWithoutTheSourceUntilOrdersCanHaveOne() {
    done(new Command.SwitchBehaviour(VersionedFeature.ORDER_SOURCES.sinceVersion() - 1));
    StartPurchase purchase = purchaseFrom("ref=poster");

    assertThat(commandVersionGuard.adaptToShard(shard, Request.unkeyed(purchase)).command())
        .isEqualTo(purchaseFrom(""));
    assertThat(commandVersionGuard.adaptToShard(shard, Request.unkeyed(purchase.open())).command())
        .isEqualTo(purchaseFrom("").open());
  }

  private static StartPurchase purchaseFrom(String source) {
    ShopNote note = new ShopNote("cart", "", "", source);
    return new StartPurchase(
        new HoldObjects(LEASE, List.of(SEAT), ChannelAccess.GENERAL),
        new OpenOrder(
            1, "o1", 7, List.of(), 500, "", Caller.ORGANISER, OrderCode.NONE, false, note),
        "");
  }
}

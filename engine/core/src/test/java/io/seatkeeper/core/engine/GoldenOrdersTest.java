package io.seatkeeper.core.engine;

import static io.seatkeeper.core.engine.OrderFixture.seat;

import io.seatkeeper.core.Golden;
import io.seatkeeper.core.codec.CommandCodec;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.RequestKey;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.Selection;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.command.TokenLease;
import io.seatkeeper.core.outcome.ApplyResult;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A sale with prices and orders as the first build with feature version 3 logged it, the snapshot
 * in its middle, and what it exported then.
 *
 * <p>A line of the log has index, log time, the state hash after it; the bytes of request, outcome
 * and changes; and the command for people.
 */
class GoldenOrdersTest {
  private static final HexFormat HEX = HexFormat.of();
  private static final String LOG = "behaviour-3/orders.txt";
  private static final int GALA = 1;
  private static final int DRAFT = 2;
  private static final long WALL = 1_700_000_000_000L;

  private final SeatEngine engine = new SeatEngine();
  private final GoldenRecorder recorder = new GoldenRecorder();
  private long index;
  private long logMillis;

  @Test
  void shouldReplayTheLogToTheSameOutcomesHashesAndBytes() throws IOException {
    for (String line : Golden.lines(LOG)) {
      String[] fields = line.split(" ", 7);
      byte[] bytes = HEX.parseHex(fields[3]);
      index = Long.parseLong(fields[0]) - 1;
      logMillis = Long.parseLong(fields[1]);
      step(CommandCodec.decode(bytes, 0, bytes.length));
    }

    recorder.assertSame(LOG);
  }

  @Test
  void shouldSellAsRecorded() throws IOException {
    prepare();
    sell();
    settle();

    recorder.assertSame(LOG);
  }

  private void prepare() throws IOException {
    keyed(
        new Command.CreateWorkspace(
            "acme",
            Command.Mode.TEST,
            "a".repeat(64),
            "b".repeat(64),
            Bytes.copyOf(new byte[] {1})));
    keyed(
        new Command.StoreChartChunk(
            "acme", "hall", 7, 0, 1, Bytes.copyOf(Golden.bytes("hall.txt"))));
    keyed(new Command.SwitchFeatureVersion(3));
    keyed(
        new Command.CreateEvent(
            "acme", "season.gala", "Gala", "hall", 0, EventSettings.DEFAULT, false));
    keyed(
        new Command.CreateEvent(
            "acme",
            "season.draft",
            "Draft",
            "hall",
            0,
            new EventSettings(6, 10, 600_000, 3, 50_000),
            true));
    keyed(new Command.SetPrices(GALA, OrderFixture.PRICES));
    keyed(
        new Command.ScheduleSale(
            DRAFT,
            new SaleSchedule(
                WALL + 9000,
                List.of(new PresaleWindow("club", OrderFixture.CODE, WALL, WALL + 20_000)))));
    keyed(
        new Command.UpdateEvent(
            GALA,
            null,
            new SettingsChange.Builder().maxExtensions(5).maxExtendedMillis(60_000L).build()));
  }

  private void sell() throws IOException {
    for (int token = 1; token <= 5; token++) {
      keyed(hold(token, ChannelAccess.ofBuyer(List.of(), ""), Selection.of(GALA, token - 1)));
    }
    keyed(
        hold(
            6,
            ChannelAccess.GENERAL,
            Selection.withQuantities(GALA, new int[] {GoldenSale.FLOOR}, new int[] {4})));
    keyed(hold(7, ChannelAccess.ofBuyer(List.of(), ""), Selection.of(DRAFT, 0)));
    keyed(hold(7, ChannelAccess.ofBuyer(List.of(), OrderFixture.CODE), Selection.of(DRAFT, 0)));
    keyed(new Command.ExtendToken(1, 70_000));
    keyed(open("o1", 1, new Caller.Buyer(""), seat(GALA, 0, "child")));
    keyed(open("o2", 2, new Caller.Buyer("")));
    keyed(open("o3", 3, Caller.ORGANISER));
    keyed(open("o4", 4, Caller.ORGANISER));
    keyed(
        open(
            "o6",
            6,
            Caller.ORGANISER,
            new OrderItem(GALA, GoldenSale.FLOOR, 2, ""),
            new OrderItem(GALA, GoldenSale.FLOOR, 1, "child")));
    keyed(new OrderCommand.ConfirmOrder(GALA, "o2", "pay-2"));
    keyed(new OrderCommand.ConfirmOrder(GALA, "o3", "pay-3"));
    keyed(new OrderCommand.RecordPayment(GALA, "o3", "pay-3"));
    keyed(new OrderCommand.FailOrder(GALA, "o4"));
    keyed(new Command.FreezeGroup("season", 2, "s2"));
    keyed(new Command.UnfreezeGroup("season", 2));
    logMillis += 10_000;
    keyed(new Command.Tick());
    keyed(hold(8, ChannelAccess.ofBuyer(List.of(), ""), Selection.of(DRAFT, 1)));
    keyed(new Command.SetSaleState(GALA, SaleState.PAUSED));
    keyed(open("o5", 5, new Caller.Buyer("")));
  }

  private void settle() throws IOException {
    logMillis += 30_000;
    keyed(new Command.Tick());
    keyed(new OrderCommand.RecordPayment(GALA, "o1", "pay-1"));
    keyed(new OrderCommand.RecordRefund(GALA, "o1", "back-1"));
    keyed(new OrderCommand.VoidOrder(GALA, "o2"));
    keyed(new OrderCommand.CancelOrder(GALA, "o3"));
    keyed(new OrderCommand.CancelOrder(GALA, "o3"));
    keyed(new Command.DeleteEvent(GALA));
    keyed(new Command.DeleteEvent(DRAFT));
  }

  private static Command hold(long token, ChannelAccess access, Selection... selections) {
    return new Command.HoldObjects(
        new TokenLease(token, "acme", 60_000, "fan-" + token), List.of(selections), access);
  }

  private static Command open(String order, long token, Caller caller, OrderItem... items) {
    return new OrderCommand.OpenOrder(
        GALA, order, token, List.of(items), 20_000, "idem-" + order, caller);
  }

  private void keyed(Command command) throws IOException {
    logMillis += 7;
    long key = index + 1;
    step(new Request(command, new RequestKey(key, -key, 1000 + key, 1L << 60)));
  }

  private void step(Request request) throws IOException {
    ApplyResult applied = engine.apply(++index, logMillis, WALL + logMillis, request);
    engine.verify();
    recorder.add(index + " " + logMillis, engine, request, applied);
  }
}

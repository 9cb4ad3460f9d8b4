package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.Samples.list;
import static io.seatkeeper.core.codec.Samples.number;
import static io.seatkeeper.core.codec.Samples.pick;
import static io.seatkeeper.core.codec.Samples.text;
import static io.seatkeeper.core.codec.Samples.token;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.Function;

/** Random commands and outcomes about prices, sales, orders and the life of tokens. */
final class OrderSamples {
  private OrderSamples() {}

  static Map<Class<?>, Function<Random, Command>> commands() {
    Map<Class<?>, Function<Random, Command>> kinds = new LinkedHashMap<>();
    kinds.put(
        Command.ExtendToken.class,
        random -> new Command.ExtendToken(token(random), random.nextLong()));
    kinds.put(
        Command.SetPrices.class, random -> new Command.SetPrices(number(random), prices(random)));
    kinds.put(
        Command.ScheduleSale.class,
        random -> new Command.ScheduleSale(number(random), schedule(random)));
    kinds.put(
        Command.SetSaleState.class,
        random -> new Command.SetSaleState(number(random), pick(random, SaleState.values())));
    kinds.put(Command.StopSale.class, random -> new Command.StopSale(number(random)));
    kinds.put(
        Command.SetSaleEnded.class,
        random -> new Command.SetSaleEnded(number(random), random.nextBoolean()));
    kinds.put(
        OrderCommand.OpenOrder.class,
        random ->
            new OrderCommand.OpenOrder(
                number(random),
                text(random),
                token(random),
                list(random, OrderSamples::item),
                random.nextLong(),
                text(random),
                Samples.caller(random),
                random.nextBoolean() ? OrderCode.NONE : code(random),
                random.nextBoolean(),
                random.nextBoolean()
                    ? ShopNote.NONE
                    : new ShopNote(
                        text(random),
                        text(random),
                        text(random),
                        random.nextBoolean() ? "" : text(random))));
    kinds.put(
        OrderCommand.RecordPartPayment.class,
        random ->
            new OrderCommand.RecordPartPayment(
                number(random), text(random), text(random), random.nextLong(), random.nextLong()));
    kinds.put(
        OrderCommand.RecordProviderRefund.class,
        random ->
            new OrderCommand.RecordProviderRefund(
                number(random),
                text(random),
                text(random),
                text(random),
                random.nextLong(),
                random.nextBoolean()));
    kinds.put(
        OrderCommand.RecordPaymentAttempt.class,
        random ->
            new OrderCommand.RecordPaymentAttempt(
                number(random), text(random), text(random), text(random)));
    kinds.put(
        OrderCommand.AdvanceOrderLink.class,
        random ->
            new OrderCommand.AdvanceOrderLink(
                number(random),
                text(random),
                new OrderLink(
                    number(random), text(random), random.nextLong(), random.nextBoolean())));
    kinds.put(
        OrderCommand.ConfirmExpiredOrder.class,
        random ->
            new OrderCommand.ConfirmExpiredOrder(number(random), text(random), number(random)));
    kinds.put(
        OrderCommand.ConfirmOrder.class,
        random -> new OrderCommand.ConfirmOrder(number(random), text(random), text(random)));
    kinds.put(
        OrderCommand.FailOrder.class,
        random -> new OrderCommand.FailOrder(number(random), text(random)));
    kinds.put(
        OrderCommand.CancelOrder.class,
        random -> new OrderCommand.CancelOrder(number(random), text(random)));
    kinds.put(
        OrderCommand.VoidOrder.class,
        random -> new OrderCommand.VoidOrder(number(random), text(random)));
    kinds.put(
        OrderCommand.RecordPayment.class,
        random ->
            new OrderCommand.RecordPayment(
                number(random),
                text(random),
                text(random),
                random.nextBoolean(),
                random.nextBoolean() ? 0 : random.nextLong()));
    kinds.put(OrderCommand.CorrectOrder.class, OrderSamples::correct);
    kinds.put(
        OrderCommand.ConvertOrder.class,
        random ->
            new OrderCommand.ConvertOrder(
                number(random),
                text(random),
                random.nextLong(),
                number(random),
                number(random),
                Samples.bytes(random)));
    kinds.put(
        OrderCommand.ChangeTicket.class,
        random ->
            new OrderCommand.ChangeTicket(
                number(random),
                text(random),
                Samples.pick(random, TicketAction.values()),
                number(random),
                number(random),
                text(random),
                number(random),
                random.nextLong()));
    kinds.put(
        OrderCommand.ProlongOrder.class,
        random -> new OrderCommand.ProlongOrder(number(random), text(random), random.nextLong()));
    kinds.put(
        OrderCommand.ExtendReservation.class,
        random ->
            new OrderCommand.ExtendReservation(
                number(random), text(random), random.nextLong(), random.nextLong()));
    kinds.put(
        OrderCommand.RecordRefundFailure.class,
        random -> new OrderCommand.RecordRefundFailure(number(random), text(random), text(random)));
    kinds.put(
        OrderCommand.RecordRefund.class,
        random ->
            new OrderCommand.RecordRefund(
                number(random), text(random), text(random), text(random), random.nextLong()));
    kinds.put(
        OrderCommand.StartPurchase.class,
        random ->
            new OrderCommand.StartPurchase(
                random.nextBoolean()
                    ? sample(random, Command.HoldObjects.class)
                    : sample(random, Command.HoldBestAvailable.class),
                sample(random, OrderCommand.OpenOrder.class),
                text(random)));
    return kinds;
  }

  static Map<Class<?>, Function<Random, Outcome>> outcomes() {
    Map<Class<?>, Function<Random, Outcome>> kinds = new LinkedHashMap<>();
    kinds.put(
        Outcome.TokenExtended.class,
        random -> new Outcome.TokenExtended(token(random), random.nextLong()));
    kinds.put(Outcome.PricesSet.class, random -> new Outcome.PricesSet(number(random)));
    kinds.put(
        Outcome.SaleScheduled.class,
        random -> new Outcome.SaleScheduled(number(random), pick(random, SaleState.values())));
    kinds.put(
        Outcome.SaleStateSet.class,
        random -> new Outcome.SaleStateSet(number(random), pick(random, SaleState.values())));
    kinds.put(
        Outcome.OrderOpened.class,
        random ->
            new Outcome.OrderOpened(
                text(random), random.nextLong(), text(random), random.nextLong()));
    kinds.put(
        Outcome.OrderConfirmed.class,
        random -> new Outcome.OrderConfirmed(text(random), number(random)));
    kinds.put(Outcome.OrderFailed.class, random -> new Outcome.OrderFailed(text(random)));
    kinds.put(
        Outcome.OrderCancelled.class,
        random ->
            new Outcome.OrderCancelled(
                text(random), pick(random, OrderState.values()), number(random)));
    kinds.put(
        Outcome.OrderVoided.class, random -> new Outcome.OrderVoided(text(random), number(random)));
    kinds.put(
        Outcome.PaymentRecorded.class,
        random -> new Outcome.PaymentRecorded(text(random), pick(random, OrderState.values())));
    kinds.put(Outcome.RefundRecorded.class, random -> new Outcome.RefundRecorded(text(random)));
    kinds.put(
        Outcome.RefundFailureRecorded.class,
        random ->
            new Outcome.RefundFailureRecorded(text(random), pick(random, OrderState.values())));
    kinds.put(
        Outcome.OrderCorrected.class,
        random ->
            new Outcome.OrderCorrected(
                text(random),
                pick(random, OrderState.values()),
                random.nextLong(),
                random.nextLong(),
                random.nextLong(),
                number(random)));
    return kinds;
  }

  private static OrderItem item(Random random) {
    return new OrderItem(number(random), number(random), number(random), text(random));
  }

  private static OrderCode code(Random random) {
    return new OrderCode(
        text(random),
        number(random),
        number(random),
        random.nextLong(),
        list(random, Samples::text));
  }

  private static Command correct(Random random) {
    return new OrderCommand.CorrectOrder(
        number(random),
        text(random),
        number(random),
        list(random, OrderSamples::item),
        list(random, source -> new OrderCommand.NewPlace(item(source), source.nextLong())),
        random.nextLong(),
        random.nextLong(),
        list(random, Samples::number));
  }

  private static Prices prices(Random random) {
    return new Prices(
        text(random),
        random.nextLong(),
        random.nextLong(),
        list(random, source -> new Prices.TicketType(text(source), text(source))),
        list(random, source -> new Prices.Price(text(source), text(source), source.nextLong())));
  }

  private static SaleSchedule schedule(Random random) {
    return new SaleSchedule(
        random.nextLong(),
        text(random),
        list(
            random,
            source ->
                new SaleSchedule.PresaleWindow(
                    text(source), text(source), source.nextLong(), source.nextLong())));
  }

  private static <C> C sample(Random random, Class<C> kind) {
    return kind.cast(Objects.requireNonNull(Samples.COMMANDS.get(kind)).apply(random));
  }
}

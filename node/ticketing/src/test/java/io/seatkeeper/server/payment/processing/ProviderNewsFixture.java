package io.seatkeeper.server.payment.processing;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.command.OrderCommand.ConfirmOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPayment;
import io.seatkeeper.core.command.OrderCommand.RecordRefund;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.OrderView;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.payment.Dispute;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing.Taken;
import io.seatkeeper.server.payment.processing.ProviderEventHandler.DisputeSink;
import io.seatkeeper.server.payment.processing.ProviderEventHandler.Verdict;
import java.util.List;

/** Paid orders, and a provider that reports what happened to their money. */
abstract class ProviderNewsFixture {
  final PaymentOrderFixture fixture = new PaymentOrderFixture();
  final ScriptedProvider provider = new ScriptedProvider(_ -> new Taken("paid"));
  private final PaymentSettings settings = PaymentSettings.with(new Providers(provider, null));
  final ProviderEventHandler news = handlerOn(fixture);
  Verdict verdict = Verdict.UNDECIDED;

  private ProviderEventHandler handlerOn(PaymentOrderAccess orders) {
    DisputeSink disputes =
        new DisputeSink() {
          @Override
          public void saveDispute(OrderName order, Dispute dispute) {
            verdict = dispute.state() == Dispute.State.WON ? Verdict.WON : Verdict.LOST;
          }

          @Override
          public Verdict verdictOf(OrderName order, String dispute) {
            return verdict;
          }
        };
    return new ProviderEventHandler(orders, settings, _ -> {}, disputes, TimeSource.SYSTEM);
  }

  /** A node that dies after so many commands. */
  ProviderEventHandler dyingAfter(int commands) {
    return handlerOn(
        new PaymentOrderAccess() {
          private int left = commands;

          @Override
          public OrderContext find(OrderName name) {
            return fixture.find(name);
          }

          @Override
          public OrderContext findLatest(OrderName name) {
            return fixture.findLatest(name);
          }

          @Override
          public Outcome submit(OrderName name, Step step) {
            if (left-- == 0) {
              throw new IllegalStateException("the node died");
            }
            return fixture.submit(name, step);
          }
        });
  }

  OrderName paid() {
    return pay(fixture.open(1));
  }

  /** An order of 100.00. */
  OrderName paidForTwoEvents() {
    return pay(fixture.open(1, fixture.firstEvent(), fixture.createEvent("show.second")));
  }

  private OrderName pay(OrderName order) {
    fixture.submit(order, (event, name) -> new ConfirmOrder(event, name, "paid"));
    fixture.submit(order, (event, name) -> new RecordPayment(event, name, "paid"));
    return order;
  }

  void giveGoodwill(OrderName order, long amount) {
    int count = fixture.order(order).corrections().count();
    fixture.submit(
        order,
        (event, name) -> new CorrectOrder(event, name, count, List.of(), List.of(), 0, amount));
  }

  void returnFirstTicket(OrderName order, long kept) {
    List<OrderItem> ticket = List.of(new OrderItem(fixture.firstEvent(), 0, 1, ""));
    fixture.submit(
        order, (event, name) -> new CorrectOrder(event, name, 0, ticket, List.of(), kept, 0));
  }

  void recordByHand(OrderName order, String reference) {
    fixture.submit(order, (event, name) -> new RecordRefund(event, name, reference));
  }

  static MadeRefund returned(String refund, long amount) {
    return new MadeRefund(refund, amount, MadeRefund.State.RETURNED);
  }

  /** Reports all of the payment's refunds twice, as providers may. */
  void report(OrderName order, MadeRefund... refunds) throws InterruptedException {
    provider.hasMade(refunds);
    news.refund(order, "paid");
    news.refund(order, "paid");
  }

  void report(OrderName order, Dispute dispute) throws InterruptedException {
    news.dispute(order, dispute);
    news.dispute(order, dispute);
  }

  static Dispute lost(String payment, long amount) {
    return new Dispute("dp_1", payment, Dispute.State.LOST, "fraudulent", amount, "EUR", 1, null);
  }

  static Dispute won(long amount) {
    return new Dispute("dp_1", "paid", Dispute.State.WON, "fraudulent", amount, "EUR", 1, null);
  }

  void assertOrder(OrderName name, OrderState state, long refunded, long due) {
    OrderView order = fixture.order(name);
    assertThat(List.of(order.state(), order.refunded(), order.refundDue(), order.owed()))
        .containsExactly(state, refunded, due, 0L);
  }
}

package io.seatkeeper.server.payment.processing;

import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.MadeRefund;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.Standing;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A provider that answers as a test says, whatever it is asked, and keeps what it was asked. */
final class ScriptedProvider implements PaymentProvider {
  private final List<Asked> calls = new CopyOnWriteArrayList<>();
  private final List<Consumer<OrderName>> listeners = new CopyOnWriteArrayList<>();
  private volatile Function<Charge, Standing> answer;
  private volatile List<MadeRefund> madeRefunds = List.of();

  /** One call. */
  record Asked(String call, OrderName order) {}

  ScriptedProvider(Function<Charge, Standing> answer) {
    this.answer = answer;
  }

  void answer(Function<Charge, Standing> next) {
    answer = next;
  }

  /** Has made refunds, of whichever payment. */
  void hasMade(MadeRefund... refunds) {
    madeRefunds = List.of(refunds);
  }

  List<Asked> asked() {
    return List.copyOf(calls);
  }

  /** Speaks of an order by itself. */
  void tell(OrderName order) {
    listeners.forEach(listener -> listener.accept(order));
  }

  private Standing ask(String call, Charge charge) {
    calls.add(new Asked(call, charge.name()));
    return answer.apply(charge);
  }

  @Override
  public @Nullable String fault(Card card) {
    return null;
  }

  @Override
  public Standing authorise(Charge charge, Card card) {
    return ask("authorise", charge);
  }

  @Override
  public Standing capture(Charge charge) {
    return ask("capture", charge);
  }

  @Override
  public Standing giveUp(Charge charge) {
    return ask("giveUp", charge);
  }

  @Override
  public Standing refund(Charge charge) {
    return ask("refund", charge);
  }

  @Override
  public List<MadeRefund> refunds(Charge charge, String payment) {
    return madeRefunds;
  }

  @Override
  public Standing find(Charge charge) {
    return ask("find", charge);
  }

  @Override
  public Listening listen(Consumer<OrderName> listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }
}

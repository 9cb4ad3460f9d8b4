package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;

import io.seatkeeper.core.codec.wire.ExtendTokenMessage;
import io.seatkeeper.core.codec.wire.OrderAnswerMessage;
import io.seatkeeper.core.codec.wire.OrderCorrectedMessage;
import io.seatkeeper.core.codec.wire.OrderOpenedMessage;
import io.seatkeeper.core.codec.wire.OutcomeMessage;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.outcome.Outcome;

/**
 * Converts the outcomes of sale, order and token extension commands to and from protobuf messages.
 */
final class OrderOutcomes {
  private OrderOutcomes() {}

  static ExtendTokenMessage convertTokenExtended(Outcome.TokenExtended extension) {
    return ExtendTokenMessage.newBuilder()
        .setToken(extension.token())
        .setDeadlineLogMillis(extension.deadlineLogMillis())
        .build();
  }

  static Outcome convertTokenExtended(ExtendTokenMessage message) {
    return new Outcome.TokenExtended(message.getToken(), message.getDeadlineLogMillis());
  }

  static void write(Outcome.OrderDone outcome, OutcomeMessage.Builder message) {
    switch (outcome) {
      case Outcome.OrderOpened opening ->
          message.setOrderOpened(
              OrderOpenedMessage.newBuilder()
                  .setOrder(opening.order())
                  .setPayByLogMillis(opening.payByLogMillis())
                  .setCurrency(opening.currency())
                  .setTotal(opening.total()));
      case Outcome.OrderConfirmed(String order, int objects) ->
          message.setOrderConfirmed(resultMessage(order, objects));
      case Outcome.OrderFailed(String order) -> message.setOrderFailed(resultMessage(order, 0));
      case Outcome.OrderCancelled(String order, OrderState state, int objects) ->
          message.setOrderCancelled(resultMessage(order, objects).setState(OrderWire.write(state)));
      case Outcome.OrderVoided(String order, int objects) ->
          message.setOrderVoided(resultMessage(order, objects));
      case Outcome.PaymentRecorded(String order, OrderState state) ->
          message.setPaymentRecorded(resultMessage(order, 0).setState(OrderWire.write(state)));
      case Outcome.RefundRecorded(String order) ->
          message.setRefundRecorded(resultMessage(order, 0));
      case Outcome.RefundFailureRecorded(String order, OrderState state) ->
          message.setRefundFailureRecorded(
              resultMessage(order, 0).setState(OrderWire.write(state)));
      case Outcome.OrderCorrected correction ->
          message.setOrderCorrected(
              OrderCorrectedMessage.newBuilder()
                  .setOrder(correction.order())
                  .setState(OrderWire.write(correction.state()))
                  .setTotal(correction.total())
                  .setRefundDue(correction.refundDue())
                  .setOwed(correction.owed())
                  .setObjects(correction.objects()));
    }
  }

  private static OrderAnswerMessage.Builder resultMessage(String order, int objects) {
    return OrderAnswerMessage.newBuilder().setOrder(order).setObjects(objects);
  }

  static Outcome read(OutcomeMessage message) {
    return switch (message.getOutcomeCase()) {
      case PRICES_SET -> new Outcome.PricesSet(message.getPricesSet());
      case SALE_SCHEDULED -> SaleWire.read(message.getSaleScheduled(), Outcome.SaleScheduled::new);
      case SALE_STATE_SET -> SaleWire.read(message.getSaleStateSet(), Outcome.SaleStateSet::new);
      case ORDER_OPENED -> readOpened(requireKnown(message.getOrderOpened()));
      case ORDER_CONFIRMED -> {
        OrderAnswerMessage part = requireKnown(message.getOrderConfirmed());
        yield new Outcome.OrderConfirmed(part.getOrder(), part.getObjects());
      }
      case ORDER_FAILED ->
          new Outcome.OrderFailed(requireKnown(message.getOrderFailed()).getOrder());
      case ORDER_CANCELLED -> {
        OrderAnswerMessage part = requireKnown(message.getOrderCancelled());
        yield new Outcome.OrderCancelled(
            part.getOrder(), OrderWire.read(part.getState()), part.getObjects());
      }
      case ORDER_VOIDED -> {
        OrderAnswerMessage part = requireKnown(message.getOrderVoided());
        yield new Outcome.OrderVoided(part.getOrder(), part.getObjects());
      }
      case PAYMENT_RECORDED -> {
        OrderAnswerMessage part = requireKnown(message.getPaymentRecorded());
        yield new Outcome.PaymentRecorded(part.getOrder(), OrderWire.read(part.getState()));
      }
      case REFUND_RECORDED ->
          new Outcome.RefundRecorded(requireKnown(message.getRefundRecorded()).getOrder());
      case REFUND_FAILURE_RECORDED -> {
        OrderAnswerMessage part = requireKnown(message.getRefundFailureRecorded());
        yield new Outcome.RefundFailureRecorded(part.getOrder(), OrderWire.read(part.getState()));
      }
      case ORDER_CORRECTED -> readCorrected(requireKnown(message.getOrderCorrected()));
      default -> throw new IllegalArgumentException("not an outcome about a sale or an order");
    };
  }

  private static Outcome readCorrected(OrderCorrectedMessage message) {
    return new Outcome.OrderCorrected(
        message.getOrder(),
        OrderWire.read(message.getState()),
        message.getTotal(),
        message.getRefundDue(),
        message.getOwed(),
        message.getObjects());
  }

  private static Outcome readOpened(OrderOpenedMessage message) {
    return new Outcome.OrderOpened(
        message.getOrder(), message.getPayByLogMillis(), message.getCurrency(), message.getTotal());
  }
}

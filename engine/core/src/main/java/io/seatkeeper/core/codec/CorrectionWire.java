package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.validText;

import io.seatkeeper.core.codec.wire.AdjustmentMessage;
import io.seatkeeper.core.codec.wire.CorrectOrderMessage;
import io.seatkeeper.core.codec.wire.FurtherPaymentMessage;
import io.seatkeeper.core.codec.wire.NewPlaceMessage;
import io.seatkeeper.core.codec.wire.OrderCorrectionsMessage;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderCorrectionHistory.Adjustment;
import io.seatkeeper.core.order.OrderCorrectionHistory.FurtherPayment;
import java.util.ArrayList;
import java.util.List;

/** Converts order corrections to and from protobuf messages. */
final class CorrectionWire {
  private CorrectionWire() {}

  static CorrectOrderMessage write(CorrectOrder correct) {
    CorrectOrderMessage.Builder message =
        CorrectOrderMessage.newBuilder()
            .setEvent(correct.event())
            .setOrder(validText(correct.order()))
            .setCorrections(correct.corrections())
            .setKept(correct.kept())
            .setAllowance(correct.allowance());
    correct.returned().forEach(item -> message.addReturned(OrderWire.write(item)));
    for (NewPlace place : correct.taken()) {
      NewPlaceMessage.Builder builder =
          NewPlaceMessage.newBuilder().setItem(OrderWire.write(place.item()));
      if (place.price() != NewPlace.CURRENT) {
        builder.setPrice(place.price());
      }
      message.addTaken(builder);
    }
    return message.build();
  }

  static CorrectOrder read(CorrectOrderMessage message) {
    List<NewPlace> newPlaces = new ArrayList<>(message.getTakenCount());
    for (NewPlaceMessage place : message.getTakenList()) {
      requireKnown(place);
      newPlaces.add(
          new NewPlace(
              OrderWire.read(place.getItem()),
              place.hasPrice() ? place.getPrice() : NewPlace.CURRENT));
    }
    return new CorrectOrder(
        message.getEvent(),
        message.getOrder(),
        message.getCorrections(),
        message.getReturnedList().stream().map(OrderWire::read).toList(),
        newPlaces,
        message.getKept(),
        message.getAllowance());
  }

  static OrderCorrectionsMessage write(OrderCorrectionHistory corrections) {
    OrderCorrectionsMessage.Builder message =
        OrderCorrectionsMessage.newBuilder()
            .setCount(corrections.count())
            .setFirstEvent(corrections.firstEvent())
            .setCharged(corrections.charged())
            .setKeptAtEnd(corrections.retainedAtEnd());
    corrections.returned().forEach(line -> message.addReturned(OrderWire.write(line)));
    for (Adjustment adjustment : corrections.adjustments()) {
      message.addAdjustments(
          AdjustmentMessage.newBuilder()
              .setEvent(adjustment.event())
              .setAmount(adjustment.amount()));
    }
    for (FurtherPayment payment : corrections.payments()) {
      message.addPayments(
          FurtherPaymentMessage.newBuilder()
              .setPayment(payment.payment())
              .setAmount(payment.amount()));
    }
    return message.build();
  }

  static OrderCorrectionHistory read(OrderCorrectionsMessage message) {
    List<Adjustment> adjustments = new ArrayList<>(message.getAdjustmentsCount());
    for (AdjustmentMessage adjustment : message.getAdjustmentsList()) {
      requireKnown(adjustment);
      adjustments.add(new Adjustment(adjustment.getEvent(), adjustment.getAmount()));
    }
    List<FurtherPayment> payments = new ArrayList<>(message.getPaymentsCount());
    for (FurtherPaymentMessage payment : message.getPaymentsList()) {
      requireKnown(payment);
      payments.add(new FurtherPayment(payment.getPayment(), payment.getAmount()));
    }
    return new OrderCorrectionHistory(
        message.getCount(),
        message.getFirstEvent(),
        message.getCharged(),
        OrderWire.readLines(message.getReturnedList()),
        adjustments,
        message.getKeptAtEnd(),
        payments);
  }
}

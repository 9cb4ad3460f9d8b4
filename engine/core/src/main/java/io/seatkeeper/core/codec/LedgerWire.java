package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.validText;

import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.wire.FurtherPaymentMessage;
import io.seatkeeper.core.codec.wire.MovementKindWire;
import io.seatkeeper.core.codec.wire.MovementMessage;
import io.seatkeeper.core.codec.wire.OrderMessage;
import io.seatkeeper.core.codec.wire.OrderRefundMessage;
import io.seatkeeper.core.codec.wire.RecordPartPaymentMessage;
import io.seatkeeper.core.codec.wire.RecordProviderRefundMessage;
import io.seatkeeper.core.codec.wire.StampMessage;
import io.seatkeeper.core.command.OrderCommand.RecordPartPayment;
import io.seatkeeper.core.command.OrderCommand.RecordProviderRefund;
import io.seatkeeper.core.order.Movement;
import io.seatkeeper.core.order.Movement.Kind;
import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.order.Stamp;
import io.seatkeeper.core.state.OrderView;
import java.util.ArrayList;
import java.util.List;

/** Converts an order's ledger, and the commands of feature version 34, to and from protobuf. */
final class LedgerWire {
  private LedgerWire() {}

  static RecordPartPaymentMessage write(RecordPartPayment payment) {
    return RecordPartPaymentMessage.newBuilder()
        .setEvent(payment.event())
        .setOrder(validText(payment.order()))
        .setPayment(validText(payment.payment()))
        .setAmount(payment.amount())
        .setOutstanding(payment.outstanding())
        .build();
  }

  static RecordPartPayment read(RecordPartPaymentMessage message) {
    requireKnown(message);
    return new RecordPartPayment(
        message.getEvent(),
        message.getOrder(),
        message.getPayment(),
        message.getAmount(),
        message.getOutstanding());
  }

  static RecordProviderRefundMessage write(RecordProviderRefund refund) {
    return RecordProviderRefundMessage.newBuilder()
        .setEvent(refund.event())
        .setOrder(validText(refund.order()))
        .setRefund(validText(refund.refund()))
        .setPayment(validText(refund.payment()))
        .setAmount(refund.amount())
        .setKeepsTickets(refund.keepsTickets())
        .build();
  }

  static RecordProviderRefund read(RecordProviderRefundMessage message) {
    requireKnown(message);
    return new RecordProviderRefund(
        message.getEvent(),
        message.getOrder(),
        message.getRefund(),
        message.getPayment(),
        message.getAmount(),
        message.getKeepsTickets());
  }

  /** Adds the ledger to a message that has the order's annotations already. */
  static void write(OrderView order, OrderMessage.Builder message) {
    if (order.isCorrected()) {
      message.setCorrections(CorrectionWire.write(order.corrections()));
    }
    for (Movement movement : order.ledger().movements()) {
      if (order.hasStamps()) {
        message.addMovements(write(movement));
      } else {
        writeByKind(movement, message);
      }
    }
  }

  /** Writes the fields that builds before feature version 34 read. */
  private static void writeByKind(Movement movement, OrderMessage.Builder message) {
    switch (movement.kind()) {
      case PAYMENT ->
          message
              .getCorrectionsBuilder()
              .addPayments(
                  FurtherPaymentMessage.newBuilder()
                      .setPayment(movement.payment())
                      .setAmount(movement.amount()));
      case DUPLICATE_PAYMENT -> message.addSecondPayments(movement.payment());
      case REFUND, CHARGEBACK ->
          message.addRefunds(
              OrderRefundMessage.newBuilder()
                  .setRefund(movement.reference())
                  .setPayment(movement.payment())
                  .setAmount(movement.amount()));
      case REVERSAL -> message.getMarksBuilder().addFailedRefunds(movement.reference());
      case DEPOSIT, RETAINED_FEE -> throw new IllegalArgumentException("it always has a stamp");
    }
  }

  static OrderLedger read(OrderMessage message) {
    OrderCorrectionHistory corrections =
        message.hasCorrections()
            ? CorrectionWire.read(requireKnown(message.getCorrections()))
            : OrderCorrectionHistory.NONE;
    List<Movement> movements =
        readByKind(message, message.hasCorrections() ? corrections.charged() : message.getTotal());
    message.getMovementsList().forEach(movement -> movements.add(read(movement)));
    OrderLedger ledger = new OrderLedger(movements, corrections);
    return ledger.isEmpty() ? OrderLedger.EMPTY : ledger;
  }

  private static List<Movement> readByKind(OrderMessage message, long charged) {
    List<Movement> movements = new ArrayList<>();
    for (FurtherPaymentMessage payment : message.getCorrections().getPaymentsList()) {
      requireKnown(payment);
      movements.add(
          Movement.payment(Kind.PAYMENT, payment.getPayment(), payment.getAmount(), null));
    }
    for (String payment : message.getSecondPaymentsList()) {
      movements.add(Movement.payment(Kind.DUPLICATE_PAYMENT, payment, charged, null));
    }
    for (OrderRefundMessage refund : message.getRefundsList()) {
      requireKnown(refund);
      movements.add(
          Movement.refund(refund.getRefund(), refund.getPayment(), refund.getAmount(), null));
    }
    for (String refund : message.getMarks().getFailedRefundsList()) {
      movements.add(Movement.reversalOfUnlisted(refund, null));
    }
    return movements;
  }

  private static MovementMessage write(Movement movement) {
    MovementMessage.Builder message =
        MovementMessage.newBuilder()
            .setKind(write(movement.kind()))
            .setReference(movement.reference())
            .setPayment(movement.payment())
            .setAmount(movement.amount())
            .setWaivedPrice(movement.waiver().price())
            .setWaivedFee(movement.waiver().fee());
    if (movement.stamp() != null) {
      message.setStamp(write(movement.stamp()));
    }
    return message.build();
  }

  private static Movement read(MovementMessage message) {
    requireKnown(message);
    return new Movement(
        read(message.getKind()),
        message.getReference(),
        message.getPayment(),
        message.getAmount(),
        new Movement.Waiver(message.getWaivedPrice(), message.getWaivedFee()),
        message.hasStamp() ? read(message.getStamp()) : null);
  }

  static StampMessage write(Stamp stamp) {
    return StampMessage.newBuilder()
        .setWallMillis(stamp.wallMillis())
        .setActor(stamp.actor())
        .build();
  }

  static Stamp read(StampMessage message) {
    requireKnown(message);
    return new Stamp(message.getWallMillis(), message.getActor());
  }

  private static MovementKindWire write(Kind kind) {
    return switch (kind) {
      case PAYMENT -> MovementKindWire.MOVEMENT_KIND_WIRE_PAYMENT;
      case DEPOSIT -> MovementKindWire.MOVEMENT_KIND_WIRE_DEPOSIT;
      case DUPLICATE_PAYMENT -> MovementKindWire.MOVEMENT_KIND_WIRE_DUPLICATE_PAYMENT;
      case REFUND -> MovementKindWire.MOVEMENT_KIND_WIRE_REFUND;
      case CHARGEBACK -> MovementKindWire.MOVEMENT_KIND_WIRE_CHARGEBACK;
      case REVERSAL -> MovementKindWire.MOVEMENT_KIND_WIRE_REVERSAL;
      case RETAINED_FEE -> MovementKindWire.MOVEMENT_KIND_WIRE_RETAINED_FEE;
    };
  }

  private static Kind read(MovementKindWire kind) {
    return switch (kind) {
      case MOVEMENT_KIND_WIRE_PAYMENT -> Kind.PAYMENT;
      case MOVEMENT_KIND_WIRE_DEPOSIT -> Kind.DEPOSIT;
      case MOVEMENT_KIND_WIRE_DUPLICATE_PAYMENT -> Kind.DUPLICATE_PAYMENT;
      case MOVEMENT_KIND_WIRE_REFUND -> Kind.REFUND;
      case MOVEMENT_KIND_WIRE_CHARGEBACK -> Kind.CHARGEBACK;
      case MOVEMENT_KIND_WIRE_REVERSAL -> Kind.REVERSAL;
      case MOVEMENT_KIND_WIRE_RETAINED_FEE -> Kind.RETAINED_FEE;
      case UNRECOGNIZED ->
          throw new UnknownFormatException("a money movement that this build does not know");
    };
  }
}

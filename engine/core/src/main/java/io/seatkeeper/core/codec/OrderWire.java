package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.validText;

import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.OpenOrderMessage;
import io.seatkeeper.core.codec.wire.OrderItemMessage;
import io.seatkeeper.core.codec.wire.OrderLineMessage;
import io.seatkeeper.core.codec.wire.OrderMessage;
import io.seatkeeper.core.codec.wire.OrderStateWire;
import io.seatkeeper.core.codec.wire.OrderStepMessage;
import io.seatkeeper.core.codec.wire.RequestMessage;
import io.seatkeeper.core.codec.wire.StartPurchaseMessage;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand;
import io.seatkeeper.core.command.OrderItem;
import io.seatkeeper.core.order.OrderAnnotations;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.outcome.OrderState;
import io.seatkeeper.core.state.OrderView;
import java.util.ArrayList;
import java.util.List;

/** Converts orders and their commands to and from protobuf messages. */
final class OrderWire {
  private OrderWire() {}

  static void write(OrderCommand command, RequestMessage.Builder request) {
    switch (command) {
      case OrderCommand.OpenOrder opening -> request.setOpenOrder(convertOpenOrder(opening));
      case OrderCommand.StartPurchase start -> request.setStartPurchase(convertPurchase(start));
      case OrderCommand.ConfirmOrder confirm ->
          request.setConfirmOrder(convertStep(confirm, confirm.payment()));
      case OrderCommand.RecordPaymentAttempt attempt ->
          request.setRecordPaymentAttempt(OrderMetadataWire.write(attempt));
      case OrderCommand.ConfirmExpiredOrder confirmation ->
          request.setConfirmExpiredOrder(OrderMetadataWire.write(confirmation));
      case OrderCommand.AdvanceOrderLink advance ->
          request.setAdvanceOrderLink(OrderMetadataWire.write(advance));
      case OrderCommand.FailOrder fail -> request.setFailOrder(convertStep(fail, ""));
      case OrderCommand.CancelOrder cancel -> request.setCancelOrder(convertStep(cancel, ""));
      case OrderCommand.VoidOrder voiding -> request.setVoidOrder(convertStep(voiding, ""));
      case OrderCommand.RecordPayment payment ->
          request.setRecordPayment(
              convertStep(payment, payment.payment()).toBuilder()
                  .setEvenSecond(payment.evenSecond())
                  .setTaken(payment.taken()));
      case OrderCommand.RecordPartPayment payment ->
          request.setRecordPartPayment(LedgerWire.write(payment));
      case OrderCommand.RecordProviderRefund refund ->
          request.setRecordProviderRefund(LedgerWire.write(refund));
      case OrderCommand.CorrectOrder correct ->
          request.setCorrectOrder(CorrectionWire.write(correct));
      case OrderCommand.ConvertOrder convert ->
          request.setConvertOrder(CorrectionWire.write(convert));
      case OrderCommand.ProlongOrder prolong ->
          request.setProlongOrder(OrderMetadataWire.write(prolong));
      case OrderCommand.ChangeTicket ticket -> request.setChangeTicket(ResaleWire.write(ticket));
      case OrderCommand.ExtendReservation extend ->
          request.setExtendReservation(OrderMetadataWire.write(extend));
      case OrderCommand.RecordRefundFailure failure ->
          request.setRecordRefundFailure(convertStep(failure, failure.refund()));
      case OrderCommand.RecordRefund refund ->
          request.setRecordRefund(
              convertStep(refund, refund.refund()).toBuilder()
                  .setPayment(validText(refund.payment()))
                  .setAmount(refund.amount()));
    }
  }

  private static OpenOrderMessage convertOpenOrder(OrderCommand.OpenOrder request) {
    OpenOrderMessage.Builder message =
        OpenOrderMessage.newBuilder()
            .setEvent(request.event())
            .setOrder(validText(request.order()))
            .setToken(request.token())
            .setPayByLogMillis(request.payByLogMillis())
            .setIdempotencyId(validText(request.idempotencyId()))
            .setWithoutFees(request.withoutFees());
    for (OrderItem item : request.items()) {
      message.addItems(write(item));
    }
    if (request.caller() instanceof Caller.Buyer buyer) {
      message.setBuyer(SaleWire.write(buyer));
    }
    if (!request.code().isNone()) {
      message.setCode(OrderMetadataWire.write(request.code()));
    }
    if (!request.note().isNone()) {
      message.setNote(OrderMetadataWire.write(request.note()));
    }
    return message.build();
  }

  static OrderItemMessage write(OrderItem item) {
    return OrderItemMessage.newBuilder()
        .setEvent(item.event())
        .setObject(item.object())
        .setQuantity(item.quantity())
        .setTicketType(validText(item.ticketType()))
        .build();
  }

  static OrderItem read(OrderItemMessage item) {
    requireKnown(item);
    return new OrderItem(
        item.getEvent(), item.getObject(), item.getQuantity(), item.getTicketType());
  }

  private static OrderStepMessage convertStep(OrderCommand step, String reference) {
    return OrderStepMessage.newBuilder()
        .setEvent(step.event())
        .setOrder(validText(step.order()))
        .setReference(validText(reference))
        .build();
  }

  static Command read(RequestMessage request) {
    return switch (request.getCommandCase()) {
      case OPEN_ORDER -> convertOpenOrder(requireKnown(request.getOpenOrder()));
      case START_PURCHASE -> convertPurchase(requireKnown(request.getStartPurchase()));
      case CONFIRM_ORDER -> {
        OrderStepMessage step = requirePlainStep(request.getConfirmOrder());
        yield new OrderCommand.ConfirmOrder(step.getEvent(), step.getOrder(), step.getReference());
      }
      case RECORD_PAYMENT -> readPayment(requireKnown(request.getRecordPayment()));
      case RECORD_REFUND -> readRefund(requireKnown(request.getRecordRefund()));
      case RECORD_PART_PAYMENT -> LedgerWire.read(request.getRecordPartPayment());
      case RECORD_PROVIDER_REFUND -> LedgerWire.read(request.getRecordProviderRefund());
      case RECORD_PAYMENT_ATTEMPT -> OrderMetadataWire.read(request.getRecordPaymentAttempt());
      case CONFIRM_EXPIRED_ORDER -> OrderMetadataWire.read(request.getConfirmExpiredOrder());
      case ADVANCE_ORDER_LINK -> OrderMetadataWire.read(request.getAdvanceOrderLink());
      case FAIL_ORDER -> convertStep(request.getFailOrder(), OrderCommand.FailOrder::new);
      case CANCEL_ORDER -> convertStep(request.getCancelOrder(), OrderCommand.CancelOrder::new);
      case CORRECT_ORDER -> CorrectionWire.read(requireKnown(request.getCorrectOrder()));
      case CONVERT_ORDER -> CorrectionWire.read(request.getConvertOrder());
      case PROLONG_ORDER -> OrderMetadataWire.read(request.getProlongOrder());
      case EXTEND_RESERVATION -> OrderMetadataWire.read(request.getExtendReservation());
      case RECORD_REFUND_FAILURE -> {
        OrderStepMessage step = requirePlainStep(request.getRecordRefundFailure());
        yield new OrderCommand.RecordRefundFailure(
            step.getEvent(), step.getOrder(), step.getReference());
      }
      case VOID_ORDER -> convertStep(request.getVoidOrder(), OrderCommand.VoidOrder::new);
      default -> throw new IllegalArgumentException("not a command about an order");
    };
  }

  private static StartPurchaseMessage convertPurchase(OrderCommand.StartPurchase start) {
    StartPurchaseMessage.Builder message = StartPurchaseMessage.newBuilder();
    switch (start.hold()) {
      case Command.HoldObjects hold -> message.setHoldObjects(CommandWriter.writeHold(hold));
      case Command.HoldBestAvailable best ->
          message.setHoldBestAvailable(CommandWriter.writeBestAvailable(best));
    }
    return message
        .setOpen(convertOpenOrder(start.open()))
        .setTicketType(validText(start.ticketType()))
        .build();
  }

  private static Command convertPurchase(StartPurchaseMessage message) {
    return new OrderCommand.StartPurchase(
        message.hasHoldObjects()
            ? CommandReader.readHold(requireKnown(message.getHoldObjects()))
            : CommandReader.readBestAvailable(requireKnown(message.getHoldBestAvailable())),
        convertOpenOrder(requireKnown(message.getOpen())),
        message.getTicketType());
  }

  private static OrderCommand.OpenOrder convertOpenOrder(OpenOrderMessage message) {
    List<OrderItem> items = new ArrayList<>(message.getItemsCount());
    for (OrderItemMessage item : message.getItemsList()) {
      items.add(read(item));
    }
    return new OrderCommand.OpenOrder(
        message.getEvent(),
        message.getOrder(),
        message.getToken(),
        items,
        message.getPayByLogMillis(),
        message.getIdempotencyId(),
        SaleWire.readCaller(message.hasBuyer(), message.getBuyer()),
        message.hasCode() ? OrderMetadataWire.read(message.getCode()) : OrderCode.NONE,
        message.getWithoutFees(),
        OrderMetadataWire.read(message.getNote()));
  }

  private interface StepFactory {
    Command of(int event, String order);
  }

  private static Command convertStep(OrderStepMessage message, StepFactory factory) {
    if (!requirePlainStep(message).getReference().isEmpty()) {
      throw unexpectedField();
    }
    return factory.of(message.getEvent(), message.getOrder());
  }

  /** Requires that a step has only an event, an order and optionally a provider's reference. */
  private static OrderStepMessage requirePlainStep(OrderStepMessage message) {
    requireKnown(message);
    boolean more = !message.getPayment().isEmpty() || message.getAmount() != 0;
    if (message.getEvenSecond() || more || message.getTaken() != 0) {
      throw unexpectedField();
    }
    return message;
  }

  private static Command readPayment(OrderStepMessage message) {
    if (!message.getPayment().isEmpty() || message.getAmount() != 0) {
      throw unexpectedField();
    }
    return new OrderCommand.RecordPayment(
        message.getEvent(),
        message.getOrder(),
        message.getReference(),
        message.getEvenSecond(),
        message.getTaken());
  }

  private static Command readRefund(OrderStepMessage message) {
    if (message.getEvenSecond() || message.getTaken() != 0) {
      throw unexpectedField();
    }
    return new OrderCommand.RecordRefund(
        message.getEvent(),
        message.getOrder(),
        message.getReference(),
        message.getPayment(),
        message.getAmount());
  }

  private static UnreadableException unexpectedField() {
    return new UnreadableException("a step of an order with something it cannot have");
  }

  static OrderMessage write(OrderView order) {
    OrderMessage.Builder message =
        OrderMessage.newBuilder()
            .setWorkspace(order.workspace())
            .setGroup(order.group())
            .setReference(order.reference())
            .setToken(order.token())
            .setBuyer(order.buyer())
            .setState(write(order.state()))
            .setCurrency(order.currency())
            .setOrderFee(order.orderFee())
            .setTotal(order.total())
            .setPayByLogMillis(order.payByLogMillis())
            .setOpenedWallMillis(order.openedWallMillis())
            .setChangedWallMillis(order.changedWallMillis())
            .setIdempotencyId(order.idempotencyId())
            .setPayment(order.payment())
            .setRefund(order.refund());
    order.lines().forEach(line -> message.addLines(write(line)));
    if (!order.annotations().isNone()) {
      message.setMarks(OrderMetadataWire.write(order.annotations()));
    }
    LedgerWire.write(order, message);
    return message.build();
  }

  static OrderLineMessage write(OrderLine line) {
    return OrderLineMessage.newBuilder()
        .setEvent(line.event())
        .setObject(line.object())
        .setQuantity(line.quantity())
        .setTicketType(line.ticketType())
        .setPrice(line.price())
        .setFee(line.fee())
        .setTypeName(line.typeName())
        .build();
  }

  static List<OrderLine> readLines(List<OrderLineMessage> messages) {
    List<OrderLine> lines = new ArrayList<>(messages.size());
    for (OrderLineMessage line : messages) {
      requireKnown(line);
      lines.add(
          new OrderLine(
              line.getEvent(),
              line.getObject(),
              line.getQuantity(),
              line.getTicketType(),
              line.getPrice(),
              line.getFee(),
              line.getTypeName()));
    }
    return lines;
  }

  static List<OrderView> read(List<OrderMessage> messages) {
    List<OrderView> orders = new ArrayList<>(messages.size());
    for (OrderMessage message : messages) {
      orders.add(read(requireKnown(message)));
    }
    return orders;
  }

  private static OrderView read(OrderMessage message) {
    List<OrderLine> lines = readLines(message.getLinesList());
    if (lines.isEmpty()) {
      throw new UnreadableException("an order of nothing");
    }
    return new OrderView(
        message.getWorkspace(),
        message.getGroup(),
        message.getReference(),
        message.getToken(),
        message.getBuyer(),
        read(message.getState()),
        message.getCurrency(),
        lines,
        message.getOrderFee(),
        message.getTotal(),
        message.getPayByLogMillis(),
        message.getOpenedWallMillis(),
        message.getChangedWallMillis(),
        message.getIdempotencyId(),
        message.getPayment(),
        message.getRefund(),
        LedgerWire.read(message),
        message.hasMarks() ? OrderMetadataWire.read(message.getMarks()) : OrderAnnotations.NONE);
  }

  static OrderStateWire write(OrderState state) {
    return switch (state) {
      case OPEN -> OrderStateWire.ORDER_STATE_WIRE_OPEN;
      case CONFIRMED -> OrderStateWire.ORDER_STATE_WIRE_CONFIRMED;
      case CAPTURED -> OrderStateWire.ORDER_STATE_WIRE_CAPTURED;
      case FAILED -> OrderStateWire.ORDER_STATE_WIRE_FAILED;
      case EXPIRED -> OrderStateWire.ORDER_STATE_WIRE_EXPIRED;
      case CANCELLED -> OrderStateWire.ORDER_STATE_WIRE_CANCELLED;
      case VOIDED -> OrderStateWire.ORDER_STATE_WIRE_VOIDED;
      case REFUND_DUE -> OrderStateWire.ORDER_STATE_WIRE_REFUND_DUE;
      case REFUNDED -> OrderStateWire.ORDER_STATE_WIRE_REFUNDED;
    };
  }

  static OrderState read(OrderStateWire state) {
    return switch (state) {
      case ORDER_STATE_WIRE_OPEN -> OrderState.OPEN;
      case ORDER_STATE_WIRE_CONFIRMED -> OrderState.CONFIRMED;
      case ORDER_STATE_WIRE_CAPTURED -> OrderState.CAPTURED;
      case ORDER_STATE_WIRE_FAILED -> OrderState.FAILED;
      case ORDER_STATE_WIRE_EXPIRED -> OrderState.EXPIRED;
      case ORDER_STATE_WIRE_CANCELLED -> OrderState.CANCELLED;
      case ORDER_STATE_WIRE_VOIDED -> OrderState.VOIDED;
      case ORDER_STATE_WIRE_REFUND_DUE -> OrderState.REFUND_DUE;
      case ORDER_STATE_WIRE_REFUNDED -> OrderState.REFUNDED;
      case ORDER_STATE_WIRE_UNSPECIFIED ->
          throw new UnreadableException("an order without a state");
      case UNRECOGNIZED ->
          throw new UnknownFormatException("an order's state that this build does not know");
    };
  }
}

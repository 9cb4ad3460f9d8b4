package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.validText;

import io.seatkeeper.core.codec.wire.AdvanceOrderLinkMessage;
import io.seatkeeper.core.codec.wire.ConfirmExpiredOrderMessage;
import io.seatkeeper.core.codec.wire.ExtendReservationMessage;
import io.seatkeeper.core.codec.wire.OrderCodeMessage;
import io.seatkeeper.core.codec.wire.OrderMarksMessage;
import io.seatkeeper.core.codec.wire.ProlongOrderMessage;
import io.seatkeeper.core.codec.wire.RecordPaymentAttemptMessage;
import io.seatkeeper.core.codec.wire.ShopNoteMessage;
import io.seatkeeper.core.command.OrderCode;
import io.seatkeeper.core.command.OrderCommand.AdvanceOrderLink;
import io.seatkeeper.core.command.OrderCommand.ConfirmExpiredOrder;
import io.seatkeeper.core.command.OrderCommand.ExtendReservation;
import io.seatkeeper.core.command.OrderCommand.OrderLink;
import io.seatkeeper.core.command.OrderCommand.ProlongOrder;
import io.seatkeeper.core.command.OrderCommand.RecordPaymentAttempt;
import io.seatkeeper.core.command.OrderCommand.ShopNote;
import io.seatkeeper.core.order.OrderAnnotations;
import io.seatkeeper.core.order.PaymentAttempt;
import io.seatkeeper.core.order.TicketHistory;

/**
 * Converts promo codes, payment extensions and other order metadata to and from protobuf messages.
 */
final class OrderMetadataWire {
  private OrderMetadataWire() {}

  static OrderCodeMessage write(OrderCode code) {
    OrderCodeMessage.Builder message =
        OrderCodeMessage.newBuilder()
            .setCode(validText(code.code()))
            .setMostOrders(code.mostOrders())
            .setPercent(code.percent())
            .setAmount(code.amount());
    code.ticketTypes().forEach(type -> message.addTicketTypes(validText(type)));
    return message.build();
  }

  static OrderCode read(OrderCodeMessage message) {
    requireKnown(message);
    return new OrderCode(
        message.getCode(),
        message.getMostOrders(),
        message.getPercent(),
        message.getAmount(),
        message.getTicketTypesList());
  }

  static ProlongOrderMessage write(ProlongOrder prolong) {
    return ProlongOrderMessage.newBuilder()
        .setEvent(prolong.event())
        .setOrder(validText(prolong.order()))
        .setPayByLogMillis(prolong.payByLogMillis())
        .build();
  }

  static ProlongOrder read(ProlongOrderMessage message) {
    requireKnown(message);
    return new ProlongOrder(message.getEvent(), message.getOrder(), message.getPayByLogMillis());
  }

  static ExtendReservationMessage write(ExtendReservation extend) {
    return ExtendReservationMessage.newBuilder()
        .setEvent(extend.event())
        .setOrder(validText(extend.order()))
        .setOriginalWallMillis(extend.originalWallMillis())
        .setUntilWallMillis(extend.untilWallMillis())
        .build();
  }

  static ExtendReservation read(ExtendReservationMessage message) {
    requireKnown(message);
    return new ExtendReservation(
        message.getEvent(),
        message.getOrder(),
        message.getOriginalWallMillis(),
        message.getUntilWallMillis());
  }

  static RecordPaymentAttemptMessage write(RecordPaymentAttempt attempt) {
    return RecordPaymentAttemptMessage.newBuilder()
        .setEvent(attempt.event())
        .setOrder(validText(attempt.order()))
        .setPayment(validText(attempt.payment()))
        .setMethod(validText(attempt.method()))
        .build();
  }

  static RecordPaymentAttempt read(RecordPaymentAttemptMessage message) {
    requireKnown(message);
    return new RecordPaymentAttempt(
        message.getEvent(), message.getOrder(), message.getPayment(), message.getMethod());
  }

  static ConfirmExpiredOrderMessage write(ConfirmExpiredOrder confirmation) {
    return ConfirmExpiredOrderMessage.newBuilder()
        .setEvent(confirmation.event())
        .setOrder(validText(confirmation.order()))
        .setCodeLimit(confirmation.codeLimit())
        .build();
  }

  static ConfirmExpiredOrder read(ConfirmExpiredOrderMessage message) {
    requireKnown(message);
    return new ConfirmExpiredOrder(message.getEvent(), message.getOrder(), message.getCodeLimit());
  }

  static AdvanceOrderLinkMessage write(AdvanceOrderLink advance) {
    return AdvanceOrderLinkMessage.newBuilder()
        .setEvent(advance.event())
        .setOrder(validText(advance.order()))
        .setGeneration(advance.link().generation())
        .setKeyHash(validText(advance.link().keyHash()))
        .setCodesFromSeconds(advance.link().codesFromSeconds())
        .setRecipientErased(advance.link().recipientErased())
        .build();
  }

  static AdvanceOrderLink read(AdvanceOrderLinkMessage message) {
    requireKnown(message);
    return new AdvanceOrderLink(
        message.getEvent(),
        message.getOrder(),
        new OrderLink(
            message.getGeneration(),
            message.getKeyHash(),
            message.getCodesFromSeconds(),
            message.getRecipientErased()));
  }

  static OrderMarksMessage write(OrderAnnotations marks) {
    OrderMarksMessage.Builder message = OrderMarksMessage.newBuilder();
    if (!marks.note().isNone()) {
      message.setNote(write(marks.note()));
    }
    if (marks.paid() != null) {
      message.setPaid(LedgerWire.write(marks.paid()));
    }
    if (marks.issued() != null) {
      message.setIssued(CorrectionWire.write(marks.issued()));
    }
    return message
        .setCode(marks.code())
        .setCodeEvent(marks.codeEvent())
        .setSaved(marks.discount())
        .setProlonged(marks.prolonged())
        .setReceipt(marks.receipt())
        .setReceiptSeries(marks.receiptSeries())
        .setAttemptPayment(marks.attempt().payment())
        .setAttemptMethod(marks.attempt().method())
        .setLinkGeneration(marks.link().generation())
        .setLinkKeyHash(marks.link().keyHash())
        .setCodesFromSeconds(marks.link().codesFromSeconds())
        .setLinkRecipientErased(marks.link().recipientErased())
        .setExtendedUntilWallMillis(marks.extendedUntilWallMillis())
        .addAllTickets(marks.tickets().changes().stream().map(ResaleWire::write).toList())
        .build();
  }

  static OrderAnnotations read(OrderMarksMessage message) {
    requireKnown(message);
    return new OrderAnnotations(
        message.getCode(),
        message.getCodeEvent(),
        message.getSaved(),
        message.getProlonged(),
        message.getReceipt(),
        message.getReceiptSeries(),
        message.hasPaid() ? LedgerWire.read(message.getPaid()) : null,
        read(message.getNote()),
        message.getExtendedUntilWallMillis(),
        message.getTicketsCount() == 0
            ? TicketHistory.NONE
            : new TicketHistory(message.getTicketsList().stream().map(ResaleWire::read).toList()),
        message.getAttemptPayment().isEmpty()
            ? PaymentAttempt.NONE
            : new PaymentAttempt(message.getAttemptPayment(), message.getAttemptMethod()),
        readLink(message),
        message.hasIssued() ? CorrectionWire.read(message.getIssued()) : null);
  }

  /** Nearly all orders share one instance. */
  private static OrderLink readLink(OrderMarksMessage message) {
    OrderLink link =
        new OrderLink(
            message.getLinkGeneration(),
            message.getLinkKeyHash(),
            message.getCodesFromSeconds(),
            message.getLinkRecipientErased());
    return link.equals(OrderLink.ORIGINAL) ? OrderLink.ORIGINAL : link;
  }

  static ShopNoteMessage write(ShopNote note) {
    return ShopNoteMessage.newBuilder()
        .setReference(validText(note.reference()))
        .setMetadata(validText(note.metadata()))
        .setBasket(validText(note.basket()))
        .setSource(validText(note.source()))
        .build();
  }

  static ShopNote read(ShopNoteMessage message) {
    requireKnown(message);
    ShopNote note =
        new ShopNote(
            message.getReference(),
            message.getMetadata(),
            message.getBasket(),
            message.getSource());
    return note.isNone() ? ShopNote.NONE : note;
  }
}

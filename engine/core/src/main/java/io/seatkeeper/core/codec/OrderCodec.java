package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.validText;

import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.IssuedFactsMessage;
import io.seatkeeper.core.codec.wire.OrderMessage;
import io.seatkeeper.core.codec.wire.RestoreBookingsMessage;
import io.seatkeeper.core.codec.wire.RestoredAllocationMessage;
import io.seatkeeper.core.codec.wire.RestoredBookingMessage;
import io.seatkeeper.core.codec.wire.RestoredOrderMessage;
import io.seatkeeper.core.command.Bytes;
import io.seatkeeper.core.command.Command.RestoreBookings;
import io.seatkeeper.core.command.Command.RestoredAllocation;
import io.seatkeeper.core.command.Command.RestoredBooking;
import io.seatkeeper.core.command.Command.RestoredOrder;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.state.OrderView;
import java.util.ArrayList;
import java.util.List;

/** Encodes single orders and their issued facts, for the commands that carry them. */
public final class OrderCodec {
  private static final int FORMAT = 1;

  private OrderCodec() {}

  /** A format byte, then an {@code OrderMessage}. */
  public static Bytes encode(OrderView order) {
    return Bytes.copyOf(ProtobufEnvelope.write(FORMAT, OrderWire.write(order)));
  }

  /**
   * The order that {@link #encode} wrote.
   *
   * @throws UnknownFormatException when a newer build wrote it
   * @throws UnreadableException when the bytes are no order
   */
  public static OrderView decode(Bytes encoding) {
    byte[] bytes = encoding.toArray();
    OrderMessage message =
        ProtobufEnvelope.read("an order", FORMAT, OrderMessage.parser(), bytes, 0, bytes.length);
    return OrderWire.read(List.of(message)).getFirst();
  }

  /** A format byte, then an {@code IssuedFactsMessage}. */
  public static Bytes encodeFacts(IssuedFacts facts) {
    return Bytes.copyOf(ProtobufEnvelope.write(FORMAT, CorrectionWire.write(facts)));
  }

  /**
   * The facts that {@link #encodeFacts} wrote.
   *
   * @throws UnknownFormatException when a newer build wrote them
   * @throws UnreadableException when the bytes are no facts
   */
  public static IssuedFacts decodeFacts(Bytes encoding) {
    byte[] bytes = encoding.toArray();
    return CorrectionWire.read(
        ProtobufEnvelope.read(
            "issued facts", FORMAT, IssuedFactsMessage.parser(), bytes, 0, bytes.length));
  }

  static RestoreBookingsMessage write(RestoreBookings command) {
    RestoreBookingsMessage.Builder message =
        RestoreBookingsMessage.newBuilder().setEvent(command.event());
    for (RestoredOrder order : command.orders()) {
      message.addOrders(
          RestoredOrderMessage.newBuilder()
              .setOrder(CommandWriter.toByteString(order.order()))
              .setReplacesWallMillis(order.replacesWallMillis()));
    }
    for (RestoredBooking booking : command.bookings()) {
      message.addBookings(
          RestoredBookingMessage.newBuilder()
              .setEvent(booking.event())
              .setObject(booking.object())
              .setReference(validText(booking.reference()))
              .setQuantity(booking.quantity()));
    }
    for (RestoredAllocation allocation : command.allocations()) {
      message.addAllocations(
          RestoredAllocationMessage.newBuilder()
              .setEvent(allocation.event())
              .setObject(allocation.object())
              .setReference(validText(allocation.reference()))
              .setChannel(validText(allocation.channel()))
              .setQuantity(allocation.quantity()));
    }
    return message.build();
  }

  static RestoreBookings read(RestoreBookingsMessage message) {
    List<RestoredOrder> orders = new ArrayList<>();
    for (RestoredOrderMessage order : requireKnown(message).getOrdersList()) {
      orders.add(
          new RestoredOrder(
              CommandReader.readBytes(requireKnown(order).getOrder()),
              order.getReplacesWallMillis()));
    }
    List<RestoredBooking> bookings = new ArrayList<>();
    for (RestoredBookingMessage booking : message.getBookingsList()) {
      requireKnown(booking);
      bookings.add(
          new RestoredBooking(
              booking.getEvent(),
              booking.getObject(),
              booking.getReference(),
              booking.getQuantity()));
    }
    List<RestoredAllocation> allocations = new ArrayList<>();
    for (RestoredAllocationMessage allocation : message.getAllocationsList()) {
      requireKnown(allocation);
      allocations.add(
          new RestoredAllocation(
              allocation.getEvent(),
              allocation.getObject(),
              allocation.getReference(),
              allocation.getChannel(),
              allocation.getQuantity()));
    }
    return new RestoreBookings(message.getEvent(), orders, bookings, allocations);
  }
}

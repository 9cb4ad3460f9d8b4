package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;

import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.ChangeMessage;
import io.seatkeeper.core.codec.wire.EventChangedMessage;
import io.seatkeeper.core.codec.wire.ObjectChangedMessage;
import io.seatkeeper.core.codec.wire.OrderChangedMessage;
import io.seatkeeper.core.outcome.Change;
import java.util.List;

/** Encodes changes for audit segments: a format byte, then a {@code ChangeMessage}. */
public final class ChangeCodec {
  private static final int FORMAT = 1;
  private static final List<String> KNOWN_STATUSES = List.of("free", "held", "booked");
  private static final int CUSTOM_STATUS = KNOWN_STATUSES.size();

  private ChangeCodec() {}

  public static byte[] encode(Change change) {
    ChangeMessage.Builder message =
        ChangeMessage.newBuilder()
            .setEvent(change.event())
            .setEventVersion(change.eventVersion())
            .setBy(change.by());
    switch (change) {
      case Change.ObjectChanged object -> message.setObjectChanged(write(object));
      case Change.EventChanged event ->
          message.setEventChanged(
              EventChangedMessage.newBuilder()
                  .setFact(factNumber(event.fact()))
                  .setDetail(event.detail()));
      case Change.OrderChanged order ->
          message.setOrderChanged(
              OrderChangedMessage.newBuilder()
                  .setOrder(order.order())
                  .setState(OrderWire.write(order.state()))
                  .setTotal(order.total())
                  .setAction(order.action().number()));
    }
    return ProtobufEnvelope.write(FORMAT, message.build());
  }

  private static ObjectChangedMessage write(Change.ObjectChanged change) {
    ObjectChangedMessage.Builder message =
        ObjectChangedMessage.newBuilder()
            .setObject(change.object())
            .setReason(change.reason().number())
            .setPreviousStatus(statusNumber(change.previousStatus()))
            .setStatus(statusNumber(change.status()))
            .setNotForSale(!change.forSale())
            .setBlocked(change.blocked())
            .setQuantityLessOne(change.quantity() - 1)
            .setAreaHeld(change.areaHeld())
            .setAreaBooked(change.areaBooked())
            .setToken(change.token())
            .setOrder(change.order());
    if (message.getPreviousStatus() == CUSTOM_STATUS) {
      message.setPreviousCustomStatus(change.previousStatus());
    }
    if (message.getStatus() == CUSTOM_STATUS) {
      message.setCustomStatus(change.status());
    }
    return message.build();
  }

  /**
   * Decodes a change.
   *
   * @throws UnknownFormatException when a newer build wrote it
   * @throws UnreadableException when the bytes are malformed
   */
  public static Change decode(byte[] bytes, int offset, int length) {
    ChangeMessage message =
        requireKnown(
            ProtobufEnvelope.read(
                "a change", FORMAT, ChangeMessage.parser(), bytes, offset, length));
    return switch (message.getChangeCase()) {
      case OBJECT_CHANGED -> read(message, requireKnown(message.getObjectChanged()));
      case EVENT_CHANGED -> {
        EventChangedMessage part = requireKnown(message.getEventChanged());
        yield new Change.EventChanged(
            message.getEvent(),
            message.getEventVersion(),
            readFact(part.getFact()),
            part.getDetail(),
            message.getBy());
      }
      case ORDER_CHANGED -> {
        OrderChangedMessage part = requireKnown(message.getOrderChanged());
        yield new Change.OrderChanged(
            message.getEvent(),
            message.getEventVersion(),
            part.getOrder(),
            OrderWire.read(part.getState()),
            part.getTotal(),
            message.getBy(),
            ResaleWire.readAction(part.getAction()));
      }
      case CHANGE_NOT_SET -> throw new UnreadableException("a change without a kind");
    };
  }

  private static Change read(ChangeMessage message, ObjectChangedMessage part) {
    return new Change.ObjectChanged(
        message.getEvent(),
        message.getEventVersion(),
        part.getObject(),
        readReason(part.getReason()),
        readStatus(part.getPreviousStatus(), part.getPreviousCustomStatus()),
        readStatus(part.getStatus(), part.getCustomStatus()),
        !part.getNotForSale(),
        part.getBlocked(),
        part.getQuantityLessOne() + 1,
        part.getAreaHeld(),
        part.getAreaBooked(),
        part.getToken(),
        part.getOrder(),
        message.getBy());
  }

  private static int statusNumber(String status) {
    int number = KNOWN_STATUSES.indexOf(status);
    return number < 0 ? CUSTOM_STATUS : number;
  }

  private static String readStatus(int number, String custom) {
    if (number == CUSTOM_STATUS) {
      return custom;
    }
    if (number < 0 || number > CUSTOM_STATUS) {
      throw new UnknownFormatException("a change to the unknown status number " + number);
    }
    return KNOWN_STATUSES.get(number);
  }

  private static Change.Reason readReason(int number) {
    try {
      return Change.Reason.ofNumber(number);
    } catch (IllegalArgumentException e) {
      throw new UnknownFormatException("a change for an unknown reason: " + e.getMessage());
    }
  }

  private static int factNumber(Change.EventFact fact) {
    return switch (fact) {
      case CREATED -> 0;
      case UPDATED -> 1;
      case DELETED -> 2;
      case FENCED -> 3;
      case MOVED_AWAY -> 4;
      case MOVED_HERE -> 5;
      case PRICED -> 6;
      case SALE_CHANGED -> 7;
      case SALE_OPENED -> 8;
      case ROOM_CHANGED -> 9;
      case DRAW_CLOSED -> 10;
      case CHART_CHANGED -> 20;
      case BROUGHT_BACK -> 30;
      case FORGOTTEN -> 31;
      case WAITING_LIST_CHANGED -> 40;
      case WAITING_LIST_ENTRY -> 41;
    };
  }

  private static Change.EventFact readFact(int number) {
    return switch (number) {
      case 0 -> Change.EventFact.CREATED;
      case 1 -> Change.EventFact.UPDATED;
      case 2 -> Change.EventFact.DELETED;
      case 3 -> Change.EventFact.FENCED;
      case 4 -> Change.EventFact.MOVED_AWAY;
      case 5 -> Change.EventFact.MOVED_HERE;
      case 6 -> Change.EventFact.PRICED;
      case 7 -> Change.EventFact.SALE_CHANGED;
      case 8 -> Change.EventFact.SALE_OPENED;
      case 9 -> Change.EventFact.ROOM_CHANGED;
      case 10 -> Change.EventFact.DRAW_CLOSED;
      case 20 -> Change.EventFact.CHART_CHANGED;
      case 30 -> Change.EventFact.BROUGHT_BACK;
      case 31 -> Change.EventFact.FORGOTTEN;
      case 40 -> Change.EventFact.WAITING_LIST_CHANGED;
      case 41 -> Change.EventFact.WAITING_LIST_ENTRY;
      default -> throw new UnknownFormatException("a change with the unknown fact " + number);
    };
  }
}

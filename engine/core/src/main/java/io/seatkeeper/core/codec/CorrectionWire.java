package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.validText;

import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.AdjustmentMessage;
import io.seatkeeper.core.codec.wire.ConvertOrderMessage;
import io.seatkeeper.core.codec.wire.CorrectOrderMessage;
import io.seatkeeper.core.codec.wire.FormerPlaceMessage;
import io.seatkeeper.core.codec.wire.IssuedFactsMessage;
import io.seatkeeper.core.codec.wire.NewPlaceMessage;
import io.seatkeeper.core.codec.wire.OrderCorrectionsMessage;
import io.seatkeeper.core.codec.wire.StatementMessage;
import io.seatkeeper.core.codec.wire.TicketRunMessage;
import io.seatkeeper.core.codec.wire.TicketStateWire;
import io.seatkeeper.core.command.OrderCommand.ConvertOrder;
import io.seatkeeper.core.command.OrderCommand.CorrectOrder;
import io.seatkeeper.core.command.OrderCommand.NewPlace;
import io.seatkeeper.core.order.IssuedFacts;
import io.seatkeeper.core.order.IssuedTicket;
import io.seatkeeper.core.order.IssuedTicket.FormerPlace;
import io.seatkeeper.core.order.OrderCorrectionHistory;
import io.seatkeeper.core.order.OrderCorrectionHistory.Adjustment;
import io.seatkeeper.core.order.OrderLine;
import io.seatkeeper.core.order.Statement;
import io.seatkeeper.core.order.TicketPlace;
import java.util.ArrayList;
import java.util.List;

/** Converts corrections, and what changed orders store, to and from protobuf messages. */
final class CorrectionWire {
  /** Far above any order, so that a damaged quantity cannot exhaust the memory. */
  private static final int MAX_TICKETS = 1_000_000;

  private CorrectionWire() {}

  static CorrectOrderMessage write(CorrectOrder correct) {
    CorrectOrderMessage.Builder message =
        CorrectOrderMessage.newBuilder()
            .setEvent(correct.event())
            .setOrder(validText(correct.order()))
            .setCorrections(correct.corrections())
            .setKept(correct.kept())
            .setAllowance(correct.allowance())
            .addAllTickets(correct.tickets());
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
        message.getAllowance(),
        message.getTicketsList());
  }

  static ConvertOrderMessage write(ConvertOrder convert) {
    return ConvertOrderMessage.newBuilder()
        .setEvent(convert.event())
        .setOrder(validText(convert.order()))
        .setChangedWallMillis(convert.changedWallMillis())
        .setCorrections(convert.corrections())
        .setTransfers(convert.transfers())
        .setFacts(CommandWriter.toByteString(convert.facts()))
        .build();
  }

  static ConvertOrder read(ConvertOrderMessage message) {
    requireKnown(message);
    return new ConvertOrder(
        message.getEvent(),
        message.getOrder(),
        message.getChangedWallMillis(),
        message.getCorrections(),
        message.getTransfers(),
        CommandReader.readBytes(message.getFacts()));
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
    return message.build();
  }

  static OrderCorrectionHistory read(OrderCorrectionsMessage message) {
    List<Adjustment> adjustments = new ArrayList<>(message.getAdjustmentsCount());
    for (AdjustmentMessage adjustment : message.getAdjustmentsList()) {
      requireKnown(adjustment);
      adjustments.add(new Adjustment(adjustment.getEvent(), adjustment.getAmount()));
    }
    return new OrderCorrectionHistory(
        message.getCount(),
        message.getFirstEvent(),
        message.getCharged(),
        OrderWire.readLines(message.getReturnedList()),
        adjustments,
        message.getKeptAtEnd());
  }

  static IssuedFactsMessage write(IssuedFacts facts) {
    IssuedFactsMessage.Builder message =
        IssuedFactsMessage.newBuilder()
            .addAllTickets(writeRuns(facts.tickets()))
            .addAllRemovedTickets(writeRuns(facts.removedTickets()))
            .setEndedWallMillis(facts.endedWallMillis());
    for (Statement statement : facts.statements()) {
      message.addStatements(
          StatementMessage.newBuilder()
              .setWallMillis(statement.wallMillis())
              .addAllReturned(statement.returned().stream().map(OrderWire::write).toList())
              .addAllAdded(statement.added().stream().map(OrderWire::write).toList())
              .setAdjustment(statement.adjustment()));
    }
    return message.build();
  }

  static IssuedFacts read(IssuedFactsMessage message) {
    List<Statement> statements = new ArrayList<>();
    for (StatementMessage statement : requireKnown(message).getStatementsList()) {
      statements.add(
          new Statement(
              requireKnown(statement).getWallMillis(),
              OrderWire.readLines(statement.getReturnedList()),
              OrderWire.readLines(statement.getAddedList()),
              statement.getAdjustment()));
    }
    return new IssuedFacts(
        readRuns(message.getTicketsList()),
        readRuns(message.getRemovedTicketsList()),
        statements,
        message.getEndedWallMillis());
  }

  private static List<TicketRunMessage> writeRuns(List<IssuedTicket> tickets) {
    List<TicketRunMessage> runs = new ArrayList<>();
    int start = 0;
    while (start < tickets.size()) {
      IssuedTicket first = tickets.get(start);
      int count = 1;
      while (start + count < tickets.size()
          && tickets.get(start + count).equals(ticketInRun(first, count))) {
        count++;
      }
      runs.add(writeRun(first, count));
      start += count;
    }
    return runs;
  }

  private static IssuedTicket ticketInRun(IssuedTicket first, int offset) {
    return new IssuedTicket(
        first.number() + offset,
        first.line(),
        first.ordinal() + offset,
        first.state(),
        first.formerPlaces());
  }

  private static TicketRunMessage writeRun(IssuedTicket first, int count) {
    TicketRunMessage.Builder run =
        TicketRunMessage.newBuilder()
            .setNumber(first.number())
            .setLine(OrderWire.write(first.line().withQuantity(count)))
            .setOrdinal(first.ordinal())
            .setState(
                switch (first.state()) {
                  case VALID -> TicketStateWire.TICKET_STATE_WIRE_VALID;
                  case CANCELLED -> TicketStateWire.TICKET_STATE_WIRE_CANCELLED;
                  case RESOLD -> TicketStateWire.TICKET_STATE_WIRE_RESOLD;
                });
    for (FormerPlace former : first.formerPlaces()) {
      run.addFormerPlaces(
          FormerPlaceMessage.newBuilder()
              .setEvent(former.place().event())
              .setObject(former.place().object())
              .setOrdinal(former.place().ordinal())
              .setTicketType(former.place().ticketType())
              .setReusedWallMillis(former.reusedWallMillis()));
    }
    return run.build();
  }

  private static List<IssuedTicket> readRuns(List<TicketRunMessage> runs) {
    List<IssuedTicket> tickets = new ArrayList<>();
    for (TicketRunMessage run : runs) {
      OrderLine line = OrderWire.readLines(List.of(requireKnown(run).getLine())).getFirst();
      if (line.quantity() < 1 || line.quantity() > MAX_TICKETS - tickets.size()) {
        throw new UnreadableException("an impossible number of tickets");
      }
      IssuedTicket first =
          new IssuedTicket(
              run.getNumber(),
              line.withQuantity(1),
              run.getOrdinal(),
              read(run.getState()),
              run.getFormerPlacesList().stream().map(CorrectionWire::read).toList());
      for (int offset = 0; offset < line.quantity(); offset++) {
        tickets.add(ticketInRun(first, offset));
      }
    }
    return tickets;
  }

  private static FormerPlace read(FormerPlaceMessage message) {
    requireKnown(message);
    return new FormerPlace(
        new TicketPlace(
            message.getEvent(), message.getObject(), message.getOrdinal(), message.getTicketType()),
        message.getReusedWallMillis());
  }

  private static IssuedTicket.State read(TicketStateWire state) {
    return switch (state) {
      case TICKET_STATE_WIRE_VALID -> IssuedTicket.State.VALID;
      case TICKET_STATE_WIRE_CANCELLED -> IssuedTicket.State.CANCELLED;
      case TICKET_STATE_WIRE_RESOLD -> IssuedTicket.State.RESOLD;
      case UNRECOGNIZED ->
          throw new UnknownFormatException("a ticket's state that this build does not know");
    };
  }
}

package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.validText;

import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.wire.ChangeTicketMessage;
import io.seatkeeper.core.codec.wire.DemandMessage;
import io.seatkeeper.core.codec.wire.HideTicketTypesMessage;
import io.seatkeeper.core.codec.wire.JoinWaitingListMessage;
import io.seatkeeper.core.codec.wire.LeaveWaitingListMessage;
import io.seatkeeper.core.codec.wire.RequestMessage;
import io.seatkeeper.core.codec.wire.SetWaitingListMessage;
import io.seatkeeper.core.codec.wire.StartOfferMessage;
import io.seatkeeper.core.codec.wire.SuspendOfferMessage;
import io.seatkeeper.core.codec.wire.TicketChangeMessage;
import io.seatkeeper.core.codec.wire.WaitingListEntryMessage;
import io.seatkeeper.core.codec.wire.WaitingListMessage;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.OrderCommand.ChangeTicket;
import io.seatkeeper.core.command.OrderCommand.TicketAction;
import io.seatkeeper.core.command.WaitingListCommand;
import io.seatkeeper.core.command.WaitingListCommand.Demand;
import io.seatkeeper.core.command.WaitingListCommand.HideTicketTypes;
import io.seatkeeper.core.command.WaitingListCommand.JoinWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.LeaveWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.Mode;
import io.seatkeeper.core.command.WaitingListCommand.SetWaitingList;
import io.seatkeeper.core.command.WaitingListCommand.StartOffer;
import io.seatkeeper.core.command.WaitingListCommand.SuspendOffer;
import io.seatkeeper.core.order.TicketChange;
import io.seatkeeper.core.waitinglist.WaitingListEntry;
import io.seatkeeper.core.waitinglist.WaitingListSnapshot;
import java.util.List;
import java.util.function.ToIntFunction;

/** Converts waiting lists, returns and transfers to and from protobuf messages. */
final class ResaleWire {
  private ResaleWire() {}

  static void write(WaitingListCommand command, RequestMessage.Builder request) {
    switch (command) {
      case SetWaitingList(int event, Mode mode) ->
          request.setSetWaitingList(
              SetWaitingListMessage.newBuilder().setEvent(event).setMode(mode.number()));
      case JoinWaitingList join ->
          request.setJoinWaitingList(
              JoinWaitingListMessage.newBuilder()
                  .setEvent(join.event())
                  .setEntry(join.entry())
                  .setDemand(write(join.demand()))
                  .setSlip(CommandWriter.toByteString(join.slip()))
                  .setProof(WaitingRoomCommandWire.write(join.proof())));
      case LeaveWaitingList(int event, long entry) ->
          request.setLeaveWaitingList(
              LeaveWaitingListMessage.newBuilder().setEvent(event).setEntry(entry));
      case SuspendOffer(int event, long token) ->
          request.setSuspendOffer(SuspendOfferMessage.newBuilder().setEvent(event).setToken(token));
      case HideTicketTypes(int event, List<String> types) ->
          request.setHideTicketTypes(
              HideTicketTypesMessage.newBuilder()
                  .setEvent(event)
                  .addAllTicketTypes(types.stream().map(type -> validText(type)).toList()));
      case StartOffer(int event, long entry, long token, long deadline) ->
          request.setStartOffer(
              StartOfferMessage.newBuilder()
                  .setEvent(event)
                  .setEntry(entry)
                  .setToken(token)
                  .setDeadlineLogMillis(deadline));
    }
  }

  static ChangeTicketMessage write(ChangeTicket command) {
    return ChangeTicketMessage.newBuilder()
        .setEvent(command.event())
        .setOrder(validText(command.order()))
        .setAction(command.action().number())
        .setObject(command.object())
        .setOrdinal(command.ordinal())
        .setTicketType(validText(command.ticketType()))
        .setCorrections(command.corrections())
        .setTransfer(command.transfer())
        .build();
  }

  private static DemandMessage write(Demand demand) {
    DemandMessage.Builder message =
        DemandMessage.newBuilder().setQuantity(demand.quantity()).setSplit(demand.split());
    demand.categories().forEach(category -> message.addCategories(validText(category)));
    return message.build();
  }

  static WaitingListMessage write(WaitingListSnapshot list) {
    WaitingListSnapshot.Header header = list.header();
    WaitingListMessage.Builder message =
        WaitingListMessage.newBuilder()
            .setMode(header.mode().number())
            .setHoldToken(header.holdToken())
            .setJoins(header.joins())
            .setTokens(header.tokens())
            .setRoomPeople(header.roomPeople())
            .addAllHiddenTypes(header.hiddenTypes())
            .addAllUsedSlips(list.usedQueueEntries());
    for (WaitingListEntry entry : list.entries()) {
      message.addEntries(
          WaitingListEntryMessage.newBuilder()
              .setId(entry.id())
              .setSequence(entry.sequence())
              .setRank(entry.rank())
              .setDemand(write(entry.demand()))
              .setStatus(entry.status().number())
              .setPassed(entry.passed())
              .setToken(entry.token()));
    }
    return message.build();
  }

  static TicketChangeMessage write(TicketChange change) {
    return TicketChangeMessage.newBuilder()
        .setAction(change.action().number())
        .setEvent(change.event())
        .setObject(change.object())
        .setOrdinal(change.ordinal())
        .setTicketType(change.ticketType())
        .setCorrections(change.corrections())
        .setWallMillis(change.wallMillis())
        .setTransfer(change.transfer())
        .setBuyerOrder(change.buyerOrder())
        .build();
  }

  static Command read(SetWaitingListMessage message) {
    return new SetWaitingList(
        message.getEvent(), enumOfNumber(Mode.values(), Mode::number, message.getMode()));
  }

  static Command read(JoinWaitingListMessage message) {
    return new JoinWaitingList(
        message.getEvent(),
        message.getEntry(),
        read(message.getDemand()),
        CommandReader.readBytes(message.getSlip()),
        WaitingRoomCommandWire.read(message.getProof()));
  }

  static Command read(LeaveWaitingListMessage message) {
    return new LeaveWaitingList(message.getEvent(), message.getEntry());
  }

  static Command read(StartOfferMessage message) {
    return new StartOffer(
        message.getEvent(), message.getEntry(), message.getToken(), message.getDeadlineLogMillis());
  }

  static Command read(SuspendOfferMessage message) {
    return new SuspendOffer(message.getEvent(), message.getToken());
  }

  static Command read(HideTicketTypesMessage message) {
    return new HideTicketTypes(message.getEvent(), message.getTicketTypesList());
  }

  static Command read(ChangeTicketMessage message) {
    return new ChangeTicket(
        message.getEvent(),
        message.getOrder(),
        readAction(message.getAction()),
        message.getObject(),
        message.getOrdinal(),
        message.getTicketType(),
        message.getCorrections(),
        message.getTransfer());
  }

  private static Demand read(DemandMessage message) {
    requireKnown(message);
    return new Demand(message.getQuantity(), message.getCategoriesList(), message.getSplit());
  }

  static WaitingListSnapshot read(WaitingListMessage message) {
    requireKnown(message);
    return new WaitingListSnapshot(
        new WaitingListSnapshot.Header(
            enumOfNumber(Mode.values(), Mode::number, message.getMode()),
            message.getHoldToken(),
            message.getJoins(),
            message.getTokens(),
            message.getRoomPeople(),
            message.getHiddenTypesList()),
        message.getEntriesList().stream().map(ResaleWire::read).toList(),
        message.getUsedSlipsList());
  }

  private static WaitingListEntry read(WaitingListEntryMessage message) {
    requireKnown(message);
    return new WaitingListEntry(
        message.getId(),
        message.getSequence(),
        message.getRank(),
        read(message.getDemand()),
        enumOfNumber(
            WaitingListEntry.Status.values(), WaitingListEntry.Status::number, message.getStatus()),
        message.getPassed(),
        message.getToken());
  }

  static TicketChange read(TicketChangeMessage message) {
    requireKnown(message);
    return new TicketChange(
        readAction(message.getAction()),
        message.getEvent(),
        message.getObject(),
        message.getOrdinal(),
        message.getTicketType(),
        message.getCorrections(),
        message.getWallMillis(),
        message.getTransfer(),
        message.getBuyerOrder());
  }

  static TicketAction readAction(int number) {
    return enumOfNumber(TicketAction.values(), TicketAction::number, number);
  }

  private static <E extends Enum<E>> E enumOfNumber(
      E[] values, ToIntFunction<E> numberOf, int number) {
    for (E value : values) {
      if (numberOf.applyAsInt(value) == number) {
        return value;
      }
    }
    throw new UnknownFormatException(
        "the unknown number " + number + " of " + values[0].getDeclaringClass().getSimpleName());
  }
}

package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.validText;

import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.ChangePlacesMessage;
import io.seatkeeper.core.codec.wire.PlaceStepMessage;
import io.seatkeeper.core.codec.wire.SelectionMessage;
import io.seatkeeper.core.command.ChannelAccess;
import io.seatkeeper.core.command.Command.ChangePlaces;
import io.seatkeeper.core.command.ObjectStatusStep;
import io.seatkeeper.core.command.Selection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Converts selections and object status steps to and from protobuf messages. */
final class SelectionWire {
  private SelectionWire() {}

  static SelectionMessage write(Selection selection) {
    SelectionMessage.Builder message = SelectionMessage.newBuilder().setEvent(selection.event());
    boolean single = true;
    for (int position = 0; position < selection.size(); position++) {
      message.addObjects(selection.object(position));
      single &= selection.quantity(position) == 1;
    }
    if (!single) {
      for (int position = 0; position < selection.size(); position++) {
        message.addQuantities(selection.quantity(position));
      }
    }
    return message.build();
  }

  static List<Selection> read(List<SelectionMessage> messages) {
    if (messages.size() == 1) {
      return List.of(read(messages.getFirst()));
    }
    List<Selection> selections = new ArrayList<>(messages.size());
    for (SelectionMessage message : messages) {
      selections.add(read(message));
    }
    return selections;
  }

  private static Selection read(SelectionMessage message) {
    requireKnown(message);
    int[] objects = new int[message.getObjectsCount()];
    for (int position = 0; position < objects.length; position++) {
      objects[position] = message.getObjects(position);
    }
    int[] quantities = new int[objects.length];
    if (message.getQuantitiesCount() == 0) {
      Arrays.fill(quantities, 1);
    } else if (message.getQuantitiesCount() == objects.length) {
      for (int position = 0; position < objects.length; position++) {
        quantities[position] = message.getQuantities(position);
      }
    } else {
      throw new UnreadableException(
          objects.length + " objects, but " + message.getQuantitiesCount() + " quantities");
    }
    return Selection.withQuantities(message.getEvent(), objects, quantities);
  }

  static ChangePlacesMessage write(ChangePlaces change) {
    return ChangePlacesMessage.newBuilder()
        .addAllSteps(change.steps().stream().map(SelectionWire::writeStep).toList())
        .build();
  }

  private static PlaceStepMessage writeStep(ObjectStatusStep step) {
    PlaceStepMessage.Builder message =
        PlaceStepMessage.newBuilder()
            .setEvent(step.event())
            .setObject(step.object())
            .setQuantity(step.quantity())
            .setStatus(validText(step.status()))
            .setToken(step.token())
            .setOrder(validText(step.order()));
    step.allowedPrevious().forEach(status -> message.addAllowedPrevious(validText(status)));
    step.rejectedPrevious().forEach(status -> message.addRejectedPrevious(validText(status)));
    if (!step.access().equals(ChannelAccess.GENERAL)) {
      message.setAccess(CommandWriter.writeAccess(step.access()));
    }
    if (step.extraData() != null) {
      message.setExtraData(validText(step.extraData()));
    }
    return message.build();
  }

  static ChangePlaces read(ChangePlacesMessage message) {
    return new ChangePlaces(
        requireKnown(message).getStepsList().stream().map(SelectionWire::readStep).toList());
  }

  private static ObjectStatusStep readStep(PlaceStepMessage message) {
    requireKnown(message);
    return new ObjectStatusStep(
        message.getEvent(),
        message.getObject(),
        message.getQuantity(),
        message.getStatus(),
        message.getToken(),
        message.getOrder(),
        CommandReader.readAccess(message.hasAccess(), message.getAccess()),
        message.getAllowedPreviousList(),
        message.getRejectedPreviousList(),
        message.hasExtraData() ? message.getExtraData() : null);
  }
}

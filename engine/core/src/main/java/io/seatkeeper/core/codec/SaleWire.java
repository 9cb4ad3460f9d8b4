package io.seatkeeper.core.codec;

import static io.seatkeeper.core.codec.ProtobufEnvelope.requireKnown;
import static io.seatkeeper.core.codec.ProtobufEnvelope.requirePresent;
import static io.seatkeeper.core.codec.ProtobufEnvelope.validText;

import io.seatkeeper.core.codec.format.UnknownFormatException;
import io.seatkeeper.core.codec.format.UnreadableException;
import io.seatkeeper.core.codec.wire.BuyerMessage;
import io.seatkeeper.core.codec.wire.EventSaleMessage;
import io.seatkeeper.core.codec.wire.EventSettingsMessage;
import io.seatkeeper.core.codec.wire.ExtensionLimitsMessage;
import io.seatkeeper.core.codec.wire.OutcomeMessage;
import io.seatkeeper.core.codec.wire.PresaleMessage;
import io.seatkeeper.core.codec.wire.PriceMessage;
import io.seatkeeper.core.codec.wire.PricesMessage;
import io.seatkeeper.core.codec.wire.SaleStateWire;
import io.seatkeeper.core.codec.wire.ScheduleMessage;
import io.seatkeeper.core.codec.wire.ScheduleSaleMessage;
import io.seatkeeper.core.codec.wire.SetPricesMessage;
import io.seatkeeper.core.codec.wire.SetSaleEndedMessage;
import io.seatkeeper.core.codec.wire.SetSaleStateMessage;
import io.seatkeeper.core.codec.wire.SettingsChangeMessage;
import io.seatkeeper.core.codec.wire.StopSaleMessage;
import io.seatkeeper.core.codec.wire.TicketTypeMessage;
import io.seatkeeper.core.codec.wire.TierMessage;
import io.seatkeeper.core.command.Caller;
import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.EventSettings;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.core.outcome.Outcome;
import io.seatkeeper.core.state.EventSale;
import java.util.ArrayList;
import java.util.List;

/** Converts settings, prices, sale states and callers to and from protobuf messages. */
final class SaleWire {
  private SaleWire() {}

  static SetPricesMessage write(Command.SetPrices command) {
    return SetPricesMessage.newBuilder()
        .setEvent(command.event())
        .setPrices(write(command.prices()))
        .build();
  }

  static Command read(SetPricesMessage message) {
    return new Command.SetPrices(
        message.getEvent(), read(requirePresent(message.hasPrices(), message.getPrices())));
  }

  static ScheduleSaleMessage write(Command.ScheduleSale command) {
    return ScheduleSaleMessage.newBuilder()
        .setEvent(command.event())
        .setSchedule(write(command.schedule()))
        .build();
  }

  static Command read(ScheduleSaleMessage message) {
    return new Command.ScheduleSale(
        message.getEvent(), read(requirePresent(message.hasSchedule(), message.getSchedule())));
  }

  static StopSaleMessage write(Command.StopSale command) {
    return StopSaleMessage.newBuilder().setEvent(command.event()).build();
  }

  static Command read(StopSaleMessage message) {
    return new Command.StopSale(requireKnown(message).getEvent());
  }

  static SetSaleEndedMessage write(Command.SetSaleEnded command) {
    return SetSaleEndedMessage.newBuilder()
        .setEvent(command.event())
        .setEnded(command.ended())
        .build();
  }

  static Command read(SetSaleEndedMessage message) {
    return new Command.SetSaleEnded(requireKnown(message).getEvent(), message.getEnded());
  }

  static SetSaleStateMessage write(int event, SaleState state) {
    return SetSaleStateMessage.newBuilder().setEvent(event).setState(write(state)).build();
  }

  static void write(Outcome.SaleDone outcome, OutcomeMessage.Builder message) {
    switch (outcome) {
      case Outcome.PricesSet(int event) -> message.setPricesSet(event);
      case Outcome.SaleScheduled(int event, SaleState state) ->
          message.setSaleScheduled(write(event, state));
      case Outcome.SaleStateSet(int event, SaleState state) ->
          message.setSaleStateSet(write(event, state));
    }
  }

  interface SaleStateFactory<T> {
    T of(int event, SaleState state);
  }

  static <T> T read(SetSaleStateMessage message, SaleStateFactory<T> factory) {
    requireKnown(message);
    return factory.of(message.getEvent(), read(message.getState()));
  }

  static BuyerMessage write(Caller.Buyer buyer) {
    return BuyerMessage.newBuilder().setCodeHash(validText(buyer.codeHash())).build();
  }

  static Caller readCaller(boolean buys, BuyerMessage message) {
    return buys ? new Caller.Buyer(requireKnown(message).getCodeHash()) : Caller.ORGANISER;
  }

  static PricesMessage write(Prices prices) {
    PricesMessage.Builder message =
        PricesMessage.newBuilder()
            .setCurrency(validText(prices.currency()))
            .setFeePerTicket(prices.feePerTicket())
            .setFeePerOrder(prices.feePerOrder());
    for (TicketType type : prices.ticketTypes()) {
      message.addTicketTypes(write(type));
    }
    for (Price price : prices.prices()) {
      message.addPrices(
          PriceMessage.newBuilder()
              .setCategory(validText(price.category()))
              .setTicketType(validText(price.ticketType()))
              .setAmount(price.amount()));
    }
    return message.build();
  }

  private static TicketTypeMessage write(TicketType type) {
    TicketTypeMessage.Builder message =
        TicketTypeMessage.newBuilder()
            .setKey(validText(type.key()))
            .setName(validText(type.name()));
    Tier tier = type.tier();
    if (!tier.isNone()) {
      message.setTier(
          TierMessage.newBuilder()
              .setQuantity(tier.quantity())
              .setFromWallMillis(tier.fromWallMillis())
              .setUntilWallMillis(tier.untilWallMillis())
              .setAfter(validText(tier.after())));
    }
    return message.build();
  }

  private static Tier read(TierMessage tier) {
    requireKnown(tier);
    return new Tier(
        tier.getQuantity(), tier.getFromWallMillis(), tier.getUntilWallMillis(), tier.getAfter());
  }

  static Prices read(PricesMessage message) {
    requireKnown(message);
    List<TicketType> types = new ArrayList<>(message.getTicketTypesCount());
    for (TicketTypeMessage type : message.getTicketTypesList()) {
      requireKnown(type);
      types.add(new TicketType(type.getKey(), type.getName(), read(type.getTier())));
    }
    List<Price> prices = new ArrayList<>(message.getPricesCount());
    for (PriceMessage price : message.getPricesList()) {
      requireKnown(price);
      prices.add(new Price(price.getCategory(), price.getTicketType(), price.getAmount()));
    }
    return new Prices(
        message.getCurrency(), message.getFeePerTicket(), message.getFeePerOrder(), types, prices);
  }

  static EventSaleMessage write(EventSale sale) {
    return EventSaleMessage.newBuilder()
        .setState(write(sale.state()))
        .setOpened(sale.opened())
        .setSchedule(write(sale.schedule()))
        .setStopped(sale.stopped())
        .setReopensAs(
            sale.mayReopen() ? write(sale.reopensAs()) : SaleStateWire.SALE_STATE_WIRE_UNSPECIFIED)
        .build();
  }

  static EventSale read(EventSaleMessage message) {
    requireKnown(message);
    return new EventSale(
        read(message.getState()),
        message.getOpened(),
        read(requirePresent(message.hasSchedule(), message.getSchedule())),
        message.getStopped(),
        message.getReopensAsValue() == 0 ? SaleState.CLOSED : read(message.getReopensAs()));
  }

  private static ScheduleMessage write(SaleSchedule schedule) {
    ScheduleMessage.Builder message =
        ScheduleMessage.newBuilder()
            .setOnSaleWallMillis(schedule.onSaleWallMillis())
            .setTimeZone(validText(schedule.timeZone()));
    for (PresaleWindow window : schedule.presales()) {
      message.addPresales(
          PresaleMessage.newBuilder()
              .setChannel(validText(window.channel()))
              .setCodeHash(validText(window.codeHash()))
              .setFromWallMillis(window.fromWallMillis())
              .setUntilWallMillis(window.untilWallMillis()));
    }
    return message.build();
  }

  private static SaleSchedule read(ScheduleMessage message) {
    List<PresaleWindow> presales = new ArrayList<>(message.getPresalesCount());
    for (PresaleMessage window : message.getPresalesList()) {
      requireKnown(window);
      presales.add(
          new PresaleWindow(
              window.getChannel(),
              window.getCodeHash(),
              window.getFromWallMillis(),
              window.getUntilWallMillis()));
    }
    return new SaleSchedule(message.getOnSaleWallMillis(), message.getTimeZone(), presales);
  }

  private static SaleStateWire write(SaleState state) {
    return switch (state) {
      case DRAFT -> SaleStateWire.SALE_STATE_WIRE_DRAFT;
      case SCHEDULED -> SaleStateWire.SALE_STATE_WIRE_SCHEDULED;
      case ON_SALE -> SaleStateWire.SALE_STATE_WIRE_ON_SALE;
      case PAUSED -> SaleStateWire.SALE_STATE_WIRE_PAUSED;
      case CLOSED -> SaleStateWire.SALE_STATE_WIRE_CLOSED;
    };
  }

  private static SaleState read(SaleStateWire state) {
    return switch (state) {
      case SALE_STATE_WIRE_DRAFT -> SaleState.DRAFT;
      case SALE_STATE_WIRE_SCHEDULED -> SaleState.SCHEDULED;
      case SALE_STATE_WIRE_ON_SALE -> SaleState.ON_SALE;
      case SALE_STATE_WIRE_PAUSED -> SaleState.PAUSED;
      case SALE_STATE_WIRE_CLOSED -> SaleState.CLOSED;
      case SALE_STATE_WIRE_UNSPECIFIED -> throw new UnreadableException("a sale without a state");
      case UNRECOGNIZED ->
          throw new UnknownFormatException("a sale's state that this build does not know");
    };
  }

  static EventSettingsMessage convertSettings(EventSettings settings) {
    EventSettingsMessage.Builder message =
        EventSettingsMessage.newBuilder()
            .setPurchaseLimit(settings.purchaseLimit())
            .setObjectsPerToken(settings.objectsPerToken())
            .setMaxHoldMillis(settings.maxHoldMillis());
    if (!settings.hasDefaultExtensions()) {
      message.setExtensions(
          ExtensionLimitsMessage.newBuilder()
              .setMaxExtensions(settings.maxExtensions())
              .setMaxExtendedMillis(settings.maxExtendedMillis()));
    }
    return message.setRefusesLoneSeats(settings.refusesLoneSeats()).build();
  }

  static EventSettings convertSettings(EventSettingsMessage message) {
    EventSettings defaults = EventSettings.DEFAULT;
    ExtensionLimitsMessage extensions = requireKnown(message.getExtensions());
    return new EventSettings(
        message.getPurchaseLimit(),
        message.getObjectsPerToken(),
        message.getMaxHoldMillis(),
        message.hasExtensions() ? extensions.getMaxExtensions() : defaults.maxExtensions(),
        message.hasExtensions() ? extensions.getMaxExtendedMillis() : defaults.maxExtendedMillis(),
        message.getRefusesLoneSeats());
  }

  static SettingsChangeMessage convertSettingsChange(SettingsChange change) {
    SettingsChangeMessage.Builder message = SettingsChangeMessage.newBuilder();
    if (change.purchaseLimit() != null) {
      message.setPurchaseLimit(change.purchaseLimit());
    }
    if (change.objectsPerToken() != null) {
      message.setObjectsPerToken(change.objectsPerToken());
    }
    if (change.maxHoldMillis() != null) {
      message.setMaxHoldMillis(change.maxHoldMillis());
    }
    if (change.maxExtensions() != null) {
      message.setMaxExtensions(change.maxExtensions());
    }
    if (change.maxExtendedMillis() != null) {
      message.setMaxExtendedMillis(change.maxExtendedMillis());
    }
    if (change.refusesLoneSeats() != null) {
      message.setRefusesLoneSeats(change.refusesLoneSeats());
    }
    return message.build();
  }

  static SettingsChange convertSettingsChange(SettingsChangeMessage change) {
    return new SettingsChange(
        change.hasPurchaseLimit() ? change.getPurchaseLimit() : null,
        change.hasObjectsPerToken() ? change.getObjectsPerToken() : null,
        change.hasMaxHoldMillis() ? change.getMaxHoldMillis() : null,
        change.hasMaxExtensions() ? change.getMaxExtensions() : null,
        change.hasMaxExtendedMillis() ? change.getMaxExtendedMillis() : null,
        change.hasRefusesLoneSeats() ? change.getRefusesLoneSeats() : null);
  }
}

package io.seatkeeper.server.events.runs;

import io.seatkeeper.core.command.Command.UpdateEvent;
import io.seatkeeper.core.command.Request;
import io.seatkeeper.core.command.SettingsChange;
import io.seatkeeper.replication.time.TimeSource;
import io.seatkeeper.server.accounting.taxes.TaxStore;
import io.seatkeeper.server.events.details.EventDetailsBodies.Rescheduling;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.events.rescheduling.EventRescheduler;
import io.seatkeeper.server.orders.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.orders.checkout.CheckoutEndpoints;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.Ways;
import io.seatkeeper.server.problem.Problems;
import io.seatkeeper.server.sales.codes.PromoCodeStore;
import io.seatkeeper.server.sales.prices.PriceEndpoints;
import io.seatkeeper.server.state.commands.CommandDispatcher;
import io.seatkeeper.server.state.documents.DocumentStore;
import io.seatkeeper.server.state.events.EventMetadata;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;

/** Reads and writes a date's settings, with the validation of their own endpoints. */
final class DateSettingsStore {
  private final CommandDispatcher dispatcher;
  private final DocumentStore<Show> details;
  private final EventRescheduler rescheduler;
  private final DocumentStore<CheckoutSettings> checkoutSettings;
  private final DocumentStore<Ways> paymentMethods;
  private final PromoCodeStore codes;
  private final PriceEndpoints prices;
  private final TaxStore taxes;
  private final CheckoutEndpoints checkout;
  private final TimeSource time;

  DateSettingsStore(
      CommandDispatcher dispatcher,
      DocumentStore<Show> details,
      EventRescheduler rescheduler,
      DocumentStore<CheckoutSettings> checkoutSettings,
      DocumentStore<Ways> paymentMethods,
      PromoCodeStore codes,
      PriceEndpoints prices,
      TaxStore taxes,
      CheckoutEndpoints checkout,
      TimeSource time) {
    this.dispatcher = dispatcher;
    this.details = details;
    this.rescheduler = rescheduler;
    this.checkoutSettings = checkoutSettings;
    this.paymentMethods = paymentMethods;
    this.codes = codes;
    this.prices = prices;
    this.taxes = taxes;
    this.checkout = checkout;
    this.time = time;
  }

  DateSettings read(EventMetadata event) {
    String workspace = event.workspace();
    return new DateSettings(
        event.read((_, view) -> view.name()),
        details.get(workspace, event.key()).record(),
        event.read((_, view) -> view.prices()),
        codes.get(event).hidden(),
        taxes.currentTaxes(event),
        paymentMethods.get(workspace, event.key()).record(),
        checkoutSettings.get(workspace, event.key()).record().withDefaultsOf(event.mode()));
  }

  /**
   * Gives a date some settings of another. It writes only what differs, so it is safe to repeat.
   *
   * @param changes receives each setting once it is stored
   */
  void apply(
      DateSettings source,
      EventMetadata event,
      Set<RunSetting> settings,
      Rescheduling options,
      Set<RunSetting> changes)
      throws InterruptedException {
    DateSettings current = read(event);
    DateSettings target = source.adaptedTo(current);
    Set<RunSetting> differences = target.differencesFrom(current);
    differences.retainAll(settings);
    if (target.taxes() == null) {
      // Taxes cannot be removed.
      differences.remove(RunSetting.TAXES);
    }
    // Prices are validated as they are written, which is first. So an invalid date stays as it is.
    if (differences.contains(RunSetting.CHECKOUT)) {
      var _ = checkout.validateSettings(event, target.checkout());
    }
    if (differences.contains(RunSetting.TIMES)) {
      requireSalesEndInFuture(current.show(), target.show());
      Show mergedShow = DateSettings.merge(current.show(), target.show(), Set.of(RunSetting.TIMES));
      var _ = rescheduler.validate(event, current.show(), mergedShow, options);
    }
    for (RunSetting setting : differences) {
      write(event, target, setting, options);
      changes.add(setting);
    }
  }

  private void requireSalesEndInFuture(Show current, Show show) {
    Instant saleEnds = ShowTimeParser.of(show).saleEnds();
    if (saleEnds != null
        && saleEnds.isBefore(time.instant())
        && !saleEnds.equals(ShowTimeParser.of(current).saleEnds())) {
      throw Problems.invalidValue(
          "/settings",
          "The end of sales would be in the past, which closes this date's sale. Change its times"
              + " separately.");
    }
  }

  private void write(
      EventMetadata event, DateSettings target, RunSetting setting, Rescheduling options)
      throws InterruptedException {
    String workspace = event.workspace();
    switch (setting) {
      case PRICES -> prices.setPrices(event, target.prices(), target.hiddenTypes());
      case TAXES -> taxes.setTaxes(event, Objects.requireNonNull(target.taxes()));
      case PAYMENT_METHODS ->
          paymentMethods.update(workspace, event.key(), _ -> target.paymentMethods());
      case CHECKOUT -> checkoutSettings.update(workspace, event.key(), _ -> target.checkout());
      case NAME ->
          dispatcher.submit(
              event,
              metadata ->
                  Request.unkeyed(
                      new UpdateEvent(metadata.number(), target.name(), SettingsChange.NONE)));
      case SUBTITLE, DESCRIPTION, POSTER, VENUE, TIMES, ORGANISER, AGE_LIMIT, ACCESS, LISTING ->
          rescheduler.change(
              event, show -> DateSettings.merge(show, target.show(), Set.of(setting)), options);
    }
  }
}

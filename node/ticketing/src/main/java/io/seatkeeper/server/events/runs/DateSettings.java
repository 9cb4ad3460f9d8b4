package io.seatkeeper.server.events.runs;

import io.seatkeeper.core.command.Prices;
import io.seatkeeper.server.accounting.taxes.TaxRequests.Taxes;
import io.seatkeeper.server.events.details.EventDetailsBodies.Show;
import io.seatkeeper.server.events.details.ShowTimeParser;
import io.seatkeeper.server.orders.CheckoutBodies.CheckoutSettings;
import io.seatkeeper.server.payment.paylater.PaymentMethodRequests.Ways;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One date's values of all {@link RunSetting}s.
 *
 * @param hiddenTypes the ticket types that need a code
 */
record DateSettings(
    String name,
    Show show,
    Prices prices,
    List<String> hiddenTypes,
    @Nullable Taxes taxes,
    Ways paymentMethods,
    CheckoutSettings checkout) {

  /** Returns the values that another date would take from this one. */
  DateSettings adaptedTo(DateSettings other) {
    ShowTimeParser times = ShowTimeParser.of(show);
    Instant starts = ShowTimeParser.of(other.show).starts();
    // Without both starts, there is nothing to measure the other times from.
    Show adaptedShow =
        starts == null || times.starts() == null
            ? merge(show, other.show, Set.of(RunSetting.TIMES))
            : times.shiftToStart(show, starts);
    return new DateSettings(
        name,
        adaptedShow,
        starts == null ? prices : times.shiftTiers(prices, starts),
        hiddenTypes,
        taxes,
        paymentMethods,
        // Receipts keep their numbering.

        checkout.withShortReceiptNumbers(other.checkout.shortReceiptNumbers()));
  }

  Set<RunSetting> differencesFrom(DateSettings other) {
    Set<RunSetting> settings = EnumSet.allOf(RunSetting.class);
    settings.removeIf(setting -> Objects.equals(normalised(setting), other.normalised(setting)));
    return settings;
  }

  /** Replaces some settings in an event's details, but never the start or its time zone. */
  static Show merge(Show base, Show other, Set<RunSetting> takenSettings) {
    Function<RunSetting, Show> from = setting -> takenSettings.contains(setting) ? other : base;
    return new Show(
        from.apply(RunSetting.SUBTITLE).subtitle(),
        base.startsAt(),
        from.apply(RunSetting.TIMES).endsAt(),
        from.apply(RunSetting.TIMES).doorsAt(),
        base.timeZone(),
        from.apply(RunSetting.VENUE).place(),
        from.apply(RunSetting.DESCRIPTION).text(),
        from.apply(RunSetting.ORGANISER).organiser(),
        from.apply(RunSetting.ORGANISER).website(),
        from.apply(RunSetting.AGE_LIMIT).ageLimit(),
        from.apply(RunSetting.ACCESS).access(),
        from.apply(RunSetting.POSTER).picture(),
        from.apply(RunSetting.LISTING).listed(),
        from.apply(RunSetting.TIMES).saleEndsAt(),
        null);
  }

  /** A value to compare, without differences in spelling such as offsets or omitted defaults. */
  private @Nullable Object normalised(RunSetting setting) {
    return switch (setting) {
      case PRICES ->
          List.of(
              prices.currency(),
              prices.feePerTicket(),
              prices.feePerOrder(),
              prices.ticketTypes(),
              Set.copyOf(prices.prices()),
              Set.copyOf(hiddenTypes));
      case TAXES -> taxes;
      case PAYMENT_METHODS ->
          new Ways(
              !Boolean.FALSE.equals(paymentMethods.card()),
              paymentMethods.transfer(),
              paymentMethods.counter());
      case CHECKOUT ->
          new CheckoutSettings(
              isOn(checkout.ticketList()),
              isOn(checkout.closesAfterEvent()),
              isOn(checkout.limitByMail()),
              isOn(checkout.requiresTerms()),
              isOn(checkout.asksMarketingConsent()),
              null,
              checkout.questionsAsked());
      case NAME -> name;
      case TIMES ->
          List.of(instant(show.doorsAt()), instant(show.endsAt()), instant(show.saleEndsAt()));
      case LISTING -> isOn(show.listed());
      case SUBTITLE, DESCRIPTION, POSTER, VENUE, ORGANISER, AGE_LIMIT, ACCESS ->
          merge(Show.NONE, show, Set.of(setting));
    };
  }

  private static boolean isOn(@Nullable Boolean flag) {
    return Boolean.TRUE.equals(flag);
  }

  private static Optional<Instant> instant(@Nullable String time) {
    return Optional.ofNullable(time).map(Instant::parse);
  }
}

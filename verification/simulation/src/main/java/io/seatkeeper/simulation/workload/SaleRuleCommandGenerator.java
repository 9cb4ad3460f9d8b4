package io.seatkeeper.simulation.workload;

import io.seatkeeper.core.command.Command;
import io.seatkeeper.core.command.Command.ScheduleSale;
import io.seatkeeper.core.command.Command.SetPrices;
import io.seatkeeper.core.command.Command.SetSaleEnded;
import io.seatkeeper.core.command.Command.SetSaleState;
import io.seatkeeper.core.command.Command.StopSale;
import io.seatkeeper.core.command.Prices;
import io.seatkeeper.core.command.Prices.Price;
import io.seatkeeper.core.command.Prices.TicketType;
import io.seatkeeper.core.command.Prices.Tier;
import io.seatkeeper.core.command.SaleSchedule;
import io.seatkeeper.core.command.SaleSchedule.PresaleWindow;
import io.seatkeeper.core.command.SaleState;
import io.seatkeeper.core.state.EventView;
import io.seatkeeper.core.version.VersionedFeature;
import java.util.ArrayList;
import java.util.List;

/** Generates organiser commands that set ticket prices and sale schedules. */
final class SaleRuleCommandGenerator {
  private static final List<String> CODES =
      List.of("a1".repeat(32), "b2".repeat(32), "c3".repeat(32), "");

  private final SeededRandom random;
  private final GeneratorClock clock;
  private final GeneratorContext context;

  SaleRuleCommandGenerator(SeededRandom random, GeneratorContext context, GeneratorClock clock) {
    this.context = context;
    this.random = random;
    this.clock = clock;
  }

  static String codeHash(SeededRandom random) {
    return random.oneOf(CODES);
  }

  Command nextCommand(EventView event, int number) {
    if (random.chance(event.sale().mayReopen() ? 50 : 6)) {
      return new SetSaleEnded(number, random.chance(event.sale().mayReopen() ? 15 : 85));
    }
    int kind = random.between(1, 10);
    if (kind <= 3) {
      return new SetPrices(number, prices(event));
    }
    boolean unannounced = event.sale().state() == SaleState.DRAFT;
    if (kind <= 5 || (unannounced && random.chance(50))) {
      return new ScheduleSale(number, schedule());
    }
    if (event.sale().state() != SaleState.ON_SALE && random.chance(75)) {
      return new SetSaleState(number, SaleState.ON_SALE);
    }
    if (random.chance(20)) {
      return new StopSale(number);
    }
    return new SetSaleState(
        number,
        random.onceIn(8)
            ? SaleState.CLOSED
            : random.oneOf(
                SaleState.PAUSED, SaleState.PAUSED, SaleState.SCHEDULED, SaleState.DRAFT));
  }

  /** Prices for most of an event's categories. */
  Prices prices(EventView event) {
    if (random.chance(15)) {
      return Prices.FREE;
    }
    List<TicketType> types = new ArrayList<>();
    types.add(new TicketType("adult", "Adult"));
    if (random.chance(60)) {
      types.add(new TicketType("child", "Up to 12"));
    }
    if (random.onceIn(30)) {
      types.add(new TicketType(random.oneOf("adult", "", "no key"), "Odd"));
    }
    if (VersionedFeature.PRICE_TIERS.isEnabledAt(context.featureVersion())
        ? random.chance(30)
        : random.onceIn(100)) {
      addTiers(types);
    }
    List<Price> prices = new ArrayList<>();
    event
        .venue()
        .categories()
        .forEach(category -> {
          for (TicketType type : types) {
            if (random.chance(90)) {
              long amount = random.chance(15) ? 0 : random.between(100, 20_000);
              prices.add(new Price(category.key(), type.key(), amount));
            }
          }
        });
    if (random.onceIn(25)) {
      prices.add(new Price(random.oneOf("nowhere", "category0"), "adult", random.oneOf(-1L, 5L)));
    }
    return new Prices(
        random.chance(97) ? random.oneOf("EUR", "CHF") : random.oneOf("", "euro"),
        random.chance(60) ? 0 : random.between(-1, 300),
        random.chance(60) ? 0 : random.between(0, 500),
        types,
        prices);
  }

  /** Limits the first type, and adds one or two tiers that follow it. */
  private void addTiers(List<TicketType> types) {
    types.set(0, new TicketType("adult", "Early bird", tier("")));
    types.add(new TicketType("second", "Second release", tier("adult")));
    if (random.chance(50)) {
      types.add(
          new TicketType(
              "final",
              "Final release",
              tier(random.onceIn(20) ? "final" : random.oneOf("second", "second", "adult"))));
    }
  }

  private Tier tier(String after) {
    long now = clock.trueWallMillis();
    return new Tier(
        random.chance(80) ? random.between(1, 4) : random.onceIn(15) ? -1 : 0,
        random.chance(85) ? 0 : now + random.between(-5000, 5000),
        random.chance(70) ? 0 : now + random.between(-1000, 20_000),
        after);
  }

  private SaleSchedule schedule() {
    long now = clock.trueWallMillis();
    List<PresaleWindow> windows = new ArrayList<>();
    for (int window = random.between(0, 3); window > 0; window--) {
      long from = now + random.between(-5000, 8000);
      windows.add(
          new PresaleWindow(
              random.onceIn(20) ? "not possible" : random.oneOf("", "presale", "club", "sponsor"),
              random.onceIn(20) ? "no hash" : random.oneOf(CODES.subList(0, 3)),
              from,
              from + random.between(0, 20_000)));
    }
    long opening = random.chance(75) ? now + random.between(-500, 15_000) : random.oneOf(0L, -1L);
    String timeZone =
        random.onceIn(30) ? "no zone" : random.oneOf("", "Europe/Zurich", "America/New_York");
    return new SaleSchedule(opening, timeZone, windows);
  }
}

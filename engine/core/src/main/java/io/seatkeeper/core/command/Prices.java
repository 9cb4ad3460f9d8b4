package io.seatkeeper.core.command;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An event's ticket prices. A ticket is a seat, a table, a booth, or one person in an area.
 *
 * @param currency its ISO 4217 code, three capital letters; empty for a free event
 * @param feePerTicket booking fee for each ticket, in minor units
 * @param feePerOrder booking fee for each order, in minor units
 * @param ticketTypes in display order; the first is the default
 * @param prices one for each category and ticket type that is offered
 */
public record Prices(
    String currency,
    long feePerTicket,
    long feePerOrder,
    List<TicketType> ticketTypes,
    List<Price> prices) {
  /** Everything is free, and there are no ticket types. */
  public static final Prices FREE = new Prices("", 0, 0, List.of(), List.of());

  public Prices {
    ticketTypes = List.copyOf(ticketTypes);
    prices = List.copyOf(prices);
  }

  /**
   * A ticket type.
   *
   * @param key {@code [A-Za-z0-9_-]{1,64}}
   * @param name the display name
   */
  public record TicketType(String key, String name, Tier tier) {
    /** A type that is on sale whenever its event is. */
    public TicketType(String key, String name) {
      this(key, name, Tier.NONE);
    }
  }

  /**
   * Limits on the sale of a ticket type.
   *
   * @param quantity the most tickets that open and booked orders may have; 0 for no limit
   * @param fromWallMillis when its sale starts; 0 for no start
   * @param untilWallMillis when its sale ends; 0 for no end
   * @param after the key of an earlier type that must first sell out or end; empty for none
   */
  public record Tier(int quantity, long fromWallMillis, long untilWallMillis, String after) {
    public static final Tier NONE = new Tier(0, 0, 0, "");

    public boolean isNone() {
      return equals(NONE);
    }
  }

  /** Whether any ticket type has limits. */
  public boolean hasTiers() {
    for (TicketType type : ticketTypes) {
      if (!type.tier().isNone()) {
        return true;
      }
    }
    return false;
  }

  /** The ticket type with a key; null for none. */
  public @Nullable TicketType ticketType(String key) {
    for (TicketType type : ticketTypes) {
      if (type.key().equals(key)) {
        return type;
      }
    }
    return null;
  }

  public Prices withTicketTypes(List<TicketType> types) {
    return new Prices(currency, feePerTicket, feePerOrder, types, prices);
  }

  /**
   * The price of a ticket.
   *
   * @param category the category's key
   * @param ticketType the ticket type's key
   * @param amount in minor units, 0 or more
   */
  public record Price(String category, String ticketType, long amount) {}

  public boolean isFree() {
    return currency.isEmpty();
  }

  /** The price of a category's tickets of a type; null when they are not offered. */
  public @Nullable Price price(String category, String ticketType) {
    for (Price price : prices) {
      if (price.category().equals(category) && price.ticketType().equals(ticketType)) {
        return price;
      }
    }
    return null;
  }

  /** The all-in price of a one-ticket order. Free tickets carry no fees. */
  public long withFees(long amount) {
    return amount > 0 ? amount + feePerTicket + feePerOrder : amount;
  }
}

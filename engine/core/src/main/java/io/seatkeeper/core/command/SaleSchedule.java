package io.seatkeeper.core.command;

import java.util.List;

/**
 * The times at which an event goes on sale.
 *
 * @param onSaleWallMillis the start of the general sale, in epoch milliseconds; 0 for none
 * @param timeZone the venue's IANA time zone; empty for UTC
 * @param presales a window may outlast the start of the general sale
 */
public record SaleSchedule(long onSaleWallMillis, String timeZone, List<PresaleWindow> presales) {
  public static final SaleSchedule NONE = new SaleSchedule(0, List.of());

  public SaleSchedule {
    presales = List.copyOf(presales);
  }

  /** A schedule in UTC. */
  public SaleSchedule(long onSaleWallMillis, List<PresaleWindow> presales) {
    this(onSaleWallMillis, "", presales);
  }

  /**
   * A period in which buyers with a presale code may buy.
   *
   * @param channel the channel that the code unlocks; empty for objects without a channel
   * @param codeHash SHA-256 of the code, 64 hexadecimal digits in lower case
   * @param fromWallMillis inclusive
   * @param untilWallMillis exclusive
   */
  public record PresaleWindow(
      String channel, String codeHash, long fromWallMillis, long untilWallMillis) {}
}

package io.seatkeeper.testbed.purchase;

import java.util.Locale;

/** The systems that {@code bench purchase} measures. */
enum PurchaseSystem {
  POSTGRES,
  SEATKEEPER1,
  /** One node of another build. */
  EARLIER,
  /** With two standbys. */
  POSTGRES3,
  /** Three nodes behind the HAProxy configuration in {@code deploy}. */
  HAPROXY3,
  /** The same three nodes behind a gateway. */
  GATEWAY3;

  /** The PostgreSQL setup with the same durability. */
  PurchaseSystem peer() {
    return switch (this) {
      case POSTGRES, SEATKEEPER1, EARLIER -> POSTGRES;
      case POSTGRES3, HAPROXY3, GATEWAY3 -> POSTGRES3;
    };
  }

  /** Its name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}

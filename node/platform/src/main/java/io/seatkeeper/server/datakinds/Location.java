package io.seatkeeper.server.datakinds;

/** The cells that store a kind of data (ADR 0070). */
public enum Location {
  /** Only the cell that writes it. */
  CELL,

  /** The primary cell writes it, and every cell has a copy. Never for buyers' data. */
  GLOBAL
}

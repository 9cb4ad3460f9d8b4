package io.seatkeeper.core.command;

/** The party on whose behalf seats or standing places are taken. */
public sealed interface Caller {
  /** The organiser, who may sell in every sale state unless the sale is stopped. */
  Organiser ORGANISER = new Organiser();

  /** A holder of a secret key, such as a box office or a shop. */
  record Organiser() implements Caller {}

  /**
   * A buyer, who may take places while they are on sale.
   *
   * @param codeHash SHA-256 of the presale code the buyer gave, 64 hexadecimal digits in lower
   *     case; empty for none
   */
  record Buyer(String codeHash) implements Caller {}
}

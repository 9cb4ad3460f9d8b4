package io.seatkeeper.server.route;

/** The kind of key that a route requires. */
public enum RouteAccess {
  /** None, and none is looked at. */
  OPEN,
  /** The secret key, except from the machine of a node that has no live workspace. */
  INSIDE,
  /** None, but one that is shown is honoured. */
  OPTIONAL,
  /** None; one that is known is honoured, and any other is as good as none. */
  TOLERANT,
  /** The public or the secret key. */
  PUBLIC,
  /** The secret key. */
  SECRET;

  /** Whether nobody gets through without a key. */
  public boolean needsKey() {
    return this == PUBLIC || this == SECRET;
  }
}

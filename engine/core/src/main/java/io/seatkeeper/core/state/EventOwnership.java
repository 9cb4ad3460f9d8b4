package io.seatkeeper.core.state;

/**
 * Holds, books and releases the places of one event, and keeps its counts per order and buyer in
 * step. Callers must validate first.
 */
public final class EventOwnership {
  private final EventState event;
  private final RefCountedNames orders;
  private final RefCountedNames buyers;

  EventOwnership(EventState event, RefCountedNames orders, RefCountedNames buyers) {
    this.event = event;
    this.orders = orders;
    this.buyers = buyers;
  }

  public void hold(int object, long token, String buyer) {
    event.objects().changeOwner(object, EventView.FREE, 0, EventView.HELD, token);
    buyers.add(buyer, event.quantityFor(object));
  }

  /** Books a held object, which still counts towards the token's buyer. */
  public void bookHeld(int object, long token, String buyer, String order) {
    int buyerNumber = buyers.numberOf(buyer);
    if (buyerNumber < 0) {
      throw new InvariantBrokenException("buyers count what they have taken");
    }
    long owner =
        EventInventoryTable.packOwner(orders.add(order, event.quantityFor(object)), buyerNumber);
    event.objects().changeOwner(object, EventView.HELD, token, EventView.BOOKED, owner);
  }

  public void bookFree(int object, String order, String buyer) {
    int quantity = event.quantityFor(object);
    long owner =
        EventInventoryTable.packOwner(orders.add(order, quantity), buyers.add(buyer, quantity));
    event.objects().changeOwner(object, EventView.FREE, 0, EventView.BOOKED, owner);
  }

  public void takeFromToken(int object, long token, String buyer, int status) {
    event.objects().changeOwner(object, EventView.HELD, token, status, 0);
    buyers.remove(buyer, event.quantityFor(object));
  }

  public void takeFromOrder(int object, int status) {
    long owner = event.objects().owner(object);
    event.objects().changeOwner(object, EventView.BOOKED, owner, status, 0);
    orders.remove(EventInventoryTable.orderOf(owner), event.quantityFor(object));
    buyers.remove(EventInventoryTable.buyerOf(owner), event.quantityFor(object));
  }

  /** Gives an object nobody owns another status. */
  public void setStatus(int object, int status) {
    event.objects().changeOwner(object, event.objects().status(object), 0, status, 0);
  }

  public void holdInArea(int object, int place, long token, String buyer, int quantity) {
    event.area(object).hold(place, token, quantity);
    buyers.add(buyer, quantity);
  }

  public void bookHeldInArea(int object, long token, String buyer, String order, int quantity) {
    int buyerNumber = buyers.numberOf(buyer);
    if (buyerNumber < 0) {
      throw new InvariantBrokenException("buyers count what they have taken");
    }
    event.area(object).bookHeld(token, orders.add(order, quantity), buyerNumber, quantity);
  }

  public void bookInArea(int object, int place, String order, String buyer, int quantity) {
    int orderNumber = orders.add(order, quantity);
    event.area(object).book(place, orderNumber, buyers.add(buyer, quantity), quantity);
  }

  public void takeFromTokenInArea(int object, long token, String buyer, int quantity) {
    event.area(object).releaseHeld(token, quantity);
    buyers.remove(buyer, quantity);
  }

  public void takeFromOrderInArea(int object, String order, int quantity) {
    int orderNumber = orders.numberOf(order);
    event.area(object).releaseBooked(orderNumber, quantity);
    orders.remove(orderNumber, quantity);
  }
}

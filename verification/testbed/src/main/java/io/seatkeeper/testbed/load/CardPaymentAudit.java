package io.seatkeeper.testbed.load;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * A reconciliation of card orders: compares the provider's records with the orders, and the orders
 * with the booked places.
 *
 * @param orders how many were opened
 * @param paid how many are paid
 * @param inSeats money for places that are booked, in minor units
 * @param returned money that was returned
 * @param due money that is due to buyers
 * @param faults what is wrong; empty when all money ended in seats, was returned or is due
 */
public record CardPaymentAudit(
    int orders, int paid, long inSeats, long returned, long due, List<String> faults) {
  private static final int MAX_FAULTS = 20;
  private static final int PAGE = 1_000;
  private static final long POLL_MILLIS = 1_000;

  /** Money of an order as its provider knows it, in minor units. */
  public record Money(long reserved, long taken) {}

  public CardPaymentAudit {
    faults = List.copyOf(faults);
  }

  public JsonObject json() {
    return new JsonObject()
        .put("orders", orders)
        .put("paid", paid)
        .put("inSeats", inSeats)
        .put("returned", returned)
        .put("due", due)
        .put("faults", new JsonArray(faults));
  }

  public String text() {
    return String.format(
        Locale.ROOT,
        "%,d orders by card, %,d paid: %,.2f for seats, %,.2f returned, %,.2f due to buyers",
        orders,
        paid,
        inSeats / 100.0,
        returned / 100.0,
        due / 100.0);
  }

  /** Reconciles the orders, waiting up to the timeout for payments to settle. */
  public static CardPaymentAudit reconcile(
      CardPaymentLoad buyers,
      List<String> orders,
      Function<String, Money> provider,
      long timeoutMillis)
      throws InterruptedException {
    long startNanos = System.nanoTime();
    Map<String, JsonObject> settledOrders = new HashMap<>();
    List<String> left = new ArrayList<>(orders);
    List<String> faults = new ArrayList<>();
    while (!left.isEmpty()) {
      List<String> now = List.copyOf(left);
      faults.clear();
      for (String order : now) {
        JsonObject body =
            buyers.fetchEventResource("/orders/" + order + "?consistency=linearizable");
        String fault = describeMismatch(order, body, provider.apply(order));
        if (fault.isEmpty()) {
          settledOrders.put(order, body);
          left.remove(order);
        } else if (faults.size() < MAX_FAULTS) {
          faults.add(fault);
        }
      }
      if (System.nanoTime() - startNanos > TimeUnit.MILLISECONDS.toNanos(timeoutMillis)) {
        break;
      }
      Thread.sleep(left.isEmpty() ? 0 : POLL_MILLIS);
    }
    compareWithSeats(buyers, settledOrders, faults);
    List<JsonObject> paidOrders =
        settledOrders.values().stream().filter(CardPaymentAudit::isPaid).toList();
    return new CardPaymentAudit(
        orders.size(),
        paidOrders.size(),
        paidOrders.stream().mapToLong(order -> order.getLong("total", 0L)).sum(),
        settledOrders.values().stream().mapToLong(order -> order.getLong("refunded", 0L)).sum(),
        settledOrders.values().stream().mapToLong(order -> order.getLong("refundDue", 0L)).sum(),
        faults);
  }

  private static boolean isPaid(JsonObject order) {
    return order.getString("state", "").equals("captured");
  }

  /** Describes an unsettled order or a mismatch with the provider; empty for none. */
  private static String describeMismatch(String reference, JsonObject order, Money money) {
    String state = order.getString("state", "not to be read");
    long refundDue = order.getLong("refundDue", 0L);
    long ownedValue = isPaid(order) ? order.getLong("total", 0L) : 0;
    boolean over =
        order.containsKey("state") && !state.equals("open") && !state.equals("confirmed");
    return over && money.reserved == 0 && money.taken == ownedValue + refundDue
        ? ""
        : "%s is %s, costs %d and has %d due; %d are reserved for it and %d taken"
            .formatted(
                reference,
                state,
                order.getLong("total", 0L),
                refundDue,
                money.reserved,
                money.taken);
  }

  /** Paid orders have their places, others have none, and no seat has two orders. */
  private static void compareWithSeats(
      CardPaymentLoad buyers, Map<String, JsonObject> orders, List<String> faults)
      throws InterruptedException {
    Map<String, Map<String, Integer>> bookings = new HashMap<>();
    JsonObject page;
    String after = "";
    do {
      page = buyers.fetchEventResource("/owners?limit=" + PAGE + after);
      for (Object item : page.getJsonArray("items", new JsonArray())) {
        JsonObject owner = (JsonObject) item;
        if (owner.getString("status", "").equals("booked")) {
          bookings
              .computeIfAbsent(owner.getString("order", ""), _ -> new HashMap<>())
              .merge(owner.getString("label"), owner.getInteger("quantity", 1), Integer::sum);
        }
      }
      after = "&after=" + page.getValue("next");
    } while (page.getValue("next") != null);
    orders.forEach((reference, order) -> {
      Map<String, Integer> bought = new HashMap<>();
      for (Object item : order.getJsonArray("lines", new JsonArray())) {
        JsonObject line = (JsonObject) item;
        if (isPaid(order)) {
          bought.merge(line.getString("label"), line.getInteger("quantity"), Integer::sum);
        }
      }
      Map<String, Integer> places = bookings.getOrDefault(reference, Map.of());
      if (!places.equals(bought) && faults.size() < MAX_FAULTS) {
        faults.add("%s has paid for %s and has %s".formatted(reference, bought, places));
      }
    });
  }
}

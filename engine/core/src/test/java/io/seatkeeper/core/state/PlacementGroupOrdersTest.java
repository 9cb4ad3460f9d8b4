package io.seatkeeper.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.core.order.OrderLedger;
import io.seatkeeper.core.outcome.OrderState;
import java.util.List;
import org.junit.jupiter.api.Test;

class PlacementGroupOrdersTest {
  private final PlacementGroupOrders orders = new PlacementGroupOrders();

  @Test
  void shouldListTheCurrentOrdersAfterEachChange() {
    OrderView first = order("a", 1);
    OrderView second = order("b", 1);
    orders.put(second);
    assertThat(orders.list()).containsExactly(second);

    orders.put(first);
    List<OrderView> both = orders.list();
    OrderView changed = order("b", 2);
    orders.put(changed);
    List<OrderView> after = orders.list();
    orders.remove(first);

    assertThat(both).containsExactly(first, second);
    assertThat(after).containsExactly(first, changed);
    assertThat(orders.list()).containsExactly(changed);
  }

  private static OrderView order(String reference, long total) {
    return new OrderView(
        "arena",
        "show",
        reference,
        1,
        "",
        OrderState.OPEN,
        "",
        List.of(),
        0,
        total,
        9,
        0,
        0,
        "",
        "",
        "",
        OrderLedger.EMPTY);
  }
}

import io.seatkeeper.client.Seatkeeper;
import io.seatkeeper.client.api.OrdersApi;
import io.seatkeeper.client.model.BestAvailable;
import io.seatkeeper.client.model.NewPurchase;
import io.seatkeeper.client.model.Order;
import io.seatkeeper.client.model.TakenPayment;
import java.net.URI;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Sells the best seat of an event. Takes the event's key, then the nodes. See
 * docs/developers/shop-integration.md.
 */
public class SellASeat {
  public static void main(String[] args) throws Exception {
    String event = args[0];
    Seatkeeper node =
        new Seatkeeper(System.getenv("SECRET"), Stream.of(args).skip(1).map(URI::create).toList());
    OrdersApi orders = new OrdersApi(node);

    NewPurchase purchase =
        new NewPurchase()
            .bestAvailable(new BestAvailable().count(1))
            .reference("cart-17")
            .metadata(Map.of("customer", "4711"));
    Order open = orders.startPurchase(event, purchase).getOrder();
    Order paid = orders.recordPayment(event, open.getOrder(), new TakenPayment().payment("cash-1"));

    System.out.println(
        paid.getLines().get(0).getLabel() + " is " + paid.getState() + ": " + paid.getUrl());
  }
}

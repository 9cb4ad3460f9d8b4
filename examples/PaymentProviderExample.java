// Starts a node with a payment provider of your own. This one keeps its payments in memory and
// accepts every card; a real one calls your payment service with the charge's idempotency id.
//
//   java @server/target/jvm.options -cp server/target/seatkeeper-server.jar \
//     examples/PaymentProviderExample.java DATA_DIRECTORY PORT

import io.seatkeeper.server.http.SeatkeeperServer;
import io.seatkeeper.server.http.ServerConfig;
import io.seatkeeper.server.payment.Card;
import io.seatkeeper.server.payment.Charge;
import io.seatkeeper.server.payment.OrderName;
import io.seatkeeper.server.payment.PaymentProvider;
import io.seatkeeper.server.payment.PaymentSettings;
import io.seatkeeper.server.payment.Providers;
import io.seatkeeper.server.payment.Standing;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

public final class PaymentProviderExample implements PaymentProvider {
  private final Map<String, Standing> payments = new ConcurrentHashMap<>();

  public static void main(String[] arguments) throws Exception {
    ServerConfig config =
        ServerConfig.in(Path.of(arguments[0]), (stop, cause) -> Runtime.getRuntime().halt(1))
            .onPort(Integer.parseInt(arguments[1]));
    // The first provider serves test workspaces, the second one live workspaces.
    Providers providers = new Providers(new PaymentProviderExample(), null);
    SeatkeeperServer server = SeatkeeperServer.start(config, PaymentSettings.with(providers));
    Runtime.getRuntime().addShutdownHook(new Thread(server::close));

    if (server.freshKeys() != null) {
      System.out.println("Secret key: " + server.freshKeys().secretKey());
      server.keysTold();
    }
    System.out.println("Listening on port " + server.port());
    Thread.currentThread().join();
  }

  @Override
  public String fault(Card card) {
    return null;
  }

  @Override
  public Standing authorise(Charge charge, Card card) {
    return payments.computeIfAbsent(
        charge.idempotencyId(), id -> new Standing.Authorised("example_" + id));
  }

  @Override
  public Standing capture(Charge charge) {
    return update(
        charge, now -> now instanceof Standing.Authorised(String id) ? new Standing.Taken(id) : now);
  }

  @Override
  public Standing giveUp(Charge charge) {
    return update(
        charge,
        now -> now instanceof Standing.Authorised(String id) ? new Standing.GivenUp(id) : now);
  }

  @Override
  public Standing refund(Charge charge) {
    return update(
        charge,
        now -> now instanceof Standing.Taken(String id) ? new Standing.Returned(id, "re_" + id) : now);
  }

  @Override
  public Standing find(Charge charge) {
    return payments.getOrDefault(charge.idempotencyId(), new Standing.Unknown());
  }

  /** Every call above returns its final status, so there is nothing to notify later. */
  @Override
  public Listening listen(Consumer<OrderName> listener) {
    return () -> {};
  }

  /** Any call may be repeated, so a step applies only to the status that precedes it. */
  private Standing update(Charge charge, UnaryOperator<Standing> step) {
    payments.computeIfPresent(charge.idempotencyId(), (id, now) -> step.apply(now));
    return find(charge);
  }
}

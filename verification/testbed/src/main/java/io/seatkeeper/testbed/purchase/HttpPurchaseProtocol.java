package io.seatkeeper.testbed.purchase;

import io.seatkeeper.testbed.comparison.BenchVenueLayout;
import io.seatkeeper.testbed.driver.SocketTransport;
import io.seatkeeper.testbed.driver.Transport;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.seatkeeper.testbed.http.RawHttpResponse;
import io.seatkeeper.testbed.load.SeatChoice;
import io.seatkeeper.testbed.load.SimulatedBuyer;
import io.seatkeeper.testbed.thinservice.ThinService;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;

/** The requests of a buyer's browser: with the public key, and paying with the test card. */
final class HttpPurchaseProtocol implements PurchaseProtocol<ByteBuffer> {
  private static final int ACCEPTED = 202;
  private static final int REDIRECTION = 300;
  private static final int UNAVAILABLE = 503;
  private static final int OUTCOME_UNKNOWN = 504;

  private static final SeatChoice BEST_AVAILABLE = SeatChoice.bestAvailable(2);
  private static final List<String> NAMES =
      List.of("Anna Keller", "Jürgen Weiß", "Chloé Dubois", "Mehmet Yılmaz", "Zoë García");

  private final RawHttpResponse response = new RawHttpResponse();
  private final String headers;

  HttpPurchaseProtocol(InetSocketAddress to, String publicKey) {
    this.headers = LoadHttpRequest.commonHeaders(to, publicKey);
  }

  /** The key of the event that has a pair of seats. */
  static String eventKey(long pair) {
    return ThinService.EVENT_PREFIX + pair / Purchase.PER_EVENT;
  }

  @Override
  public Transport<ByteBuffer> transport() {
    return new SocketTransport(response);
  }

  @Override
  public ByteBuffer encodeRequest(PurchaseStep step, Purchase purchase) {
    if (purchase.request == null) {
      purchase.request = newRequest(step, purchase);
    }
    return purchase.request.encode(headers);
  }

  private static LoadHttpRequest newRequest(PurchaseStep step, Purchase purchase) {
    SimulatedBuyer buyer = purchase.buyer;
    return switch (step) {
      case START -> buyer.startPurchase(seats(purchase));
      case PAY -> buyer.payWithTestCard(contactJson(purchase));
      case WAIT -> buyer.joinWaitingList(2, "fan." + purchase.number + "@example.org");
      case TICKETS -> buyer.fetchTickets().withCausalToken(purchase.causalToken);
      case HOLD, ORDER, BUYER, PAYMENT, WEBHOOK, MAIL ->
          throw new IllegalArgumentException("not a request: " + step);
    };
  }

  private static SeatChoice seats(Purchase purchase) {
    if (purchase.workload == PurchaseWorkload.BEST) {
      return BEST_AVAILABLE;
    }
    int first = (int) (2 * (purchase.pair % Purchase.PER_EVENT));
    return SeatChoice.items(
        BenchVenueLayout.seatLabel(first), BenchVenueLayout.seatLabel(first + 1));
  }

  private static String contactJson(Purchase purchase) {
    return ("{\"name\":\"" + NAMES.get((int) (purchase.number % NAMES.size())))
        + ("\",\"mail\":\"" + purchase.mail() + "\",\"language\":\"en\"}");
  }

  @Override
  public boolean isDone(PurchaseStep step, Purchase purchase) throws IOException {
    int status = response.status();
    if (status == UNAVAILABLE || status == OUTCOME_UNKNOWN || status == ACCEPTED) {
      return false;
    }
    String body = response.body();
    if (status >= REDIRECTION
        || (step == PurchaseStep.START && !purchase.buyer.readOrder(body))
        || (step == PurchaseStep.TICKETS && !body.contains("\"code\":\""))) {
      throw new IOException("The step " + step + " got " + response);
    }
    if (step == PurchaseStep.PAY) {
      purchase.causalToken = response.causalToken();
      return SimulatedBuyer.isCaptured(body);
    }
    return true;
  }
}

package io.seatkeeper.testbed.purchase;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.seatkeeper.testbed.comparison.BenchVenueLayout;
import io.seatkeeper.testbed.driver.SocketTransport;
import io.seatkeeper.testbed.driver.Transport;
import io.seatkeeper.testbed.load.RawHttpResponse;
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

  private static final byte[] CAUSAL_TOKEN = "seatkeeper-token:".getBytes(UTF_8);
  private static final byte[] ORDER = "\"order\":\"".getBytes(UTF_8);
  private static final byte[] KEY = "\"key\":\"".getBytes(UTF_8);
  private static final byte[] CAPTURED = "\"state\":\"captured\"".getBytes(UTF_8);
  private static final byte[] CODE = "\"code\":\"".getBytes(UTF_8);

  private static final String CARD = "\"card\":{\"number\":\"4242424242424242\"}}";
  private static final String BEST_AVAILABLE = "\"bestAvailable\":{\"count\":2}}";
  private static final List<String> NAMES =
      List.of("Anna Keller", "Jürgen Weiß", "Chloé Dubois", "Mehmet Yılmaz", "Zoë García");

  private final RawHttpResponse response = new RawHttpResponse();
  private final String headers;

  HttpPurchaseProtocol(InetSocketAddress to, String publicKey) {
    this.headers =
        " HTTP/1.1\r\nhost: %s:%d\r\nauthorization: Bearer %s\r\n"
            .formatted(to.getHostString(), to.getPort(), publicKey);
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
    String event = "/v1/events/" + eventKey(purchase.pair);
    String order = event + "/orders/" + purchase.order;
    String key = "{\"key\":\"" + purchase.orderKey + "\",";
    String request =
        switch (step) {
          case START ->
              formatRequest("POST " + event + "/purchases", itemsJson(purchase), step, purchase);
          case PAY ->
              formatRequest(
                  "POST " + order + "/payment",
                  key + "\"buyer\":{" + buyerJson(purchase) + "," + CARD,
                  step,
                  purchase);
          case WAIT ->
              formatRequest(
                  "POST " + event + "/waiting-list/entries",
                  "{\"quantity\":2,\"mail\":\"fan." + purchase.number + "@example.org\"}",
                  step,
                  purchase);
          case TICKETS ->
              // The last release, which --earlier compares, takes the key only in the query.
              ("GET " + order + "/tickets?key=" + purchase.orderKey + headers)
                  + ("seatkeeper-token: " + purchase.causalToken + "\r\n\r\n");
          case HOLD, ORDER, BUYER, PAYMENT, WEBHOOK, MAIL -> throw new IllegalArgumentException("not a request: " + step);
        };
    return ByteBuffer.wrap(request.getBytes(UTF_8));
  }

  private String formatRequest(String target, String body, PurchaseStep step, Purchase purchase) {
    return (target + headers + "content-type: application/json\r\n")
        + ("idempotency-key: " + purchase.id + "-" + step.name() + "\r\n")
        + ("content-length: " + body.getBytes(UTF_8).length + "\r\n\r\n" + body);
  }

  private static String itemsJson(Purchase purchase) {
    if (purchase.workload == PurchaseWorkload.BEST) {
      return "{" + BEST_AVAILABLE;
    }
    int first = (int) (2 * (purchase.pair % Purchase.PER_EVENT));
    return ("{\"items\":[{\"label\":\"" + BenchVenueLayout.seatLabel(first))
        + ("\"},{\"label\":\"" + BenchVenueLayout.seatLabel(first + 1) + "\"}]}");
  }

  private static String buyerJson(Purchase purchase) {
    return ("\"name\":\"" + NAMES.get((int) (purchase.number % NAMES.size())))
        + ("\",\"mail\":\"" + purchase.mail() + "\",\"language\":\"en\"}");
  }

  @Override
  public boolean isDone(PurchaseStep step, Purchase purchase) throws IOException {
    int status = response.status();
    if (status == UNAVAILABLE || status == OUTCOME_UNKNOWN || status == ACCEPTED) {
      return false;
    }
    if (status >= REDIRECTION || (step == PurchaseStep.TICKETS && !response.bodyContains(CODE))) {
      throw new IOException("The step " + step + " got " + response);
    }
    switch (step) {
      case START -> {
        purchase.order = response.stringAfter(ORDER);
        purchase.orderKey = response.stringAfter(KEY);
      }
      case PAY -> {
        purchase.causalToken = response.header(CAUSAL_TOKEN);
        return response.bodyContains(CAPTURED);
      }
      default -> {}
    }
    return true;
  }
}

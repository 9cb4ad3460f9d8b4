package io.seatkeeper.testbed.load;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.UUID;

/** Encodes the two requests of a purchase. */
final class PurchaseRequestEncoder {
  private final String headers;
  private final long holdMillis;

  PurchaseRequestEncoder(InetSocketAddress to, String publicKey, long holdMillis) {
    this.headers =
        (" HTTP/1.1\r\nhost: " + to.getHostString() + ":" + to.getPort())
            + ("\r\nauthorization: Bearer " + publicKey + "\r\ncontent-type: application/json")
            + ("\r\nidempotency-key: " + UUID.randomUUID() + "-");
    this.holdMillis = holdMillis;
  }

  /** Each call is a new attempt, with its own idempotency key. */
  ByteBuffer encodeHold(OpenLoopBuyer buyer, OverloadTestEvent.Pair seats) {
    buyer.holds++;
    return encode(
        seats.path() + "/purchases",
        buyer.number + "-" + buyer.holds,
        "{\"holdMillis\":" + holdMillis + ",\"items\":" + seats.items() + "}");
  }

  /** Each call encodes the same request. */
  ByteBuffer encodeBooking(OpenLoopBuyer buyer, OverloadTestEvent.Pair seats) {
    return encode(
        seats.path() + "/orders/" + buyer.order + "/payment",
        buyer.number + "-pay",
        ("{\"key\":\"" + buyer.orderKey + "\",\"card\":{\"number\":\"4242424242424242\"},")
            + ("\"buyer\":{\"name\":\"Anna Keller\",\"mail\":\"buyer." + buyer.number)
            + "@example.org\"}}");
  }

  private ByteBuffer encode(String path, String keySuffix, String body) {
    String head = "POST " + path + headers + keySuffix + "\r\ncontent-length: ";
    return ByteBuffer.wrap(
        (head + body.getBytes(UTF_8).length + "\r\n\r\n" + body).getBytes(UTF_8));
  }
}

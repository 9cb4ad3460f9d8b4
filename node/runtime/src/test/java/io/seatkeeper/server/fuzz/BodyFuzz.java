package io.seatkeeper.server.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadFeature;
import io.seatkeeper.server.events.editing.EventRequests;
import io.seatkeeper.server.json.InvalidJsonException;
import io.seatkeeper.server.json.JsonBody;
import io.seatkeeper.server.orders.OrderBodies;
import io.seatkeeper.server.sales.prices.PriceBodies;
import io.seatkeeper.server.sales.schedule.SaleRequests;
import io.seatkeeper.server.sales.seats.SeatRequests;
import io.seatkeeper.server.workspace.apikeys.KeyRequests;
import java.io.IOException;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The JSON bodies of every request, through the readers that the endpoints use; the first byte says
 * which. What is accepted is JSON for another parser too, and text that the log can carry.
 */
public final class BodyFuzz {
  private static final List<JsonBody<? extends Record>> BODIES =
      List.of(
          JsonBody.of(SeatRequests.Hold.class),
          JsonBody.of(SeatRequests.HoldAcross.class),
          JsonBody.of(SeatRequests.Book.class),
          JsonBody.of(SeatRequests.BookAcross.class),
          JsonBody.of(SeatRequests.Release.class),
          JsonBody.of(SeatRequests.ReleaseAcross.class),
          JsonBody.of(SeatRequests.ChangeStatus.class),
          JsonBody.of(SeatRequests.ChangeStatusAcross.class),
          JsonBody.of(SeatRequests.NewHoldToken.class),
          JsonBody.of(SeatRequests.Extension.class),
          JsonBody.of(KeyRequests.LogIn.class),
          JsonBody.of(EventRequests.NewEvent.class),
          JsonBody.of(EventRequests.EventPatch.class),
          JsonBody.of(SeatRequests.ObjectsPatch.class),
          JsonBody.of(SaleRequests.Schedule.class),
          JsonBody.of(SaleRequests.State.class),
          JsonBody.of(PriceBodies.NewPriceList.class),
          JsonBody.of(OrderBodies.NewOrder.class),
          JsonBody.of(OrderBodies.Shown.class),
          JsonBody.of(OrderBodies.NewPayment.class),
          JsonBody.of(OrderBodies.OwnPayment.class),
          JsonBody.of(OrderBodies.OwnRefund.class));
  private static final JsonFactory STRICT =
      JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  private BodyFuzz() {}

  public static void fuzzerTestOneInput(byte[] bytes) throws IOException {
    if (bytes.length == 0) {
      return;
    }
    byte[] json = Arrays.copyOfRange(bytes, 1, bytes.length);
    Record read;
    try {
      read = BODIES.get(Math.floorMod(bytes[0], BODIES.size())).read(json);
    } catch (InvalidJsonException expected) {
      return;
    }
    try (JsonParser parser = STRICT.createParser(json)) {
      while (parser.nextToken() != null) {
        assertText(parser.currentToken().isScalarValue() ? parser.getText() : "");
      }
    }
    assertText(read.toString());
  }

  private static void assertText(String text) throws CharacterCodingException {
    UTF_8.newEncoder().encode(CharBuffer.wrap(text));
  }

  static List<byte[]> seeds() {
    String objects =
        "\"objects\":[\"A-1\",{\"label\":\"GA \\u00e9\\ud83d\\ude00\",\"quantity\":2}]";
    String across = "\"selections\":[{\"event\":\"show\"," + objects + "}]";
    List<String> bodies =
        List.of(
            "{\"holdToken\":\"t\",\"bestAvailable\":{\"count\":2,\"fallbacks\":[\"area\"]}}",
            "{\"holdToken\":\"t\"," + across + ",\"channels\":[\"x\"],\"ignoreChannels\":true}",
            "{" + objects + ",\"order\":\"o\",\"buyer\":\"b\",\"presaleCode\":\"c\"}",
            "{" + across + ",\"order\":\"o\"}",
            "{" + objects + ",\"holdToken\":null}",
            "{" + across + "}",
            "{" + objects + ",\"status\":\"smoke\",\"allowedPrevious\":[\"free\"]}",
            "{" + across + ",\"status\":\"smoke\"}",
            "{\"holdMillis\":60000,\"buyer\":\"b\"}",
            "{\"extendMillis\":60000}",
            "{\"secretKey\":\"k\"}",
            "{\"key\":\"k\",\"chart\":\"c\",\"settings\":{\"purchaseLimit\":4},\"draft\":true}",
            "{\"name\":\"n\"}",
            "{\"updates\":[{\"label\":\"A-1\",\"forSale\":true,\"extraData\":\"x\","
                + "\"channelCapacities\":[{\"channel\":\"c\",\"capacity\":2}]}]}",
            "{\"onSaleAt\":\"2030-01-01T00:00:00Z\",\"timeZone\":\"Europe/Berlin\","
                + "\"presales\":[{\"channel\":\"c\",\"code\":\"code\","
                + "\"from\":\"2029-01-01T00:00:00Z\",\"until\":\"2029-02-01T00:00:00Z\"}]}",
            "{\"state\":\"on-sale\"}",
            "{\"currency\":\"EUR\",\"feePerTicket\":1,\"feePerOrder\":2,"
                + "\"ticketTypes\":[{\"key\":\"f\",\"name\":\"F\"}],"
                + "\"prices\":[{\"category\":\"1\",\"ticketType\":\"f\",\"amount\":100}]}",
            "{\"holdToken\":\"t\",\"items\":[{\"label\":\"A-1\",\"ticketType\":\"full\"}]}",
            "{\"key\":\"k\"}",
            "{\"key\":\"k\",\"card\":{\"number\":\"4242424242424242\"}}",
            "{\"payment\":\"p\"}",
            "{\"refund\":\"r\"}");
    List<byte[]> seeds = new ArrayList<>();
    for (int body = 0; body < bodies.size(); body++) {
      seeds.add(((char) body + bodies.get(body)).getBytes(UTF_8));
    }
    return seeds;
  }
}

package io.seatkeeper.server.warmup;

import io.seatkeeper.core.waitingroom.QueueDrawHasher;
import io.seatkeeper.server.json.Base64Url;
import io.seatkeeper.server.payment.TestProvider.TestCard;
import io.seatkeeper.server.requests.Exchange;
import io.seatkeeper.server.warmup.ScratchConnection.Response;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Buys again and again, in all the ways that a crowd does. For one thread. */
final class ScratchBuyer {
  private static final List<String> NAMES =
      List.of("Test Buyer", "Testkäuferin", "Kupujący Testowy", "Guest");
  private static final List<String> READS =
      List.of("/objects", "/sale", "/prices", "/show", "/checkout", "/payment-ways");

  private final ScratchClient client;
  private final AtomicInteger nextSeat;

  /** The body that enters from the queue; null while not queuing. */
  private @Nullable String queueEntry;

  ScratchBuyer(ScratchClient client, AtomicInteger nextSeat) {
    this.client = client;
    this.nextSeat = nextSeat;
  }

  /** Returns whether the visit ended with a paid order. */
  boolean visit(int number) throws IOException, InterruptedException {
    String key = ScratchEvents.keyFor(number);
    String event = ScratchEvents.path(key);
    if (oneIn(10)) {
      client.reconnect();
    }
    if (oneIn(20)) {
      browse(key);
    }
    boolean shop = oneIn(8);
    client.actAs(shop, !shop && oneIn(2), oneIn(2));
    if (!shop && oneIn(20)) {
      return queue(number);
    }
    return oneIn(8) ? buyInSteps(event, number) : buy(event, "", number);
  }

  private void browse(String key) throws IOException, InterruptedException {
    client.actAs(false, true, true);
    client.get("/e/" + key);
    for (String path : READS) {
      client.get(ScratchEvents.path(key) + path);
    }
    client.get(oneIn(4) ? ScratchEvents.path(key) + "/chart" : "/health/serving");
  }

  private boolean buy(String event, String tokenField, int number)
      throws IOException, InterruptedException {
    Response order =
        client.write(
            "POST",
            event + "/purchases",
            "{" + tokenField + (oneIn(3) ? bestAvailable() : items(number)) + "}");
    return order.isOk() && pay(event, order, ",'buyer':{" + buyer(number) + "}");
  }

  private boolean buyInSteps(String event, int number) throws IOException, InterruptedException {
    String token = tokenField(client.write("POST", "/v1/hold-tokens", "{}"));
    boolean chosen = oneIn(2);
    String places = chosen ? "'objects':['" + String.join("','", seats()) + "']" : bestAvailable();
    String hold = "{" + token + "," + places + "}";
    if (!client.write("POST", event + "/holds", hold).isOk()) {
      return false;
    }
    if (chosen && oneIn(8)) {
      client.write("POST", event + "/releases", hold);
      return false;
    }
    Response order = client.write("POST", event + "/orders", "{" + token + "}");
    client.write(
        "PUT",
        orderPath(event, order) + "/buyer",
        "{'key':'" + order.text("key") + "'," + buyer(number) + "}");
    return pay(event, order, "");
  }

  private boolean pay(String event, Response order, String buyerField)
      throws IOException, InterruptedException {
    String path = orderPath(event, order);
    String key = order.text("key");
    TestCard card = oneIn(50) ? TestCard.DECLINED : TestCard.SUCCEEDS;
    String body =
        "{'key':'" + key + "','card':{'number':'" + card.number() + "'}" + buyerField + "}";
    if (card == TestCard.DECLINED) {
      client.tryWrite("POST", path + "/payment", body);
      return false;
    }
    boolean paid = client.write("POST", path + "/payment", body).isOk();
    if (paid && oneIn(5)) {
      client.get(path, Exchange.LINK_KEY_HEADER, key);
      client.get(path + "/tickets", Exchange.LINK_KEY_HEADER, key);
    }
    return paid;
  }

  /** Joins on one visit, and enters on a later one. */
  private boolean queue(int number) throws IOException, InterruptedException {
    String event = ScratchEvents.path(ScratchEvents.QUEUED);
    client.get(event + "/line");
    if (queueEntry == null) {
      byte[] secret = new byte[QueueDrawHasher.SECRET_BYTES];
      ThreadLocalRandom.current().nextBytes(secret);
      String slip = Base64Url.of(new QueueDrawHasher().entryHash(ScratchEvents.QUEUED, secret));
      Response place = client.write("POST", event + "/line", "{'slip':'" + slip + "'}");
      queueEntry =
          "{'secret':'%s','batch':%s,'leaf':%s,'path':'%s'}"
              .formatted(
                  Base64Url.of(secret),
                  place.number("batch"),
                  place.number("leaf"),
                  place.text("path"));
      return false;
    }
    Response admission = client.write("POST", event + "/line/entries", queueEntry);
    if (!admission.isOk()) {
      return false;
    }
    queueEntry = null;
    return buy(event, tokenField(admission) + ",", number);
  }

  private String items(int number) {
    if (ScratchEvents.isInArena(number) && oneIn(10)) {
      return "'items':[{'label':'" + ScratchEvents.AREA + "','quantity':2}]";
    }
    String end = oneIn(3) ? "','ticketType':'child'}" : "'}";
    return "'items':[{'label':'" + String.join(end + ",{'label':'", seats()) + end + "]";
  }

  /** Now and then, somebody else has just taken them. */
  private List<String> seats() {
    if (oneIn(50)) {
      // Its number is 0, which is encoded differently.
      return List.of(ScratchEvents.FIRST_SEAT);
    }
    int count = partySize();
    int first = oneIn(20) ? Math.max(0, nextSeat.get() - count) : nextSeat.getAndAdd(count);
    List<String> labels = new ArrayList<>();
    for (int seat = first; seat < first + count; seat++) {
      labels.add(ScratchEvents.seatLabel(seat));
    }
    return labels;
  }

  private static String bestAvailable() {
    String wishes =
        oneIn(2) ? ",'categories':['1'],'fallbacks':['scattered','acrossSections','area']" : "";
    return "'bestAvailable':{'count':" + partySize() + wishes + "}";
  }

  private static int partySize() {
    return oneIn(4) ? ThreadLocalRandom.current().nextInt(1, 5) : 2;
  }

  private static String buyer(int number) {
    return "'name':'"
        + NAMES.get(number % NAMES.size())
        + "','mail':'buyer."
        + number
        + "@example.org','language':'"
        + (oneIn(4) ? "de" : "en")
        + "'";
  }

  private static String tokenField(Response response) throws IOException {
    return "'holdToken':'" + response.text("holdToken") + "'";
  }

  private static String orderPath(String event, Response order) throws IOException {
    return event + "/orders/" + order.text("order");
  }

  private static boolean oneIn(int visits) {
    return ThreadLocalRandom.current().nextInt(visits) == 0;
  }
}

package io.seatkeeper.testbed.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.seatkeeper.testbed.http.ConnectionPool;
import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.seatkeeper.testbed.load.FinalSeatOwnership.OwnerShare;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(180)
class FinalSeatOwnershipTest {
  private static final String EVENT = "/v1/events/" + FakeNode.EVENT;

  @Test
  void shouldNotCompareOwnersWithAMapFromBeforeTheLastChange() throws Exception {
    try (FakeNode node = new FakeNode(20, 0, FakeNode.Fault.OLD_MAP);
        ConnectionPool pool = new ConnectionPool(node.url(), FakeNode.KEY, 1)) {
      RetryingCaller caller =
          new RetryingCaller(pool, BuyerRetryPolicy.PATIENT, new LoadStatistics());
      ClientVenueModel venue =
          ChartResponseParser.parse(call(caller, LoadHttpRequest.get(EVENT + "/chart")));
      FinalSeatOwnership before =
          FinalSeatOwnership.read(caller, venue, FakeNode.EVENT, new NewestCausalToken(), 10_000);
      hold(caller, "A-1");

      FinalSeatOwnership after =
          FinalSeatOwnership.read(caller, venue, FakeNode.EVENT, new NewestCausalToken(), 10_000);

      assertThat(before.owned()).isEmpty();
      assertThat(after.stable()).isTrue();
      assertThat(after.owned()).extracting(OwnerShare::label).containsExactly("A-1");
      assertThat(after.map().isHeld(venue.indexOf("A-1"))).isTrue();
    }
  }

  private static void hold(RetryingCaller caller, String label) throws InterruptedException {
    String tokenResponse =
        call(caller, LoadHttpRequest.post("/v1/hold-tokens", "key-1", "{\"holdMillis\":60000}"));
    JsonObject body =
        new JsonObject()
            .put("holdToken", new JsonObject(tokenResponse).getString("holdToken"))
            .put("objects", ObjectQuantity.json(List.of(new ObjectQuantity(label, 1))));
    call(caller, LoadHttpRequest.post(EVENT + "/holds", "key-2", body.encode()));
  }

  private static String call(RetryingCaller caller, LoadHttpRequest request)
      throws InterruptedException {
    FinalReply reply = caller.call(request, () -> 0.5);
    assertThat(reply.ok()).as(reply.body()).isTrue();
    return reply.body();
  }
}

package io.seatkeeper.testbed.load;

import io.seatkeeper.testbed.http.LoadHttpRequest;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The server's final state: the owner of each object, and the map that should agree with it.
 *
 * @param stable whether the map and every page of owners show one version of the event, so that
 *     they may be compared
 */
record FinalSeatOwnership(
    ClientVenueModel venue, SeatMapSnapshot map, List<OwnerShare> owned, boolean stable) {
  private static final int PAGE = 1_000;

  /** Longer than a node caches a map. */
  private static final long PAUSE_MILLIS = 50;

  /**
   * One owner's part of one object.
   *
   * @param booked true for an order's, false for a token's
   * @param order empty for a hold
   * @param token the short name of a hold's token; empty for a booking
   */
  record OwnerShare(String label, boolean booked, String order, String token, int quantity) {}

  FinalSeatOwnership {
    owned = List.copyOf(owned);
  }

  /** All owners, page by page, and the event's version on each page. */
  private record Owners(List<OwnerShare> owned, Set<Long> versions) {}

  /**
   * Reads the map and the owners, at least as new as the token, until their versions agree or time
   * runs out.
   */
  static FinalSeatOwnership read(
      RetryingCaller caller,
      ClientVenueModel venue,
      String event,
      NewestCausalToken newest,
      long timeoutMillis)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    String path = "/v1/events/" + event;
    String token = newest.token();
    while (true) {
      SeatMapSnapshot map = readMap(caller, venue, path, token);
      Owners owners = readOwners(caller, path, token);
      boolean quiet = owners.versions().equals(Set.of(map.version()));
      long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
      if (quiet || elapsedMillis >= timeoutMillis) {
        return new FinalSeatOwnership(venue, map, owners.owned(), quiet);
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }

  /** Records the owners as a read with the newest causal token. */
  void recordInHistory(HistoryRecorder history, String token, long startNanos)
      throws InterruptedException {
    if (!history.isRecording()) {
      return;
    }
    JsonArray saw = new JsonArray();
    for (OwnerShare ownerShare : owned) {
      JsonObject share = new JsonObject().put("label", ownerShare.label());
      share.put("status", ownerShare.booked() ? "booked" : "held");
      if (!ownerShare.order().isEmpty()) {
        share.put("order", ownerShare.order());
      }
      if (!ownerShare.token().isEmpty()) {
        share.put("token", ownerShare.token());
      }
      if (ownerShare.quantity() != 1) {
        share.put("quantity", ownerShare.quantity());
      }
      saw.add(share);
    }
    long endNanos = System.nanoTime();
    FinalReply reply =
        new FinalReply(FinalReply.Verdict.OK, 200, "", "", "", 1, startNanos, endNanos, 0, false);
    history.recordRead(SeatMapHistory.WATCHER, "owners", "newest", token, "", saw, reply);
  }

  private static SeatMapSnapshot readMap(
      RetryingCaller caller, ClientVenueModel venue, String path, String token)
      throws IOException, InterruptedException {
    return SeatMapSnapshot.parse(venue, fetchBody(caller, path + "/objects", token));
  }

  private static Owners readOwners(RetryingCaller caller, String path, String token)
      throws IOException, InterruptedException {
    List<OwnerShare> shares = new ArrayList<>();
    Set<Long> versions = new HashSet<>();
    String after = "";
    while (true) {
      JsonObject page;
      try {
        page = new JsonObject(fetchBody(caller, path + "/owners?limit=" + PAGE + after, token));
      } catch (DecodeException e) {
        throw new IOException("a page of owners is no JSON", e);
      }
      versions.add(page.getLong("version"));
      for (Object element : page.getJsonArray("items", new JsonArray())) {
        JsonObject item = (JsonObject) element;
        shares.add(
            new OwnerShare(
                item.getString("label"),
                "booked".equals(item.getString("status")),
                item.getString("order", ""),
                item.getString("token", ""),
                item.getInteger("quantity", 1)));
      }
      Object next = page.getValue("next");
      if (next == null) {
        return new Owners(shares, versions);
      }
      after = "&after=" + next;
    }
  }

  private static String fetchBody(RetryingCaller caller, String path, String token)
      throws IOException, InterruptedException {
    LoadHttpRequest request = LoadHttpRequest.get(path).withCausalToken(token);
    return caller.call(request).requireBody(request);
  }
}

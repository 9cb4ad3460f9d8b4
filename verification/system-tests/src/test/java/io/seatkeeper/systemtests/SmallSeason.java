package io.seatkeeper.systemtests;

import io.vertx.core.json.JsonObject;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.TemporalAdjusters;

/** A small theatre that plays The Tempest on a Friday and a Saturday, and has sold some tickets. */
record SmallSeason(SmallShow friday, SmallShow saturday, String muellers, LocalDate day) {
  /** The Friday is some weeks from now. */
  static SmallSeason in(RunningServer server) {
    LocalDate day =
        LocalDate.now(ZoneOffset.UTC).plusWeeks(3).with(TemporalAdjusters.next(DayOfWeek.FRIDAY));
    server.put("/v1/profile", "{'name':'Harbour Theatre','country':'DE'}");
    server.put("/v1/seller", "{'name':'Harbour Theatre','address':'Quay 1, 12345 Harbour'}");
    SmallShow friday = new SmallShow(server, "tempest");
    server.putOnSale(friday.key(), "The Tempest", SmallHall.drawing(), "'purchaseLimit':20");
    friday.setPrices(4500);
    server.put(
        friday.path("/show"),
        ("{'startsAt':'%sT18:30:00Z','timeZone':'Europe/Berlin','listed':true,"
                + "'place':{'name':'Harbour Theatre','town':'Harbour'},"
                + "'text':'# A storm\\nWith **music**. See https://example.org/cast. <b>No</b>"
                + " [script](javascript:alert(1))\\n- Interval\\n- Bar'}")
            .formatted(day));
    String copies =
        server.post(
            friday.path("/copies"),
            "{'dates':[{'startsAt':'%sT18:30:00Z'}],'sameSale':true,'sameGroup':true}"
                .formatted(day.plusDays(1)));
    String key = new JsonObject(copies).getJsonArray("items").getJsonObject(0).getString("key");
    SmallShow saturday = new SmallShow(server, key);
    sell(saturday, "Jonas Müller", "S-B-1");
    sell(friday, "Ada Example", "S-B-3");
    return new SmallSeason(friday, saturday, sell(friday, "Eva Müller", "S-A-1", "S-A-2"), day);
  }

  private static String sell(SmallShow show, String name, String... seats) {
    String order = show.buy(seats);
    show.server().put(show.path("/orders/" + order + "/buyer"), "{'name':'" + name + "'}");
    return order;
  }
}

package io.seatkeeper.server.warmup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.StringJoiner;

/** The chart and the events that a scratch cluster sells. */
final class ScratchEvents {
  static final String QUEUED = "queued";
  static final String AREA = "Floor";
  static final String FIRST_SEAT = "1-1";

  /** Each takes two seats, so that an event nearly sells out. */
  static final int BUYERS_PER_EVENT = 2_500;

  private static final int ROWS = 50;
  private static final int SEATS_PER_ROW = 100;
  private static final String STANDING_AREA =
      "{'label':'"
          + AREA
          + "','capacity':2000,'categoryKey':2,'center':{'x':1000,'y':1500},"
          + "'shape':'rectangle','width':500,'height':100}";
  private static final String STANDARD_PRICES =
      ",{'category':'2','ticketType':'adult','amount':6000}"
          + ",{'category':'2','ticketType':'child','amount':3000}";

  private ScratchEvents() {}

  static String keyFor(int buyer) {
    return "sale-" + buyer / BUYERS_PER_EVENT;
  }

  /**
   * The others buy in a hall with one category and no standing area, which takes other branches.
   */
  static boolean isInArena(int buyer) {
    return buyer / BUYERS_PER_EVENT % 2 == 0;
  }

  static String path(String event) {
    return "/v1/events/" + event;
  }

  /** Counts from the back, because best available begins at the front. */
  static String seatLabel(int seat) {
    return (ROWS - seat / SEATS_PER_ROW % ROWS) + "-" + (seat % SEATS_PER_ROW + 1);
  }

  /** Creates enough events for a number of buyers, and one with a waiting room. */
  static void create(ScratchClient organiser, int buyers, Instant now)
      throws IOException, InterruptedException {
    organiser.actAs(true, false, false);
    organiser.write("POST", "/v1/charts/arena", chart(true));
    organiser.write("POST", "/v1/charts/hall", chart(false));
    organiser.write("PUT", "/v1/profile", "{'name':'Arena'}");
    Instant today = now.truncatedTo(ChronoUnit.SECONDS);
    createEvent(organiser, QUEUED, true, today);
    for (int buyer = 0; buyer < buyers; buyer += BUYERS_PER_EVENT) {
      createEvent(organiser, keyFor(buyer), isInArena(buyer), today);
    }
  }

  private static void createEvent(ScratchClient organiser, String key, boolean arena, Instant now)
      throws IOException, InterruptedException {
    String event = path(key);
    organiser.write(
        "POST",
        "/v1/events",
        "{'key':'"
            + key
            + "','chart':'"
            + (arena ? "arena" : "hall")
            + "','name':'Warm-up','draft':true}");
    organiser.write(
        "PUT",
        event + "/prices",
        """
        {'currency':'EUR','feePerTicket':150,'feePerOrder':%s,
         'ticketTypes':[{'key':'adult','name':'Adult'},{'key':'child','name':'Child'}],
         'prices':[{'category':'1','ticketType':'adult','amount':9500},
                   {'category':'1','ticketType':'child','amount':4500}%s]}
        """
            .formatted(key.equals(QUEUED) ? 100 : 0, arena ? STANDARD_PRICES : ""));
    organiser.write(
        "PUT",
        event + "/show",
        """
        {'startsAt':'%1$s','doorsAt':'%1$s','timeZone':'Europe/Berlin','subtitle':'On tour',
         'place':{'name':'Arena','street':'Main Street 1','town':'Berlin'}}
        """
            .formatted(now.plus(Duration.ofDays(90))));
    if (key.equals(QUEUED)) {
      organiser.write("PUT", event + "/waiting-room", "{'on':true,'puzzleBits':0}");
    } else {
      organiser.write(
          "PUT", event + "/sale/schedule", "{'onSaleAt':'" + now.plus(Duration.ofHours(1)) + "'}");
    }
    organiser.write("PUT", event + "/sale/state", "{'state':'on-sale'}");
  }

  private static String chart(boolean arena) {
    StringJoiner rows = new StringJoiner(",");
    for (int row = 1; row <= ROWS; row++) {
      StringJoiner seats = new StringJoiner(",", "{'label':'" + row + "','seats':[", "]}");
      String rest = ",'y':" + 25 * row + ",'categoryKey':" + (arena ? 1 + row % 2 : 1) + "}";
      for (int seat = 1; seat <= SEATS_PER_ROW; seat++) {
        seats.add("{'label':'" + seat + "','x':" + 20 * seat + rest);
      }
      rows.add(seats.toString());
    }
    return """
    {'name':'Arena','categories':{'list':[{'key':1,'label':'Premium'},{'key':2,'label':'Standard'}]},
     'subChart':{'focalPoint':{'x':1000,'y':-100},'rows':[%s],
      'generalAdmissionAreas':[%s]}}
    """
        .formatted(rows, arena ? STANDING_AREA : "");
  }
}
